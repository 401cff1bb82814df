import type { Judged } from './guards.ts';

/** The largest part of a batch that the guards allow. */
export interface LargestBatch {
  /** The number of hosts; 0 if the guards allow not even one. */
  readonly size: number;
  /** The verdicts on that number of hosts. If it is 0, those on one host. */
  readonly judged: readonly Judged[];
  /** The refusals for one more host. */
  readonly refusals: readonly Judged[];
}

/** Up to this size, every size of a batch is judged. Above it, the sizes double, and the last step is bisected. */
export const smallBatch = 32;

/**
 * Finds the largest number of hosts, from the start of the batch, for which the smaller numbers are allowed too. Hosts
 * of a batch finish at different times, so a part of it must be safe without the others.
 */
export function largestAllowedBatch(
  names: readonly string[],
  judge: (some: readonly string[]) => readonly Judged[],
): LargestBatch {
  let allowed: LargestBatch = { size: 0, judged: [], refusals: [] };
  let refused = names.length + 1;
  while (allowed.size + 1 < refused) {
    const grown = Math.min(names.length, allowed.size < smallBatch ? allowed.size + 1 : 2 * allowed.size);
    const size = refused > names.length ? grown : Math.floor((allowed.size + refused) / 2);
    const judged = judge(names.slice(0, size));
    const refusals = refusing(judged);
    if (refusals.length > 0 && size === 1) return { size: 0, judged, refusals: [] };
    if (refusals.length > 0) refused = size;
    allowed = refusals.length > 0 ? { ...allowed, refusals } : { ...allowed, size, judged };
  }
  return allowed;
}

export function refusing(judged: readonly Judged[]): readonly Judged[] {
  return judged.filter(({ verdict }) => verdict === 'refuse');
}

export function batchLimitNote(asked: number, size: number, refusals: readonly Judged[]): string {
  return refusals
    .map(({ guard, message }) => `you asked for ${asked} at a time, ${guard} allows ${size}: ${message}`)
    .join('; ');
}
