import { z } from 'zod';
import { Diff } from '../../core/events.ts';
import type { Code, ObstacleCode } from './finding-codes.ts';

/** What repair-nodes.yml can do on a host. `kubelet` restarts it, `node` also labels the new Node, and a component gets a new manifest. */
export const Repair = z.enum([
  'containerd',
  'kubelet',
  'node',
  'kubelet_certificate',
  'kubelet_config',
  'kubelet_instance_config',
  'kubelet_flags',
  'credentials',
  'balancer',
  'kubeadm_objects',
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
]);
export type Repair = z.output<typeof Repair>;

/** A setting that a new cluster or a new node gets. */
const PlannedSetting = z.object({
  of: z.enum(['cluster', 'node']),
  name: z.string(),
  value: z.string(),
  /** Set if only a new cluster, or a new Node, can have another value. */
  is_fixed: z.literal(true).exactOptional(),
});
export type PlannedSetting = z.output<typeof PlannedSetting>;

/** Something that `hlb plan` or `hlb doctor` lists for one host. The module `due` describes the fields. */
export const Finding = z.object({
  /** Empty for an obstacle of the whole cluster, and for an add-on. */
  host: z.string(),
  /** `broken`: the cluster does not work, as `hlb status` reports too. `refused`: hlb cannot apply the inventory. */
  kind: z.enum(['due', 'broken', 'refused', 'optional', 'drift', 'warning']),
  /** Of a fault or an obstacle: its entry in finding-codes.ts. */
  code: z.string().exactOptional(),
  reason: z.string(),
  playbook: z.string().exactOptional(),
  /** Only what a shell can run. Other remedies are `advice`. */
  command: z.string().exactOptional(),
  advice: z.string().exactOptional(),
  /** The host that `--limit` names for the playbook. */
  limit: z.string().exactOptional(),
  /** The value of `--allow` that the playbook needs. */
  allow: z.string().exactOptional(),
  vars: z.record(z.string(), z.json()).exactOptional(),
  /** For a changed setting: whose it is, and what applying it does, such as "restarts kubelet". */
  change: z.object({ of: z.enum(['control plane', 'worker', 'cluster']), effect: z.string() }).exactOptional(),
  /** For a hand edit: the lines of inventory that would keep it. */
  keep: z.array(z.string()).exactOptional(),
  /** What the playbook would change in files, for `hlb plan --diff`. The rule hides the secrets that are in no vault. */
  diffs: z.array(Diff).exactOptional(),
  /** For a host that joins. */
  gets: z.array(PlannedSetting).exactOptional(),
  repair: Repair.exactOptional(),
  /** The log that may have the cause: of a unit that has exited, or of kubelet about a subject. The survey quotes it. */
  log: z.enum(['kubelet', 'containerd', 'node-status', 'static-pods']).exactOptional(),
  /** Set if the playbook has run for this fault, and has not repaired it. It is then not advised again. */
  has_failed: z.literal(true).exactOptional(),
});
export type Finding = z.output<typeof Finding>;

/** What a rule says about a host. The default of `kind` is `due`. */
export type Work = Omit<Finding, 'host' | 'kind'> & { readonly kind?: Finding['kind'] };

export const repairing = (repair: Repair, reason: string): Work => ({
  kind: 'broken',
  playbook: 'repair-nodes.yml',
  repair,
  reason,
});

/** What forbids an operation before its first change. `allow` is the value of `--allow` that lifts it. */
export const obstacle = (code: ObstacleCode, reason: string, advice?: string, allow?: Code): Work => ({
  kind: 'refused',
  code,
  reason,
  ...(advice !== undefined && { advice }),
  ...(allow !== undefined && { allow }),
});

/** Attaches diffs to the first of some findings that have one remedy. */
export const withDiffs = (all: readonly Work[], diffs: readonly Diff[] = []): readonly Work[] =>
  all.map((work, index) => (index === 0 && diffs.length > 0 ? { ...work, diffs: [...diffs] } : work));

export const onHost = (host: string, all: readonly Work[]): Finding[] =>
  all.map((work) => ({ host, kind: 'due', ...work }));

export const onCluster = (all: readonly Work[]): Finding[] => onHost('', all);

export const isRefusal = ({ kind }: Work): boolean => kind === 'refused';

/** Applies one rule after another to all hosts, so that the findings have the order of the rules. */
export function findingsOf<View extends { readonly node: { readonly name: string } }>(
  rules: readonly ((view: View) => Work | readonly Work[] | undefined)[],
  views: readonly View[],
): readonly Finding[] {
  return rules.flatMap((rule) => views.flatMap((view) => onHost(view.node.name, [rule(view) ?? []].flat())));
}

/** Reports hand edits, each in one sentence, with the lines of inventory that keep all of them. */
export const handEdits = (
  reasons: readonly string[],
  keep: readonly string[],
  allow: Code = 'drift/settings',
): readonly Work[] =>
  reasons.map((reason) => ({
    kind: 'drift',
    reason,
    keep: [...keep],
    playbook: 'configure.yml',
    allow,
  }));
