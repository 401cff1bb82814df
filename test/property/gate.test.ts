import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { shippedFolder, shippedPlaybooks } from '../../src/cli/shipped-playbooks.ts';
import { faults } from '../../src/cluster/model/finding-codes.ts';
import { blockingFaults, type Request, unfinished } from '../../src/cluster/operations/gate.ts';
import { answered, unanswered } from '../../src/cluster/model/snapshot.ts';
import { createModules } from '../../src/cli/input/modules.ts';
import { createLoading } from '../../src/project/playbook/loading.ts';
import { readPlaybook } from '../../src/project/playbook/read/playbook.ts';
import { localFiles } from '../../src/system/files.ts';
import { type Case, down, having, judged } from '../unit/cluster/rules/judged.ts';
import { certificates, etcd, fresh, lacking, nodes, withStranger } from '../unit/cluster/rules/states.ts';

const loading = createLoading({ ...localFiles, registry: createModules([]), extraVarNames: [], rolesPaths: [] });
const shipped = new Map(
  shippedPlaybooks().map(({ name }) => [name, readPlaybook(loading, `${shippedFolder}/${name}`).plays]),
);

function request(name: string, limit?: string): Request {
  const operation = shipped.get(name)?.[0]?.operation;
  if (operation?.name !== name) throw new Error(`${name} declares no operation`);
  return { operation, hosts: limit === undefined ? undefined : new Set([limit]) };
}

type State = NonNullable<Case['states']>[string];
const ofAny: readonly State[] = [
  {},
  {},
  {},
  'unreachable',
  fresh('new'),
  { kubelet_healthy: false },
  { clock_offset: 900 },
  having({ containerd_stopped: true }),
  having({ balancer_stopped: true }),
  having({ kubelet_expired: '2026-01-01' }),
  having({ full_disk: { path: '/', free_mb: 0 } }),
  having({ damaged_files: { '/etc/kubernetes/kubelet.conf': 'is not a kubeconfig' } }),
  having({ unproven: ['openssl is not installed'] }),
];
const controlPlane = fc.constantFrom<State>(
  ...ofAny,
  down,
  { ...down, certificates: certificates(-1) },
  { ...down, ...having({ crashes: { etcd: 'crc mismatch' } }) },
  { ...down, ...having({ etcd_problem: 'RAFT NO LEADER' }) },
  having({ damaged_manifests: ['kube-apiserver'] }),
  having({ missing_files: ['/etc/kubernetes/admin.conf'] }),
  { joined: false },
  { ...down, ...having({ crashes: { 'kube-apiserver': 'Error: no such file' } }) },
);
const full = answered({ quota: 1, revision: 1, no_space: true, clusters: 1, members: [] });
const cases = fc.record({
  states: fc.record({ cp1: controlPlane, cp2: controlPlane, cp3: controlPlane, w1: fc.constantFrom(...ofAny) }),
  api: fc.constantFrom<NonNullable<Case['api']>>(
    {},
    { etcd: etcd([2, 3]) },
    { etcd: etcd([1, 2, 3], [1]) },
    { etcd: etcd([1, 2, 3, 4], [4]) },
    { nodes: nodes({ w1: null }) },
    { nodes: unanswered('refused') },
    { storage: full },
    { objects: lacking('configmap/kubelet-config') },
    { objects: answered({ problems: [], is_empty: true }) },
    { services: unanswered('refused') },
  ),
});

const findingsIn = async (one: Case) => (await judged(one)).findings;

const withCopy: Case = { states: { cp1: having({ rival_manifests: ['etcd.yaml', 'etcd.yaml.bak'] }) } };

