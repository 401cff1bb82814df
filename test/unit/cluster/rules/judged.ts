import { expect } from 'vitest';
import { type Judged, judgeCluster } from '../../../../src/cluster/rules/judge.ts';
import type { NodeView } from '../../../../src/cluster/model/rule.ts';
import type { ClusterState, NodeHealth, NodeState, ProjectState } from '../../../../src/cluster/model/snapshot.ts';
import { modelOf } from '../described.ts';
import { api, healthy, hosts, inventory } from './states.ts';

/** How a case differs from the healthy cluster. */
export interface Case {
  readonly vars?: object;
  readonly groups?: string;
  /** Replaces the whole inventory. Only the hosts of `states` are asked then. */
  readonly inventory?: string;
  readonly states?: Readonly<Record<string, Partial<NodeState> | 'unreachable'>>;
  readonly blocked?: Readonly<Record<string, NodeView['blocked']>>;
  readonly api?: Partial<ClusterState>;
  readonly project?: Partial<ProjectState>;
}

export async function judged(one: Case): Promise<Judged> {
  const { cluster, node } = await (one.inventory === undefined
    ? inventory(one.vars, one.groups)
    : modelOf(one.inventory));
  const asked = [...new Set([...(one.inventory === undefined ? hosts : []), ...Object.keys(one.states ?? {})])].map(
    (name) => {
      const state = one.states?.[name];
      return state === 'unreachable'
        ? { node: node(name), state: { unreachable: true, msg: 'no route' } as const }
        : { node: node(name), state: { ...healthy(name), ...state }, blocked: one.blocked?.[name] ?? [] };
    },
  );
  return judgeCluster(
    cluster,
    asked,
    { ...api, ...one.api },
    {
      clusterName: 'prod',
      backup: undefined,
      plainSnapshots: [],
      backupObstacle: undefined,
      hasIdentity: false,
      cas: [],
      ...one.project,
    },
  );
}

/** Returns each finding as "kind host playbook: reason". */
export async function found(one: Case): Promise<readonly string[]> {
  const { findings } = await judged(one);
  return findings.map(({ kind, host, playbook = '-', reason }) => `${kind} ${host} ${playbook}: ${reason}`);
}

export const starting = (text: string): unknown => expect.stringMatching(`^${text}`);
export const everywhere = (state: (name: string) => Partial<NodeState>) =>
  Object.fromEntries(hosts.map((name) => [name, state(name)]));
export const down = { api_ready: false, problem: 'connection refused' };

const sound: NodeHealth = {
  full_disk: null,
  containerd_stopped: false,
  kubelet_expired: '',
  balancer_stopped: false,
  endpoint_silent: false,
  holds_vip: false,
  damaged_manifests: [],
  crashes: {},
  etcd_problem: '',
  dns: { server: '10.96.0.10', answers: true },
};
export const having = (health: Partial<NodeHealth>): Partial<NodeState> => ({ health: { ...sound, ...health } });
