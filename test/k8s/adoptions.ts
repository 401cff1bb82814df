import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { snapshotIn } from './backups.ts';
import { type Document, parseDocument } from 'yaml';
import { deployWorkload } from '../clients/workload.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { losesNone } from '../rig/lose-none.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { unchanged } from '../rig/unchanged.ts';
import { expectOwnSettings, type HandMade, madeByHand } from './by-hand/cluster.ts';
import {
  apiName,
  importKubeVip,
  keepalivedEndpoint,
  type kinds,
  kubeVipImage,
  kubeVipManifest,
  pointName,
  runBalancer,
  vipOf,
} from './by-hand/kinds.ts';
import { nodesOf } from './objects.ts';
import { io } from './operator.ts';
import { versions } from './story.ts';

// The kinds of clusters that hlb did not make. "SUITE:KIND" selects one row. With --keep, its lab stays, and the next run
// goes on after the last step that has passed.

const reason = noKubernetesReason();

type Step = (made: HandMade) => Promise<void>;

/** Runs hlb, expects one of these exit codes, and returns its output in one line. */
async function said({ hlb }: HandMade, codes: readonly number[], ...words: readonly string[]): Promise<string> {
  const ran = await hlb(words);
  expect(codes, ran.stdout + ran.stderr).toContain(ran.code);
  return `${ran.stdout}${ran.stderr}`.replaceAll(/\s+/g, ' ');
}

const downtime = ['--allow', 'api/downtime'];
const upgrade = ['play', '--yes', 'upgrade.yml', '-e', `kubernetes_version=${versions.newer}`, ...downtime];
const endpointSettings = ['control_plane_endpoint', 'vip_address', 'vip_name', 'kube_vip_manifest', 'kube_vip_image'];
const namesOf = ({ hosts }: HandMade): readonly string[] => [...hosts.control, ...hosts.workers];

function editInventory({ project }: HandMade, edit: (inventory: Document) => unknown): void {
  const path = join(project, 'inventory.yml');
  const inventory = parseDocument(readFileSync(path, 'utf8'));
  edit(inventory);
  writeFileSync(path, String(inventory));
}

async function takesOverBalancers(made: HandMade): Promise<void> {
  // Other playbooks have written the file again, so it no longer tells what the pod of w1 has loaded.
  await made.cluster.ok('w1', 'touch /etc/kubernetes/haproxy-apiserver-lb.cfg');
  await said(made, [0], 'status');
  const plan = await said(made, [0], 'plan');
  expect(plan).toContain('hlb has not taken over its balancer yet');
  expect(plan).not.toContain('cannot be known in advance');
  const migrates = async () => void (await said(made, [0], 'play', '--yes', 'migrate-balancers.yml'));
  await losesNone(made.cluster.lab, namesOf(made), migrates, { perSecond: 10 });
  for (const host of namesOf(made))
    await made.cluster.ok(
      host,
      'curl -sf http://127.0.0.1:16444/hlb-config && rules=$(iptables -t nat -S OUTPUT) && ! echo "$rules" | grep 16446',
    );
}

async function configuresWithoutDowntime(made: HandMade): Promise<void> {
  const plan = await said(made, [0], 'plan');
  expect(plan).toMatch(/\d\. configure\.yml/);
  expect(plan).not.toContain('would be refused');
  await said(made, [0], 'apply', '--yes');
  expect(await said(made, [0], 'plan')).toContain('No pending changes');
}