describe('the gate', () => {
  it('admits the remedy of the first fault as it is printed, and every fault has a code', async () => {
    const remedies = new Set<string>();
    await fc.assert(
      fc.asyncProperty(cases, async (one) => {
        const broken = (await findingsIn(one)).filter(({ kind }) => kind === 'broken');
        for (const { code } of broken) expect(Object.keys(faults)).toContain(code);
        const { playbook, limit, allow = [], vars = {} } = broken[0] ?? {};
        if (playbook === undefined) return;
        remedies.add(playbook);
        const typed = request(playbook, limit);
        expect(typed.operation.hosts === 'named').toBe(limit !== undefined);
        for (const name of Object.keys(vars))
          expect(shipped.get(playbook)?.[0]?.operation?.inputs.has(name)).toBe(true);
        expect(blockingFaults(typed, await findingsIn({ ...one, vars: { allow } }))).toEqual([]);
      }),
      { numRuns: 200 },
    );
    expect(remedies.size).toBeGreaterThan(3);
  });

  it.each<readonly [string, string, string | undefined, Case]>([
    ['host/other-cluster', 'remove-control-plane.yml', 'cp1', { states: { cp1: { ca: ['bb'] } } }],
    ['host/other-cluster', 'remove-worker.yml', 'w1', { states: { cp1: { ca: ['bb'] }, w1: 'unreachable' } }],
    [
      'pods/webhook',
      'drain-node.yml',
      'w1',
      { api: { webhooks: answered([{ name: 'a', configuration: 'a', namespace: 'a', service: 'a' }]) } },
    ],
    ['manifest/duplicate', 'configure.yml', undefined, withCopy],
    ['manifest/duplicate', 'upgrade.yml', undefined, withCopy],
    ['api/missing-objects', 'configure.yml', undefined, { api: { objects: lacking('configmap/kubeadm-config') } }],
    ['node/unknown', 'update-backends.yml', undefined, { api: { nodes: withStranger } }],
    ['etcd/split', 'remove-control-plane.yml', 'cp1', { api: { etcd: etcd([1]) } }],
    [
      'etcd/unknown-member',
      'update-backends.yml',
      undefined,
      { states: { cp1: { kubelet_healthy: false } }, api: { etcd: etcd([1, 2, 3, 4]) } },
    ],
  ])('lets %s block %s', async (code, playbook, limit, one) => {
    expect(blockingFaults(request(playbook, limit), await findingsIn(one))).toMatchObject([{ code }]);
  });

  it('admits the removal of a control plane once a worker that is off is allowed', async () => {
    const blocking = async (allow: readonly string[]) =>
      blockingFaults(
        request('remove-control-plane.yml', 'cp3'),
        await findingsIn({ states: { w1: 'unreachable' }, vars: { allow } }),
      );
    expect(await blocking([])).toMatchObject([{ code: 'host/unreachable' }]);
    expect(await blocking(['host/unreachable=w1'])).toEqual([]);
  });

  it('admits an uncordon in spite of any fault, since the cordon may be its cause', async () => {
    const admits = async (one: Case) => {
      expect(blockingFaults(request('uncordon-node.yml', 'w1'), await findingsIn(one))).toEqual([]);
    };
    await fc.assert(fc.asyncProperty(cases, admits));
  });

  it('blocks every operation on a cluster of Kubespray', async () => {
    const findings = await findingsIn({ states: { cp1: { kubespray: true } } });
    for (const name of shipped.keys()) expect(blockingFaults(request(name), findings), name).toHaveLength(1);
  });

  it('admits a backup and the removal of a broken worker, and blocks a reboot and the removal of another host', async () => {
    const findings = await findingsIn({ states: { w1: having({ full_disk: { path: '/', free_mb: 0 } }) } });
    const requests = [
      request('etcd-snapshot.yml'),
      request('remove-worker.yml', 'w1'),
      request('reboot-nodes.yml'),
      request('remove-control-plane.yml', 'cp1'),
    ];
    expect(requests.map((one) => blockingFaults(one, findings).length)).toEqual([0, 0, 1, 1]);
  });
});

describe('an operation', () => {
  it('fails if it has caused a fault, or has not repaired its own', async () => {
    const before = await judged({ states: { w1: { kubelet_healthy: false } } });
    const stopped = before.findings;
    expect(unfinished(request('reboot-nodes.yml', 'cp1'), await judged({}), stopped)).toEqual(stopped);
    expect(unfinished(request('repair-nodes.yml'), before, stopped)).toEqual(stopped);
    expect(unfinished(request('repair-nodes.yml', 'cp1'), before, stopped)).toEqual([]);
    const worse = await findingsIn({ states: { cp1: down, w1: { kubelet_healthy: false } } });
    expect(unfinished(request('reboot-nodes.yml', 'cp1'), before, worse)).toMatchObject([{ code: 'api/unavailable' }]);
  });

  it('such as a restore succeeds although it has brought back the Node of a removed host', async () => {
    const after = await findingsIn({ api: { nodes: withStranger } });
    expect([after.length, unfinished(request('etcd-restore.yml'), await judged({}), after)]).toEqual([1, []]);
  });

  it.each(['reboot-nodes.yml', 'patch-nodes.yml', 'configure.yml', 'upgrade.yml'])(
    'such as %s gets its guards from what it stops',
    (name) => {
      const guards = shipped
        .get(name)
        ?.flatMap(({ rolling }) => rolling?.guards.map((one) => one.name).join(' ') ?? []);
      expect([...new Set(guards)]).toEqual(['api_backends etcd_quorum', 'api_backends etcd_quorum nodes_ready']);
    },
  );
});
