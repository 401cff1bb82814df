/** How long a rollout waits between two batches: milliseconds, or until the operator confirms. */
export type Wait = number | 'confirm';

/** Which batches a pause follows. */
export const pausePoints = ['each', 'first'] as const;

export interface Pause {
  readonly wait: Wait;
  readonly after: (typeof pausePoints)[number];
}

export const expectedWait = '"confirm", or a time such as 30s, 10m or 1h30m';

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
/** Node runs a longer timer at once. */
const longestMs = 2 ** 31 - 1;

/** Reads `confirm`, a number of seconds, or a time such as `500ms` or `1h30m`; undefined for anything else. */
export function waitOf(text: string): Wait | undefined {
  const given = text.trim();
  if (given === 'confirm') return given;
  if (!/^(\d+(\.\d+)?|(\d+(\.\d+)?\s*(ms|s|m|h))+)$/.test(given)) return undefined;
  const parts = [...given.matchAll(/([\d.]+)\s*([a-z]*)/g)];
  const ms = parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (unitMs[unit] ?? 1000), 0);
  return ms > longestMs ? undefined : ms;
}

/** Returns words that follow "pauses", such as `for 10m`. */
export function waitText(wait: Wait): string {
  if (wait === 'confirm') return 'for a confirmation';
  const [unit, ms] = Object.entries(unitMs).findLast(([, size]) => wait % size === 0) ?? ['ms', 1];
  return `for ${wait / ms}${unit}`;
}
