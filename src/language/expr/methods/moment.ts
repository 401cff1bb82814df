import { type Moment, type Span, microsOf, momentText, spanParts } from '../../python/datetime.ts';
import { strftime } from '../../python/strftime.ts';
import { asFloat, asFormat, asText } from '../runtime/coerce.ts';
import { optional, required } from '../runtime/signature.ts';
import type { Val } from '../runtime/value.ts';
import { type Methods, methods } from './method.ts';

/** Methods of `datetime` in templates. */
export const momentMethods: Methods<Moment> = methods<Moment>({
  strftime: [[required('format')], (self, [format]) => strftime(self, asFormat(format))],
  isoformat: [[optional('sep', 'T')], (self, [sep]) => momentText(self, asText(sep, 'The separator'))],
  timestamp: [[], (self) => (localOffsetMs(self.ms) + self.ms + self.micros / 1000) / 1000],
  date: [[], (self) => ({ kind: 'moment', ms: Math.floor(self.ms / DAY) * DAY, micros: 0 })],
  weekday: [[], (self) => BigInt((new Date(self.ms).getUTCDay() + 6) % 7)],
  isoweekday: [[], (self) => BigInt(new Date(self.ms).getUTCDay() || 7)],
});
const DAY = 86_400_000;

/** Returns the difference between UTC and local time, in milliseconds, for a local time. */
function localOffsetMs(wall: number): number {
  return new Date(wall).getTimezoneOffset() * 60_000;
}

export const spanMethods: Methods<Span> = methods<Span>({
  total_seconds: [[], (self) => asFloat(Number(self.micros) / 1e6, 'The time')],
});

/** Returns a field of a datetime. */
export function momentField(moment: Moment, name: string): Val | undefined {
  const date = new Date(moment.ms);
  switch (name) {
    case 'year':
      return BigInt(date.getUTCFullYear());
    case 'month':
      return BigInt(date.getUTCMonth() + 1);
    case 'day':
      return BigInt(date.getUTCDate());
    case 'hour':
      return BigInt(date.getUTCHours());
    case 'minute':
      return BigInt(date.getUTCMinutes());
    case 'second':
      return BigInt(date.getUTCSeconds());
    case 'microsecond':
      return BigInt(microsOf(moment));
    default:
      return undefined;
  }
}

/** Returns a field of a timedelta. */
export function spanField(span: Span, name: string): Val | undefined {
  const { days, seconds, micros } = spanParts(span);
  if (name === 'days') return BigInt(days);
  if (name === 'seconds') return BigInt(seconds);
  return name === 'microseconds' ? BigInt(micros) : undefined;
}
