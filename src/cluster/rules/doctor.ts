import { addTo } from '../../core/lists-by-key.ts';
import type { MachineState } from '../state.ts';
import { type Finding, findingsOf } from './finding.ts';
import { otherHostName, sharedHostName } from './host-names.ts';
import { fullDisk, noApt, noSystemd, portsInUse, smallControlPlane, unresolvedRegistry } from './prerequisites.ts';
import type { DoctorCluster, MachineRule, RuleNode } from './rule.ts';
import { driftingClock } from './wrong-clock.ts';

const doctorRules: readonly MachineRule[] = [
  driftingClock,
  fullDisk,
  unresolvedRegistry,
  portsInUse,
  noSystemd,
  noApt,
  smallControlPlane,
  otherHostName,
  sharedHostName,
];

/** Finds what the hosts lack for hlb's playbooks, for `hlb doctor`. */
export function judgeMachines(
  cluster: DoctorCluster,
  hosts: readonly { readonly node: RuleNode; readonly state: MachineState }[],
): readonly Finding[] {
  const byName = new Map<string, string[]>();
  for (const { node, state } of hosts) addTo(byName, state.hostname, node.name);
  return findingsOf(
    doctorRules,
    hosts.map((host) => ({ ...host, cluster, namesakes: byName.get(host.state.hostname)?.length ?? 1 })),
  );
}
