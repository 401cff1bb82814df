import { escapeRegExp } from '../../../core/escape-regexp.ts';
import { perObject } from '../../../core/memo.ts';
import { lexCode } from './code-lexer.ts';
import type { Delimiters, LexerOptions, SyntaxProblem, Token } from './token.ts';

/**
 * Splits a template into tokens of data and code, applies white space control and records the location of each token.
 */
export function lexTemplate(
  text: string,
  start: number,
  options: LexerOptions,
  problems: SyntaxProblem[],
): readonly Token[] {
  const tokens: Token[] = [];
  const { opening, closing } = patternsOf(options);
  let at = start;
  /** True if the current data begins at the start of a line, for `lstrip_blocks`. */
  let lineStart = true;
  while (at < text.length) {
    opening.lastIndex = at;
    const match = opening.exec(text);
    if (match === null) break;
    const { rawSign, mark, raw } = match.groups ?? {};
    const sign = rawSign ?? mark ?? '';
    const what = raw !== undefined ? 'block' : kindOf(match);
    pushData(tokens, text, at, dataEnd(text, at, match.index, sign, what, options, lineStart), options);
    const inside = match.index + match[0].length;
    at =
      raw !== undefined
        ? rawBlock(match, inside)
        : what === 'comment'
          ? comment(match, inside)
          : code(match, inside, what);
    lineStart = text[at - 1] === '\n';
  }
  pushData(tokens, text, at, text.length, options);
  tokens.push({ type: 'end', from: text.length, to: text.length });
  return tokens;

  function code(match: RegExpExecArray, inside: number, what: 'variable' | 'block'): number {
    const end = what === 'variable' ? closing.variable : closing.block;
    tokens.push({ type: `${what}-begin`, from: match.index, to: inside });
    const escapes = options.escapes || what === 'block';
    const { at: stop, closed } = lexCode(text, inside, end, escapes, tokens, problems);
    if (!closed) problems.push(unclosed(match.index, inside, options.delimiters[what]));
    end.lastIndex = stop;
    const to = closed ? stop + (end.exec(text)?.[0].length ?? 0) : stop;
    tokens.push({ type: `${what}-end`, from: stop, to });
    return to;
  }

  function comment(match: RegExpExecArray, inside: number): number {
    closing.comment.lastIndex = inside;
    const end = closing.comment.exec(text);
    if (end !== null) return end.index + end[0].length;
    problems.push(unclosed(match.index, inside, options.delimiters.comment));
    return text.length;
  }

  function rawBlock(match: RegExpExecArray, inside: number): number {
    closing.raw.lastIndex = inside;
    const end = closing.raw.exec(text);
    if (end === null) {
      problems.push({
        code: 'expr/unclosed-block',
        message: 'The block "raw" is not closed',
        from: match.index,
        to: inside,
        help: 'Close it with {% endraw %}',
      });
      pushData(tokens, text, inside, text.length, options);
      return text.length;
    }
    const stop = dataEnd(text, inside, end.index, end.groups?.['sign'] ?? '', 'block', options, false);
    pushData(tokens, text, inside, stop, options);
    return end.index + end[0].length;
  }
}

type Kind = 'variable' | 'block' | 'comment';

function kindOf(match: RegExpExecArray): Kind {
  const { variable, block } = match.groups ?? {};
  if (variable !== undefined) return 'variable';
  return block !== undefined ? 'block' : 'comment';
}

/** Returns the end of the data before a tag, without the white space that the tag removes. */
function dataEnd(
  text: string,
  from: number,
  to: number,
  sign: string,
  what: Kind,
  options: LexerOptions,
  lineStart: boolean,
): number {
  if (sign === '-') return from + text.slice(from, to).trimEnd().length;
  if (!options.lstripBlocks || sign === '+' || what === 'variable') return to;
  const line = text.lastIndexOf('\n', to - 1) + 1;
  if (line <= from && !lineStart) return to;
  const begin = Math.max(line, from);
  return /^\s*$/.test(text.slice(begin, to)) ? begin : to;
}

function pushData(tokens: Token[], text: string, from: number, to: number, options: LexerOptions): void {
  if (to > from)
    tokens.push({ type: 'data', text: text.slice(from, to).replaceAll(/\r\n|\r|\n/g, options.newline), from, to });
}

function unclosed(from: number, to: number, [begin, end]: readonly [string, string]): SyntaxProblem {
  return { code: 'expr/unclosed-tag', message: `"${begin}" is not closed`, from, to, help: `Close it with "${end}"` };
}

interface Patterns {
  readonly opening: RegExp;
  readonly closing: Readonly<Record<Kind | 'raw', RegExp>>;
}

/** Patterns by options, which nearly all templates share. */
const patternsOf = perObject(
  (options: LexerOptions): Patterns => ({ opening: openingOf(options.delimiters), closing: closingsOf(options) }),
);

/** Returns a pattern for the start of a tag. If one delimiter is a prefix of another, the longer one matches. */
function openingOf({ variable, block, comment }: Delimiters): RegExp {
  const [blockBegin, blockEnd] = [escapeRegExp(block[0]), escapeRegExp(block[1])];
  const raw = `(?<raw>${blockBegin}(?<rawSign>[-+]?)\\s*raw\\s*(?:-${blockEnd}\\s*|${blockEnd}))`;
  const begins = [
    { name: 'comment', text: comment[0] },
    { name: 'block', text: block[0] },
    { name: 'variable', text: variable[0] },
  ].sort((a, b) => b.text.length - a.text.length);
  const others = begins.map(({ name, text }) => `(?<${name}>${escapeRegExp(text)})`).join('|');
  return new RegExp(`${raw}|(?:${others})(?<mark>[-+]?)`, 'g');
}

function closingsOf({ delimiters, trimBlocks }: LexerOptions): Record<Kind | 'raw', RegExp> {
  const [variable, block, comment] = [delimiters.variable, delimiters.block, delimiters.comment].map(([, end]) =>
    escapeRegExp(end),
  );
  const trim = trimBlocks ? '(?:\\r?\\n|\\r)?' : '';
  const blockEnd = `(?:\\+${block}|-${block}\\s*|${block}${trim})`;
  return {
    variable: new RegExp(`-${variable}\\s*|${variable}`, 'y'),
    block: new RegExp(blockEnd, 'y'),
    comment: new RegExp(`\\+${comment}|-${comment}\\s*|${comment}${trim}`, 'g'),
    raw: new RegExp(`${escapeRegExp(delimiters.block[0])}(?<sign>[-+]?)\\s*endraw\\s*${blockEnd}`, 'g'),
  };
}