async function judgesTheUsedEndpoint(made: HandMade): Promise<void> {
  const { cluster, hosts } = made;
  const refusal = `${apiName}:6443 leads only to cp1`;
  const refuses = (...words: readonly string[]) =>
    unchanged(cluster.lab, async () => {
      const text = await said(made, [2, 3], ...words);
      expect(text).toContain(refusal);
      expect(text).toContain('move-endpoint.yml');
    });
  await pointName(cluster, namesOf(made), cluster.address('cp1'));
  await refuses(...upgrade);
  expect(await said(made, [5], 'status', '-e', 'lb_placement=static_pod')).toContain('no node would use it');

  // Only the guard sees this, since cp2 is the control plane that the first play asks.
  await pointName(cluster, ['cp2'], cluster.address('lb1'));
  await refuses('play', '--yes', 'restart-control-plane.yml', '-e', 'restart_all=true', ...downtime);

  await pointName(cluster, namesOf(made), cluster.address('lb1'));
  await runBalancer(cluster, ['cp1']);
  await refuses(...upgrade);
  await cluster.ok('lb1', 'systemctl stop haproxy');
  expect(await said(made, [3], 'status')).toContain('leads to no API server: no connection');
  await runBalancer(cluster, hosts.control);
  expect(await said(made, [0], 'status')).toContain('leads to cp1, cp2');
}

/** kube-proxy keeps the address of cp1, as after a move by hand. */
async function movesWhatWasLeftBehind(made: HandMade): Promise<void> {
  const { cluster } = made;
  const old = `${cluster.address('cp1')}:6443`;
  const system = 'kubectl --kubeconfig=/etc/kubernetes/admin.conf --namespace=kube-system';
  await cluster.ok(
    'cp1',
    `${system} get configmap kube-proxy -o yaml | sed 's/${apiName}:6443/${old}/' | ${system} replace -f -
${system} delete pods --selector=k8s-app=kube-proxy; ${system} rollout status daemonset/kube-proxy --timeout=50s`,
  );
  expect(await said(made, [0], 'status')).toContain(`${old}, used by kube-proxy on cp1, cp2, leads only to cp1`);
  expect(await said(made, [0], 'plan')).toContain(`kube-proxy reaches the API at ${old}`);
  expect(await said(made, [2, 3], ...upgrade)).toContain('Run "hlb play move-endpoint.yml"');
  await said(made, [0], 'play', '--yes', 'move-endpoint.yml');
  expect(await said(made, [0], 'status')).not.toContain('kube-proxy');
}

/** Changes the endpoint in the inventory, runs the move that "hlb plan" then offers, and checks that it restarts no API server. */
async function movesTo(made: HandMade, endpoint: string, settings: object): Promise<void> {
  editInventory(made, (inventory) => {
    for (const name of endpointSettings) inventory.deleteIn(['all', 'vars', name]);
    for (const [name, value] of Object.entries({ ...settings, kubernetes_version: versions.newer }))
      inventory.setIn(['all', 'vars', name], value);
  });
  const nodes = (await nodesOf(made.cluster, 'cp1')).map(({ name }) => name);
  expect(await said(made, [0], 'plan')).toContain('move-endpoint.yml');
  const servers = () => Promise.all(nodes.map((host) => made.cluster.ok(host, 'pgrep -x kube-apiserver || true')));
  const before = await servers();
  await said(made, [0], 'play', '--yes', 'move-endpoint.yml', '--check');
  expect(await said(made, [0], 'play', '--yes', 'move-endpoint.yml')).toMatch(
    /API requests during the run: [1-9][\d,]*, none failed/,
  );
  expect(await servers()).toEqual(before);
  for (const host of nodes)
    expect(
      await made.cluster.ok(host, 'cd /etc/kubernetes; grep -s server: admin.conf || grep server: kubelet.conf'),
    ).toContain(endpoint);
  expect(await said(made, [0], 'plan')).not.toMatch(/move-endpoint.yml|Drift/);
  await said(made, [0], 'status');
}

async function removesOnlyWhatNoNodeNeeds(made: HandMade): Promise<void> {
  const { cluster } = made;
  const removal = [
    'play',
    '--yes',
    'remove-control-plane.yml',
    '--limit',
    'cp2',
    '-e',
    `kubernetes_version=${versions.newer}`,
  ];
  await pointName(cluster, ['cp1'], cluster.address('cp2'));
  expect(await unchanged(cluster.lab, () => said(made, [3], ...removal))).toContain('move-endpoint.yml');
  await pointName(cluster, ['cp1'], cluster.address('lb1'));
  await said(made, [0], ...removal);
  expect(await nodesOf(cluster, 'cp1')).toMatchObject([{ name: 'cp1' }]);
  editInventory(made, (inventory) => inventory.deleteIn(['control_plane', 'hosts', 'cp2']));
}

