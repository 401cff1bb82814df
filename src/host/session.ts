import type { Duplex, Writable } from 'node:stream';
import type { Failure } from '../core/failure.ts';
import type { Result } from '../core/result.ts';

/** A script for the host's shell. The session adds the framing. */
export interface Step {
  /**
   * POSIX sh of any length. Runs in its own subshell with stdin from /dev/null. A step without a time limit that is not
   * detached sees the variables of its session (host/transport/shell-text.ts), which the lock of the host uses (host/lock.ts).
   */
  readonly script: string;
  /** If a fatal step exits with an error, the shell skips all later steps of the same `run` call. */
  readonly fatal: boolean;
  /**
   * The time limit. After it, the step and all its child processes are killed on the host. Default: none. A step
   * without a time limit shares the process group of its shell and costs nothing extra; one with a time limit runs
   * under setsid in its own session (about 2 ms). An abort ends the whole shell in either case; the next `run` opens
   * another.
   */
  readonly timeoutMs?: number;
  /**
   * A safety limit for steps without `timeoutMs` that are not expected to wait. After it, the whole shell is ended and
   * later steps use a new one. Costs the host nothing unless it expires.
   */
  readonly hangMs?: number;
  /**
   * Runs the script independently of the connection and writes its result to a file on the host, so that a lost
   * connection does not interrupt it. Requesting the same id after a reconnect waits for the running script and never
   * starts it twice.
   */
  readonly detach?: {
    readonly id: string;
    /** Called about once a second after the first ten, with the last line that the step has written to stderr. */
    readonly onWait?: (lastError: string) => void;
  };
  /** The exit codes that count as success. Default: `[0]`. `any` never fails. */
  readonly allowed?: readonly number[] | 'any';
  /** Of a longer stdout or stderr, only this many bytes from both ends are kept, around a line that says so. */
  readonly mostBytes?: number;
  /** True if the step begins new work. After `stop` of its `run` call, it is skipped together with all later steps. */
  readonly isStopPoint?: boolean;
}

export interface RunSignals {
  /** Ends the running step. */
  readonly signal?: AbortSignal;
  /**
   * Lets the steps run up to the next stop point. Costs nothing until it is aborted, and then applies to all later calls
   * of the session too.
   */
  readonly stop?: AbortSignal;
}

export type StepResult =
  | {
      readonly status: 'done';
      readonly code: number;
      readonly stdout: Uint8Array;
      readonly stderr: Uint8Array;
      readonly durationMs: number;
    }
  | {
      readonly status: 'timed-out';
      readonly stdout: Uint8Array;
      readonly stderr: Uint8Array;
      readonly durationMs: number;
    }
  /** An earlier fatal step failed, or the steps were stopped. */
  | { readonly status: 'skipped' };

/** One shell on one host for one user, open for the whole run. */
export interface Session {
  readonly user: string;
  /**
   * Sends all steps in one write and returns their results in order, in one round trip.
   * Returns an error only if the connection is lost or refused or the call is aborted, never for the result of a step.
   */
  run(steps: readonly Step[], options?: RunSignals): Promise<Result<readonly StepResult[], Failure>>;
}

export interface Become {
  readonly method: 'sudo' | 'su' | 'doas';
  readonly user: string;
  readonly password?: string;
  /** Flags such as `-H -S`. Default: those of the method. */
  readonly flags?: string;
  readonly exe?: string;
}

/** One connection to one host. */
export interface Connection {
  readonly host: string;
  /** Returns the number of round trips to this host, without those of connecting. */
  readonly roundTrips: () => number;
  /**
   * Returns the session of a user; the same one on every call. A session runs one round trip at a time, so work that must
   * not delay the tasks names a `purpose`, and gets a session of its own.
   */
  session(become?: Become, purpose?: string): Promise<Result<Session, Failure>>;
  /**
   * Writes bytes or a file of the controller directly to a path on the host, with mode 0600, through a separate
   * channel. The write is not atomic, so the caller must name a temporary file. Runs as the login user unless `become`
   * is given.
   */
  upload(
    from: Uint8Array | { readonly localPath: string },
    path: string,
    signal?: AbortSignal,
    become?: Become,
  ): Promise<Result<void, Failure>>;
  /** Reads a file through a separate channel. With `into`, its bytes go there as they arrive, and none are returned. */
  download(path: string, signal?: AbortSignal, become?: Become, into?: Writable): Promise<Result<Uint8Array, Failure>>;
  /** Opens a stream through the host to a TCP port or a unix socket that the host can reach. */
  forward(
    to: { readonly host: string; readonly port: number } | { readonly socket: string },
  ): Promise<Result<Duplex, Failure>>;
  close(): Promise<void>;
}

/** How to reach a host, from its variables (`ansible_host`, `ansible_port`, …). */
export interface Target {
  /** The host's name in the inventory. */
  readonly name: string;
  readonly connection: 'ssh' | 'openssh' | 'local' | 'auto';
  readonly address: string;
  readonly port?: number;
  readonly user?: string;
  readonly password?: string;
  readonly privateKeyFile?: string;
  readonly passphrase?: string;
  /** Extra options for the system's ssh (`ansible_ssh_common_args`, `ansible_ssh_extra_args`). */
  readonly sshArgs?: readonly string[];
  /** Default: the setting in ssh_config, otherwise `strict`. */
  readonly hostKey?: 'strict' | 'accept-new' | 'off';
  readonly knownHostsFile?: string;
  readonly connectTimeoutMs: number;
}

/** Opens connections. The CLI passes the engine an implementation that supports ssh, openssh and local. */
export interface Transport {
  connect(target: Target, signal: AbortSignal): Promise<Result<Connection, Failure>>;
}
