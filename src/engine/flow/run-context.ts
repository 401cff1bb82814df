import { setImmediate } from 'node:timers/promises';
import { createModelVariables } from '../../project/inventory/cluster/model-variables.ts';
import { tasksBefore } from '../../project/playbook/select.ts';
import { createHostLocks } from '../connection/locks.ts';
import { createConnectionPool } from '../connection/connections.ts';
import type { RunContext } from '../context.ts';
import { type HostState, newHostState } from '../host-state.ts';
import type { RunOptions } from '../options.ts';
import { nothingProbed } from '../probed.ts';
import { createInputCache } from '../controller/inputs.ts';
import { createHandlerKey } from '../play/handler-names.ts';

/** Creates the state of a run. The caller must close the connection pool. */
export function createRunContext(options: RunOptions): RunContext {
  const states = new Map<string, HostState>();
  const writes: RunContext['writes'] = new Map();
  const inventoryChanges: RunContext['inventoryChanges'] = [];
  const { runId, clock, signal, halt = signal, emit } = options;
  const warn = (message: string): void => emit({ type: 'warning', at: clock.now(), message });
  return {
    ...(options.locks === undefined || options.check
      ? {}
      : { locks: createHostLocks({ ...options.locks, runId, clock, signal, halt, warn }) }),
    inventoryChanges,
    refreshInventory: async () => {
      const read = (await options.readInventory?.()) ?? options.inventory;
      return inventoryChanges.reduce((now, change) => change(now), read);
    },
    options,
    pool: createConnectionPool(options.transport, signal, halt),
    inputs: createInputCache(options),
    inventory: options.inventory,
    modelVariables: createModelVariables(
      {
        extra: options.extraVars,
        workingDirectory: options.controller.workingDirectory,
        now: () => clock.now(),
        random: options.random,
      },
      options.onSecret,
    ),
    step: undefined,
    includedVars: new Set(),
    finishedSteps: new Set(),
    states,
    writes,
    host: (name) => {
      const before = states.get(name);
      if (before !== undefined) return before;
      const state = newHostState(
        name,
        writes,
        options.pending.filter((one) => one.host === name),
        (found) => {
          const names = found.map((one) => `"${one.name}"`).join(', ');
          warn(`Notified on ${name} by an interrupted run and never run: handler ${names}. A play that has it runs it`);
        },
      );
      states.set(name, state);
      return state;
    },
    silent: new Map(),
    probed: nothingProbed(),
    takeTurn: createTurns(),
    handlerKey: createHandlerKey(options.playbooks),
    nextId: createIds(),
    before: options.startAtTask === undefined ? new Set() : tasksBefore(options.playbooks, options.startAtTask),
    halted: undefined,
    owedPauses: new Map(),
  };
}

/** Creates a function that resolves its callers in order, one per round of the event loop. */
function createTurns(): () => Promise<void> {
  let last = Promise.resolve();
  return () => {
    last = last.then(() => setImmediate());
    return last;
  };
}

function createIds(): (prefix: string) => string {
  let last = 0;
  return (prefix) => {
    last += 1;
    return `${prefix}-${last}`;
  };
}