async function usesExternalEtcd(made: HandMade): Promise<void> {
  const { cluster, project } = made;
  expect(await said(made, [0], 'status')).toContain('3 of 3 voting members healthy, quorum 2, tolerates 1 failure');
  const identity = await generateX25519Identity();
  const settings = `snapshots=${join(project, 'saved')} backup_recipients=${await identityToRecipient(identity)}`;
  expect(await said(made, [0], 'backup', '-e', settings)).toContain('/etc/kubernetes/pki/etcd/ca.key');
  const file = readdirSync(join(project, 'saved')).find((name) => name.endsWith('.age')) ?? '';
  expect((await snapshotIn(join(project, 'saved', file), identity)).includes('/registry/minions/cp1')).toBe(true);

  await cluster.ok('lb1', 'systemctl stop etcd');
  expect(await said(made, [0], 'status')).toContain('2 of 3 voting members healthy');
  expect(await said(made, [2, 3], ...upgrade)).toContain('the etcd member etcd-lb1 does not vote');
  await cluster.ok('lb1', 'systemctl start etcd');

  await unchanged(cluster.lab, async () => {
    for (const playbook of [
      'etcd-restore',
      'rotate-encryption-key',
      'remove-control-plane',
      'add-control-plane',
      'reset',
    ])
      expect(
        await said(
          made,
          [3],
          'play',
          '--yes',
          `${playbook}.yml`,
          ...(playbook.startsWith('remove') ? ['--limit', 'cp1'] : []),
        ),
      ).toContain('This cluster has an external etcd');
  });
}

async function comparesKubeVip(made: HandMade): Promise<void> {
  expect(await said(made, [0], 'plan')).not.toContain('its kube-vip has other settings');
}

async function keepsKubeVip({ cluster, hosts }: HandMade): Promise<void> {
  for (const host of hosts.control)
    await cluster.ok(host, 'grep prometheus_server /etc/kubernetes/manifests/kube-vip.yaml');
  expect(await cluster.ok('cp1', `getent hosts ${apiName}`)).toContain(vipOf(cluster));
}

const movesToBalancers: Step = (made) => movesTo(made, '127.0.0.1:16443', { lb_placement: 'static_pod' });
const movesToAnotherPort: Step = (made) => movesTo(made, '127.0.0.1:17443', { lb_port: 17443 });

async function movesToBalancerHost(made: HandMade): Promise<void> {
  const address = made.cluster.address('lb1');
  editInventory(made, (inventory) => inventory.setIn(['balancers', 'hosts', 'lb1'], { ansible_host: address }));
  await movesTo(made, `${address}:16443`, { lb_placement: 'external' });
}

async function movesToKubeVip(made: HandMade): Promise<void> {
  const vip = vipOf(made.cluster);
  await importKubeVip(made.cluster, made.hosts.control);
  writeFileSync(join(made.project, 'kube-vip.yaml'), kubeVipManifest(vip));
  await movesTo(made, `${apiName}:6443`, {
    lb_placement: 'kube_vip',
    vip_address: vip,
    vip_name: apiName,
    kube_vip_image: kubeVipImage,
    kube_vip_manifest: 'kube-vip.yaml',
  });
}

function movesBackToKeepalived(made: HandMade): Promise<void> {
  const endpoint = keepalivedEndpoint(made.cluster);
  return movesTo(made, endpoint, { lb_placement: 'none', control_plane_endpoint: endpoint });
}

const runsWorkload: Step = ({ cluster }) => deployWorkload(cluster.lab, io);

