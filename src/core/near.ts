import { editDistance } from './suggest.ts';

/**
 * Returns a candidate with exactly one typing error: an additional, missing, wrong or swapped letter. Returns undefined
 * for words shorter than `shortest`, where similar names are not significant.
 */
export function oneSlipAway(word: string, candidates: Iterable<string>, shortest = 5): string | undefined {
  if (word.length < shortest) return undefined;
  for (const candidate of candidates) if (candidate !== word && isOneSlip(word, candidate)) return candidate;
  return undefined;
}

function isOneSlip(a: string, b: string): boolean {
  return Math.abs(a.length - b.length) <= 1 && editDistance(a, b) <= 1;
}
