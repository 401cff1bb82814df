import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { stringify } from 'yaml';
import { releaseOf } from '../../../src/cluster/model/versions.ts';
import { expectDnsSpread } from '../../k8s/final-state.ts';
import { type Cluster, clusterOn, giveNetwork } from '../../rig/cluster.ts';
import { ranHlb, setupHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { selected, skipFor } from '../../rig/selection.ts';
import { unchanged } from '../../rig/unchanged.ts';
import { savingIn } from '../../rig/shipped.ts';

const reason = noKubernetesReason();

/** "refusal" is the first test alone. "remedies" adds the others on that cluster, and "steps" are those on doubles. */
const parts = selected(['refusal', 'remedies', 'steps'], (part) => part);

const shape = { controlPlanes: 1, workers: 1, balancers: 0 };

/** Runs hlb, expects its exit code, and returns its output in one line. */
async function hlbOn(cluster: Cluster, code: number, words: readonly string[]): Promise<string> {
  const ran = await ranHlb([...words, '-i', dirname(cluster.lab.inventory)]);
  expect(ran.code, ran.stdout + ran.stderr).toBe(code);
  return `${ran.stdout}${ran.stderr}`.replaceAll(/\s+/g, ' ');
}

/** Returns the options that a refusal tells the operator to add. */
const remediesIn = (text: string): readonly string[] =>
  [...new Set(text.match(/(?<=add "--allow )[^"]+/g))].flatMap((code) => ['--allow', code]);

const kubeletsOf = async (cluster: Cluster) =>
  (await cluster.kubectl('get nodes --no-headers')).stdout
    .match(/ Ready .* v\d+\.\d+\.\d+/g)
    ?.map((one) => /v1\..*/.exec(one)?.[0]);

const podOn = (node: string, more: object = {}) => ({
  nodeSelector: { 'kubernetes.io/hostname': node },
  tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }],
  terminationGracePeriodSeconds: 1,
  containers: [{ name: 'c', image: 'docker.io/library/busybox:1.37', command: ['sleep', '99999'] }],
  ...more,
});
const deployment = (name: string, spec: object) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { selector: { matchLabels: { app: name } }, template: { metadata: { labels: { app: name } }, spec } },
});
const blockers = [
  deployment('scratch', podOn('cp1', { volumes: [{ name: 't', emptyDir: {} }] })),
  deployment('single', podOn('w1')),
  { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'bare' }, spec: podOn('w1') },
  {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'strict' },
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'single' } } },
  },
];

const barePod = 'w1: A drain deletes pods without a controller for good: default/bare';

function withBlockers(): void {
  const name = 'blockers';
  let cluster: Cluster;
  let snapshots: string;
  let remedies: readonly string[];
  const upgrade = () => ['upgrade.yml', '-e', `kubernetes_version=v1.34.3 ${savingIn(snapshots)}`];

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape, k8sVersions: ['1.33.4', '1.34.3'], fresh: true }));
    snapshots = join(mkdtempSync(join(tmpdir(), 'hlb-blockers-')), 'snapshots');
    await hlbOn(cluster, 0, ['play', 'bootstrap.yml']);
    await expectDnsSpread(cluster);
    await cluster.write('cp1', '/root/blockers.yaml', blockers.map((one) => stringify(one)).join('---\n'));
    await cluster.ok(
      'cp1',
      `export KUBECONFIG=/etc/kubernetes/admin.conf; kubectl apply -f /root/blockers.yaml &&
kubectl wait --timeout=100s --for=condition=Available deployment --all && kubectl wait --for=condition=Ready pod/bare`,
    );
  });
  afterAll(async () => {
    await labGone(name);
    rmSync(dirname(snapshots), { recursive: true });
  });

  it('is not upgraded: the run, check mode and the plan name all three and the downtime, and no host changes', async () => {
    await unchanged(cluster.lab, async () => {
      for (const [code, ...words] of [
        [3, 'play', '--yes'] as const,
        [3, 'play', '--yes', '--check'] as const,
        [3, 'plan'] as const,
      ]) {
        const text = await hlbOn(cluster, code, [...words, ...upgrade()]);
        expect(text).toContain('because of these 3 obstacles');
        expect(text).toContain(barePod);
        expect(text).toMatch(/cp1: A drain deletes the data of pods with an emptyDir: default\/scratch-/);
        expect(text).toMatch(/default\/strict allows no eviction.* default\/single-\S+ on w1/);
        expect(text).toContain('The API will be down while cp1, its only server, restarts');
        remedies = [...remediesIn(text), '--allow', 'drain/disruption-budget:default/strict'];
      }
    });
    expect(existsSync(snapshots)).toBe(false);
  });

  if (!parts.includes('remedies')) return;

  it('names the pods of only those nodes that a reboot would drain', async () => {
    const words = ['play', '--yes', 'reboot-nodes.yml', '--limit', 'w1', '-e', 'reboot_all=true'];
    const text = await unchanged(cluster.lab, () => hlbOn(cluster, 3, words));
    expect(text).toContain('because of this obstacle');
    expect(text).toContain(barePod);
  });

  it('lists a version without packages and images together with the pods', async () => {
    const words = ['plan', 'upgrade.yml', '-e', 'kubernetes_version=v1.34.2'];
    const text = await unchanged(cluster.lab, () => hlbOn(cluster, 3, words));
    expect(text).toMatch(/cp1, w1: Expected kube\w+ 1.34.2 in the repository/);
    expect(text).toContain('w1: containerd cannot get registry.k8s.io/kube-proxy:v1.34.2');
    expect(text).toContain(barePod);
  });

  it('gets a short preview once the remedies are typed', async () => {
    await unchanged(cluster.lab, async () => {
      const checked = await hlbOn(cluster, 0, ['play', '--yes', '--check', ...upgrade(), ...remedies]);
      expect(checked).not.toMatch(/unknown=[1-9]/);
      for (const text of [checked, await hlbOn(cluster, 0, ['plan', ...upgrade(), ...remedies])]) {
        expect(text).toContain('Upgrade from v1.33.4 to v1.34.3');
        expect(text).toContain('api/downtime is allowed: The API will be down while cp1');
      }
    });
  });

  it('is upgraded with these remedies, although the first run is killed while kubeadm works', async () => {
    const list = "pgrep -f '^(/usr/bin/)?kubeadm upgrade apply'";
    await cluster.ok('cp1', `systemd-run sh -c "while sleep 0.5; do ${list} >>/root/kubeadms; done"`);
    const kubeadms = async () => new Set((await cluster.run('cp1', 'cat /root/kubeadms')).stdout.match(/\d+/g)).size;
    const first = (await setupHlb()).start([
      'play',
      '--yes',
      ...upgrade(),
      ...remedies,
      '-i',
      dirname(cluster.lab.inventory),
    ]);
    await vi.waitFor(async () => expect(await kubeadms()).toBe(1), { timeout: 300_000, interval: 2000 });
    first.child.kill('SIGKILL');
    expect((await first.ended).code).toBeNull();
    await hlbOn(cluster, 0, ['play', '--yes', ...upgrade(), ...remedies]);
    expect(await kubeletsOf(cluster)).toEqual(['v1.34.3', 'v1.34.3']);
    await hlbOn(cluster, 0, ['play', '--yes', ...upgrade()]);
  });
}

