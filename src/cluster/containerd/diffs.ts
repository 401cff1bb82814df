import { isDeepStrictEqual } from 'node:util';
import type { Diff } from '../../core/events.ts';
import { hiddenDiff } from '../kubeadm-config/diffs.ts';
import { hidden, shownText, withoutLogin } from '../kubeadm-config/secrets.ts';
import { type FileChange, recordPath } from './decide.ts';
import { isTable, type Path, parseToml, type Table, tomlText, valueAt } from './toml.ts';

// What `hlb plan --diff` shows of the files of containerd.

type Value = Table[string];

/** Returns the keys of a table that another one lacks, or has with another value. */
function keysNotIn(table: Table, other: Table): Table {
  const entries = Object.entries(table).flatMap(([key, value]): (readonly [string, Value])[] => {
    const theirs = valueAt(other, [key]);
    if (!isTable(value) || !isTable(theirs)) return isDeepStrictEqual(value, theirs) ? [] : [[key, value]];
    const inner = keysNotIn(value, theirs);
    return Object.keys(inner).length === 0 ? [] : [[key, inner]];
  });
  return Object.fromEntries(entries);
}

function shownValue(value: Value, path: Path, mark: string): Value {
  if (Array.isArray(value)) return value.map((one) => shownValue(one, path, mark));
  if (isTable(value)) return shownTable(value, path, mark);
  if (typeof value !== 'string') return value;
  const isSecret = path.some((key) => /^(auth|headers?|env)$/i.test(key));
  const shown = isSecret ? hidden : shownText(value, path);
  return shown === value ? value : shown + mark;
}

/** The name of a table may be the URL of a mirror. */
const shownTable = (table: Table, path: Path, mark = ''): Table =>
  Object.fromEntries(
    Object.entries(table).map(([key, value]) => [withoutLogin(key), shownValue(value, [...path, key], mark)]),
  );

function tomlDiff({ path, before, after }: FileChange): Diff | undefined {
  const [former, next] = [parseToml(path, before ?? ''), parseToml(path, after ?? '')];
  if (!former.ok || !next.ok) return undefined;
  const textOf = (table: Table, mark?: string): string =>
    Object.keys(table).length === 0 ? '' : tomlText(shownTable(table, [], mark));
  // The order of mirrors matters.
  if (path.endsWith('/hosts.toml')) return { subject: path, before: textOf(former.value), after: textOf(next.value) };
  // The keys of other plugins stay out, since hlb does not know which of them are secrets.
  return {
    subject: `${path} (changed keys)`,
    before: textOf(keysNotIn(former.value, next.value)),
    after: textOf(keysNotIn(next.value, former.value), ' (new)'),
  };
}

/** hlb's units have no secret, unless somebody has added a line. */
const unitText = (text = ''): string =>
  withoutLogin(text).replaceAll(/^(\s*Environment\s*=)(?!"(https?|no)_proxy=[^"]*"$).*/gim, `$1${hidden}`);

function fileDiff(file: FileChange): Diff {
  const { path, before, after } = file;
  const isOwnUnit = path.startsWith('/etc/systemd/') && file.secret !== true && file.isOperators !== true;
  if (isOwnUnit) return { subject: path, before: unitText(before), after: unitText(after) };
  const ofToml = path.endsWith('.toml') ? tomlDiff(file) : undefined;
  return ofToml ?? hiddenDiff(path, { before: before !== undefined, after: after !== undefined });
}

export const containerdDiffs = (files: readonly FileChange[]): Diff[] =>
  files.filter(({ path }) => path !== recordPath).map(fileDiff);
