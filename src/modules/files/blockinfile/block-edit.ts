import { type Regex, regexOf } from '../../../language/python/regex.ts';
import type { Edited } from '../../lib/edit-file.ts';

/** A block of lines between two markers. */
export interface BlockSpec {
  readonly block: string;
  readonly marker: string;
  readonly marker_begin: string;
  readonly marker_end: string;
  readonly insertafter: string | undefined;
  readonly insertbefore: string | undefined;
  readonly prepend_newline: boolean;
  readonly append_newline: boolean;
}

const lineEnd = /\r\n|\r|\n/;

/** Edits a text as Ansible's blockinfile does. An empty block removes the markers too. */
export function editBlock(text: string, spec: BlockSpec, isNew: boolean): Edited {
  const lines: string[] = text.match(/[^\r\n]*(?:\r\n|\r|\n)|[^\r\n]+$/g) ?? [];
  const begin = `${spec.marker.replaceAll('{mark}', () => spec.marker_begin)}\n`;
  const end = `${spec.marker.replaceAll('{mark}', () => spec.marker_end)}\n`;
  const body =
    spec.block === '' ? [] : [begin, lineEnd.test(spec.block.slice(-1)) ? spec.block : `${spec.block}\n`, end];
  const first = lines.lastIndexOf(begin);
  const last = lines.lastIndexOf(end);
  let at: number;
  if (first !== -1 && last !== -1) {
    at = Math.min(first, last);
    lines.splice(at, Math.abs(last - first) + 1);
  } else {
    at = placeOf(text, lines, spec);
  }
  const before = lines[at - 1];
  if (before !== undefined && !before.endsWith('\n')) lines[at - 1] = `${before}\n`;
  if (spec.prepend_newline && body.length > 0 && at > 0 && lines[at - 1] !== '\n') lines.splice(at++, 0, '\n');
  lines.splice(at, 0, ...body);
  const behind = lines[at + body.length];
  if (spec.append_newline && body.length > 0 && behind !== undefined && behind !== '\n')
    lines.splice(at + body.length, 0, '\n');
  const edited = lines.join('');
  if (edited === text && !isNew) return { text, msg: '' };
  return { text: edited, msg: isNew ? 'File created' : body.length === 0 ? 'Block removed' : 'Block inserted' };
}

/** Returns the index of the line before which a new block is inserted. */
function placeOf(text: string, lines: readonly string[], spec: BlockSpec): number {
  const { insertafter: after, insertbefore: before } = spec;
  if (after === undefined && before === 'BOF') return 0;
  const isPattern = after === undefined ? before !== undefined : after !== 'EOF';
  if (!isPattern) return lines.length;
  const name = after === undefined ? 'insertbefore' : 'insertafter';
  const regex = regexOf(after ?? before ?? '', { ascii: true });
  const found = /^\(\?[aiLsux]*m/.test(regex.source)
    ? lineOfMatch(text, regex, name)
    : lines.findLastIndex((line) => regex.search(line) !== undefined);
  if (found === -1) return lines.length;
  return after === undefined ? found : found + 1;
}

/** Searches the whole text, because a pattern with `(?m)` may span several lines. */
function lineOfMatch(text: string, regex: Regex, name: 'insertafter' | 'insertbefore'): number {
  const match = regex.search(text);
  if (match === undefined) return -1;
  const until = name === 'insertafter' ? match.end : match.start;
  return text.slice(0, until).split('\n').length - 1;
}