function twoVersionsBehind(): void {
  const name = 'steps';
  let cluster: Cluster;

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { ...shape, controlPlanes: 2 }, fresh: true }));
    await cluster.quicken(0.05);
    await giveNetwork(cluster);
    await hlbOn(cluster, 0, ['play', 'bootstrap.yml']);
  });
  afterAll(() => labGone(name));

  it('renew their certificates only after the downtime is accepted', async () => {
    const renew = ['play', '--yes', 'renew-certificates.yml', '-e', 'renew_within=400'];
    const refused = await unchanged(cluster.lab, () => hlbOn(cluster, 3, renew));
    expect(refused).toContain('one member of two has no quorum');
    const renewed = await hlbOn(cluster, 0, [...renew, ...remediesIn(refused)]);
    expect(renewed).toMatch(/✔ cp2, 2 of 2: \d+ changes/);
  });

  it('are checked for both steps first, and then get each version on all nodes in turn', async () => {
    // The doubles read their version from this file.
    const { dir } = await setupHlb({
      'install.yml': `- copy: {dest: /etc/hlb-lab/version, content: "{{ hlb_cluster.kubernetes_version }}\\n"}
- shell: echo {{ inventory_hostname }} $(cat /etc/hlb-lab/version) {{ hlb_cluster.kubernetes_version }} >> /root/order
  delegate_to: cp1
  disrupts: nothing
`,
    });
    const settings = `kubernetes_version=v1.36.1 allow=api/downtime before_node=${dir}/install.yml ${savingIn(`${dir}/snapshots`)}`;
    const upgrade = ['play', '--yes', 'upgrade.yml', '-e', settings];
    const between = releaseOf('v1.35.0').patch;
    const tagImages = async (version: string) => {
      for (const host of ['cp1', 'cp2'])
        await cluster.ok(
          host,
          `for one in apiserver controller-manager scheduler proxy; do ctr -n k8s.io images tag registry.k8s.io/kube-$one:v1.35.1 registry.k8s.io/kube-$one:${version}; done`,
        );
    };
    await tagImages(between);
    const refused = await unchanged(cluster.lab, () => hlbOn(cluster, 3, upgrade));
    expect(refused).toContain('cp1, cp2: containerd cannot get registry.k8s.io/kube-apiserver:v1.36.1');
    expect(refused).toContain(`in 2 steps through all nodes: ${between}, then v1.36.1`);
    await tagImages('v1.36.1');
    await hlbOn(cluster, 0, upgrade);
    expect((await cluster.ok('cp1', 'cat /root/order')).trim().split('\n')).toEqual([
      ...['cp1', 'cp2', 'w1'].map((host) => `${host} ${between} ${between}`),
      'cp1 v1.36.1 v1.36.1',
      'cp2 v1.36.1 v1.36.1',
      'w1 v1.36.1 v1.36.1',
    ]);
    expect(await kubeletsOf(cluster)).toEqual(['v1.36.1', 'v1.36.1', 'v1.36.1']);
  });
}

if (parts.includes('refusal') || parts.includes('remedies'))
  describe('a real cluster with all three kinds of blocking pods', skipFor(reason), withBlockers);
if (parts.includes('steps'))
  describe('doubles with two control planes that are two minor versions behind', skipFor(reason), twoVersionsBehind);
