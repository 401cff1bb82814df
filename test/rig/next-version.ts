import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The version to which tests upgrade a cluster of test doubles. */
export const nextVersion = 'v1.35.1';

/** Builds its Debian packages in a new folder and returns its path. They contain only the number, which the doubles read. */
export function nextPackages(): string {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-packages-'));
  const version = nextVersion.slice(1);
  for (const program of ['kubeadm', 'kubelet', 'kubectl']) {
    const tree = join(folder, program);
    mkdirSync(join(tree, 'DEBIAN'), { recursive: true });
    chmodSync(tree, 0o755);
    const control = `Package: ${program}\nVersion: ${version}-1.1\nArchitecture: all\nMaintainer: lab\nDescription: lab\n`;
    writeFileSync(join(tree, 'DEBIAN/control'), control);
    const script = `#!/bin/sh\necho ${nextVersion} > /etc/hlb-lab/version\n`;
    writeFileSync(join(tree, 'DEBIAN/postinst'), script, { mode: 0o755 });
    const file = join(folder, `${program}_${version}-1.1_amd64.deb`);
    execFileSync('dpkg-deb', ['-Znone', '--root-owner-group', '--build', tree, file], { stdio: 'ignore' });
  }
  return folder;
}
