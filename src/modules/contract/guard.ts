import type { z } from 'zod';
import type { Assumption } from '../../core/assumption.ts';
import type { NodeBackends } from '../../core/events.ts';
import type { Json, JsonObject } from '../../core/value.ts';
import type { Facts } from '../../host/facts.ts';
import type { Observation } from '../../host/observation.ts';
import type { Disrupts, Listing } from './define.ts';

/** One host of the inventory, as guards see it. */
export interface ClusterHost {
  readonly name: string;
  /** All groups of the host, direct and inherited. */
  readonly groups: readonly string[];
  /** Returns one of the variables that the guard names in `variables`; undefined if the host does not define it. */
  readonly get: (variable: string) => Json | undefined;
}

/** The whole inventory, regardless of `--limit` and the batch, or the part of it that a guard's `concerns` names. */
export interface Cluster {
  readonly hosts: readonly ClusterHost[];
  /** Returns the names of the hosts that match a pattern such as `control_plane:workers`. */
  readonly match: (pattern: string) => readonly string[];
}

/** The facts of one host, or the reason why it is unreachable. An observation without a fact could not be answered. */
export type HostSnapshot =
  | { readonly kind: 'seen'; readonly facts: Facts }
  | { readonly kind: 'unreachable'; readonly reason: string };

/** Host snapshots by host name. Hosts that have not been observed yet are missing. */
export type Snapshot = ReadonlyMap<string, HostSnapshot>;

/** What the work on one host disrupts while it runs, and the configurations it loads into the host's balancer. */
export interface Disruption {
  readonly disrupts: ReadonlySet<Disrupts>;
  /** The lists of API servers that the balancer loads, in order. */
  readonly lists: readonly Listing[];
  /** The failure that keeps a list unknown, such as a program of the host that gave no answer. */
  readonly problem?: string;
}

/** A part of a disruption, such as that of one task. */
interface DisruptionPart extends Pick<Disruption, 'lists'> {
  readonly disrupts: Iterable<Disrupts>;
  readonly problem?: string | undefined;
}

/** Combines disruptions by the host that is disrupted. */
export function combineDisruptions(
  parts: Iterable<readonly [host: string, part: DisruptionPart]>,
): ReadonlyMap<string, Disruption> {
  const byHost = new Map<string, { readonly disrupts: Set<Disrupts>; readonly lists: Listing[]; problem?: string }>();
  for (const [host, { disrupts, lists, problem }] of parts) {
    const whole = byHost.get(host) ?? { disrupts: new Set<Disrupts>(), lists: [] };
    for (const one of disrupts) if (one !== 'nothing') whole.disrupts.add(one);
    whole.lists.push(...lists);
    if (problem !== undefined) whole.problem ??= problem;
    byHost.set(host, whole);
  }
  return byHost;
}

/** The input of a verdict. */
export interface Situation {
  readonly cluster: Cluster;
  readonly snapshot: Snapshot;
  /**
   * The disruptions of the requested work, by host. After a batch: only those of background tasks that may still run.
   */
  readonly disruptions: ReadonlyMap<string, Disruption>;
  /**
   * `rollout`: before the first change; `disruptions` holds the lists that all hosts of the rollout will load, but no
   * disruptions, as these are checked batch by batch. `batch`: before a batch. `after`: after a batch.
   */
  readonly moment: 'rollout' | 'batch' | 'after';
  /** The assumptions of a preview, in order; each builds on those before it. Absent during a real rollout. */
  readonly assumed?: readonly Assumption[] | undefined;
}

export interface GuardVerdict {
  readonly verdict: 'pass' | 'refuse';
  /** The numbers in a sentence: `weakest node w2 keeps 2 of 3 backends, needs 1`. */
  readonly message: string;
  /** How to resolve a refusal. */
  readonly help?: string;
  /** Set if the verdict is a pass only because the operator has accepted that the API is down meanwhile. */
  readonly downtime?: true;
  /** The same numbers in machine-readable form. */
  readonly numbers: JsonObject;
}

/**
 * Decides whether a rollout may continue. The verdict is a pure function of the snapshot and of the disruptions of the
 * next work. The engine limits a batch to the longest prefix of its hosts of which every part passes.
 */
export interface GuardDefinition<Params> {
  /** In snake_case. */
  readonly name: string;
  readonly summary: string;
  /** One `guard:` entry each, in YAML. */
  readonly examples: readonly string[];
  /** A strict object with a description for each field, as for modules. */
  readonly params: z.ZodObject & z.ZodType<Params>;
  /** True if the operator says what the guard asks, which may be behind the host's proxy. Other guards never use it. */
  readonly downloads?: true;
  /** The host variables that the guard reads. */
  readonly variables: readonly string[];
  /**
   * Returns the hosts whose answers a verdict on this work needs, or `all`. `observe` and `verdict` then get a cluster of
   * only these hosts. The snapshot is the latest one of all hosts. Absent if the guard always needs the whole cluster.
   */
  concerns?(params: Params, situation: Omit<Situation, 'moment'>): readonly string[] | 'all';
  /**
   * Lists the observations for each host of the cluster, not only of the batch. Called again with the new
   * snapshot while it names new ones, at most 4 rounds. The observations of one host and round take one round trip.
   * Pure.
   */
  observe(params: Params, cluster: Cluster, snapshot: Snapshot): ReadonlyMap<string, readonly Observation[]>;
  verdict(params: Params, situation: Situation): GuardVerdict;
  /**
   * Decides whether the hosts in `disruptions` may be restored to their state in `before`, the snapshot from before
   * their batch. Absent if restoring disrupts nothing that the guard counts.
   */
  undo?(params: Params, situation: Omit<Situation, 'moment'>, before: Snapshot): GuardVerdict;
  /**
   * Counts the live API servers behind the balancer of every node, for reports. Absent if the guard does not observe
   * them.
   */
  backends?(params: Params, cluster: Cluster, snapshot: Snapshot): readonly NodeBackends[];
  /**
   * Names the parts of the cluster that work, such as `the API server of cp1`. A rollout stops if one of them fails during
   * a pause, even if the verdict is still a pass.
   */
  working?(params: Params, cluster: Cluster, snapshot: Snapshot): readonly string[];
  /**
   * Returns how many seconds the guard may take to pass again after a batch, while servers start and nodes become
   * ready.
   */
  patience(params: Params): number;
}

/** A guard with its parameter type erased, for registries. */
export type Guard = GuardDefinition<unknown>;

/** Defines a guard. Its functions receive parameters that `params` has parsed. */
export function defineGuard<Params>(definition: GuardDefinition<Params>): Guard {
  return definition;
}

/** The guards by their names in playbooks. */
export interface GuardRegistry {
  readonly find: (name: string) => Guard | undefined;
  /** Returns all names, sorted. */
  readonly names: () => readonly string[];
}

export function createGuardRegistry(guards: readonly Guard[]): GuardRegistry {
  const known = new Map(guards.map((guard) => [guard.name, guard]));
  const names = [...known.keys()].sort();
  return { find: (name) => known.get(name), names: () => names };
}
