import type { Failure } from '../../core/failure.ts';
import { createMemo, getOrAdd, perObject } from '../../core/memo.ts';
import type { Result } from '../../core/result.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { Call } from '../task/call.ts';
import { createShell, findReach } from './open-shell.ts';
import type { Intend, Shell } from './shell.ts';
import type { Reach } from './target.ts';

/** The shells for the calls of a group. Calls with the same host, user and mode share one. */
export interface Shells {
  readonly of: (call: Call) => Promise<Shell>;
  /** Starts to open the connection for a call, while other calls are prepared. */
  readonly ahead: (call: Call) => void;
  /** Check mode: returns why the connection of a call is unknown, or undefined if it is known. */
  readonly unknown: (call: Call) => Promise<string | undefined>;
  /** Returns whether a call works on the controller itself. */
  readonly isLocal: (call: Call) => Promise<boolean>;
}

/**
 * Set `changesNothing` for predictions: each shell then makes the same observation only once.
 */
export function createShells(
  host: HostState,
  batch: BatchContext,
  intend: Intend,
  { changesNothing = false, ...ofGroup }: { readonly changesNothing?: boolean } & Pick<Shell, 'withdraw'> = {},
): Shells {
  const made = new Map<string, Shell>();
  let last: { readonly call: Call; readonly reach: Promise<Result<Reach, Failure>> } | undefined;
  const reachOf = (call: Call): Promise<Result<Reach, Failure>> => {
    if (last === undefined || (last.call !== call && !sameSetting(last.call, call)))
      last = { call, reach: findReach(call, host, batch) };
    return last.reach;
  };
  const shellOf = async (call: Call, reach: Promise<Result<Reach, Failure>>): Promise<Shell> => {
    const reached = await reach;
    return getOrAdd(made, `${call.context.check} ${keyOf(reached)}`, () => {
      const worksOn = reached.ok ? batch.play.run.host(reached.value.target.name) : host;
      const hasMarks = worksOn === host && reached.ok && reached.value.target.connection !== 'local';
      return createShell(call, () => reach, worksOn, batch, {
        intend,
        ...ofGroup,
        ...(changesNothing ? { answers: new Map() } : {}),
        ...(host.kept === undefined ? {} : { kept: host.kept }),
        ...(hasMarks ? { marks: host.marks } : {}),
      });
    });
  };
  /** Most calls have the connection of the call before them, and need not look their shell up again. */
  const lastShell = createMemo<Promise<Shell>>();
  return {
    of: (call) => {
      const reach = reachOf(call);
      return lastShell(reach, [call.context.check], () => shellOf(call, reach));
    },
    ahead: (call) => {
      const { pool } = batch.play.run;
      reachOf(call).then(
        (reach) => reach.ok && pool.ahead(reach.value.target),
        // The call reports the same error when it runs.
        () => undefined,
      );
    },
    unknown: async (call) => {
      const reach = await reachOf(call);
      const isUnknown = call.context.check && !reach.ok && reach.error.reason === 'not-known';
      return isUnknown ? reach.error.message : undefined;
    },
    isLocal: async (call) => {
      const reach = await reachOf(call);
      return reach.ok && reach.value.target.connection === 'local';
    },
  };
}

const keyOf = perObject((reached: Result<Reach, Failure>) =>
  JSON.stringify(reached, (name, value: unknown) => (name === 'at' ? undefined : value)),
);

/**
 * Returns whether the connection keywords of two calls are identical objects, so that they need not be evaluated again.
 */
function sameSetting(one: Call, other: Call): boolean {
  const a = one.task.keywords;
  const b = other.task.keywords;
  if (one.item !== undefined || other.item !== undefined || one.task.role !== other.task.role) return false;
  return (
    a.delegateTo === undefined &&
    b.delegateTo === undefined &&
    a.become === b.become &&
    a.becomeUser === b.becomeUser &&
    a.becomeMethod === b.becomeMethod &&
    a.becomeFlags === b.becomeFlags &&
    a.becomeExe === b.becomeExe &&
    a.remoteUser === b.remoteUser &&
    a.connection === b.connection &&
    a.port === b.port &&
    a.vars.length === b.vars.length &&
    a.vars.every((layer, index) => layer === b.vars[index])
  );
}
