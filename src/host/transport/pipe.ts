import type { Duplex, Readable, Writable } from 'node:stream';
import type { Failure } from '../../core/failure.ts';
import type { Result } from '../../core/result.ts';

/** A program that runs on a host: its three streams and its end. */
export interface Pipe {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves when the program has ended and all its output was emitted. Never rejects. */
  readonly ended: Promise<PipeEnd>;
  /** Closes the streams. The program on the host may continue. */
  readonly destroy: () => void;
}

/** `code` is undefined if a signal ended the program or the connection was lost. */
export interface PipeEnd {
  readonly code?: number;
  readonly signal?: string;
}

export type ForwardTarget = { readonly host: string; readonly port: number } | { readonly socket: string };

/** An open connection to a host that starts programs and forwards streams. Implemented for ssh, openssh and local. */
export interface Link {
  /** The login user. */
  readonly user: string;
  /** Runs a command line in the user's login shell, on a separate channel. */
  readonly exec: (command: string) => Promise<Result<Pipe, Failure>>;
  readonly forward: (to: ForwardTarget) => Promise<Result<Duplex, Failure>>;
  /** Returns why the connection was lost; undefined while it is up. */
  readonly lost: () => string | undefined;
  readonly close: () => Promise<void>;
}
