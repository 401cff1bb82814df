import type { Moment } from '../datetime.ts';

const form =
  /^(\d{4})-(\d\d?)-(\d\d?)(?:[Tt]|[ \t]+)(\d\d?):(\d\d):(\d\d)(?:\.(\d*))?(?:[ \t]*(Z|([-+])(\d\d?)(?::(\d\d))?))?$/;

/**
 * Parses a timestamp. A date stays a string. A date with a time becomes a datetime, converted to UTC if it has an
 * offset.
 */
export function timestamp(text: string): string | Moment {
  const match = form.exec(text);
  if (match === null) return text;
  const [, year, month, day, hour, minute, second, fraction = '', , sign, hours = '0', minutes = '0'] = match;
  const micros = Number(fraction.slice(0, 6).padEnd(6, '0'));
  const offset = sign === undefined ? 0 : (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
  const ms =
    Date.UTC(Number(year), Number(month) - 1, Number(day), Number(hour), Number(minute), Number(second)) -
    offset * 60_000 +
    Math.floor(micros / 1000);
  return { kind: 'moment', ms, micros: micros % 1000 };
}
