import { command } from '../../../host/ask.ts';
import type { Seen } from '../../../modules/contract/define.ts';

/** The question for a host's time, and its offset from the controller's clock. */

/** Name it before all other questions: the time that they take would count as an offset. */
export const clockQuery = command(['date', '+%s'], {
  answers: [{ code: 0, lines: String.raw`^\d+$`, least: 1 }],
  about: 'clock',
});

export const clockOffsetOf = (seen: Seen, now: number): number => Number(seen(clockQuery).stdout) - Math.floor(now);
