/** A condition on a host, as data. The host polls it in its own shell. */
export type Condition =
  /**
   * A TCP connection succeeds, or fails if `open` is false. With `search`, a line that the server sends must match the
   * extended regular expression; `timeoutMs` limits the reading.
   */
  | {
      readonly kind: 'tcp';
      readonly host: string;
      readonly port: number;
      readonly open: boolean;
      readonly timeoutMs: number;
      readonly search?: string;
    }
  /** No connection to a local port is left (`state: drained` of `wait_for`). */
  | { readonly kind: 'drained'; readonly port: number }
  /** A path exists, or does not. With `search`, a line of the file must match the extended regular expression. */
  | { readonly kind: 'path'; readonly path: string; readonly present: boolean; readonly search?: string }
  | {
      readonly kind: 'http';
      readonly url: string;
      readonly statuses: readonly number[];
      /** The expected body; trailing white space is ignored. */
      readonly body?: string;
      /** An extended regular expression that a line of the body must match. */
      readonly search?: string;
      readonly verifyTls: boolean;
      /** A path on the host. Default: the CAs that the host trusts. */
      readonly caFile?: string;
      /** The name to verify in the certificate if it differs from the host in the URL. wget then verifies nothing. */
      readonly serverName?: string;
      readonly timeoutMs: number;
    }
  | {
      readonly kind: 'command';
      readonly argv: readonly string[];
      readonly code: number;
      /** An extended regular expression that a line of stdout must match. */
      readonly stdout?: string;
    }
  | { readonly kind: 'unit'; readonly name: string; readonly activeState: string }
  /**
   * The static pod (named without its node) has exactly one ready sandbox, and its container runs with the same id for
   * `stableMs`. An empty `container` stands for the only container of the pod.
   */
  | { readonly kind: 'container'; readonly pod: string; readonly container: string; readonly stableMs: number }
  | { readonly kind: 'all'; readonly of: readonly Condition[] }
  /** At least `least` of the conditions hold. */
  | { readonly kind: 'count'; readonly least: number; readonly of: readonly Condition[] }
  /** The condition holds `times` times in a row. */
  | { readonly kind: 'successive'; readonly times: number; readonly of: Condition };

type HttpCondition = Extract<Condition, { kind: 'http' }>;

/** The condition that a URL answers: by default with 200, within 3 s, and with any certificate. */
export function answersAt(url: string, options: Partial<HttpCondition> = {}): HttpCondition {
  return { kind: 'http', url, statuses: [200], verifyTls: false, timeoutMs: 3000, ...options };
}
