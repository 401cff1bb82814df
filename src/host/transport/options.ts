import type { Clock, Random } from '../../core/clock.ts';

/** Asks the user at the terminal, one question at a time. Returns `undefined` if there is no terminal or no answer. */
export type Prompt = (question: { readonly text: string; readonly echo: boolean }) => Promise<string | undefined>;

export interface TransportOptions {
  readonly clock: Clock;
  /** For the random delays between retries. */
  readonly random: Random;
  readonly onWarning: (message: string) => void;
  readonly prompt?: Prompt;
  readonly env?: NodeJS.ProcessEnv;
  /**
   * The id of the run across processes. A resumed run with the same id first waits for the shells that it left on its
   * hosts, or ends them.
   */
  readonly runId?: string;
  /** The number of attempts if a connection is dropped before its handshake. @default 12 */
  readonly connectAttempts?: number;
  /** Multiplies the defaults of the times below. @default 1 */
  readonly timeoutFactor?: number;
  /** The time limit for sudo, su or doas to answer. @default 30000 */
  readonly becomeTimeoutMs?: number;
  /** The interval of keepalive requests. After three without an answer, the connection is lost. @default 10000 */
  readonly keepaliveMs?: number;
  /** The time that the current step of a lost shell may still take before it is ended. @default 10000 */
  readonly graceMs?: number;
  /** The time during which a lost connection is reopened while a detached step runs. @default 60000 */
  readonly reconnectMs?: number;
}
