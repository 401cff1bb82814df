import { setMaxListeners } from 'node:events';
import type { Failure } from '../../core/failure.ts';
import { getOrAdd } from '../../core/memo.ts';
import type { Result } from '../../core/result.ts';
import type { Become, Connection, Session, Target, Transport } from '../../host/session.ts';

/** The connections of a run. Tasks with the same target share one. */
export interface ConnectionPool {
  readonly session: (target: Target, become: Become | undefined, purpose?: string) => Promise<Result<Session, Failure>>;
  readonly connection: (target: Target) => Promise<Result<Connection, Failure>>;
  /** Starts to open a connection for later use. Errors are reported when it is used. */
  readonly ahead: (target: Target) => void;
  /** Closes the connection, so that the next use opens a new one, for `meta: reset_connection` or after a reboot. */
  readonly drop: (target: Target) => Promise<void>;
  /** Closes the connections of a host that is probably not needed any more. */
  readonly leave: (host: string) => Promise<void>;
  /** Returns the number of connections that are open or being opened. */
  readonly size: () => number;
  readonly roundTrips: (host: string) => number;
  readonly close: () => Promise<void>;
}

/**
 * Creates the pool of a run. `signal` ends first connections that are being opened, `halt` also those that a running task
 * opens again, such as after a reboot.
 */
export function createConnectionPool(transport: Transport, signal: AbortSignal, halt = signal): ConnectionPool {
  const open = new Map<string, Promise<Result<Connection, Failure>>>();
  const closing = new AbortController();
  const ended = AbortSignal.any([signal, closing.signal]);
  const halted = AbortSignal.any([halt, closing.signal]);
  // Each connection adds a listener, and Node warns about more than ten.
  setMaxListeners(0, ended, halted);
  /** The counters of open connections, by host and connection. */
  const counters = new Map<string, Map<string, () => number>>();
  const spent = new Map<string, number>();
  const dropped = new Set<string>();

  const opening = (key: string, target: Target): Promise<Result<Connection, Failure>> =>
    getOrAdd(open, key, () => transport.connect(target, dropped.has(key) ? halted : ended));

  const connection = async (target: Target): Promise<Result<Connection, Failure>> => {
    const key = keyOf(target);
    const found = opening(key, target);
    const result = await found;
    if (result.ok) {
      const ofHost = counters.get(target.name) ?? new Map<string, () => number>();
      counters.set(target.name, ofHost.set(key, result.value.roundTrips));
    } else if (open.get(key) === found) open.delete(key);
    return result;
  };

  const settled = async (key: string): Promise<Connection | undefined> => {
    const result = await open.get(key);
    return result?.ok === true ? result.value : undefined;
  };

  const end = async (key: string, host: string): Promise<void> => {
    const found = await settled(key);
    open.delete(key);
    counters.get(host)?.delete(key);
    if (found === undefined) return;
    spent.set(host, (spent.get(host) ?? 0) + found.roundTrips());
    await found.close();
  };

  return {
    ahead: (target) => {
      opening(keyOf(target), target).catch(() => undefined);
    },
    connection,
    session: async (target, become, purpose) => {
      const result = await connection(target);
      return result.ok ? result.value.session(become, purpose) : result;
    },
    drop: async (target) => {
      const key = keyOf(target);
      dropped.add(key);
      await end(key, target.name);
    },
    leave: async (host) => {
      await Promise.all([...(counters.get(host)?.keys() ?? [])].map((key) => end(key, host)));
    },
    size: () => open.size,
    roundTrips: (host) =>
      [...(counters.get(host)?.values() ?? [])].reduce((sum, count) => sum + count(), spent.get(host) ?? 0),
    close: async () => {
      // Abort connections that were opened ahead and are no longer needed.
      closing.abort();
      await Promise.all([...open.keys()].map(async (key) => (await settled(key))?.close()));
      open.clear();
    },
  };
}

/** Returns the key under which connections are shared: all settings that affect the connection. */
function keyOf(target: Target): string {
  return JSON.stringify([
    target.name,
    target.connection,
    target.address,
    target.port,
    target.user,
    target.privateKeyFile,
  ]);
}
