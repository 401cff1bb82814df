import { type Match, regexOf, replacementOf } from '../../../language/python/regex.ts';
import type { Edited } from '../../lib/edit-file.ts';

/** A line that must be in a text, or lines to remove. */
export interface LineSpec {
  readonly state: 'present' | 'absent';
  readonly line: string | undefined;
  readonly regexp: string | undefined;
  readonly search_string: string | undefined;
  readonly insertafter: string | undefined;
  readonly insertbefore: string | undefined;
  readonly backrefs: boolean;
  readonly firstmatch: boolean;
}

/** Edits a text as Ansible's lineinfile does. */
export function editLine(text: string, spec: LineSpec): Edited {
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  return spec.state === 'absent' ? withoutLines(lines, spec) : withLine(lines, spec);
}

const bare = (line: string): string => line.replace(/[\r\n]+$/, '');

interface Found {
  readonly index: number;
  readonly match: Match | undefined;
}

/** Returns the match of a line. Without a pattern, returns whether the line contains the search string. */
type Finder = (line: string) => Match | boolean;

/** Ansible matches bytes here, so `\w` and similar classes match only ASCII. */
function patternFinder(pattern: string): Finder {
  const regex = regexOf(pattern, { ascii: true });
  return (line) => regex.search(line) ?? false;
}

function finderOf(spec: LineSpec): Finder | undefined {
  if (spec.regexp !== undefined) return patternFinder(spec.regexp);
  const { search_string: wanted } = spec;
  return wanted === undefined ? undefined : (line) => line.includes(wanted);
}

function withoutLines(lines: readonly string[], spec: LineSpec): Edited {
  const finder = finderOf(spec) ?? ((line: string) => bare(line) === spec.line);
  const kept = lines.filter((line) => finder(line) === false);
  const removed = lines.length - kept.length;
  return { text: kept.join(''), msg: removed === 0 ? '' : `${removed} line(s) removed` };
}

function withLine(lines: readonly string[], spec: LineSpec): Edited {
  const line = spec.line ?? '';
  const finder = finderOf(spec);
  const found = finder === undefined ? undefined : find(lines, finder, spec.firstmatch);
  if (found !== undefined) return replaceAt(lines, found.index, expand(line, found, spec));
  const anchors = anchorsOf(lines, line, spec);
  if (anchors.exact !== undefined) return replaceAt(lines, anchors.exact, line);
  if (spec.backrefs) return { text: lines.join(''), msg: '' };
  if (spec.insertafter === 'BOF' || spec.insertbefore === 'BOF') return insertAt(lines, 0, line);
  const at = anchors.insert ?? lines.length;
  const isThere = spec.insertafter !== undefined && at < lines.length && bare(lines[at] ?? '') === line;
  return isThere ? { text: lines.join(''), msg: '' } : insertAt(lines, at, line);
}

/** Returns the last matching line, or the first one with `first`. */
function find(lines: readonly string[], finder: Finder, first: boolean): Found | undefined {
  let found: Found | undefined;
  for (const [index, line] of lines.entries()) {
    const match = finder(line);
    if (match === false) continue;
    found = { index, match: match === true ? undefined : match };
    if (first) break;
  }
  return found;
}

function expand(line: string, { match }: Found, { backrefs, regexp }: LineSpec): string {
  if (!backrefs || match === undefined || regexp === undefined) return line;
  return replacementOf(line, regexOf(regexp, { ascii: true }))(match);
}

interface Anchors {
  /** The index of the line if it already exists. */
  readonly exact: number | undefined;
  /** The index for a new line according to `insertafter` or `insertbefore`. */
  readonly insert: number | undefined;
}

function anchorsOf(lines: readonly string[], line: string, spec: LineSpec): Anchors {
  const after = spec.insertafter !== undefined && spec.insertafter !== 'BOF' && spec.insertafter !== 'EOF';
  const before = !after && spec.insertbefore !== undefined && spec.insertbefore !== 'BOF';
  const anchor = after
    ? patternFinder(spec.insertafter ?? '')
    : before
      ? patternFinder(spec.insertbefore ?? '')
      : undefined;
  let exact: number | undefined;
  let insert: number | undefined;
  for (const [index, current] of lines.entries()) {
    if (bare(current) === line) exact = index;
    else if (anchor !== undefined && anchor(current) !== false) {
      insert = after ? index + 1 : index;
      if (spec.firstmatch) break;
    }
  }
  return { exact, insert };
}

const ended = (line: string): string => (line.endsWith('\n') ? line : `${line}\n`);

function replaceAt(lines: readonly string[], index: number, line: string): Edited {
  const text = lines.with(index, ended(line)).join('');
  return { text, msg: text === lines.join('') ? '' : 'line replaced' };
}

function insertAt(lines: readonly string[], index: number, line: string): Edited {
  const before = lines.slice(0, index).join('');
  const open = before !== '' && !/[\r\n]$/.test(before) ? '\n' : '';
  return { text: `${before}${open}${line}\n${lines.slice(index).join('')}`, msg: 'line added' };
}
