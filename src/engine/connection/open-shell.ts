import type { Failure } from '../../core/failure.ts';
import { once } from '../../core/memo.ts';
import { type Result, err } from '../../core/result.ts';
import type { JsonObject } from '../../core/value.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { Call } from '../task/call.ts';
import { templateFailure } from '../failures.ts';
import { scopeOfPlay, scopeOfTask } from '../variables/variables.ts';
import type { ConnectionPool } from './connections.ts';
import type { Intend, Shell } from './shell.ts';
import { type Reach, reachOf } from './target.ts';

/** Creates the shell for a call, on its own host or its delegate. Connects at the first use. */
export function createShell(
  call: Call,
  reached: () => Promise<Result<Reach, Failure>>,
  worksOn: HostState,
  batch: BatchContext,
  { intend, ...ofHost }: { readonly intend: Intend } & Pick<Shell, 'answers' | 'kept' | 'marks' | 'withdraw'>,
): Shell {
  const { pool, options } = batch.play.run;
  // In a real run, the host is now as this task leaves it, whatever tasks in check mode would have done before.
  if (!call.context.check && !options.check) worksOn.assumed.length = 0;
  return {
    check: call.context.check,
    // A task that really runs in a check-mode run (`check_mode: false`) must ignore assumed changes.
    assumed: call.context.check ? worksOn.assumed : [],
    intend: async (changes) => intend(changes, keywordsOf(await reached())),
    ...partsOfRun(worksOn.name, batch),
    ...ofHost,
    ...openerOf(pool, reached),
    lock: lockOf(worksOn.name, call.context.check, reached, batch),
  };
}

function partsOfRun(host: string, { play: { run } }: BatchContext) {
  const { emit, clock, signal, halt = signal, timeoutFactor = 1, runId } = run.options;
  return {
    clock,
    signal,
    halt,
    timeoutFactor,
    runId,
    nextId: () => run.nextId('step'),
    takeTurn: run.takeTurn,
    warn: (message) => emit({ type: 'warning', at: clock.now(), message: `${host}: ${message}` }),
    waits: (message, seconds) => emit({ type: 'host-wait', at: clock.now(), host, message, seconds }),
  } satisfies Partial<Shell>;
}

/** Returns the keywords that give a task the same connection and user again. */
function keywordsOf(reached: Result<Reach, Failure>): JsonObject {
  if (!reached.ok) return {};
  const { target, become } = reached.value;
  return {
    ...(target.user === undefined ? {} : { remote_user: target.user }),
    ...(target.connection === 'local' ? { connection: 'local' } : {}),
    become: become !== undefined,
    ...(become === undefined ? {} : { become_user: become.user, become_method: become.method }),
  };
}

/** Creates the lock of a host on demand. The controller itself has none, since several runs may use it. */
function lockOf(
  host: string,
  isCheck: boolean,
  reached: () => Promise<Result<Reach, Failure>>,
  { play }: BatchContext,
): Shell['lock'] {
  return async (session, task) => {
    const found = await reached();
    const isRemote = found.ok && found.value.target.connection !== 'local';
    return isRemote && !isCheck ? play.run.locks?.of(host, session, task) : undefined;
  };
}

function openerOf(
  pool: ConnectionPool,
  reached: () => Promise<Result<Reach, Failure>>,
  purpose?: string,
): Pick<Shell, 'session' | 'connection' | 'become' | 'drop'> {
  return {
    session: async () => {
      const found = await reached();
      return found.ok ? pool.session(found.value.target, found.value.become, purpose) : found;
    },
    connection: async () => {
      const found = await reached();
      return found.ok ? pool.connection(found.value.target) : found;
    },
    become: async () => {
      const found = await reached();
      return found.ok ? found.value.become : undefined;
    },
    drop: async () => {
      const found = await reached();
      if (found.ok) await pool.drop(found.value.target);
    },
  };
}

/**
 * Creates a shell for the observations of guards, with the play's user. The host may be outside the play. Connects at
 * the first use. With a `purpose`, it has a session of its own.
 */
export function hostShell(host: HostState, batch: BatchContext, purpose?: string): Shell {
  const { pool, options } = batch.play.run;
  const reached = once(async (): Promise<Result<Reach, Failure>> => {
    const { env, answers } = scopeOfPlay(batch, host);
    const found = await reachOf(host.name, batch.play.play.keywords, env, answers, options);
    return found.ok ? found : err(templateFailure(found.error));
  });
  return {
    check: true,
    assumed: [],
    intend: async () => [],
    ...partsOfRun(host.name, batch),
    ...openerOf(pool, reached, purpose),
    // A run in check mode has no locks.
    lock: lockOf(host.name, false, reached, batch),
  };
}

/**
 * Determines the connection to the host that a call works on. As in Ansible, a delegate has its own variables, and above
 * them those of the task: `vars: {ansible_become: false}` keeps the inventory's sudo from localhost.
 */
export async function findReach(call: Call, host: HostState, batch: BatchContext): Promise<Result<Reach, Failure>> {
  const { options } = batch.play.run;
  const { task, delegate, item } = call;
  const { env, answers } =
    delegate === undefined ? call : scopeOfTask(batch, batch.play.run.host(delegate), task, item?.variables);
  const found = await reachOf(delegate ?? host.name, task.keywords, env, answers, options);
  return found.ok ? found : err(templateFailure(found.error));
}
