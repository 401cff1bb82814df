import { tried } from './result.ts';

/** Returns undefined if the text is not JSON. */
export function jsonOf(text: string): unknown {
  return tried((): unknown => JSON.parse(text));
}
