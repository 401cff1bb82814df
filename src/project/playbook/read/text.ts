import type { Compiled, Expression, Place } from '../../../language/expr/api.ts';
import { compileExpression } from '../../../language/expr/compile.ts';
import type { Term } from '../../../language/vars/term.ts';
import { termOf } from '../../../language/vars/term-of.ts';
import type { YamlNode, YamlScalar } from '../../../language/yaml/node.ts';
import type { Loading } from '../loading.ts';

/** Compiles a node to a term. Errors in its templates are reported. */
export function readTerm(loading: Loading, node: YamlNode): Term {
  const { term, diagnostics } = termOf(node, { decrypt: loading.options.decrypt });
  loading.report.add(diagnostics);
  return term;
}

/** Returns true for a key without a value, which Ansible treats like a missing key. */
export function isNothing(node: YamlNode): boolean {
  return node.kind === 'scalar' && node.value === null;
}

/** Returns true for a string with a template in it. */
export function isTemplated(node: YamlNode): boolean {
  return (
    node.kind === 'scalar' && typeof node.value === 'string' && node.tag !== '!unsafe' && /\{\{|\{%/.test(node.value)
  );
}

/** Returns true if a node or any part of it has a template. */
export function hasTemplates(node: YamlNode): boolean {
  if (node.kind === 'scalar') return isTemplated(node);
  if (node.kind === 'sequence') return node.items.some(hasTemplates);
  return node.entries.some((entry) => isTemplated(entry.key) || hasTemplates(entry.value));
}

/** Compiled expressions by location, so that a file used by many plays is compiled once. */
const compiledAt = new WeakMap<Place, Compiled<Expression>>();

/** Compiles a bare expression, as in `when`. `place` must belong to this text alone. */
export function readExpression(loading: Loading, text: string, place: Place): Expression | undefined {
  const compiled = compiledAt.get(place) ?? compileExpression(text, place);
  compiledAt.set(place, compiled);
  loading.report.add(compiled.ok ? compiled.warnings : compiled.diagnostics);
  return compiled.ok ? compiled.value : compiled.readable;
}

/** Returns the string of a constant term, or `undefined` for any other term. */
export function literalOfTerm(term: Term | undefined): string | undefined {
  return term?.kind === 'constant' && typeof term.value === 'string' ? term.value : undefined;
}

/** Returns a constant with the value of a scalar. */
export function constantOf(node: YamlScalar): Term {
  return { kind: 'constant', value: node.value, at: node.at, text: node.text };
}
