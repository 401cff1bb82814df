import { z } from 'zod';
import { judgeMachines } from '../../cluster/rules/doctor.ts';
import { Finding } from '../../cluster/rules/finding.ts';
import { DoctorCluster } from '../../cluster/rules/rule.ts';
import { MachineState } from '../../cluster/state.ts';
import { defineModule } from '../../module/define.ts';
import { plan } from '../../module/plan.ts';
import { clusterParam, hostsParam } from '../lib/cluster-params.ts';

const params = z.strictObject({
  hosts: hostsParam(
    MachineState,
    'For each host its `hlb_node` as `node`, and the result of `machine_info` as `state`',
  ),
  cluster: clusterParam(DoctorCluster),
});

/** Sends nothing to the host. Run it once, since a rule compares the hosts with each other. */
export default defineModule({
  name: 'machine_findings',
  summary: 'Applies the rules of `hlb doctor` to the machines of all hosts, and returns what they lack',
  examples: ['machine_findings:\n  hosts: "{{ hosts }}"\nrun_once: true\nregister: found'],
  params,
  returns: z.object({ findings: z.array(Finding).meta({ description: 'The findings, for the module `due`' }) }),
  convergence: () => 'reads',
  observe: () => [],
  plan: () => plan([], { why: 'rules change nothing' }),
  result: (p) => ({ findings: judgeMachines(p.cluster, p.hosts) }),
});
