import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Finding, isRefusal, obstacle } from '../../src/cluster/model/finding.ts';
import { faults, obstacles, risks } from '../../src/cluster/model/finding-codes.ts';
import { type PlannerName, plannerNames } from '../../src/cluster/model/operation.ts';
import { answered, unanswered } from '../../src/cluster/model/snapshot.ts';
import { ClusterWork, type Plan } from '../../src/cluster/operations/plan.ts';
import { type PlanRequest, planOperation } from '../../src/cluster/operations/planners.ts';
import {
  allHosts,
  blocked,
  hostsOf,
  renewed,
  requestOf,
  type Scene,
  unchangedSettings,
} from '../unit/cluster/planners/rig.ts';
import { down, having } from '../unit/cluster/rules/judged.ts';
import { certificates, components, etcd, fresh } from '../unit/cluster/rules/states.ts';
import { pod } from '../unit/cluster/workloads/fixtures.ts';

/** Most parts of a cluster are healthy, so that one obstacle does not stand in front of all others. */
const sometimes = <T>(usual: T, ...others: readonly T[]) =>
  fc.oneof({ weight: 2, arbitrary: fc.constant(usual) }, { weight: 1, arbitrary: fc.constantFrom(...others) });

type Part<Key extends keyof Scene> = NonNullable<Scene[Key]>;
const silent = unanswered('timed out');
const ofAny: readonly Part<'states'>[string][] = [
  'unreachable',
  fresh('new'),
  { joined: false, unfinished: 'join' },
  { reboot_required: true },
  { kubelet_healthy: false },
  { versions: silent },
  having({}),
  having({ drained: ['cp1'] }),
];
const worker = sometimes({}, ...ofAny);
const controlPlane = sometimes(
  {},
  ...ofAny,
  down,
  renewed,
  { certificates: certificates(5) },
  { certificates: certificates(-1, { ca: -1 }) },
  { components: components({ manifest: 'stopped' }) },
  { components: components({ manifest: 'absent' }) },
);
const kubeNode = sometimes<Part<'kubeNodes'>[string]>({}, { cordoned_by_hlb: true }, { ready: false });
const losing = ['w1', 'w2'].flatMap((node) => [pod({ node, hasEmptyDir: true }), pod({ node, owner: undefined })]);
const lacking = obstacle('packages/unavailable', 'no package');

const scenes: fc.Arbitrary<Scene> = fc.record(
  {
    hosts: sometimes(allHosts, ['cp1', 'w1', 'w2'], ['cp1', 'cp2', 'w1', 'w2']),
    states: fc.record({ cp1: controlPlane, cp2: controlPlane, cp3: controlPlane, w1: worker, w2: worker }),
    kubeNodes: fc.record({ cp1: kubeNode, w1: kubeNode, w2: kubeNode }),
    api: sometimes<Part<'api'>>({}, { nodes: silent }, { version: silent }, { etcd: etcd([1, 2, 3], [2]) }),
    vars: fc.record({
      kubernetes_version: fc.constantFrom('v1.34.9', 'v1.34.8', 'v1.35.1', 'v1.36.1'),
      allow: sometimes<string[]>([], ['host/unreachable=w2']),
    }),
    flags: fc.subarray(['restart_all', 'reboot_all', 'undo', 'finish']),
    workload: fc.constantFrom<Part<'workload'>>({}, blocked, { ...blocked, pods: [...blocked.pods, ...losing] }),
    facts: sometimes<Part<'facts'>>({}, { requested: new Map([['cp1', answered([{ name: 'a', removedIn: 35 }])]]) }),
    edited: fc.subarray(['cp1', 'w1']),
    read: fc.constantFrom<Part<'read'>>(
      {},
      { machine: () => silent, keys: () => silent },
      { packageObstacles: () => answered([lacking]), updates: () => answered({ names: ['openssl'], findings: [] }) },
      { settings: () => answered({ ...unchangedSettings, outdated: true, due: ['etcd'], evicts: true }) },
      { keys: ({ name }) => answered({ host: name, providers: [], reloads: false, problem: '' }) },
    ),
    limit: fc.oneof(fc.constant(allHosts), fc.subarray(allHosts, { minLength: 1 })),
  },
  { noNullPrototype: true },
);

/** Each turns its finding into a warning. Other allowances change the work, as `host/lost` does. */
const allowances = [
  'api/downtime',
  'drain/emptydir-data=w1',
  'drain/unmanaged-pods',
  'unsupported/apis',
  'upgrade/downgrade',
  'host/unreadable',
];

interface Sample {
  readonly title: string;
  readonly name: PlannerName;
  readonly request: PlanRequest;
  readonly plan: Plan;
  readonly allowance: string;
  /** The plan of the same snapshot with the allowance. */
  readonly allowed: Plan;
}

