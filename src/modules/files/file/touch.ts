import { command, file } from '../../../host/ask.ts';
import type { Touch } from '../../../host/change.ts';
import type { CommandQuery, FileQuery, Observation } from '../../../host/observation.ts';
import type { Plan, Seen } from '../../contract/define.ts';
import { plan, refuse } from '../../contract/plan.ts';
import { differingAttributes, isEmpty, newAttributes, newFileMode } from '../../lib/attributes.ts';
import { setAttributes } from '../../lib/put-file.ts';
import type { PathSpec } from './path-spec.ts';

/** A time parameter of `file`: now, unchanged, or a time in the host's time zone. */
type Moment =
  | { readonly kind: 'now' }
  | { readonly kind: 'preserve' }
  | { readonly kind: 'at'; readonly local: string };

/**
 * Parses a time with a `strptime` format of the directives %Y %m %d %H %M %S. Returns it as `2024-01-31 12:00:00`;
 * undefined if it does not match.
 */
export function localTime(written: string, format: string): string | undefined {
  const names: string[] = [];
  const pattern = format.replace(/%(.)|[\\^$.*+?()[\]{}|]/g, (whole, directive: string | undefined) => {
    if (directive === undefined) return `\\${whole}`;
    names.push(directive);
    return directive === 'Y' ? '(\\d{4})' : '(\\d{1,2})';
  });
  if (names.some((name) => !'YmdHMS'.includes(name))) return undefined;
  const match = new RegExp(`^${pattern}$`).exec(written);
  if (match === null) return undefined;
  const part = (name: string, otherwise: string): string => {
    const at = names.indexOf(name);
    return (at === -1 ? otherwise : (match[at + 1] ?? otherwise)).padStart(2, '0');
  };
  const [year, month, day] = [part('Y', '1900'), part('m', '1'), part('d', '1')];
  return `${year}-${month}-${day} ${part('H', '0')}:${part('M', '0')}:${part('S', '0')}`;
}

function momentOf(written: string | undefined, format: string, otherwise: 'now' | 'preserve'): Moment {
  const text = written ?? otherwise;
  if (text === 'now' || text === '') return { kind: 'now' };
  if (text === 'preserve') return { kind: 'preserve' };
  return { kind: 'at', local: localTime(text, format) ?? '' };
}

interface Moments {
  readonly mtime: Moment;
  readonly atime: Moment;
}

/** Returns both times. By default, `touch` sets them to now and other states leave them unchanged. */
function momentsOf(p: PathSpec, otherwise: 'now' | 'preserve'): Moments {
  return {
    mtime: momentOf(p.modification_time, p.modification_time_format, otherwise),
    atime: momentOf(p.access_time, p.access_time_format, otherwise),
  };
}

/** Converts a local time on the host, because only the host knows its time zone. */
const epochQuery = (local: string): CommandQuery =>
  command(['date', '-d', local, '+%s'], { answers: [{ code: 0, lines: String.raw`^-?\d+$`, least: 1 }] });

export function touchQueries(p: PathSpec): readonly Observation[] {
  const { mtime, atime } = momentsOf(p, 'now');
  const timed = [mtime, atime].flatMap((one) => (one.kind === 'at' ? [epochQuery(one.local)] : []));
  return [file(p.path, { follow: p.follow, ...(timed.length > 0 ? { exact: true } : {}) }), ...timed];
}

function resolve(moment: Moment, seen: Seen): Touch['mtime'] {
  return moment.kind === 'at' ? Number(seen(epochQuery(moment.local)).stdout.trim()) : moment.kind;
}

export function planTouch(p: PathSpec, seen: Seen): Plan {
  const wanted = momentsOf(p, 'now');
  const timed = wanted.mtime.kind === 'at' || wanted.atime.kind === 'at';
  const fact = seen(file(p.path, { follow: p.follow, ...(timed ? { exact: true } : {}) }));
  const mtime = resolve(wanted.mtime, seen);
  const atime = resolve(wanted.atime, seen);
  if (Number.isNaN(mtime) || Number.isNaN(atime)) return refuse('The host cannot read the time that was asked for');
  if (!fact.exists) {
    const attributes = newAttributes(p, newFileMode(seen), false);
    return plan([{ kind: 'touch', path: p.path, mtime: made(mtime), atime: made(atime), ...attributes }]);
  }
  if (fact.type !== 'file' && fact.type !== 'directory')
    return refuse(`Cannot touch "${p.path}": it is a ${fact.type}`);
  const differing = differingAttributes(p, fact);
  const isKept = (asked: Touch['mtime'], now: number): boolean => asked === 'preserve' || asked === Math.floor(now);
  if (!isKept(mtime, fact.mtime) || !isKept(atime, fact.atime)) {
    return plan([{ kind: 'touch', path: p.path, mtime, atime, ...differing }]);
  }
  return isEmpty(differing)
    ? plan([], { why: 'the file is there, and its times are kept' })
    : plan([setAttributes(p.path, differing, p.follow)]);
}

/** A new file has no time to preserve. */
function made(time: Touch['mtime']): Touch['mtime'] {
  return time === 'preserve' ? 'now' : time;
}

const timesFile = (p: PathSpec): FileQuery => file(p.path, { follow: true, exact: true });

/** Reports whether times are requested with a state other than `touch`. */
function setsTimes(p: PathSpec): boolean {
  const { mtime, atime } = momentsOf(p, 'preserve');
  return p.state !== 'touch' && p.state !== 'absent' && (mtime.kind !== 'preserve' || atime.kind !== 'preserve');
}

export function timesQueries(p: PathSpec): readonly Observation[] {
  if (!setsTimes(p)) return [];
  const { mtime, atime } = momentsOf(p, 'preserve');
  return [timesFile(p), ...[mtime, atime].flatMap((one) => (one.kind === 'at' ? [epochQuery(one.local)] : []))];
}

/** Adds the requested times to the plan of another state. */
export function withTimes(p: PathSpec, seen: Seen, planned: Plan): Plan {
  if (planned.kind !== 'plan' || !setsTimes(p)) return planned;
  const wanted = momentsOf(p, 'preserve');
  const mtime = resolve(wanted.mtime, seen);
  const atime = resolve(wanted.atime, seen);
  if (Number.isNaN(mtime) || Number.isNaN(atime)) return refuse('The host cannot read the time that was asked for');
  const fact = seen(timesFile(p));
  const isKept = (asked: Touch['mtime'], now: number): boolean => asked === 'preserve' || asked === Math.floor(now);
  if (planned.changes.length === 0 && fact.exists && isKept(mtime, fact.mtime) && isKept(atime, fact.atime))
    return planned;
  return plan([...planned.changes, { kind: 'touch', path: p.path, mtime, atime }]);
}
