import { describe, expect, it } from 'vitest';
import type { MachineState } from '../../../../../src/cluster/model/machine/state.ts';
import { ClusterSettings } from '../../../../../src/cluster/model/settings/all.ts';
import { releaseOf, seriesOf, versionOfNewClusters } from '../../../../../src/cluster/model/versions.ts';
import { inventoryText } from '../../../../../src/project/inventory/new-inventory.ts';
import { debian, judged } from './machines.ts';

const withSystem = (system: Partial<MachineState['system']>, joined = false): Partial<MachineState> => ({
  joined,
  system: { ...debian, ...system },
});

/** Returns the findings of cp1 as "refuses: reason" or "warning: reason". */
const verdicts = async (...given: Parameters<typeof judged>): Promise<readonly string[]> =>
  (await judged(...given))
    .filter(({ host }) => host === 'cp1')
    .map(({ refuses, kind, reason }) => `${refuses ? 'refuses' : kind}: ${reason}`);

describe('the version of an inventory', () => {
  it('is v1.34.9 for ever if the inventory names none', () => {
    expect(ClusterSettings.parse({}).kubernetes_version).toBe('v1.34.9');
  });

  it('is maintained and has a tested containerd if hlb init has written it', () => {
    const text = inventoryText('prod', { controlPlanes: [{ name: 'cp1' }], workers: [], connection: {} });
    expect(text).toContain(`\n    kubernetes_version: ${versionOfNewClusters}\n`);
    const [, containerd = ''] = /^ +containerd_version: (.*)/m.exec(text) ?? [];
    expect(releaseOf(versionOfNewClusters).containerd.map(seriesOf)).toContain(seriesOf(containerd));
    expect(releaseOf(versionOfNewClusters).endOfLife > '2026-12-26').toBe(true);
  });

  it.each([
    ['v1.34.3', '2026-10-27', []],
    ['v1.34.3', '2026-10-28', ['warning: Kubernetes v1.34 reached its end of life on 2026-10-27']],
    ['v1.35.1', '2026-12-26', []],
    ['v1.29.0', '2026-12-26', ['warning: Kubernetes v1.29 has reached its end of life']],
    ['v1.38.0', '2026-12-26', [expect.stringMatching(/^warning: Kubernetes v1.38 is newer than v1.37/)]],
  ])('%s gets these warnings from hlb plan on %s', async (kubernetes_version, today, expected) => {
    expect(await verdicts({ cp1: { joined: true } }, { kubernetes_version }, 'plan', today)).toEqual(expected);
  });
});

it('warns of IPVS', async () => {
  expect(await verdicts({ cp1: { joined: true } }, { kube_proxy_config: { mode: 'ipvs' } }, 'plan')).toEqual([
    "warning: kube-proxy's mode ipvs is deprecated since Kubernetes v1.35",
  ]);
});

describe('cgroup v1', () => {
  const fresh = { cp1: withSystem({ cgroup_version: 1 }) };
  const joined = { cp1: withSystem({ cgroup_version: 1 }, true) };
  const kubernetes_version = 'v1.35.1';

  it('stops a join and an upgrade from v1.35 on', async () => {
    const refused = [expect.stringMatching(/^refuses: it has cgroup v1/)];
    expect(await verdicts(fresh, { kubernetes_version }, 'join')).toEqual(refused);
    expect(await verdicts(joined, { kubernetes_version }, 'upgrade')).toEqual(refused);
    expect(await verdicts(joined, { kubernetes_version: 'v1.34.3' }, 'upgrade')).toEqual([]);
  });

  it('is refused with the two settings as the remedy, since --allow sets neither', async () => {
    const [ofJoin] = await judged(fresh, { kubernetes_version }, 'join');
    expect(ofJoin?.advice).toBe(
      'boot the host with systemd.unified_cgroup_hierarchy=1; or, to keep cgroup v1, add "kubelet_config: {failCgroupV1: false}" and "ignore_preflight_errors: [SystemVerification]" to the inventory',
    );
    const [ofUpgrade] = await judged(joined, { kubernetes_version }, 'upgrade');
    expect(ofUpgrade?.advice).toBe(`${ofJoin?.advice}, and run "hlb apply" before the upgrade`);
  });

  it('is a warning in hlb plan, and does not stop a reboot', async () => {
    expect(await verdicts(joined, { kubernetes_version }, 'plan')).toEqual([expect.stringMatching(/^warning: /)]);
    expect(await verdicts(joined, { kubernetes_version }, 'maintenance')).toEqual([]);
  });

  it('is accepted if both kubelet and kubeadm are told so, or with its own name in --allow', async () => {
    const ofKubelet = { kubernetes_version, kubelet_config: { failCgroupV1: false } };
    expect(await verdicts(fresh, ofKubelet, 'join')).toEqual([expect.stringMatching(/^refuses: .*SystemVerification/)]);
    expect(await verdicts(fresh, { ...ofKubelet, ignore_preflight_errors: 'SystemVerification' }, 'join')).toEqual([]);
    expect(
      await verdicts(fresh, { kubernetes_version, allow: ['unsupported/etcd', 'unsupported/cgroup'] }, 'join'),
    ).toEqual([]);
    expect(await verdicts(fresh, { kubernetes_version, allow: ['unsupported/etcd'] }, 'join')).toHaveLength(1);
  });
});

