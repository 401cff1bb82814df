import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { seriesOf } from '../../cluster/model/versions.ts';
import { put } from '../files.ts';
import { architecture } from '../oci.ts';
import { must } from '../run.ts';
import type { ServedFiles } from './settings.ts';

/** Returns the fingerprint of the key with which `repositoryFiles` has signed. Each lab has its own. */
export const signingFingerprint = (home: string): string => readFileSync(join(home, 'fingerprint'), 'utf8');

/**
 * Signs one flat apt repository for each minor version, with the layout of pkgs.k8s.io. Returns their files. See
 * https://kubernetes.io/blog/2023/08/15/pkgs-k8s-io-introduction/
 *
 * @param packages the folder of the packages of each version, such as "v1.34.3"
 * @param home the folder for the signing key and the indexes
 */
export async function repositoryFiles(packages: ReadonlyMap<string, string>, home: string): Promise<ServedFiles> {
  const keys = join(home, 'gnupg');
  const gpg = (args: readonly string[], input = ''): Promise<string> =>
    must('gpg', ['--homedir', keys, '--batch', '--quiet', ...args], { input });
  const files: ServedFiles = {};
  if (!existsSync(keys)) mkdirSync(keys, { recursive: true, mode: 0o700 });
  try {
    if ((await gpg(['--list-secret-keys'])) === '')
      await gpg(['--passphrase', '', '--quick-generate-key', 'hlb lab packages', 'ed25519', 'sign', 'never']);
    put(home, 'fingerprint', /^fpr:+(\w+):/m.exec(await gpg(['--with-colons', '--list-keys']))?.[1] ?? '');
    for (const series of new Set([...packages.keys()].map(seriesOf))) {
      const url = `pkgs.k8s.io/core:/stable:/v${series}/deb`;
      const folders = [...packages].filter(([version]) => seriesOf(version) === series).map(([, folder]) => folder);
      // Patch versions share cri-tools and kubernetes-cni, and an index lists each file once.
      const entries = new Map<string, string>();
      for (const folder of folders) {
        const listed = readFileSync(join(folder, 'Packages'), 'utf8').split(/(?<=\n\n)/);
        for (const name of readdirSync(join(folder, architecture()))) {
          entries.set(name, listed.find((entry) => entry.includes(`/${name}\n`)) ?? '');
          files[`${url}/${architecture()}/${name}`] = { path: join(folder, architecture(), name), headers: {} };
        }
      }
      const index = [...entries.values()].join('');
      const sum = `${createHash('sha256').update(index).digest('hex')} ${Buffer.byteLength(index)} Packages`;
      const release = `Origin: hlb lab\nDate: ${new Date().toUTCString()}\nSHA256:\n ${sum}\n`;
      const signed = {
        Packages: index,
        InRelease: await gpg(['--clearsign'], release),
        'Release.key': await gpg(['--armor', '--export']),
      };
      for (const [name, text] of Object.entries(signed)) {
        put(home, join('indexes', `v${series}`, name), text);
        files[`${url}/${name}`] = { path: join(home, 'indexes', `v${series}`, name), headers: {} };
      }
    }
  } finally {
    await must('gpgconf', ['--homedir', keys, '--kill', 'gpg-agent']);
  }
  return files;
}
