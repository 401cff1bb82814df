import { z } from 'zod';
import { type IsAllowed, withAllowances } from '../model/allowances.ts';
import type { Finding } from '../model/finding.ts';
import { findingTexts } from '../model/finding-text.ts';
import { Selection } from '../model/machine/offline-selection.ts';
import { Announced } from '../workloads/state.ts';

const no = z.boolean().default(false);
const names = z.array(z.string()).readonly().default([]);

/** The work on one host, which its tasks read as `hlb_visit`. A host without a visit has no such variable. */
export const Visit = z.object({
  host: z.string(),
  /** False if the visit only returns a host to service that an interrupted run has left out. */
  due: no,
  evicts: no,
  /** Both are false on a worker. */
  stops_api: no,
  stops_etcd: no,
  restarts_kubelet: no,
  /** A batch stays inside one zone. */
  zone: z.string().default(''),
  /** For a restart: the static pods. */
  components: names,
  /** For a reboot that the operator has asked for: the file that marks the node until then. */
  reboot_mark: z.string().default(''),
  /** For a change of settings: whether containerd differs from the inventory, restarts, and needs a node without pods. */
  containerd: z.object({ due: no, restarts: no, evicts: no }).exactOptional(),
  upgrade: z
    .object({
      /** The images of all steps that the node pulls, as far as they are known without the new kubeadm. */
      images: names,
      offline: Selection,
      /** Whether its etcd first gets `hlb_plan.upgrade.etcd_image`. */
      patches_etcd: no,
      /** Whether the settings in effect lack their record, or the patches of an adopted node are not written yet. */
      records_settings: no,
      writes_patches: no,
      was_out_of_service: no,
    })
    .exactOptional(),
});
export type Visit = z.output<typeof Visit>;

/** The work for the whole cluster, which playbooks read as `hlb_plan`. */
export const ClusterWork = z.object({
  /** The hosts of the visits, in their order. */
  hosts: names,
  /** Whether the visits happen at the same time and without guards, because no API server is ready. */
  at_once: no,
  /** For a shutdown: whether an earlier run has begun it. */
  continues: z.boolean().exactOptional(),
  /** The Nodes whose API server has no graceful shutdown. */
  abrupt: names,
  /** What the drains may do to the workloads. They stop if they would do more. */
  announced: Announced.prefault({}),
  /** The hosts that are drained for a NoExecute taint, after all visits. */
  taints: z.object({ hosts: names, announced: Announced.prefault({}) }).prefault({}),
  upgrade: z
    .object({
      /** The versions in their order. Only the first is planned exactly, and each later one gets a plan of its own. */
      steps: names,
      /** The configuration for `kubeadm config images list` in the first step. */
      image_config: z.string(),
      /** The patch release that etcd needs before its next series; empty if it needs none. */
      etcd_image: z.string(),
      /** Whether an adopted cluster first stores what hlb adds to its settings. */
      stores_settings: no,
    })
    .exactOptional(),
});

/** What a planner decides. `hlb plan`, `--dry-run` and the run before its confirmation all print this one result. */
export interface Plan {
  /** A finding of the kind `refused` is an obstacle, and stops the operation before its first change. */
  readonly findings: readonly Finding[];
  readonly visits: readonly Visit[];
  readonly work: Omit<z.input<typeof ClusterWork>, 'hosts'>;
  /** What the operation will do, and what clients can notice, in lines. */
  readonly report: readonly string[];
  /** The lines of the report that are about workloads. */
  readonly impact: readonly string[];
  /** Set if the first play must repair the cluster before the work can be known. The planner then runs again. */
  readonly awaitsRepair?: true;
}

export const emptyPlan: Plan = { findings: [], visits: [], work: {}, report: [], impact: [] };

/** Applies the allowances. The report lists what they accept, and the impact also what a drain may then delete. */
export function withAcceptedRisks<Some extends Pick<Plan, 'findings' | 'report' | 'impact'>>(
  plan: Some,
  isAllowed: IsAllowed,
): Some {
  const accepted = plan.findings.filter(isAllowed);
  const linesOf = (some: readonly Finding[]) => findingTexts(withAllowances(some, isAllowed));
  return {
    ...plan,
    findings: withAllowances(plan.findings, isAllowed),
    report: [...plan.report, ...linesOf(accepted)],
    impact: [...plan.impact, ...linesOf(accepted.filter(({ code }) => code?.startsWith('drain/')))],
  };
}