describe('containerd', () => {
  const untested = [expect.stringMatching(/^warning: containerd [\d.]+ is not tested with Kubernetes/)];

  it.each([
    ['1.6.20', 'v1.34.3', untested],
    ['1.7.28', 'v1.34.3', []],
    ['2.0.7', 'v1.35.1', untested],
    ['2.3.4', 'v1.35.1', []],
    ['1.7.30', 'v1.37.4', untested],
    ['', 'v1.37.4', []],
  ])('%s with %s', async (wanted, kubernetes_version, expected) => {
    const containerd = { installed: '', wanted, problem: '', intrusions: [] };
    expect(await verdicts({ cp1: { containerd } }, { kubernetes_version }, 'join')).toEqual(expected);
  });

  it('stops the upgrade to v1.38 until configure.yml has installed version 2, or that is allowed', async () => {
    const cp1 = { joined: true, containerd: { installed: '1.7.30', wanted: '2.3.4', problem: '', intrusions: [] } };
    const refusal = 'refuses: it has containerd 1.7.30, and the kubelet of v1.38 needs 2.0.0 or later';
    const kubernetes_version = 'v1.38.0';
    expect(await verdicts({ cp1 }, { kubernetes_version }, 'upgrade')).toContain(refusal);
    expect(await verdicts({ cp1 }, { kubernetes_version, allow: ['unsupported/containerd'] }, 'upgrade')).toHaveLength(
      1,
    );
  });

  it('is refused if it labels containers while SELinux enforces', async () => {
    expect(await verdicts({ cp1: withSystem({ confines_containers: true }) }, {}, 'join')).toEqual([
      expect.stringMatching(/^refuses: SELinux enforces/),
    ]);
  });
});

describe('etcd before an upgrade', () => {
  it.each([
    ['3.5.26-0', 'v1.34.3', '3.6.5-0', [expect.stringMatching(/^refuses: its etcd is 3.5.26-0, .* from 3.5.32 on$/)]],
    ['3.5.21-0', 'v1.34.3', undefined, []],
    ['3.5.9-0', 'v1.33.4', undefined, []],
    ['3.6.5-0', 'v1.35.1', undefined, []],
    ['3.5.21-0', 'v1.33.4', '3.6.5-0', [expect.stringMatching(/^refuses: /)]],
    ['3.5.21-0', 'v1.34.3', '3.5.21-0', [expect.stringMatching(/^warning: .* tested with etcd 3.6$/)]],
  ])('%s for %s with the tag %s', async (etcd, kubernetes_version, imageTag, expected) => {
    const kubeadm_config = imageTag === undefined ? {} : { etcd: { local: { imageTag } } };
    const changes = { cp1: withSystem({ etcd }, true) };
    expect(await verdicts(changes, { kubernetes_version, kubeadm_config }, 'upgrade')).toEqual(expected);
  });
});

