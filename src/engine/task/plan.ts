import type { Change } from '../../host/change.ts';
import type { Facts } from '../../host/facts.ts';
import { assume } from '../../host/assume.ts';
import { nothingKnown, predict } from '../../host/predict.ts';
import type { Plan } from '../../modules/contract/define.ts';
import { type Refusal, refuse } from '../../modules/contract/plan.ts';
import { seenIn } from '../../modules/contract/seen.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { inBackground } from './background.ts';
import type { Call } from './call.ts';
import { isFalse } from './fuse.ts';
import { type Knowledge, lacks, namedBy, problemAmong } from './observe.ts';
import { type Given, sharedByCalls } from './shared-calls.ts';

export interface Planned {
  readonly call: Call;
  readonly plan: Extract<Plan, { kind: 'plan' }>;
  /** The facts that the plan is based on. */
  readonly facts: Facts;
}

export interface Drawn {
  readonly planned: readonly Planned[];
  /** The observed facts with all planned changes applied. */
  readonly facts: Facts;
  /** The call that refused, which ends the list. */
  readonly refusal?: { readonly call: Call; readonly plan: Refusal; readonly facts: Facts };
}

/**
 * Plans calls in task order. Each plan is based on the observed facts with the earlier plans applied. Stops at a call
 * that needs an unknown fact, refuses, or must finish before the next call can be planned.
 */
export function drawPlans(calls: readonly Call[], known: Knowledge): Drawn {
  const planned: Planned[] = [];
  let { facts } = known;
  const unchanged: Planned[] = [];
  for (const [at, call] of calls.entries()) {
    if (lacks(call, facts)) {
      const problem = problemAmong(namedBy(call, facts), facts);
      if (problem === undefined) break;
      return {
        planned,
        facts,
        refusal: {
          call,
          plan: refuse(problem.message, problem.help === undefined ? {} : { help: problem.help }),
          facts,
        },
      };
    }
    const own = namedBy(call, facts).length === 0 ? planWithoutFacts(call) : planOf(call, facts);
    const plan = inBackground(call, own, facts);
    if (plan.kind === 'refuse') return { planned, facts, refusal: { call, plan, facts } };
    const acts = plan.changes.length > 0 || plan.then !== undefined;
    if (acts && unchanged.splice(0).some(failsByItself)) break;
    if (!acts) unchanged.push({ call, plan, facts });
    planned.push({ call, plan, facts });
    facts = afterPlan(facts, call, plan.changes);
    if (endsList(call, plan, calls[at + 1])) break;
  }
  return { planned, facts };
}

/** The host skips changes only after a step has failed there, and a task such as `assert` sends none. */
function failsByItself({ call: { task, params, inputs, context }, plan, facts }: Planned): boolean {
  return task.module.result(params, seenIn(facts), plan, [], inputs, context)['failed'] === true;
}

function planOf({ task, params, inputs, context }: Given, facts: Facts): Plan {
  return task.module.plan(params, seenIn(facts), inputs, context);
}

const planWithoutFacts = sharedByCalls(
  (given) => planOf(given, new Map()),
  (plan) => plan.kind === 'refuse' || plan.then === undefined,
);

/** The modules of which only the playbook can say what they change. */
const commands = new Set(['command', 'raw', 'script', 'shell']);

/** Returns whether a task declares with a literal `changed_when: false` that its command never changes anything. */
export function declaresNoChange({ changedWhen, module }: Task): boolean {
  return (commands.has(module.name) || module.bridged !== undefined) && changedWhen?.every(isFalse) === true;
}

/** Check mode takes a declaration at its word. A real run does not, because many commands write files nevertheless. */
function afterPlan(facts: Facts, call: Call, changes: readonly Change[]): Facts {
  if (call.context.check) return declaresNoChange(call.task) ? facts : changes.reduce(assume, facts);
  return changes.length > mostPredicted
    ? nothingKnown(facts)
    : changes.reduce((now, change) => predict(now, change), facts);
}

/** Each change is compared with all facts, so for a folder with thousands of files it is quicker to ask the host again. */
const mostPredicted = 200;

function endsList(call: Call, plan: Planned['plan'], next: Call | undefined): boolean {
  if (plan.then !== undefined || plan.changes.some((change) => change.kind === 'reboot')) return true;
  // A failed item does not stop the other items, but it stops the tasks after the loop. The protocol cannot express
  // this.
  return call.item !== undefined && !call.ignoreErrors && plan.changes.length > 0 && next?.index !== call.index;
}
