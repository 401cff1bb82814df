import pLimit from 'p-limit';
import type { Location } from '../../core/source.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { getOrAdd } from '../../core/memo.ts';
import { fromData, type Value } from '../../core/value.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { factOf } from '../../host/facts.ts';
import { keyOf } from '../../host/key.ts';
import type { Observation, SystemFact } from '../../host/observation.ts';
import type { BridgedTask } from '../../project/playbook/check/bridged.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { evaluateFormula } from '../../language/vars/evaluate.ts';
import { hostShell } from '../connection/open-shell.ts';
import type { BatchContext, PlayContext, RunContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { openPlay } from '../play/open-play.ts';
import { selects } from '../play/selection.ts';
import { holds } from '../task/conditions.ts';
import { interpretersOf } from '../task/interpreters.ts';
import { optional } from '../task/keyword.ts';
import { type Knowledge, observe } from '../task/observe.ts';
import { scopeOfTask } from '../variables/variables.ts';

interface Obstacle {
  readonly message: string;
  readonly place: Location;
}

/**
 * Asks the hosts of all bridged tasks for Python, before the first play. What cannot be known yet is left to the task: a
 * host that does not answer or that a play adds, and a Python that an earlier task may install.
 */
export async function findHostsWithoutPython(run: RunContext): Promise<readonly Obstacle[]> {
  const byPlay = new Map<Play, BridgedTask[]>();
  for (const one of run.options.bridged ?? []) if (!one.mayGetPython) addTo(byPlay, one.play, one);
  const quiet: RunContext = { ...run, nextId: (prefix) => prefix, options: { ...run.options, emit: () => undefined } };
  const answers = new Map<string, Promise<Knowledge | undefined>>();
  const silent = new Set<string>();
  const ask = async <O extends Observation>(host: HostState, question: O, batch: BatchContext) => {
    if (silent.has(host.name)) return undefined;
    const known = await getOrAdd(answers, `${host.name} ${keyOf(question)}`, async () => {
      const answer = await observe([question], hostShell(host, batch));
      if (!answer.ok) silent.add(host.name);
      return answer.ok ? answer.value : undefined;
    });
    return known === undefined ? undefined : factOf(known.facts, question);
  };
  const found = new Map<string, Obstacle>();
  const examine = async (host: HostState, one: BridgedTask, play: PlayContext): Promise<void> => {
    const { task } = one;
    const { bridged } = task.module;
    const batch = { play: { ...play, play: { ...play.play, keywords: task.keywords } }, hosts: play.hosts, size: 1 };
    const worksOn = await hostOf(one, host, batch, new Map());
    if (bridged === undefined || worksOn === undefined || found.has(worksOn.name)) return;
    const interpreters = await interpretersOf(bridged, task, { host: worksOn, delegate: undefined, batch });
    if (!interpreters.ok) return;
    const { python } = interpreters.value;
    if (((await ask(worksOn, bridged.askForPython(python), batch))?.code ?? 0) === 0) return;
    // Many roles have tasks for other systems.
    const system = await ask(host, { kind: 'system', parts: [] }, { ...batch, play });
    if (system !== undefined && (await hostOf(one, host, batch, variablesOf(system))) === undefined) return;
    const message = `${worksOn.name}: ${bridged.noPython(python)}. Nothing was changed. Install Python there, such as with "package" in an earlier task`;
    found.set(worksOn.name, { message, place: task.at });
  };
  for (const [play, tasks] of byPlay) {
    const opened = await openPlay(quiet, { ...play, varsPrompt: [] });
    const context = opened.ok ? opened.value?.context : undefined;
    if (context === undefined) continue;
    const selected = tasks.filter(({ task, includes }) => [...includes, task].every((one) => selects(context, one)));
    await pLimit(run.options.forks).map(context.hosts, async (host) => {
      for (const one of selected) await examine(host, one, context);
    });
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, obstacle]) => obstacle);
}

function variablesOf(facts: SystemFact): ReadonlyMap<string, Value> {
  const named = Object.entries(facts).map(([name, value]) => [`ansible_${name}`, fromData(value)] as const);
  return new Map([...named, ['ansible_facts', fromData(facts)]]);
}

/** Returns the host that a task would work on; undefined if it does not run, or if that host is not known yet. */
async function hostOf(
  { task, includes, choices }: BridgedTask,
  host: HostState,
  batch: BatchContext,
  extra: ReadonlyMap<string, Value>,
): Promise<HostState | undefined> {
  // An earlier task may create the environment of Python that this one names.
  if (task.keywords.vars.some((layer) => layer.has('ansible_python_interpreter'))) return undefined;
  const { env, answers } = scopeOfTask(batch, host, task, extra);
  for (const condition of [...includes, task].flatMap(({ keywords }) => keywords.when)) {
    const { variables, computed, lookups } = condition.names;
    // Before the facts are there, `ansible_facts` is an empty mapping.
    const isSet = (name: string): boolean =>
      name === 'ansible_facts' ? extra.has(name) : env.resolve(name) !== undefined;
    const isKnown = !computed && !lookups && variables.every(({ name }) => isSet(name));
    if (isKnown && (await holds([condition], env, answers)).kind === 'false') return undefined;
  }
  for (const { formula, value } of choices) {
    const chosen = evaluateFormula(formula, env);
    if (chosen.kind === 'value' && toText(chosen.value) !== value) return undefined;
  }
  const delegate = await optional(task.keywords.delegateTo, env, answers);
  if (!delegate.ok) return undefined;
  return delegate.value === undefined ? host : batch.play.run.host(toText(delegate.value));
}
