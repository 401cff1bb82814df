import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { officialFingerprint } from '../../../src/cluster/model/settings/cluster.ts';
import { labFiles, labPlaces } from '../../../src/lab/places.ts';
import { type Cluster, clusterOn } from '../../rig/cluster.ts';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { repositoryOf } from '../../rig/lab-repository.ts';
import { skipFor } from '../../rig/selection.ts';
import { unchanged } from '../../rig/unchanged.ts';

const reason = noKubernetesReason();

const name = 'dnf';
const repositories = '/etc/yum.repos.d';
const ownKey = '/etc/pki/rpm-gpg/RPM-GPG-KEY-hlb-kubernetes';

/** Each test continues with the host that the one before it has left. */
describe('the packages of a host with dnf', skipFor(reason), () => {
  let host: Cluster;
  const sh = (script: string): Promise<string> => host.ok('cp1', script);
  const task = async (module: string, args: string, ...more: readonly string[]) => {
    const ran = await ranHlb(['run', 'cp1', '-i', dirname(host.lab.inventory), '-m', module, '-a', args, ...more]);
    return { code: ran.code, text: `${ran.stdout}${ran.stderr}`.replaceAll(/\s+/g, ' ') };
  };
  const succeeds = async (...given: Parameters<typeof task>): Promise<string> => {
    const { code, text } = await task(...given);
    expect(code, text).toBe(0);
    return text;
  };
  const install = (version: string) =>
    succeeds('kube_packages', 'names=kubectl', '-e', `kubernetes_version=${version}`);
  const versionOf = (one: string) => sh(`rpm -q --qf '%{VERSION}' ${one}`);
  const addRepository = (id: string, url: string) =>
    host.write('cp1', `${repositories}/${id}.repo`, `[${id}]\nname=${id}\nbaseurl=${url}\ngpgcheck=0\n`);

  /** Adds a version of an empty package to a repository on the host. needs-restarting knows its name. */
  function offerFirmware(version: string): void {
    const folder = join(labFiles(labPlaces(process.env), name).host('cp1').root, 'srv/updates');
    mkdirSync(folder, { recursive: true });
    const spec = `Name: linux-firmware\nVersion: ${version}\nRelease: 1\nSummary: a\nLicense: none\nBuildArch: noarch\n%description\n%files\n`;
    writeFileSync(join(folder, 'spec'), spec);
    const macros = ['_topdir', '_dbpath'].flatMap((macro) => ['--define', `${macro} ${folder}`]);
    execFileSync('rpmbuild', ['--quiet', '-bb', ...macros, join(folder, 'spec')]);
    execFileSync('createrepo_c', ['--quiet', folder]);
  }

  beforeAll(async () => {
    const shape = { controlPlanes: 1, workers: 0, balancers: 0 };
    host = clusterOn(await labFor(name, { shape, k8sVersions: ['1.33.4', '1.34.3'], rhelLike: true, fresh: true }));
  }, 900_000);
  afterAll(() => labGone(name));

  it('are refused with another key', async () => {
    const other = ['-e', `kubernetes_key_fingerprints=${officialFingerprint}`];
    const ran = await unchanged(host.lab, () => task('kube_packages', 'names=kubectl', ...other));
    expect(ran).toEqual({ code: 2, text: expect.stringContaining(`Expected the signing key ${officialFingerprint}`) });
  });

  it("come from the operator's repository as it is, and no upgrade moves them", async () => {
    await addRepository('kubernetes', 'https://pkgs.k8s.io/core:/stable:/v1.33/rpm/');
    const files = () => sh(`md5sum ${repositories}/*`);
    const before = await files();
    await install('v1.33.4');
    expect(await files()).toBe(before);
    await addRepository('next', 'https://pkgs.k8s.io/core:/stable:/v1.34/rpm/');
    await sh(`dnf -q -y upgrade; rm ${repositories}/next.repo`);
    expect(await versionOf('kubectl')).toBe('1.33.4');
  });

  it('get the next minor version from a signed repository of hlb, beside a broken one', async () => {
    await addRepository('gone', 'https://pkgs.k8s.io/gone/');
    await install('v1.34.3');
    expect(await versionOf('kubectl')).toBe('1.34.3');
    await sh(`rm ${repositories}/gone.repo`);
  });

  it('get a fresh copy of an expired key', async () => {
    const fresh = await sh(`cat ${ownKey}`);
    await host.write('cp1', ownKey, repositoryOf(host.lab).keyUntil('seconds=1'));
    await install('v1.34.3');
    expect(await sh(`cat ${ownKey}`)).toBe(fresh);
  });

  it('are updated, and the update of a core package asks for a reboot', async () => {
    const isRebootDue = async () => /due"?: true/.test(await succeeds('node_operation', 'operation=reboot'));
    expect(await isRebootDue()).toBe(false);
    offerFirmware('1');
    await addRepository('updates', 'file:///srv/updates');
    await succeeds('host_packages', 'names=linux-firmware');
    offerFirmware('2');
    await sh('dnf --refresh makecache');
    await succeeds('package_updates', 'state=installed');
    expect(await versionOf('linux-firmware')).toBe('2');
    expect(await isRebootDue()).toBe(true);
  });
});
