import { dirname } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { officialFingerprint } from '../../../src/cluster/model/settings/cluster.ts';
import { type Cluster, clusterOn } from '../../rig/cluster.ts';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { indexOwnRepository, repositoryOf, repositoryUrl } from '../../rig/lab-repository.ts';
import { skipFor } from '../../rig/selection.ts';
import { unchanged } from '../../rig/unchanged.ts';

const reason = noKubernetesReason();

const name = 'repositories';
const sources = '/etc/apt/sources.list.d';
const ownKey = '/etc/apt/keyrings/hlb-kubernetes.asc';

describe('the packages of a host with apt', skipFor(reason), () => {
  let host: Cluster;
  let repository: ReturnType<typeof repositoryOf>;
  let expiredKey = '';
  const sh = (script: string): Promise<string> => host.ok('cp1', script);
  const hlb = async (...args: readonly string[]) => {
    const ran = await ranHlb([...args, '-i', dirname(host.lab.inventory)]);
    return { code: ran.code, text: `${ran.stdout}${ran.stderr}`.replaceAll(/\s+/g, ' ') };
  };
  const task = (module: string, args: string, ...more: readonly string[]) =>
    hlb('run', 'cp1', '-m', module, '-a', args, ...more);
  /** kubectl has no dependencies, so it is installed quickly. */
  const install = (version: string, ...more: readonly string[]) =>
    task('kube_packages', 'names=kubectl', '-e', `kubernetes_version=${version}`, ...more);
  const installs = async (version: string, ...more: readonly string[]): Promise<string> => {
    const { code, text } = await install(version, ...more);
    expect(code, text).toBe(0);
    expect(await sh('dpkg-query -W kubectl; apt-mark showhold')).toBe(`kubectl\t${version.slice(1)}-1.1\nkubectl\n`);
    return text;
  };
  const refusesToBootstrap = async (message: string, ...more: readonly string[]): Promise<void> => {
    const ran = await unchanged(host.lab, () => hlb('play', 'bootstrap.yml', ...more));
    expect(ran).toEqual({ code: 3, text: expect.stringContaining(message) });
  };
  const aptWorks = () => sh('apt-get -qq update --error-on=any');
  const operatorsFiles = () => sh(`find /etc/apt -type f ! -name '*hlb*' | sort | xargs md5sum`);
  /** Prepares the host as kubernetes.io does, whose key is binary. */
  const followGuide = async (minor: string, key = repository.read(minor, 'Release.key')): Promise<void> => {
    const body = key.split('\n').filter((line) => /^[\w+/]/.test(line));
    await sh(`echo ${body.join('')} | base64 -d > /etc/apt/keyrings/kubernetes-apt-keyring.gpg
echo 'deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] ${repositoryUrl(minor)} /' > ${sources}/kubernetes.list`);
  };
  const makeMirror = () =>
    sh(`mkdir -p /srv/mirror && cd /srv/mirror && curl -fsSO ${repositoryUrl('v1.33')}Packages
curl -fsS --create-dirs -o "$(grep -o '[a-z0-9]*/kubectl_.*' Packages)" "${repositoryUrl('v1.33')}$(grep -o '[a-z0-9]*/kubectl_.*' Packages)"
echo 'deb [trusted=yes] file:/srv/mirror ./' > ${sources}/company.list`);

  beforeAll(async () => {
    const shape = { controlPlanes: 1, workers: 0, balancers: 0 };
    host = clusterOn(await labFor(name, { shape, k8sVersions: ['1.33.4', '1.34.3'], fresh: true }));
    repository = repositoryOf(host.lab);
    expiredKey = repository.keyUntil('seconds=1');
  }, 900_000);
  afterAll(() => labGone(name));
  beforeEach(() =>
    sh(
      `dpkg --purge --force-hold kubectl; rm -rf ${sources}/* /etc/apt/keyrings/* /var/lib/apt/lists/*; apt-mark unhold kubectl || :`,
    ),
  );

  it('come from the repository of each minor version, are on hold, and need no second change', async () => {
    expect((await unchanged(host.lab, () => install('v1.33.4', '--check'))).code).toBe(0);
    await installs('v1.33.4');
    await installs('v1.34.3');
    await unchanged(host.lab, () => installs('v1.34.3'));
    await aptWorks();
  });

  it('are refused before the first change with another key, an expired key, or a version that does not exist', async () => {
    await refusesToBootstrap(
      `found ${repository.fingerprint}`,
      '-e',
      `kubernetes_key_fingerprints=${officialFingerprint}`,
    );
    await refusesToBootstrap('Expected kubelet 1.33.99 in the repository', '-e', 'kubernetes_version=v1.33.99');
    await repository.serving('v1.34', 'Release.key', expiredKey, () =>
      refusesToBootstrap('and hlb found no newer copy', '-e', 'kubernetes_version=v1.34.3'),
    );
  });

  it('get a fresh copy of an expired key, from a later version if their own still serves the old one', async () => {
    await installs('v1.33.4');
    await host.write('cp1', ownKey, expiredKey);
    await expect(aptWorks()).rejects.toThrow('EXPKEYSIG');
    await repository.serving('v1.33', 'Release.key', expiredKey, () => installs('v1.33.4'));
    await aptWorks();
    await host.write('cp1', ownKey, expiredKey);
    await installs('v1.34.3');
    await aptWorks();
  });

  it('leave no repository behind whose signature fails', async () => {
    const forged = repository.read('v1.33', 'InRelease').replace('Origin: ', 'Origin: not ');
    const ran = await repository.serving('v1.33', 'InRelease', forged, () =>
      unchanged(host.lab, () => install('v1.33.4')),
    );
    expect(ran).toEqual({ code: 2, text: expect.stringContaining('BADSIG') });
  });

  it('come from the entry of the official guide, and the next minor version from one beside it', async () => {
    await followGuide('v1.33');
    const before = await operatorsFiles();
    await installs('v1.33.4');
    expect(await sh(`ls ${sources}`)).toBe('kubernetes.list\n');
    await installs('v1.34.3');
    expect(await operatorsFiles()).toBe(before);
    await aptWorks();
  });

  it('are not configured twice when the operator adds the repository later, in deb822 form', async () => {
    await installs('v1.33.4');
    await host.write('cp1', '/etc/apt/keyrings/k8s.asc', repository.read('v1.33', 'Release.key'));
    const entry = `Types: deb\nURIs: ${repositoryUrl('v1.33').slice(0, -1)}\nSuites: /\nSigned-By: /etc/apt/keyrings/k8s.asc\n`;
    await host.write('cp1', `${sources}/pkgs_k8s_io.sources`, entry);
    await installs('v1.33.4');
    expect(await sh(`ls ${sources}`)).toBe('pkgs_k8s_io.sources\n');
    await aptWorks();
  });

  it("are installed despite the operator's expired key, which is renewed only if that is allowed", async () => {
    await followGuide('v1.33', expiredKey);
    const before = await operatorsFiles();
    expect(await installs('v1.33.4')).toContain('kubernetes-apt-keyring.gpg, expired on');
    expect(await operatorsFiles()).toBe(before);
    await installs('v1.33.4', '--allow', 'change:/etc/apt/keyrings/kubernetes-apt-keyring.gpg');
    await aptWorks();
  });

  it('come from a private mirror, which is bypassed only for a repository that the inventory names', async () => {
    await makeMirror();
    const missing =
      'Expected kubelet 1.34.3 in the repository srv/mirror of /etc/apt/sources.list.d/company.list, found 1.33.4';
    await refusesToBootstrap(missing, '-e', 'kubernetes_version=v1.34.3');
    await installs('v1.33.4');
    expect(await sh(`ls ${sources}`)).toBe('company.list\n');
    await installs('v1.34.3', '-e', `kubernetes_repository=${repositoryUrl('v1.34')}`);
  });

  it("are the operator's if they have another version on a host that has not joined", async () => {
    await followGuide('v1.34');
    await sh('apt-get -qq update && apt-get -qq install kubectl');
    await refusesToBootstrap('hlb would replace the package kubectl. It has the version 1.34.3');
  });

  it('are installed beside a broken repository, which a warning names', async () => {
    await sh(`echo 'deb https://pkgs.k8s.io/gone/ /' > ${sources}/other.list`);
    expect(await installs('v1.33.4')).toContain('pkgs.k8s.io/gone');
    expect(await task('host_packages', 'names=hello')).toEqual({
      code: 0,
      text: expect.stringContaining('pkgs.k8s.io/gone'),
    });
    await sh('dpkg --purge hello');
  });

  it('wait for the lock of dpkg, and hlb says who holds it', async () => {
    await installs('v1.33.4');
    await sh('apt-mark unhold kubectl');
    await sh(`touch /run/locked
systemd-run --quiet apt-get install -y tree -o DPkg::Pre-Invoke::='while [ -e /run/locked ]; do sleep 0.2; done'
until grep -q " $(pidof apt-get) " /proc/locks; do sleep 0.1; done`);
    const impatient = await task('apt', 'name=sl lock_timeout=1');
    expect(impatient).toEqual({ code: 2, text: expect.stringContaining('still locked after 1 s: apt-get') });
    // hlb sleeps for a second between two looks at the lock.
    await sh(`systemd-run --quiet sh -c 'until pgrep -xf "sleep 1"; do sleep 0.2; done; rm /run/locked'`);
    expect(await installs('v1.33.4')).toMatch(
      /cp1: Waiting up to 1200 s for the package manager: apt-get \(process \d+\) holds/,
    );
  });

  it('are not removed for another package', async () => {
    await sh(`mkdir -p /tmp/rival/DEBIAN && printf 'Package: rival\\nVersion: 1\\nArchitecture: all\\nConflicts: curl\\nMaintainer: a\\nDescription: a\\n' > /tmp/rival/DEBIAN/control
dpkg-deb -b /tmp/rival /srv/hlb-apt/rival_1.deb; ${indexOwnRepository}`);
    const ran = await unchanged(host.lab, () => task('host_packages', 'names=rival'));
    expect(ran).toEqual({ code: 2, text: expect.stringContaining('remove is disabled') });
  });

  it('cannot be put on hold before they are installed, and the task says so', async () => {
    const ran = await task('dpkg_selections', 'name=sl selection=hold');
    expect(ran).toEqual({ code: 2, text: expect.stringContaining("Failed to find package 'sl'") });
  });
});
