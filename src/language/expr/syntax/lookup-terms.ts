import type { Arguments, Expr } from './ast.ts';
import { lexCode } from './code-lexer.ts';
import { type Cursor, cursor, SyntaxBreak, unexpected } from './cursor.ts';
import type { SyntaxProblem, Token } from './token.ts';

type Parse = (at: Cursor) => Expr;

/** Ansible evaluates `{{ }}` inside the literal terms of a lookup, as in `lookup('file', '{{ folder }}/key')`. */
export function withEmbedded(callee: Expr, args: Arguments, parse: Parse): Arguments {
  if (callee.kind !== 'name' || !/^(lookup|query|q)$/.test(callee.name)) return args;
  return { ...args, positional: args.positional.map((term) => unfold(term, parse)) };
}

function unfold(node: Expr, parse: Parse): Expr {
  if (node.kind === 'list') return { ...node, items: node.items.map((item) => unfold(item, parse)) };
  if (node.kind === 'dict')
    return { ...node, entries: node.entries.map(({ key, value }) => ({ key, value: unfold(value, parse) })) };
  if (node.kind !== 'const' || typeof node.value !== 'string' || !node.value.includes('{{')) return node;
  const parts = [...node.value.matchAll(/\{\{(.*?)\}\}|.+?(?=\{\{|$)/gs)].map(({ 0: value, 1: code, index }) =>
    code === undefined ? { ...node, value } : parseAt(code, node.from + `'{{`.length + index, parse),
  );
  const [only] = parts;
  return only !== undefined && parts.length === 1 ? only : { kind: 'concat', parts, from: node.from, to: node.to };
}

/** Parses code with the offsets that it has in the whole text. */
function parseAt(code: string, offset: number, parse: Parse): Expr {
  const tokens: Token[] = [];
  const problems: SyntaxProblem[] = [];
  const { at: end } = lexCode(' '.repeat(offset) + code, offset, undefined, false, tokens, problems);
  if (problems[0] !== undefined) throw new SyntaxBreak(problems[0]);
  const at = cursor([...tokens, { type: 'end', from: end, to: end }], end);
  const node = parse(at);
  if (at.peek().type !== 'end') throw unexpected(at.peek(), '"}}"');
  return node;
}
