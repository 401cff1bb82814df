import { type Command, InvalidArgumentError } from 'commander';
import type { Clock } from '../../core/clock.ts';

/**
 * Returns milliseconds since the epoch. A time without a date is not accepted: a job that starts late would take it for
 * tomorrow, and work through the day.
 */
export function deadlineOf(text: string, now: number): number {
  const [whole, hours = 0, minutes = 0, seconds = 0] = /^(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?$/.exec(text) ?? [];
  if (whole) return now + (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1000;
  const time = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d/.test(text) ? Date.parse(text) : Number.NaN;
  if (Number.isNaN(time))
    throw new InvalidArgumentError('Expected a duration such as 1h30m, or a time such as 2027-01-09T04:00.');
  if (time <= now) throw new InvalidArgumentError('Expected a time in the future.');
  return time;
}

export const addDeadlineOption = (command: Command, clock: Clock): Command =>
  command.option(
    '--deadline <time>',
    'begin no further node after 1h30m, or after 2027-01-09T04:00; exit code 10 then',
    // The command that hlb advises after a run repeats each option as text.
    (text) => ({ at: deadlineOf(text, clock.now()), toString: () => text }),
  );