describe('names that Kubernetes has removed', () => {
  const vars = {
    kubelet_flags: { containerd: '/run/containerd/containerd.sock', 'storage-driver-db': 'x' },
    kubelet_config: { featureGates: { MemoryManager: true } },
    kubeadm_config: {
      apiServer: { extraArgs: { 'runtime-config': 'api/all=true,scheduling.k8s.io/v1alpha2=true' } },
      scheduler: { extraArgs: { 'feature-gates': 'AllBeta=true, ComponentSLIs=true' } },
      etcd: { local: { extraArgs: { 'experimental-compact-hash-check-enabled': true } } },
    },
  };
  const kubelet_arguments = [{ file: '/etc/sysconfig/kubelet', name: 'pod-infra-container-image', value: 'pause' }];
  const changes = { cp1: withSystem({ kubelet_arguments }, true) };

  it('stop an upgrade, each with its place', async () => {
    expect(await verdicts(changes, { ...vars, kubernetes_version: 'v1.37.4' }, 'upgrade')).toEqual([
      'refuses: /etc/sysconfig/kubelet has the flag pod-infra-container-image, which kubelet rejects from Kubernetes v1.35 on',
      'refuses: kubeadm_config.scheduler.extraArgs has the feature gate ComponentSLIs, which Kubernetes v1.35 has removed',
      'refuses: kubelet_config has the feature gate MemoryManager, which Kubernetes v1.36 has removed',
      expect.stringContaining('kubelet_flags has the flag containerd,'),
      expect.stringContaining('kubelet_flags has the flag storage-driver-db,'),
      expect.stringContaining('which etcd rejects from Kubernetes v1.37 on'),
      expect.stringContaining('names the API scheduling.k8s.io/v1alpha2'),
    ]);
  });

  const ofScheduler = (extraArgs: Readonly<Record<string, string>>) => ({
    kubeadm_config: { scheduler: { extraArgs } },
  });
  const before = (kubernetes_version: string, settings: Parameters<typeof judged>[1]) =>
    verdicts({ cp1: { joined: true } }, { ...settings, kubernetes_version }, 'upgrade');

  it.each([
    [{ kubelet_config: { featureGates: { SidecarContainers: true } } }, 'SidecarContainers, which Kubernetes v1.37'],
    [ofScheduler({ 'feature-gates': 'kube:SchedulerQueueingHints=true' }), 'gate SchedulerQueueingHints'],
    [{ kubeadm_config: { featureGates: { NodeLocalCRISocket: true } } }, 'NodeLocalCRISocket, which kubeadm v1.37'],
    [{ kubeadm_config: { controllerManager: { extraArgs: { 'concurrent-service-syncs': 2 } } } }, 'service-syncs'],
    [
      { kubeadm_config: { apiServer: { extraArgs: { 'runtime-config': 'networking.k8s.io/v1beta1/ipaddresses' } } } },
      'the API networking.k8s.io/v1beta1',
    ],
  ])('include %j in v1.37', async (settings, text) => {
    expect(await before('v1.37.4', settings)).toEqual([expect.stringContaining(text)]);
    expect(await before('v1.36.3', settings)).toEqual([]);
  });

  it('include the other value of a locked feature gate', async () => {
    const settings = { kubelet_config: { featureGates: { SidecarContainers: false } } };
    expect(await before('v1.33.4', settings)).toEqual([
      'refuses: kubelet_config sets the feature gate SidecarContainers to false, and Kubernetes v1.33 has locked it to true',
    ]);
    expect(await before('v1.32.4', settings)).toEqual([]);
    const gates = { 'feature-gates': 'SidecarContainers=False' };
    expect(await before('v1.33.4', ofScheduler(gates))).toHaveLength(1);
    expect(await before('v1.33.4', ofScheduler({ ...gates, 'emulated-version': '1.32' }))).toEqual([]);
  });

  it('are refused without an offer of --allow, with which the program would not start', async () => {
    const settings = { kubelet_flags: vars.kubelet_flags, kubernetes_version: 'v1.37.4' };
    const found = await judged({ cp1: { joined: true } }, settings, 'upgrade');
    expect(new Set(found.map(({ advice }) => advice))).toEqual(new Set(['remove it']));
  });

  it('are accepted by the versions before', async () => {
    expect(await verdicts(changes, { ...vars, kubernetes_version: 'v1.34.3' }, 'upgrade')).toEqual([]);
  });
});

describe('the system of a host', () => {
  it.each([
    ['Debian', '12.11'],
    ['Ubuntu', '26.04'],
    ['Rocky', '9.6'],
    ['AlmaLinux', '10.0'],
    ['RedHat', '10'],
  ])('may be %s %s on arm64', async (distribution, version) => {
    expect(await verdicts({ cp1: withSystem({ distribution, version, architecture: 'arm64' }) }, {}, 'join')).toEqual(
      [],
    );
  });

  it.each([
    ['Rocky', '8.10'],
    ['Ubuntu', '24.10'],
    ['Debian', 'NA'],
    ['Fedora', '10'],
  ])('is refused if it is %s %s, unless that is allowed', async (distribution, version) => {
    const changes = { cp1: withSystem({ distribution, version }) };
    expect(await verdicts(changes, {}, 'join')).toEqual([expect.stringContaining(`refuses: it runs ${distribution}`)]);
    expect(await verdicts(changes, { allow: ['unsupported/system'] }, 'join')).toEqual([]);
  });

  it('is refused on another architecture', async () => {
    expect(await verdicts({ cp1: withSystem({ architecture: 'riscv64' }) }, {}, 'join')).toEqual([
      'refuses: its architecture is riscv64, and hlb knows only amd64 and arm64',
    ]);
  });

  it('is refused if no repository has the modules of its kernel, but not if the repositories did not answer', async () => {
    const lacking = (offered: boolean | null) => ({
      cp1: withSystem({ module_package: { name: 'kernel-modules-extra-6.12', missing: ['br_netfilter'], offered } }),
    });
    expect(await verdicts(lacking(false), {}, 'join')).toEqual([
      'refuses: its kernel lacks the modules br_netfilter, and no repository has kernel-modules-extra-6.12',
    ]);
    expect(await verdicts(lacking(null), {}, 'join')).toEqual([]);
  });
});

describe('an upgrade', () => {
  it('is refused on a disk without room for its packages and images, and other maintenance is not', async () => {
    const full = { cp1: { joined: true, tightest_disk: { path: '/var', free_mb: 900 } } };
    expect(await verdicts(full, {}, 'upgrade')).toEqual([expect.stringContaining('refuses: /var has 900 MB free')]);
    expect(await verdicts(full, {}, 'maintenance')).toEqual([]);
  });
});
