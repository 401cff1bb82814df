import { type Diagnostic, ifReached, isSlip } from '../../core/diagnostic.ts';
import { createCache } from '../../core/memo.ts';
import type { Compiled, Expression, FreeNames, Place, Template } from './api.ts';
import { buildTemplate } from './build/blocks.ts';
import { buildBody } from './build/body.ts';
import { build } from './build/expression.ts';
import type { Program, Scope } from './build/frame.ts';
import { checkBlocks, checkExtends } from './check/blocks.ts';
import { isInBranch } from './check/branches.ts';
import { checkCalls } from './check/calls.ts';
import { checkLoopFields } from './check/loop-fields.ts';
import { freeNames } from './check/names.ts';
import { assignedIn } from './check/scope.ts';
import { EvaluationError } from './runtime/failure.ts';
import type { Body } from './syntax/ast.ts';
import { lexCode } from './syntax/code-lexer.ts';
import { HEADER, readHeader } from './syntax/header.ts';
import { lexTemplate } from './syntax/lexer.ts';
import { parseBare, parseTemplate } from './syntax/parse-template.ts';
import {
  type Delimiters,
  defaultDelimiters,
  type LexerOptions,
  type SyntaxProblem,
  type Token,
} from './syntax/token.ts';

/** Options for parsing a template. The defaults are those of Ansible for text in YAML. */
export interface TemplateOptions {
  /** Removes the line break after a block tag. Default: true. */
  readonly trimBlocks?: boolean;
  /** Removes white space before a block tag at the start of a line. Default: false. */
  readonly lstripBlocks?: boolean;
  /** Keeps the line breaks at the end of the text. Default: true. */
  readonly keepTrailingNewline?: boolean;
  /** Replaces every line break of the text. Default: `\n`. */
  readonly newline?: string;
  /**
   * Decodes escapes such as `\n` and `\\` in the strings of `{{ }}`. Default: false, because YAML has already decoded
   * them. Set it for template files. Escapes in `{% %}` are always decoded.
   */
  readonly escapes?: boolean;
  readonly delimiters?: Partial<Delimiters>;
}

/** The options of text in YAML. The lexer keeps its patterns by this object. */
const inYaml: LexerOptions = {
  trimBlocks: true,
  lstripBlocks: false,
  newline: '\n',
  escapes: false,
  delimiters: defaultDelimiters,
};

const lastBreak = /(?:\r\n|\r|\n)$/;

/** The work on a text that does not depend on where it is written. */
type Unplaced<T> = (place: Place) => T;

/** Playbooks repeat texts such as `{{ item }}` many times, and each is parsed once. */
const templates = createCache<Unplaced<Compiled<Template>>>(2_000);
const expressions = createCache<Unplaced<Compiled<Expression>>>(2_000);

/** Parses, checks and compiles a text with `{{ }}`, `{% %}` and `{# #}`. Returns all its errors at once. */
export function compileTemplate(text: string, place: Place, options?: TemplateOptions): Compiled<Template> {
  return (options === undefined ? templates(text, () => readTemplate(text)) : readTemplate(text, options))(place);
}

function readTemplate(text: string, options?: TemplateOptions): Unplaced<Compiled<Template>> {
  const { keepTrailingNewline = true, delimiters: own, ...given } = options ?? {};
  const lexing = options === undefined ? inYaml : { ...inYaml, ...given, delimiters: { ...defaultDelimiters, ...own } };
  const { delimiters, escapes } = lexing;
  if (!hasTemplate(text, delimiters) && keepTrailingNewline)
    return (place) => ({ ok: true, value: plainText(text, place), warnings: [] });
  const isInOutput = ({ from }: SyntaxProblem): boolean =>
    text.lastIndexOf(delimiters.variable[0], from) > text.lastIndexOf(delimiters.block[0], from);
  const make = (problems: SyntaxProblem[]): Unplaced<Template> => {
    const header = readHeader(text, lexing, problems);
    const tokens = lexTemplate(text.replace(lastBreak, ''), header.start, header.options, problems);
    const body = parseTemplate(tokens, text.length, problems);
    checkCalls(body, !escapes, problems);
    if (body.some(({ kind }) => kind !== 'text' && kind !== 'output')) {
      checkLoopFields(body, problems);
      checkBlocks(body, problems);
      checkExtends(body, problems);
    }
    const [only] = body;
    let lines = 0;
    while (text.at(-1 - lines) === '\n') lines++;
    const native = body.length === 1 && only?.kind === 'output';
    const names = freeNames(body);
    return (place) => {
      const run = whenRun(() => buildTemplate(body, scopeOf(body, place), buildBody));
      const program: Program = { run, trailing: keepTrailingNewline ? lines : 0, newline: header.options.newline };
      return { kind: 'template', text, place, body: program, native, names: names(place), syntax: body };
    };
  };
  return checked(text, make, isInOutput);
}

/** Parses, checks and compiles a bare expression, as in `when`. Escapes in its strings are decoded. */
export function compileExpression(text: string, place: Place): Compiled<Expression> {
  return expressions(text, () => readExpression(text))(place);
}

