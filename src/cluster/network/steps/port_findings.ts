import { z } from 'zod';
import { plannedProbes, PortCluster, PortHost, Probe, Tested } from '../ports.ts';
import { closedPorts } from '../closed-ports.ts';
import { MachineFinding } from '../../model/machine/work.ts';
import { required, withDefault } from '../../../modules/contract/params.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  hosts: required(computed(z.array(PortHost)), 'The `host` that `port_check` has reported on each host'),
  tested: withDefault(computed(z.array(Tested)), [], 'The `tested` of `port_check`, from `probed` and from `closed`'),
  firewalled: withDefault(
    computed(z.array(z.string())),
    [],
    'The hosts whose firewalld hlb opens to a node that joins',
  ),
  cluster: clusterParam(PortCluster),
});

/** Sends nothing to the host. Run it once before the probes, and once after them. */
export default defineStep({
  name: 'port_findings',
  summary: 'Decides which host tests which port, and names the firewall and the command for each port that is closed',
  params,
  returns: z.object({
    probes: z.record(z.string(), z.array(Probe)).meta({ description: 'By host: the ports that it must test' }),
    findings: z.array(MachineFinding).meta({ description: 'The closed ports, for `machine_findings`' }),
  }),
  result: ({ cluster, hosts, tested, firewalled }) => ({
    probes: plannedProbes(cluster, hosts),
    findings: closedPorts(cluster, hosts, tested, firewalled),
  }),
});
