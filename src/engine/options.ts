import type { Clock, Random } from '../core/clock.ts';
import type { Diagnostic } from '../core/diagnostic.ts';
import type { Emit } from '../core/events.ts';
import type { Result } from '../core/result.ts';
import type { Request, UrlRequest } from '../language/expr/api.ts';
import type { Transport } from '../host/session.ts';
import type { Inventory } from '../project/inventory/model.ts';
import type { Module } from '../modules/contract/define.ts';
import type { Guard } from '../modules/contract/guard.ts';
import type { BridgedTask } from '../project/playbook/check/bridged.ts';
import type { FromNames, IncludedRole, IncludedTasks } from '../project/playbook/load-include.ts';
import type { Include, Play, Playbook } from '../project/playbook/tree.ts';
import type { Variables } from '../language/vars/term.ts';
import type { Decrypt } from '../language/vars/vault.ts';
import type { LockSettings } from './connection/locks.ts';
import type { EarlierResults } from './journal/earlier-results.ts';
import type { Journal } from './journal/journal.ts';
import type { InterimState, PendingHandler } from './journal/record.ts';

export interface PasswordRequest extends Omit<Extract<Request, { kind: 'password' }>, 'kind'> {
  /** True if the password may be written to its file; false in check mode. */
  readonly write: boolean;
}

export interface KeptPassword {
  readonly text: string;
  readonly salt?: string;
}

/**
 * The operations that only the controller can do. They are passed in, so that the engine itself does no I/O except
 * reading files.
 */
export interface Controller {
  /** Returns why a lookup gets no answer in this run. */
  readonly forbids?: (request: Request) => string | undefined;
  readonly env: (name: string) => string | undefined;
  /** Runs a shell command on the controller, for `lookup('pipe')`. */
  readonly pipe: (
    command: string,
  ) => Promise<{ readonly code: number; readonly stdout: string; readonly stderr: string }>;
  /** Returns the body that a server answers with, for `lookup('url')`. */
  readonly fetchUrl: (request: UrlRequest) => Promise<Result<string, string>>;
  /** Whether somebody at a terminal can answer `prompt`. */
  readonly canAsk: boolean;
  /** Asks the operator a question. Resolves to undefined if nobody answers, or if `signal` withdraws the question. */
  readonly prompt: (question: string, echo: boolean, signal?: AbortSignal) => Promise<string | undefined>;
  readonly workingDirectory: string;
  readonly home: string;
  /** The path of the ansible.cfg that Ansible would read; absent if there is none. */
  readonly ansibleConfig?: string;
  /** Returns the password stored in a file. If there is none, creates one and writes it if `write` is set. */
  readonly password: (request: PasswordRequest) => KeptPassword;
  /** Returns the path of Python 3 on this machine, or the path where it would be. */
  readonly python: () => string;
}

/** Connection settings for hosts whose variables do not set them. */
export interface ConnectionDefaults {
  readonly connection: 'ssh' | 'openssh' | 'local' | 'auto';
  readonly user?: string;
  readonly password?: string;
  readonly privateKeyFile?: string;
  /** If absent, ssh's own configuration decides; if that has no setting either, `strict` applies. */
  readonly hostKey?: 'strict' | 'accept-new' | 'off';
  readonly connectTimeoutMs: number;
  readonly become: boolean;
  readonly becomeUser: string;
  readonly becomeMethod: 'sudo' | 'su' | 'doas';
  readonly becomePassword?: string;
}

/** The content of a dynamic include, or its errors. */
export type Loaded<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] };

/** Loads the files and roles of dynamic includes while the play runs. */
export interface Loader {
  readonly tasks: (path: string, include: Include) => Loaded<IncludedTasks>;
  readonly role: (name: string, include: Include, from: FromNames) => Loaded<IncludedRole>;
}

export interface RunOptions {
  readonly runId: string;
  readonly playbooks: readonly Playbook[];
  /** The tasks of the playbooks that need Python on their hosts. */
  readonly bridged?: readonly BridgedTask[];
  readonly inventory: Inventory;
  /** Reads the inventory again for `meta: refresh_inventory`; absent if there is nothing to read. */
  readonly readInventory?: () => Promise<Inventory>;
  /** Names of the hosts that `--limit` selects; absent for all hosts. */
  readonly limit?: ReadonlySet<string>;
  /** The text of `--limit`, for `ansible_limit`. */
  readonly limitText?: string;
  readonly extraVars: Variables;
  readonly module: (name: string) => Module | undefined;
  /** Returns a guard that `rolling` can name. */
  readonly guard: (name: string) => Guard | undefined;
  readonly load: Loader;
  /** Reads a text file of the controller and opens it if it is a vault; undefined if there is no such file. */
  readonly readFile: (path: string) => string | undefined;
  /** Decrypts `!vault` values in files that are read while the play runs. */
  readonly decrypt?: Decrypt | undefined;
  readonly transport: Transport;
  readonly controller: Controller;
  readonly connection: ConnectionDefaults;
  /** Multiplies time limits and retries. Default: 1. */
  readonly timeoutFactor?: number;
  readonly clock: Clock;
  readonly random: Random;
  /** Receives events that are not redacted yet: the caller must redact them (core/redact-event.ts). */
  readonly emit: Emit;
  /** Receives every secret that is found while the play runs. */
  readonly onSecret: (secret: string) => void;
  readonly hasSecret: (text: string) => boolean;
  /** Receives the paths of each search for a file of the controller, best first, so that a saved plan can bind them. */
  readonly onSearch?: (paths: readonly string[]) => void;
  /** Receives what else a task learns from the controller, such as whether a path exists, for the same purpose. */
  readonly onInput?: (name: string, content: unknown) => void;
  readonly journal: Journal;
  /** Returns plays that end interim states of hosts. Without it, the run does not end them. */
  readonly endingPlays?: (states: readonly InterimState[]) => readonly Play[];
  /** Handlers that earlier runs notified and that never ran. */
  readonly pending: readonly PendingHandler[];
  /** The calls of the interrupted run that this one continues. */
  readonly earlier?: EarlierResults;
  /** Without it, the run takes no locks. */
  readonly locks?: LockSettings;
  /** Aborted when the run must not start anything new. Running changes finish. */
  readonly signal: AbortSignal;
  /** Aborted when running changes must stop too. Default: `signal`. */
  readonly halt?: AbortSignal;
  /** The maximum number of hosts to work on at the same time. */
  readonly forks: number;
  readonly check: boolean;
  readonly diff: boolean;
  /** True to end with a separate exit code if changes are due or unknown (`--exit-code`). */
  readonly pendingCode?: boolean;
  /** No rollout begins a batch after this time, in milliseconds since the epoch. */
  readonly deadline?: number | undefined;
  /** True to send several tasks to a host together. If false, every task is a group of its own. */
  readonly fuse: boolean;
  readonly tags: { readonly only: readonly string[]; readonly skip: readonly string[] };
  readonly startAtTask?: string;
  /** True if notified handlers also run on failed hosts, in plays that do not set `force_handlers`. */
  readonly forceHandlers?: boolean;
  /** True if a run whose plays match no host succeeds. */
  readonly allowNoHosts?: boolean;
  readonly verbosity: number;
  /** True if the output leaves out the fields of results, as it does without `-v` and `--json`. */
  readonly hidesResults?: boolean;
}
