import type { Cluster } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import type { Evidence } from '../runner/record.ts';
import type { Survivor, Tolerance } from './losses.ts';

/** The versions of Kubernetes in the lab's repository. */
export const versions = { older: 'v1.33.4', newer: 'v1.34.3' } as const;

export const standard: Hosts = { control: ['cp1', 'cp2', 'cp3'], workers: ['w1'] };

/** What a story works with. The inventory lists the hosts that the story starts from. */
export interface Stage {
  readonly cluster: Cluster;
  /** Records the duration of the work. */
  readonly timed: (work: () => Promise<unknown>) => Promise<void>;
  /** Runs all clients during the work, on two of these nodes, and samples the balancers of all. The end of the story judges both. */
  readonly underClients: (work: () => Promise<unknown>, nodes?: readonly string[]) => Promise<void>;
  /** Both of the above. */
  readonly measured: Stage['underClients'];
}

/** One playbook, run to its end on real Kubernetes. */
export interface Story {
  /** The file name without ".yml". */
  readonly playbook: string;
  /** Continues a sentence that begins with the playbook. docs/track-record.md shows it. */
  readonly does: string;
  /** The cluster before the story, with its workload. Default: the standard one. */
  readonly from?: Hosts | 'new hosts';
  /** The cluster after the story, which is checked. Default: the standard one. */
  readonly to?: Hosts | 'no cluster';
  /** A cluster in between, if the lab needs more hosts for it. */
  readonly via?: Hosts;
  /** Whether the cluster must have the older version before. */
  readonly upgrades?: true;
  /** Whether only `npm run test:all` runs the story. */
  readonly isLong?: true;
  /** Whether the check of the cluster can be left to a later story, because this one stops nothing. */
  readonly isCheckedLater?: true;
  /** The control planes whose API server every balancer must see drained and stopped. */
  readonly stops?: readonly string[];
  /** A node that the story drains. In `npm run test:all`, it gets workloads without a budget. */
  readonly drains?: string;
  /** For an operation with a planner: the options of its first measured run, whose visits a dry run must announce. */
  readonly planned?: readonly string[];
  /** Default: no client may lose a request. */
  readonly tolerates?: Tolerance;
  /** For a playbook that stops the API by design. `does` says why. */
  readonly outage?: { readonly keeps: Survivor } | 'without clients';
  readonly run: (stage: Stage) => Promise<void>;
}

/** A story whose cluster hlb has not made. It checks the end itself, and writes its figures into the evidence. */
export interface LoneStory extends Pick<Story, 'playbook' | 'does'> {
  /** The name of its lab. */
  readonly lab: string;
  readonly run: (evidence: Evidence) => Promise<void>;
}
