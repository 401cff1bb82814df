import { CST, Lexer } from 'yaml';
import type { Source } from '../../core/source.ts';
import { type Finding, problem } from './finding.ts';
import { lineAfter, lineAt, type SourceLine } from './line.ts';
import { applyFixes, type Fix } from './fix.ts';
import { quotedEnd } from './quoted.ts';

/** A quoted string that the parser's lexer ends too early. */
interface OpenQuote {
  readonly start: number;
  /** The offset at which the lexer stops. */
  readonly end: number;
  /** An offset before the string at which the lexer can restart with the same result. */
  readonly resume: number;
}

/**
 * Returns fixes for quoted strings that continue with less indentation than their key, as in `}}"` below the key, or
 * after tabs. YAML 1.2 forbids both, but Ansible's parser accepts them. Stops at a quote that is never closed, because
 * everything after it would be misread.
 */
export function looseTexts(source: Source, text: string): readonly JoinFinding[] {
  const found: JoinFinding[] = [];
  let read = text;
  let open = openQuote(read, 0);
  while (open !== undefined) {
    const finding = joinFinding(source, read, open);
    if (finding === undefined) return found;
    found.push(finding);
    read = applyFixes(read, [finding.fix]);
    open = openQuote(read, open.resume);
  }
  return found;
}

type JoinFinding = Finding & { readonly fix: Fix };

function joinFinding(source: Source, text: string, { start, end }: OpenQuote): JoinFinding | undefined {
  const tabs = tabLines(text, start, end);
  const to = looseEnd(text, start, tabs.at(-1));
  if (to === undefined) return undefined;
  const fix: Fix = { from: start, to, as: 'joined' };
  const [first] = tabs;
  if (first === undefined) return { fix, fromParser: false };
  const tab = { source, start: first.start, end: first.first };
  const warning = problem('yaml/tab-indent', 'A text goes on after a tab, which YAML 1.2 forbids', tab, tabHelp);
  return { diagnostic: { ...warning, severity: 'warning' }, fix, fromParser: false };
}

const tabHelp = 'Use spaces: Ansible reads it as a space, other readers of YAML stop here';

/**
 * Returns the first quoted string from `from` on that the parser's lexer does not close. Outside brackets, the lexer
 * has no state at the start of a mapping entry or list item, so it can restart at the last such line.
 */
function openQuote(text: string, from: number): OpenQuote | undefined {
  let at = from;
  let lineStart = from;
  let resume = from;
  let depth = 0;
  let isScalarNext = false;
  for (const token of new Lexer().lex(text.slice(from))) {
    const type: CST.TokenType | null = isScalarNext ? null : CST.tokenType(token);
    isScalarNext = type === 'scalar';
    if (isScalarNext || type === 'doc-mode') continue;
    if (type === 'flow-error-end') {
      depth = 0;
      continue;
    }
    const start = at;
    at += token.length;
    if (type === 'single-quoted-scalar' || type === 'double-quoted-scalar') {
      if (quotedEnd(text, start) !== at) return { start, end: at, resume };
    } else if (type === 'flow-seq-start' || type === 'flow-map-start') depth += 1;
    else if (type === 'flow-seq-end' || type === 'flow-map-end') depth = Math.max(depth - 1, 0);
    else if (depth === 0 && type !== null && restarts.has(type)) resume = lineStart;
    if (depth === 0 && token.endsWith('\n')) lineStart = at;
  }
  return undefined;
}

const restarts: ReadonlySet<CST.TokenType> = new Set([
  'seq-item-ind',
  'explicit-key-ind',
  'map-value-ind',
  'doc-start',
]);

/** Returns the lines of a quoted string that begin with tabs, if the lexer stopped before such a line. */
function tabLines(text: string, start: number, givenUp: number): readonly SourceLine[] {
  const isTabbed = (line: SourceLine): boolean => text.slice(line.start, line.first).includes('\t');
  const next = lineAfter(text, lineAt(text, givenUp - 1));
  if (next === undefined || !isTabbed(next)) return [];
  const end = quotedEnd(text, start) ?? start;
  const lines: SourceLine[] = [];
  for (let line: SourceLine | undefined = next; line !== undefined && line.start < end; ) {
    if (isTabbed(line)) lines.push(line);
    line = lineAfter(text, line);
  }
  return lines;
}

/**
 * Returns the end of the range to join. Returns `undefined` if the content of the string or the text after it shows
 * that another quote was never closed. After lines with tabs, the text that follows is a separate mistake.
 */
function looseEnd(text: string, start: number, lastTab: SourceLine | undefined): number | undefined {
  const end = quotedEnd(text, start);
  // A line that begins a task is not meant to be part of the string, even if Ansible reads it that way.
  if (end === undefined || /\n(?:---|\.\.\.)\s|\n *- +[\w.]+:(?:\s|$)/.test(text.slice(start, end))) return undefined;
  return /^[ \t]*(?:[,\]}]|:\s|\r?\n|$)|^[ \t]+#/.test(text.slice(end)) ? end : lastTab?.first;
}
