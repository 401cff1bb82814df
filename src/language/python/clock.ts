import type { Moment } from './datetime.ts';
import type { Zone } from './strftime.ts';

/** Returns the date and time in UTC. */
export function utcMoment(ms: number): Moment {
  const whole = Math.floor(ms);
  return { kind: 'moment', ms: whole, micros: Math.floor((ms - whole) * 1000) };
}

/** Returns the date and time in the controller's time zone. */
export function localMoment(ms: number): Moment {
  return utcMoment(ms + zoneAt(ms).offset * 60_000);
}

/** Returns the controller's time zone at a given time. */
export function zoneAt(ms: number): Zone {
  const date = new Date(ms);
  const named = new Intl.DateTimeFormat('en-US', { timeZoneName: 'short' })
    .formatToParts(date)
    .find((part) => part.type === 'timeZoneName');
  return { offset: -date.getTimezoneOffset(), name: named?.value ?? '' };
}
