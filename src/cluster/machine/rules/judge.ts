import { allows } from '../../model/finding-codes.ts';
import type { MachineCluster, Occasion } from '../../model/machine/inputs.ts';
import type { MachineFinding } from '../../model/machine/work.ts';
import type { Machine, MachineView } from './rule.ts';
import { machineRules } from './rules.ts';

/** Applies all rules to all machines. For `hlb plan`, returns only what concerns a running cluster. */
export function judgeMachines(
  cluster: MachineCluster,
  machines: readonly Machine[],
  before: Occasion,
  now: number,
): readonly MachineFinding[] {
  const views = machines.map((one): MachineView => ({ ...one, cluster, before, now, machines }));
  return machineRules.flatMap((rule) =>
    views.flatMap((view) =>
      [rule(view) ?? []]
        .flat()
        .flatMap(({ refuses = false, inPlan = false, failsAtBoot = false, ...work }): readonly MachineFinding[] => {
          const found = { host: view.node.name, refuses, ...work };
          if (before !== 'plan') return [{ kind: 'due', ...found }];
          if (view.state.joined && failsAtBoot && !allows(view.node, 'host/boot'))
            return [{ kind: 'broken', code: 'host/boot', ...found }];
          const hasPlaybook = work.playbook !== undefined;
          return view.state.joined && (inPlan || hasPlaybook)
            ? [{ kind: hasPlaybook ? 'due' : 'optional', ...found }]
            : [];
        }),
    ),
  );
}
