import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { signingFingerprint } from '../../src/lab/mirror/repository.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import type { TestLab } from './lab.ts';

export const repositoryUrl = (minor: string): string => `https://pkgs.k8s.io/core:/stable:/${minor}/deb/`;

/** Plays the owner of the Kubernetes repository that a lab's mirror serves. */
export function repositoryOf(lab: TestLab) {
  const home = labFiles(labPlaces(process.env), lab.name).mirror;
  const keys = join(home, 'gnupg');
  const gpg = (...args: readonly string[]): string =>
    execFileSync('gpg', ['--homedir', keys, '--batch', '--quiet', ...args], { encoding: 'utf8', stdio: 'pipe' });
  const fingerprint = signingFingerprint(home);
  const pathOf = (minor: string, name: string): string => join(home, 'indexes', minor, name);
  const read = (minor: string, name: string): string => readFileSync(pathOf(minor, name), 'utf8');
  const serve = (minor: string, name: string, text: string): void => writeFileSync(pathOf(minor, name), text);
  return {
    fingerprint,
    read,
    serve,
    /** Returns a copy of the signing key that expires at a time in gpg's notation, such as "seconds=1" or "never". */
    keyUntil: (time: string): string => {
      try {
        gpg('--quick-set-expire', fingerprint, time);
        return gpg('--armor', '--export', fingerprint);
      } finally {
        execFileSync('gpgconf', ['--homedir', keys, '--kill', 'gpg-agent']);
      }
    },
    /** Serves another file while `work` runs. */
    serving: async <T>(minor: string, name: string, text: string, work: () => Promise<T>): Promise<T> => {
      const before = read(minor, name);
      serve(minor, name, text);
      return work().finally(() => serve(minor, name, before));
    },
  };
}

/** A script that updates the index of the repository on a lab host, which takes the place of Debian's. */
export const indexOwnRepository = String.raw`cd /srv/hlb-apt
for deb in *.deb; do
  grep -qF "./$deb" Packages && continue
  { dpkg-deb -f "$deb"; printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$deb" $(stat -c %s "$deb") $(sha256sum < "$deb" | cut -c1-64); } >> Packages
done`;

/** Returns a script that offers a later version of a package of that repository. With `postinst`, it gets that script. */
export const offerUpdate = (name: string, postinst?: string): string => `set -e
tree=$(mktemp -d) && dpkg-deb -R "$(ls -v /srv/hlb-apt/${name}_*.deb | tail -n 1)" $tree
sed -i '/^Version:/s/$/+1/' $tree/DEBIAN/control
${postinst === undefined ? '' : `printf '#!/bin/sh\\n%s\\n' '${postinst}' > $tree/DEBIAN/postinst; chmod 755 $tree/DEBIAN/postinst`}
dpkg-deb -Znone -b $tree /srv/hlb-apt/${name}_9$(date +%s%N).deb > /dev/null
rm -r $tree
${indexOwnRepository}`;
