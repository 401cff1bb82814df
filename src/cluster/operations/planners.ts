import { allowancesOf } from '../model/allowances.ts';
import type { PlannerName } from '../model/operation.ts';
import type { NodeModel } from '../model/settings/model.ts';
import { type Plan, withAcceptedRisks } from './plan.ts';
import type { Planner, Situation } from './planner.ts';
import { configure } from './planners/configure.ts';
import { drain } from './planners/drain.ts';
import { patch } from './planners/patch.ts';
import { reboot } from './planners/reboot.ts';
import { removal } from './planners/removal.ts';
import { renew } from './planners/renew.ts';
import { restart } from './planners/restart.ts';
import { rotateCa, rotateEncryptionKey } from './planners/rotations.ts';
import { shutdown } from './planners/shutdown.ts';
import { reversibleUpgrade, upgrade } from './planners/upgrade.ts';

const planners: Readonly<Record<PlannerName, Planner>> = {
  configure,
  drain,
  patch,
  reboot,
  removal,
  renew,
  restart,
  'reversible-upgrade': reversibleUpgrade,
  'rotate-ca': rotateCa,
  'rotate-encryption-key': rotateEncryptionKey,
  shutdown,
  upgrade,
};

/** What the command line gives a planner. */
export interface PlanRequest extends Omit<Situation, 'nodes' | 'controlPlanes' | 'named' | 'contact'> {
  /** All hosts of the cluster, in the order of the inventory. */
  readonly hosts: readonly NodeModel[];
  /** The hosts of `--limit`; undefined for all. */
  readonly selected: ReadonlySet<string> | undefined;
}

/** Runs a planner, and applies the operator's allowances to its findings. */
export function planOperation(name: PlannerName, { hosts, selected, ...request }: PlanRequest): Plan {
  const contact = hosts.find((node) => node.name === request.survey.contact);
  if (contact === undefined) throw new Error('The contact of the survey is not a host of the cluster');
  const named = hosts.filter((node) => node.is_node && (selected?.has(node.name) ?? true));
  const nodes = named.filter(({ skipped }) => !skipped);
  const controlPlanes = nodes.filter((node) => node.is_control_plane);
  const plan = planners[name]({ ...request, named, nodes, controlPlanes, contact });
  return withAcceptedRisks(plan, allowancesOf(request.cluster, hosts));
}
