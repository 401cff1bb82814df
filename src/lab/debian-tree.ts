import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { sourcesFor } from './apt-sources.ts';
import { cached } from './cache.ts';
import type { LabPlaces } from './places.ts';
import { must } from './run.ts';

/** The suite whose programs go into the lab's container images. */
export const treeSuite = 'trixie';

const packages = [
  'busybox',
  'containernetworking-plugins',
  'dash',
  'etcd-client',
  'etcd-server',
  'haproxy',
  'iptables',
  'nftables',
];

/** Returns a folder with those packages and their dependencies, unpacked without running their scripts. */
export function debianTree(places: LabPlaces): Promise<string> {
  const sources = sourcesFor(treeSuite);
  return cached(places, 'debian', [treeSuite, packages, sources], async (root) => {
    const include = `--include=${packages.join(',')}`;
    await must('mmdebstrap', ['--variant=extract', '--mode=root', '--quiet', include, treeSuite, root, ...sources]);
    // These links of merged /usr are normally created by a package script, which did not run.
    for (const name of ['bin', 'sbin', 'lib', 'lib64']) {
      if (!existsSync(join(root, name)) && existsSync(join(root, 'usr', name)))
        symlinkSync(`usr/${name}`, join(root, name));
    }
  });
}