async function rebootsOnlyIfTheAddressCanMove(made: HandMade): Promise<void> {
  const reboot = ['plan', 'reboot-nodes.yml', '-e', 'reboot_all=true'];
  const onOthers = (script: string) => Promise.all(['cp2', 'cp3'].map((host) => made.cluster.ok(host, script)));
  await onOthers('systemctl stop keepalived');
  expect(await said(made, [3], ...reboot)).toContain('move-endpoint.yml');
  await onOthers('systemctl start keepalived');
  await said(made, [0], ...reboot);
}

interface Row {
  readonly kind: keyof typeof kinds;
  readonly size: Parameters<typeof madeByHand>[2];
  /** What only this kind shows, before and after the upgrade. */
  readonly before?: readonly Step[];
  readonly after?: readonly Step[];
}

/** The suite "adopt" and the story of move-endpoint.yml have the kind "single". */
const rows: readonly Row[] = [
  { kind: 'proxied', size: { controlPlanes: 1, workers: 0 } },
  {
    kind: 'haproxy',
    size: { controlPlanes: 1, workers: 1 },
    before: [takesOverBalancers, configuresWithoutDowntime],
    after: [movesToAnotherPort],
  },
  {
    kind: 'kube-vip',
    size: { controlPlanes: 2, workers: 0 },
    before: [comparesKubeVip],
    after: [keepsKubeVip, movesToBalancers],
  },
  {
    kind: 'balancer',
    size: { controlPlanes: 2, workers: 0 },
    before: [judgesTheUsedEndpoint, movesWhatWasLeftBehind],
    after: [removesOnlyWhatNoNodeNeeds, movesToBalancers],
  },
  {
    kind: 'keepalived',
    size: { controlPlanes: 3, workers: 1 },
    before: [runsWorkload, rebootsOnlyIfTheAddressCanMove],
    after: [movesToBalancerHost, movesToKubeVip, movesBackToKeepalived],
  },
  { kind: 'external-etcd', size: { controlPlanes: 1, workers: 0 }, before: [usesExternalEtcd] },
];

/** Upgrades an adopted cluster as it is, and then takes the further steps of its row. */
export async function keepsSettingsInUpgrade(made: HandMade, { after = [] }: Row): Promise<void> {
  const { cluster, hosts, once } = made;
  await once('upgraded', () => said(made, [0], ...upgrade));
  await once('verified', async () => {
    const nodes = await nodesOf(cluster, 'cp1');
    expect(nodes).toMatchObject(namesOf(made).map((name) => ({ name, version: versions.newer, cordoned: false })));
    await expectOwnSettings(cluster, hosts);
    await expectNoDrift(made, '-e', `kubernetes_version=${versions.newer}`);
    await said(made, [0], 'status');
  });
  for (const step of after) await once(step.name, () => step(made));
}

/** Defines a test for each kind, which makes and adopts its cluster, and continues with `more`. */
export function adoptEachKind(title: string, more?: typeof keepsSettingsInUpgrade): void {
  for (const row of selected(rows, ({ kind }) => kind)) {
    const { kind, size, before = [] } = row;
    describe(`the kind ${kind}:`, skipFor(reason), () => {
      const lab = `kinds-${kind}`;
      afterAll(async () => {
        if (process.env['HLB_KEEP_LAB'] === undefined) await labGone(lab);
      });

      it(title, { meta: { part: kind } }, async () => {
        const made = await madeByHand(lab, kind, size);
        const { cluster, hosts, labVars, once } = made;
        await once('adopted', async () => {
          await expectOwnSettings(cluster, hosts);
          const words = ['adopt', `ops@${cluster.address('cp1')}`, '.', '-e', `@${labVars}`];
          await unchanged(cluster.lab, () => said(made, [0], ...words));
        });
        await once('planned', () => expectNoDrift(made));
        for (const step of before) await once(step.name, () => step(made));
        await more?.(made, row);
      });
    });
  }
}

async function expectNoDrift({ hlb }: HandMade, ...words: readonly string[]): Promise<void> {
  const { stdout, stderr } = await hlb(['plan', '--json', ...words]);
  expect(stdout, stderr).toContain('"due"');
  expect(stdout).not.toMatch(/"kind": ?"(drift|broken|refused)"/);
}