async function draw(): Promise<readonly Sample[]> {
  const samples: Sample[] = [];
  const drawn = fc.sample(fc.tuple(scenes, fc.constantFrom(...allowances)), { seed: 87, numRuns: 120 });
  for (const [index, [scene, allowance]] of drawn.entries()) {
    const request = await requestOf(scene);
    const skips = request.cluster.skipped_hosts.map((host) => `host/unreachable=${host}`);
    const allowing = await requestOf({ ...scene, vars: { ...scene.vars, allow: [...skips, allowance] } });
    for (const name of plannerNames) {
      const [plan, allowed] = [planOperation(name, request), planOperation(name, allowing)];
      samples.push({
        title: `${name}, sample ${index}: ${JSON.stringify(scene)}`,
        name,
        request,
        plan,
        allowance,
        allowed,
      });
    }
  }
  return samples;
}

/** All properties share the samples, since reading their inventories takes most of the time. */
let shared: ReturnType<typeof draw> | undefined;
const sampled = () => (shared ??= draw());

const nodesOf = ({ hosts, selected }: PlanRequest) => hosts.filter(({ name }) => selected?.has(name) !== false);
const isRefused = ({ findings }: Plan): boolean => findings.some(isRefusal);
const onlyControlPlanes: readonly PlannerName[] = ['renew', 'restart', 'reversible-upgrade', 'rotate-ca'];
const rollouts: readonly PlannerName[] = [...onlyControlPlanes, 'configure', 'patch', 'reboot', 'upgrade'];

describe('every planner', () => {
  it('has samples that it admits with visits, and samples that it refuses', async () => {
    const samples = await sampled();
    const namesOf = (has: (plan: Plan) => boolean) =>
      [...new Set(samples.flatMap(({ name, plan }) => (has(plan) ? name : [])))].toSorted();
    expect(namesOf((plan) => !isRefused(plan) && plan.visits.length > 0)).toEqual(plannerNames.toSorted());
    expect(namesOf(isRefused)).toEqual(plannerNames.toSorted());
  });

  it('visits only nodes of --limit, each once, the control planes first, and never a skipped worker', async () => {
    const samples = await sampled();
    for (const { title, name, request, plan } of samples) {
      const selected = nodesOf(request).flatMap((node) => (node.skipped && name !== 'removal' ? [] : node.name));
      const visited = hostsOf(plan);
      const expected = selected.filter((host) => visited.includes(host));
      expect(name === 'reversible-upgrade' ? visited.toSorted() : visited, title).toEqual(expected);
      expect(ClusterWork.safeParse(plan.work).success, title).toBe(true);
    }
  });

  it('of a rollout visits the hosts that are out of service, and no other host without work', async () => {
    const samples = await sampled();
    let returned = 0;
    for (const { title, name, request, plan } of samples) {
      if (!rollouts.includes(name) || isRefused(plan) || plan.awaitsRepair || plan.work.at_once) continue;
      const isOut = (host: string) => request.survey.hosts[host]?.out_of_service === true;
      const out = nodesOf(request)
        .filter((node) => !node.skipped && (node.is_control_plane || !onlyControlPlanes.includes(name)))
        .flatMap((node) => (isOut(node.name) ? node.name : []));
      expect(hostsOf(plan), title).toEqual(expect.arrayContaining(out));
      expect(
        plan.visits.filter(({ host, due }) => !due && !isOut(host)),
        title,
      ).toEqual([]);
      returned += out.length;
    }
    expect(returned).toBeGreaterThan(20);
  });

  it('of a rollout is refused if it would visit a host that does not answer', async () => {
    const samples = await sampled();
    for (const { title, name, request, plan } of samples)
      if (rollouts.includes(name) && hostsOf(plan).some((host) => request.survey.hosts[host]?.unreachable))
        expect(isRefused(plan), title).toBe(true);
  });

  it('gives every obstacle a code of finding-codes.ts', async () => {
    const samples = await sampled();
    const codes = new Set(samples.flatMap(({ plan }) => plan.findings.filter(isRefusal).map(({ code }) => code)));
    expect(Object.keys({ ...faults, ...risks, ...obstacles })).toEqual(expect.arrayContaining([...codes]));
    expect(codes.size).toBeGreaterThan(15);
  });

  it('turns the finding of an allowance into a warning, and keeps all other findings and the visits', async () => {
    const samples = await sampled();
    const lifted = new Set<string>();
    for (const { title, plan, allowance, allowed } of samples) {
      const [code, host] = allowance.split('=');
      const afterwards = (one: Finding) => {
        if (one.allow !== code || (host !== undefined && one.host !== host)) return one;
        lifted.add(allowance);
        return { host: one.host, kind: 'warning', reason: expect.stringContaining(one.reason) };
      };
      expect(allowed.findings, `${allowance}, ${title}`).toEqual(plan.findings.map(afterwards));
      expect(allowed.visits, `${allowance}, ${title}`).toEqual(plan.visits);
    }
    expect([...lifted].toSorted()).toEqual(allowances.filter((one) => one !== 'host/unreadable').toSorted());
  });
});
