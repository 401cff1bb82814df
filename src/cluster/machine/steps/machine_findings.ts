import { z } from 'zod';
import { MachineCluster, MachineNode } from '../../model/machine/inputs.ts';
import { MachineState } from '../../model/machine/state.ts';
import { Finding } from '../../model/finding.ts';
import { findingTexts } from '../../model/finding-text.ts';
import { judgeMachines } from '../rules/judge.ts';
import { MachineFinding } from '../../model/machine/work.ts';
import { Unreachable } from '../../model/snapshot.ts';
import { bool, filledText, list, optional, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, computed, occasionParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  hosts: required(
    computed(z.array(z.object({ node: MachineNode, state: z.union([Unreachable, MachineState]) }))),
    'For each host its `hlb_node` as `node`, and the result of `machine_info` as `state`',
  ),
  before: occasionParam(),
  only: optional(list(filledText()), 'The hosts whose findings count. Default: all'),
  ports: withDefault(
    computed(z.array(MachineFinding)),
    [],
    'The `findings` of `port_findings`, which count on all hosts',
  ),
  stops: withDefault(bool(), true, 'Whether obstacles fail the task. Otherwise a later task has to list them'),
  cluster: clusterParam(MachineCluster),
});

const judge = ({ cluster, hosts, before, only, ports }: z.output<typeof params>, now: number) => [
  ...judgeMachines(
    cluster,
    hosts.flatMap(({ node, state }) => ('unreachable' in state ? [] : [{ node, state }])),
    before,
    now,
  ).filter(({ host }) => only?.includes(host) ?? true),
  ...ports,
];

/** Sends nothing to the host. Run it once, since a rule compares the hosts with each other. */
export default defineStep({
  name: 'machine_findings',
  summary:
    'Applies the rules for machines to all hosts. Before the changes of a playbook, it prints the warnings and fails with all obstacles',
  params,
  returns: z.object({
    findings: z.array(Finding).meta({ description: 'The findings, for the module `due`' }),
    obstacles: z.array(z.string()).meta({ description: 'The findings that forbid the playbook, as texts' }),
  }),
  plan: (p, _seen, _inputs, { now }) => {
    const why = 'rules change nothing';
    if (p.before === 'doctor' || p.before === 'plan') return plan([], { why });
    const found = judge(p, now);
    const obstacles = findingTexts(found.filter(({ refuses }) => refuses));
    const warnings = findingTexts(found.filter(({ refuses }) => !refuses));
    if (obstacles.length === 0 || !p.stops) return plan([], { why, warnings });
    const lines = [
      'The playbook cannot begin on these hosts:',
      ...obstacles,
      ...warnings.map((one) => `Warning: ${one}`),
    ];
    return refuse(lines.join('\n'), { help: 'Correct these findings and run it again. "hlb doctor" lists them too' });
  },
  result: (p, _seen, _plan, _done, _inputs, { now }) => {
    const found = judge(p, now);
    return {
      findings: found.map(({ refuses: _refuses, ...finding }) => finding),
      obstacles: findingTexts(found.filter(({ refuses }) => refuses)),
    };
  },
});
