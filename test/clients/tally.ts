import { type ClientKind, type ClientTotal, mostExamples } from './report.ts';
import type { Outcome } from './requests.ts';

export interface TallyRules {
  /** A right answer that takes longer counts as slow. */
  readonly slowMs: number;
  /** Whether a request that was sent before the first answer may be lost, since the route may not be set up yet. */
  readonly warmUp: boolean;
  /** The time in milliseconds, by the clock that measures the requests. */
  readonly now: () => number;
  /** Whether the network of the client still exists. Losses after its end say nothing about the cluster. */
  readonly hasNetwork: () => boolean;
}

/** The counters of one client. */
export interface Tally {
  /** Counts a request. Returns the body of its answer if that has the expected status. */
  readonly count: (outcome: Outcome, expected?: number) => string | undefined;
  readonly miss: (names: readonly string[], why: string) => void;
  readonly note: (text: string) => void;
  /** Resolves with the first right answer. */
  readonly answered: Promise<void>;
  readonly total: () => ClientTotal;
}

/** Puts the time of day in UTC before a text, to find the event in the logs of the hosts. */
export function timed(text: string): string {
  return `${new Date().toISOString().slice(11, 23)} ${text}`;
}

/** An API server gives the cause of an error in the field `message` of a Status object. */
function statusText({ status, body }: { readonly status: number; readonly body: string }): string {
  const message = /"message":\s*"((?:[^"\\]|\\.)*)"/.exec(body)?.[1];
  return message === undefined ? `status ${status}` : `status ${status} (${message})`;
}

export function tally(kind: ClientKind, rules: TallyRules): Tally {
  const counts = { requests: 0, refused: 0, cut: 0, failed: 0, throttled: 0, slow: 0, slowestMs: 0, missed: 0 };
  const examples = new Map<string, string>();
  let warming = rules.warmUp;
  let warmedAt = Number.NEGATIVE_INFINITY;
  let resolveAnswered: (() => void) | undefined;
  const answered = new Promise<void>((resolve) => (resolveAnswered = resolve));
  const markAnswered = (): void => {
    if (warming) warmedAt = rules.now();
    if (warming) examples.clear();
    warming = false;
    resolveAnswered?.();
  };
  const note = (text: string): void => {
    if (examples.size < mostExamples && !examples.has(text)) examples.set(text, timed(text));
  };
  const add = (ms: number, counter?: keyof typeof counts): void => {
    counts.requests++;
    counts.slowestMs = Math.max(counts.slowestMs, Math.round(ms));
    if (counter !== undefined) counts[counter]++;
  };
  return {
    count: (outcome, expected = 200) => {
      if ('status' in outcome && outcome.status === expected) {
        const slow = outcome.ms > rules.slowMs && !warming;
        markAnswered();
        add(outcome.ms, slow ? 'slow' : undefined);
        return outcome.body;
      }
      const sentInWarmUp = rules.now() - outcome.ms < warmedAt;
      if (sentInWarmUp || !rules.hasNetwork()) return undefined;
      const counter = 'lost' in outcome ? outcome.lost : outcome.status === 429 ? 'throttled' : 'failed';
      note(`${counter}: ${'lost' in outcome ? outcome.why : statusText(outcome)}`);
      if (!warming) add(outcome.ms, counter);
      return undefined;
    },
    miss: (names, why) => {
      if (names.length === 0) return;
      counts.missed += names.length;
      examples.set(why, timed(`missed: ${names.length} ${why}, from ${names[0]} to ${names.at(-1)}`));
    },
    note,
    answered,
    total: () => ({ kind, ...counts, examples: [...examples.values()] }),
  };
}
