import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { labFiles, labPlaces } from '../../../src/lab/places.ts';
import { type Cluster, clusterOn } from '../../rig/cluster.ts';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { indexOwnRepository, offerUpdate, repositoryUrl } from '../../rig/lab-repository.ts';
import { skipFor } from '../../rig/selection.ts';
import { unchanged } from '../../rig/unchanged.ts';
import { savingIn } from '../../rig/shipped.ts';

const reason =
  noKubernetesReason() ??
  (readFileSync('/etc/os-release', 'utf8').includes('VERSION_CODENAME=bookworm')
    ? undefined
    : "the hosts get needrestart from this machine's apt, which must be that of Debian 12");

const name = 'upkeep';

/** Each test continues with the cluster that the one before it has left. */
describe('the packages of a running cluster', skipFor(reason), () => {
  let cluster: Cluster;
  const folder = mkdtempSync(join(tmpdir(), 'hlb-upkeep-'));
  const sh = (script: string): Promise<string> => cluster.ok('cp1', script);
  const hlb = async (...args: readonly string[]) => {
    const ran = await ranHlb([
      ...args,
      '-i',
      dirname(cluster.lab.inventory),
      '-e',
      savingIn(`${folder}/snapshots`),
      '-e',
      'lb_placement=service',
    ]);
    return { code: ran.code, text: `${ran.stdout}${ran.stderr}`.replaceAll(/\s+/g, ' ') };
  };
  const plays = async (...args: readonly string[]): Promise<void> => {
    const { code, text } = await hlb('play', '--yes', ...args);
    expect(code, text).toBe(0);
  };
  const upgraded = ['-e', 'kubernetes_version=v1.34.3', '--allow', 'api/downtime'];
  const pidOf = (units: string) => sh(`systemctl show --property=MainPID --value ${units}`);
  const guarded = 'containerd haproxy-apiserver-lb';
  const versionOf = (names: string) => sh(`dpkg-query -W -f '\${Version} ' ${names}`);
  const allHeld = 'kubeadm\nkubectl\nkubelet\n';

  /** Adds Debian's packages, and those that they need on the host, to its repository. */
  async function offer(...names: readonly string[]): Promise<void> {
    mkdirSync(join(folder, 'partial'));
    writeFileSync(join(folder, 'status'), await sh('cat /var/lib/dpkg/status'));
    const places = [
      `Dir::State::status=${folder}/status`,
      `Dir::Cache::Archives=${folder}`,
      'Dir::Cache::pkgcache=',
      'Debug::NoLocking=1',
    ];
    const options = [
      '-qq',
      '--download-only',
      '--reinstall',
      '--no-install-recommends',
      ...places.flatMap((one) => ['-o', one]),
    ];
    execFileSync('apt-get', [...options, 'install', ...names], { stdio: 'pipe' });
    const { root } = labFiles(labPlaces(process.env), name).host('cp1');
    for (const file of readdirSync(folder).filter((one) => one.endsWith('.deb')))
      writeFileSync(join(root, 'srv/hlb-apt', file.replace('%', '_')), readFileSync(join(folder, file)));
    await sh(`${indexOwnRepository}; apt-get -qq update`);
  }

  beforeAll(async () => {
    const shape = { controlPlanes: 1, workers: 0, balancers: 0 };
    cluster = clusterOn(await labFor(name, { shape, k8sVersions: ['1.33.4', '1.34.3'], fresh: true }));
    await offer('needrestart', 'unattended-upgrades', 'libssl3');
    // As on Ubuntu Server, needrestart restarts services without asking. The repository is that of kubernetes.io's guide.
    // A restart of unattended-upgrades.service would end the upgrade that has caused it.
    await sh(`set -e; DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends needrestart unattended-upgrades
echo '$nrconf{restart} = "a";' > /etc/needrestart/conf.d/auto.conf
echo '$nrconf{override_rc}{qr(^unattended-upgrades)} = 0;' >> /etc/needrestart/conf.d/auto.conf
echo 'Unattended-Upgrade::Origins-Pattern { "o=*"; };' > /etc/apt/apt.conf.d/51everything
curl -fsS ${repositoryUrl('v1.33')}Release.key -o /etc/apt/keyrings/k8s.asc
echo 'deb [signed-by=/etc/apt/keyrings/k8s.asc] ${repositoryUrl('v1.33')} /' > /etc/apt/sources.list.d/kubernetes.list`);
  }, 900_000);
  afterAll(async () => {
    rmSync(folder, { recursive: true });
    await labGone(name);
  });

  it('are on hold after bootstrap.yml, and "hlb plan" finds one that is not', async () => {
    await plays('bootstrap.yml', '-e', 'network_proof_image=');
    expect(await sh('apt-mark showhold')).toBe(allHeld);
    await sh('apt-mark unhold kubelet');
    expect((await hlb('plan')).text).toMatch(/bootstrap\.yml.*packages that are not on hold: kubelet/);
  });

  it('are held again by patch-nodes.yml, which leaves a node without updates in service', async () => {
    // The guards would refuse to take the only control plane out of service.
    await plays('patch-nodes.yml');
    expect(await sh('apt-mark showhold')).toBe(allHeld);
  });

  it('restart neither containerd nor the balancer in an unattended upgrade, or in one by hand', async () => {
    await sh(`${['libssl3', 'haproxy', 'containerd'].map((one) => offerUpdate(one)).join('\n')}; apt-get -qq update`);
    const [before, sshd] = [await pidOf(guarded), await pidOf('ssh')];
    await sh('unattended-upgrade --verbose');
    expect(await versionOf('containerd haproxy libssl3')).toMatch(/^\S+(?<!\+1) \S+\+1 \S+\+1 $/);
    await sh('DEBIAN_FRONTEND=noninteractive apt-get -qq upgrade');
    expect(await versionOf('containerd')).toMatch(/\+1 $/);
    expect(await pidOf('ssh'), 'needrestart restarts other services').not.toBe(sshd);
    expect(await pidOf(guarded)).toBe(before);
    expect((await cluster.run('cp1', 'systemctl is-active haproxy')).stdout).toBe('inactive\n');
  });

  it('are not patched until the downtime of the only control plane is accepted', async () => {
    await sh(offerUpdate('libssl3'));
    const ran = await unchanged(cluster.lab, () => hlb('play', '--yes', 'patch-nodes.yml'));
    expect(ran).toEqual({ code: 3, text: expect.stringContaining('api/downtime') });
  });

  it('follow upgrade.yml to the next minor version with cri-tools, while needrestart restarts nothing', async () => {
    await sh(`${offerUpdate('libssl3')}
apt-get -qq update; NEEDRESTART_SUSPEND=1 DEBIAN_FRONTEND=noninteractive apt-get -qq install libssl3`);
    const before = await pidOf(`${guarded} ssh`);
    await plays('upgrade.yml', ...upgraded);
    expect(await pidOf(`${guarded} ssh`)).toBe(before);
    expect(await versionOf('cri-tools kubeadm kubectl kubelet')).toBe('1.34.0-1.1 1.34.3-1.1 1.34.3-1.1 1.34.3-1.1 ');
    expect(await sh('apt-get -qq update --error-on=any && apt-mark showhold')).toBe(allHeld);
  });

  it('are patched without those on hold or of Kubernetes, and the node reboots for the old library of its balancer', async () => {
    await sh(`set -e; curl -fsS -o /srv/hlb-apt/kubernetes-cni_1.deb ${repositoryUrl('v1.34')}$(dpkg --print-architecture)/kubernetes-cni_1.7.1-1.1_$(dpkg --print-architecture).deb
${['kubernetes-cni', 'socat', 'ethtool'].map((one) => offerUpdate(one)).join('\n')}
apt-mark hold ethtool; apt-mark auto socat; touch /run/same-boot`);
    await plays('patch-nodes.yml', ...upgraded);
    expect(await versionOf('ethtool kubernetes-cni socat')).toMatch(/^\S+(?<!\+1) 1\.7\.1-1\.1 \S+\+1 $/);
    expect(await sh('apt-mark showauto socat')).toBe('socat\n');
    await sh('test ! -e /run/same-boot');
    expect((await cluster.kubectl('get nodes')).stdout).toMatch(/cp1 +Ready /);
  });
});