function readExpression(text: string): Unplaced<Compiled<Expression>> {
  const syntax: SyntaxProblem[] = [];
  const make = (problems: SyntaxProblem[]): Unplaced<Expression> => {
    const tokens: Token[] = [];
    lexCode(text, 0, undefined, true, tokens, problems);
    tokens.push({ type: 'end', from: text.length, to: text.length });
    const node = parseBare(tokens, text.length, problems);
    syntax.push(...problems);
    const body: Body = [{ kind: 'output', value: node, from: 0, to: text.length }];
    checkCalls(body, true, problems);
    const names = freeNames(body);
    return (place) => {
      const run = whenRun(() => build(node, scopeOf(body, place)));
      return { kind: 'expression', text, place, body: run, names: names(place), syntax: body };
    };
  };
  return checked(text, make, () => syntax.length === 0);
}

/**
 * Returns the result of `make`, or all problems found. An expression that is too deep for the JavaScript stack is also
 * a problem. `isApart` returns whether a problem leaves the meaning of the rest of the text unchanged.
 */
function checked<T extends Template | Expression>(
  text: string,
  make: (problems: SyntaxProblem[]) => Unplaced<T>,
  isApart: (problem: SyntaxProblem) => boolean,
): Unplaced<Compiled<T>> {
  const problems: SyntaxProblem[] = [];
  try {
    const value = make(problems);
    if (problems.length === 0) return (place) => ({ ok: true, value: value(place), warnings: [] });
    if (problems.every(isBadCall)) return (place) => withBadCalls(value(place), problems);
    return (place) => ({
      ok: false,
      diagnostics: diagnosticsOf(problems, place),
      ...(problems.every(isApart) ? { readable: value(place) } : {}),
    });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    const message = 'The expression is too long to be read';
    problems.push({
      code: 'expr/too-deep',
      message,
      from: 0,
      to: text.length,
      help: 'Give parts of it names with {% set %}',
    });
  }
  return (place) => ({ ok: false, diagnostics: diagnosticsOf(problems, place) });
}

const ofCalls = /^expr\/(unknown-(filter|test|lookup|function)|arguments|constant-regex)$/;

function isBadCall(problem: SyntaxProblem): boolean {
  return ofCalls.test(problem.code) && !isSlip(problem);
}

/** A bad call fails only the evaluation that makes it, as in Ansible. The checks of a playbook decide whether one does. */
function withBadCalls<T extends Template | Expression>(formula: T, problems: readonly SyntaxProblem[]): Compiled<T> {
  const badCalls = problems.flatMap((problem) =>
    diagnosticsOf([problem], formula.place).map((error) => ({
      error,
      conditional: isInBranch(formula.syntax, problem),
    })),
  );
  return { ok: true, value: { ...formula, badCalls }, warnings: diagnosticsOf(problems, formula.place).map(ifReached) };
}

/** Returns an expression that fails with an error when it is evaluated, like a bad call. */
export function failingExpression(text: string, place: Place, error: Diagnostic): Expression {
  const body = (): never => {
    throw new EvaluationError('syntax', error.message, error.at, error.help);
  };
  const names = freeNames([])(place);
  return { kind: 'expression', text, place, body, names, syntax: [], badCalls: [{ error, conditional: false }] };
}

/** Returns true if a text contains any template syntax. */
export function hasTemplate(text: string, { variable, block, comment }: Delimiters = defaultDelimiters): boolean {
  if (text.startsWith(HEADER)) return true;
  return text.includes(variable[0]) || text.includes(block[0]) || text.includes(comment[0]);
}

/**
 * Compiles a text without tags. It is returned unchanged, with its own line breaks. If another template includes it,
 * the last line break is dropped, as for all included templates.
 */
function plainText(text: string, place: Place): Template {
  const included = text.replace(lastBreak, '');
  const program: Program = { run: (_, out) => void out.push(included), trailing: 0, newline: '\n', verbatim: text };
  const names: FreeNames = { variables: [], computed: false, lookups: false, passing: false };
  return { kind: 'template', text, place, body: program, native: false, names, syntax: [] };
}

/** Returns a function that is made when it is first called: a check evaluates few of the templates that it reads. */
function whenRun<Given extends readonly unknown[], Result>(
  make: () => (...given: Given) => Result,
): (...given: Given) => Result {
  let made: ((...given: Given) => Result) | undefined;
  return (...given) => {
    made ??= make();
    return made(...given);
  };
}

function scopeOf(body: Body, place: Place): Scope {
  return {
    assigned: assignedIn(body),
    at:
      ({ from, to }) =>
      () =>
        place(from, to),
  };
}

/** Returns the problems as diagnostics, in text order and without duplicates. */
function diagnosticsOf(problems: readonly SyntaxProblem[], place: Place): readonly Diagnostic[] {
  return [...problems]
    .sort((a, b) => a.from - b.from)
    .filter((one, at, all) => all.findIndex((other) => other.from === one.from && other.message === one.message) === at)
    .map(({ code, message, from, to, help }) => ({
      code,
      severity: 'error',
      message,
      at: place(from, to),
      ...(help !== undefined && { help }),
    }));
}
