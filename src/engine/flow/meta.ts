import type { Failure } from '../../core/failure.ts';
import { once } from '../../core/memo.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import { reachOf } from '../connection/target.ts';
import type { BatchContext, Inside } from '../context.ts';
import { reportFailure, startTask, emitResult } from '../events/emit.ts';
import { templateFailure } from '../failures.ts';
import type { HostState } from '../host-state.ts';
import { holds } from '../task/conditions.ts';
import { markHostUncertain } from '../task/uncertain.ts';
import { answererFor } from '../controller/answerer.ts';
import { createAnswers, settle } from '../controller/ask.ts';
import { environmentOf, scopeOfTask } from '../variables/variables.ts';

type Flush = (batch: BatchContext, hosts: readonly HostState[]) => Promise<void>;

/**
 * Actions whose condition is evaluated per host. For the others, as in Ansible, the condition of the first host counts
 * for all.
 */
const ofEachHost = new Set(['flush_handlers', 'end_host', 'end_role']);

/** Actions that ignore conditions. Ansible warns about the condition and runs the action. */
const unconditional = new Set(['noop', 'refresh_inventory', 'reset_connection']);

/**
 * Runs a `meta` task, which controls the play itself. As in Ansible, it is reported only if it is skipped, and never
 * counted.
 */
export async function runMeta(
  task: Task,
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
  flush: Flush,
): Promise<void> {
  const [first] = hosts;
  if (first === undefined) return;
  const { run } = batch.play;
  const action = await actionOf(task, first, batch);
  if (unconditional.has(action)) {
    await act(action, task, hosts, batch, flush);
    return;
  }
  const chosen: HostState[] = [];
  const uncertain: HostState[] = [];
  let because = '';
  const taskId = run.nextId('task');
  const start = once(() =>
    startTask(
      task,
      taskId,
      'task',
      batch,
      first,
      hosts.map((host) => host.name),
    ),
  );
  for (const host of ofEachHost.has(action) ? hosts : [first]) {
    const decision = await decide(task, host, batch);
    switch (decision.kind) {
      case 'run':
        chosen.push(host);
        break;
      case 'uncertain':
        because = decision.because;
        uncertain.push(host);
        break;
      case 'skip':
        start();
        emitResult(batch, taskId, host, {
          outcome: 'skipped',
          result: { changed: false, msg: action, skipped: true },
          note: decision.condition,
        });
        break;
      case 'fail':
      default:
        start();
        for (const one of ofEachHost.has(action) ? [host] : hosts)
          reportFailure(batch, taskId, task, one, decision.failure, inside);
    }
  }
  if (chosen.length > 0) await act(action, task, chosen, batch, flush);
  if (uncertain.length > 0 && run.options.check && action.startsWith('end_')) {
    const ended = action === 'end_play' ? batch.play.hosts : action === 'end_batch' ? batch.hosts : uncertain;
    for (const host of ended) markHostUncertain(host, because, 'play-end');
  }
}

type Decision =
  | { readonly kind: 'run' }
  | { readonly kind: 'skip'; readonly condition: string }
  | { readonly kind: 'fail'; readonly failure: Failure }
  /** Check mode: the condition, or whether the host gets here at all, is unknown. */
  | { readonly kind: 'uncertain'; readonly because: string };

/** Evaluates the condition of a `meta` task on a host. */
async function decide(task: Task, host: HostState, batch: BatchContext): Promise<Decision> {
  const { env, answers } = scopeOfTask(batch, host, task);
  const verdict = await holds(task.keywords.when, env, answers);
  const isUnknown = verdict.kind === 'failed' && verdict.error.reason === 'unknown';
  const because = host.uncertain?.because ?? (isUnknown ? verdict.error.message : undefined);
  if (because !== undefined) return { kind: 'uncertain', because };
  if (verdict.kind === 'true') return { kind: 'run' };
  return verdict.kind === 'false'
    ? { kind: 'skip', condition: verdict.text }
    : { kind: 'fail', failure: templateFailure(verdict.error) };
}

async function actionOf(task: Task, host: HostState, batch: BatchContext): Promise<string> {
  const term = task.args.kind === 'mapping' ? [...task.args.entries.values()][0] : undefined;
  if (term === undefined) return '';
  const { env, answers } = scopeOfTask(batch, host, task);
  const outcome = await settle(() => evaluateTerm(term, env), answers);
  return outcome.kind === 'value' ? toText(outcome.value) : '';
}

async function act(
  action: string,
  task: Task,
  hosts: readonly HostState[],
  batch: BatchContext,
  flush: Flush,
): Promise<void> {
  const { run } = batch.play;
  switch (action) {
    case 'flush_handlers':
      return flush(batch, hosts);
    case 'end_host':
      return end(hosts, 'host');
    case 'end_role':
      for (const host of hosts) if (task.role !== undefined) host.rolesEnded.add(task.role);
      return undefined;
    case 'end_batch':
      return end(batch.hosts, 'batch');
    case 'end_play':
      return end(batch.play.hosts, 'play');
    case 'clear_facts':
      for (const host of batch.play.hosts) host.facts.clear();
      return undefined;
    case 'clear_host_errors':
      for (const host of batch.play.named) forgive(host);
      return undefined;
    case 'refresh_inventory':
      run.inventory = await run.refreshInventory();
      return undefined;
    case 'reset_connection':
      for (const host of hosts) await reset(task, host, batch);
      return undefined;
    default:
      return undefined;
  }
}

async function reset(task: Task, host: HostState, batch: BatchContext): Promise<void> {
  const { run } = batch.play;
  const answers = createAnswers(answererFor(batch.play, task));
  const env = environmentOf(batch, host, {}, answers);
  const reach = await reachOf(host.name, task.keywords, env, answers, run.options);
  if (reach.ok) await run.pool.drop(reach.value.target);
}

/**
 * Clears the error of a host. An unreachable host is tried again from now on; a failed one takes part again in the next
 * play.
 */
function forgive(host: HostState): void {
  host.timesForgiven += 1;
  if (host.stopped?.kind === 'unreachable') host.stopped = undefined;
  if (host.stopped?.kind === 'failed') host.stopped = { kind: 'ended', scope: 'host' };
}

function end(hosts: readonly HostState[], scope: 'host' | 'batch' | 'play'): void {
  for (const host of hosts) host.stopped ??= { kind: 'ended', scope };
}
