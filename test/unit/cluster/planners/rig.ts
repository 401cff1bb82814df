import { settingsObstacles } from '../../../../src/cluster/kubeadm-config/rules.ts';
import { isRefusal, onHost } from '../../../../src/cluster/model/finding.ts';
import { allows } from '../../../../src/cluster/model/finding-codes.ts';
import { findingTexts } from '../../../../src/cluster/model/finding-text.ts';
import type { PlannerName } from '../../../../src/cluster/model/operation.ts';
import { answered, type KubeNode, type NodeState, notAsked } from '../../../../src/cluster/model/snapshot.ts';
import type { DisruptionFacts } from '../../../../src/cluster/operations/disruption.ts';
import type { Plan } from '../../../../src/cluster/operations/plan.ts';
import { type PlanRequest, planOperation } from '../../../../src/cluster/operations/planners.ts';
import type { Reader } from '../../../../src/cluster/operations/readings.ts';
import type { DrainView } from '../../../../src/cluster/workloads/impact.ts';
import { modelOf } from '../described.ts';
import { edit, node as comparedNode } from '../rules/compared.ts';
import { type Case, having, judged } from '../rules/judged.ts';
import { prepared } from '../rules/machine/machines.ts';
import { components, etcd, kubeNodeOf, versions } from '../rules/states.ts';
import { budget, idle, pod } from '../workloads/fixtures.ts';

export const allHosts = ['cp1', 'cp2', 'cp3', 'w1', 'w2'];
export const now = Date.parse('2026-01-01') / 1000;

/** How a case differs from a healthy cluster that has nothing pending. */
export interface Scene
  extends Pick<Case, 'vars' | 'groups' | 'states' | 'api' | 'project'>,
    Partial<Pick<PlanRequest, 'follows' | 'isDryRun'>> {
  readonly hosts?: readonly string[];
  /** The version of the whole cluster. */
  readonly running?: string;
  readonly kubeNodes?: Readonly<Record<string, Partial<KubeNode>>>;
  readonly limit?: readonly string[];
  readonly flags?: readonly string[];
  readonly workload?: Partial<Pick<DrainView, 'pods' | 'budgets' | 'controllers'>>;
  readonly facts?: Partial<DisruptionFacts>;
  /** The hosts on which a flag of etcd was edited by hand. */
  readonly edited?: readonly string[];
  readonly read?: Partial<Reader>;
}

export const unchangedSettings = { obstacles: [], due: [], outdated: false, evicts: false };
export const unchangedRuntime = { joined: true, due: false, restarts: false, evicts: false };
/** A control plane whose API server is older than its certificate. */
export const renewed = { components: components({ files: [{ path: '/apiserver.crt', changed_at: 2000 }] }) };
/** A pod on w1, whose budget allows no eviction. */
export const blocked = { pods: [pod({ node: 'w1' })], budgets: [budget({ allowed: 0, healthy: 1 })] };

const isControlPlane = (name: string): boolean => name.startsWith('cp');
const numberOf = (name: string): number => Number(name.at(-1));
const byName = <T>(names: readonly string[], of: (name: string) => T) =>
  Object.fromEntries(names.map((name) => [name, of(name)]));

/** Like the real reader, it has the facts of a disruption only if the planner has asked for them. */
function readerFor({ workload, facts, edited = [], read }: Scene): Reader {
  const nothing = () => answered([]);
  const whole = { workload: answered({ ...idle, ...workload }), requested: new Map(), abrupt: [], ways: [], ...facts };
  return {
    exists: () => answered(false),
    machine: ({ name }) => answered({ ...prepared(name), joined: true }),
    disruption: (_, { drains, stops, upgrades }) =>
      answered({
        workload: drains ? whole.workload : notAsked,
        requested: stops && upgrades ? whole.requested : new Map(),
        abrupt: stops ? whole.abrupt : [],
        ways: stops ? whole.ways : [],
      }),
    updates: () => answered({ names: [], findings: [] }),
    offeredVersions: nothing,
    kubeletExpiry: () => answered((now + 200 * 86_400) * 1000),
    podsToStop: () =>
      answered(answered({ pods: workload?.pods ?? [], storage: { namespaces: [], ownClaims: [], servers: [] } })),
    addons: () => answered({ ok: true, value: { releases: [], deadConversions: [] } }),
    keys: ({ name }) => answered({ host: name, providers: [], reloads: true, problem: '' }),
    hasUnverifiedSettings: () => answered(false),
    storedSettings: () => answered({ obstacles: [] }),
    settings: (node, before) => {
      const compared = comparedNode(edited.includes(node.name) ? [edit] : []);
      const obstacles = settingsObstacles(before, compared, allows(node, 'drift/settings'));
      return answered({ ...unchangedSettings, obstacles: onHost(node.name, obstacles) });
    },
    containerd: () => answered(unchangedRuntime),
    containerdObstacles: nothing,
    identityObstacles: nothing,
    kubeletObstacles: nothing,
    emulationObstacles: nothing,
    packageObstacles: nothing,
    imageObstacles: nothing,
    ...read,
  };
}

export async function requestOf(scene: Scene): Promise<PlanRequest> {
  const { hosts = allHosts, running = 'v1.34.9', limit, follows = 'nothing', isDryRun = false } = scene;
  const [controlPlanes, workers] = [hosts.filter(isControlPlane), hosts.filter((name) => !isControlPlane(name))];
  const group = (names: readonly string[], base: number) =>
    JSON.stringify({ hosts: byName(names, (name) => ({ ansible_host: `192.0.2.${base + numberOf(name)}` })) });
  const inventory = `
all: ${JSON.stringify({ vars: { kubernetes_version: running, ...scene.vars } })}
control_plane: ${group(controlPlanes, 0)}
workers: ${group(workers, 10)}
${scene.groups ?? ''}`;
  const stateOf = (name: string): Partial<NodeState> | 'unreachable' => {
    const own = scene.states?.[name];
    const installed = versions(running, isControlPlane(name) ? running : null);
    return own === 'unreachable' ? own : { ...having({ drained: [] }), version: running, versions: installed, ...own };
  };
  const api = {
    version: answered(running),
    nodes: answered(byName(hosts, (name) => kubeNodeOf(name, { version: running, ...scene.kubeNodes?.[name] }))),
    etcd: etcd(controlPlanes.map(numberOf)),
    ...scene.api,
  };
  const { cluster, node } = await modelOf(inventory);
  return {
    cluster,
    hosts: hosts.map((name) => node(name)),
    selected: limit && new Set(limit),
    limit: limit?.join(),
    survey: await judged({ ...scene, inventory, states: byName(hosts, stateOf), api }),
    read: readerFor(scene),
    flags: new Set(scene.flags),
    isDryRun,
    follows,
    now,
  };
}

export const planned = async (name: PlannerName, scene: Scene = {}): Promise<Plan> =>
  planOperation(name, await requestOf(scene));

export const hostsOf = ({ visits }: Plan): readonly string[] => visits.map(({ host }) => host);

/** Returns each obstacle as "host code", or as its code if it is of the whole cluster. */
export const refusalsOf = ({ findings }: Plan): readonly string[] =>
  findings.filter(isRefusal).map(({ host, code }) => `${host} ${code}`.trim());

export const textsOf = ({ findings }: Plan): readonly string[] => findingTexts(findings.filter(isRefusal));

export const warningsOf = ({ findings }: Plan): readonly string[] =>
  findingTexts(findings.filter((one) => !isRefusal(one)));
