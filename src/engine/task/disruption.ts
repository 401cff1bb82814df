import type { Facts } from '../../host/facts.ts';
import type { Disrupts, Listing, Plan } from '../../modules/contract/define.ts';
import { manifestArgumentsDisrupt, manifestsDisrupt } from '../../modules/contract/pod-manifests.ts';
import { seenIn } from '../../modules/contract/seen.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { onlyReads } from './assumptions.ts';
import type { Call, PlanDisruption } from './call.ts';
import { argumentsIn, type KnownArguments } from './known-arguments.ts';
import type { Planned } from './plan.ts';

/** Returns the disruption of a plan: that of its module, and that of the static pod manifests that it writes. */
export function disruptionOf({ call, plan, facts }: Planned): PlanDisruption {
  const { module, disrupts } = call.task;
  const isOpen = plan.then !== undefined || plan.unknown !== undefined;
  const list = isOpen ? mayList(call.task, argumentsIn(call.params)) : module.lists?.(call.params, seenIn(facts), plan);
  const withList = list === undefined ? {} : { list };
  if (disrupts !== undefined && (isOpen || plan.changes.length > 0)) return { disrupts, ...withList };
  const own = [
    ...(module.disrupts?.(call.params, plan, seenIn(facts), call.context) ?? []),
    ...manifestsDisrupt(plan.changes),
    ...(isOpen ? mostOf(call.task, argumentsIn(call.params)) : []),
  ];
  return { disrupts: own, ...withList };
}

/** Returns the disruption of a plan that is refused now, but may be allowed after the tasks before it. */
export function disruptionOfRefused(call: Call, plan: Plan, facts: Facts): PlanDisruption {
  const { module } = call.task;
  const known = argumentsIn(call.params);
  const isSeen = module
    .observe(call.params, seenIn(facts), call.inputs, call.context)
    .every((one) => seenIn(facts).maybe(one) !== undefined);
  const list = (isSeen ? module.lists?.(call.params, seenIn(facts), plan) : undefined) ?? mayList(call.task, known);
  return { disrupts: mostOf(call.task, known), ...(list === undefined ? {} : { list }) };
}

/** Returns the maximum disruption of a task whose plan is unknown. */
export function mostOf({ disrupts, module }: Task, known: KnownArguments): readonly Disrupts[] {
  if (disrupts !== undefined) return disrupts;
  const own = module.mayDisrupt?.(known.params) ?? (module.disrupts === undefined ? [] : (['node'] as const));
  return onlyReads(module) ? own : [...own, ...manifestArgumentsDisrupt(known.texts)];
}

/** Returns the server list that a task may load; `unknown` if it cannot be determined. */
export function mayList({ module }: Task, { params }: KnownArguments): Listing | undefined {
  if (module.lists === undefined) return undefined;
  return module.mayList === undefined ? 'unknown' : module.mayList(params);
}
