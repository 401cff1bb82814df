import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { machineCgroups } from '../../../src/lab/cgroups.ts';
import { labFiles, labPlaces } from '../../../src/lab/places.ts';
import { type Cluster, clusterOn } from '../../rig/cluster.ts';
import { debianPackages } from '../../rig/debian-packages.ts';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { unchanged } from '../../rig/unchanged.ts';

// Ubuntu 26.04 has sudo-rs and coreutils in Rust. This host is Debian 13 with the builds of Debian sid, and their C library.

const name = 'ubuntu-like';
const reason = noKubernetesReason();

const install = `set -e; cd /root/sid
# Without dpkg, which would then miss the dependencies of this library.
dpkg-deb --extract libc6_*.deb /
for deb in sudo-rs_*.deb rust-coreutils_*.deb; do dpkg-deb --extract "$deb" new; done
install -m 4755 new/usr/lib/cargo/bin/sudo /usr/bin/sudo
install new/usr/bin/coreutils /usr/bin/coreutils
for one in $(/usr/bin/coreutils --list); do
  if dpkg --listfiles coreutils | grep -qxF "/usr/bin/$one"; then /usr/bin/coreutils ln -sf coreutils "/usr/bin/$one"; fi
done
echo ops:lab-only | chpasswd`;

const release = (id: string, version: string): string =>
  `rm -f /etc/os-release; printf 'NAME=${id}\\nID=${id}\\nID_LIKE=debian\\nVERSION_ID="${version}"\\n' > /etc/os-release`;
const sudoers = (tag: string): string => `printf 'root ALL=(ALL) ALL\\nops ALL=(ALL) ${tag} ALL\\n' > /etc/sudoers`;
const password = ['-e', 'ansible_become_password=lab-only'];

describe('a host with sudo-rs and coreutils in Rust', skipFor(reason), () => {
  let cluster: Cluster;

  async function hlb(...args: readonly string[]) {
    const { code, stdout, stderr } = await ranHlb([...args, '-i', dirname(cluster.lab.inventory)]);
    return { code, stdout, text: `${stdout}${stderr}`.replace(/\s+/g, ' ') };
  }
  const whoAmI = (...args: readonly string[]) =>
    hlb('run', 'cp1', '-m', 'shell', '-a', 'echo "I am $(id -un)"', ...args);

  beforeAll(async () => {
    const packages = await debianPackages('sid', ['libc6', 'rust-coreutils', 'sudo-rs']);
    const shape = { controlPlanes: 1, workers: 0 };
    cluster = clusterOn(await labFor(name, { fresh: true, debian: 13, shape, k8sVersions: ['1.34.3'] }));
    cpSync(packages, join(labFiles(labPlaces(process.env), name).host('cp1').root, 'root/sid'), { recursive: true });
    await cluster.ok('cp1', install);
    expect(await cluster.ok('cp1', 'sudo --version 2>&1; stat --version')).toMatch(/sudo-rs[^]*uutils/);
  });
  afterAll(() => labGone(name));

  it('lets hlb become root without a password, also if the inventory has one', async () => {
    await cluster.ok('cp1', sudoers('NOPASSWD:'));
    for (const ran of [await whoAmI(), await whoAmI(...password)])
      expect(ran).toMatchObject({ code: 0, text: expect.stringContaining('I am root') });
  });

  it('lets hlb become root with a password', async () => {
    await cluster.ok('cp1', sudoers(''));
    expect(await whoAmI(...password)).toMatchObject({ code: 0, text: expect.stringContaining('I am root') });
  });

  it('gives root its programs although sudo has no secure_path', async () => {
    expect(await hlb('run', 'cp1', '-a', 'losetup --version', ...password)).toMatchObject({ code: 0 });
  });

  it('rejects a wrong password and a missing one, and hlb says which', async () => {
    const wrong = await whoAmI('-e', 'ansible_become_password=not-this-one');
    expect(wrong).toMatchObject({ code: 4, text: expect.stringContaining('does not accept the password') });
    expect(wrong.text).not.toMatch(/not-this-one|hlb-password/);
    expect(await whoAmI()).toMatchObject({ code: 4, text: expect.stringContaining('Set ansible_become_password') });
  });

  it('is refused as an unknown system with a removed flag, before the first change', async () => {
    await cluster.ok('cp1', release('ubuntu', '20.04'));
    const vars = { kubelet_flags: { 'register-schedulable': true } };
    const ran = await unchanged(cluster.lab, () =>
      hlb('play', 'bootstrap.yml', ...password, '-e', JSON.stringify(vars)),
    );
    expect(ran.code, ran.text).toBe(3);
    expect(ran.text).toMatch(/it runs Ubuntu 20.04, .* add --allow unsupported\/system/);
    expect(ran.text).toContain('kubelet_flags has the flag register-schedulable');
  });

  it('becomes a cluster, and hlb plan warns that its version has ended', async () => {
    await cluster.ok('cp1', release('ubuntu', '26.04'));
    const ran = await hlb('play', 'bootstrap.yml', ...password);
    expect(ran.code, ran.text).toBe(0);
    expect(await hlb('plan', '--exit-code', ...password)).toMatchObject({
      code: 0,
      stdout: 'No pending changes.\n',
      text: expect.stringMatching(
        /Kubernetes v1.34 reached its end of life on 2026-10-27.*containerd 1\.7\.\d+ is not tested/,
      ),
    });
  });

  it('is not upgraded to a version that its cgroups and etcd do not allow', async () => {
    // The lab allows both, and no option takes back what an inventory allows.
    const vars = parseDocument(readFileSync(cluster.lab.vars, 'utf8'));
    vars.delete('allow');
    writeFileSync(cluster.lab.vars, vars.toString());
    const ran = await unchanged(cluster.lab, () =>
      hlb('play', '--yes', 'upgrade.yml', ...password, '-e', 'kubernetes_version=v1.37.4'),
    );
    expect(ran.code, ran.text).toBe(3);
    expect(ran.text).toContain('the upgrade to etcd 3.7 is safe only from 3.6.11 on');
    expect(ran.text.includes('it has cgroup v1')).toBe(machineCgroups().version === 1);
  });

  it('is not upgraded to a version whose kubelet does not start with its containerd', async () => {
    const ran = await unchanged(cluster.lab, () =>
      hlb('play', '--yes', 'upgrade.yml', ...password, '-e', 'kubernetes_version=v1.38.0'),
    );
    expect(ran.code, ran.text).toBe(3);
    expect(ran.text).toMatch(/it has containerd 1\.7\.\d+, and the kubelet of v1.38 needs 2/);
  });
});
