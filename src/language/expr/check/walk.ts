import { unreachable } from '../../../core/result.ts';
import type { Arguments, Body, Expr, Statement, Target } from '../syntax/ast.ts';

const none: readonly never[] = [];

/** Returns the direct parts of an expression, in the order they are written. */
export function partsOf(node: Expr): readonly Expr[] {
  switch (node.kind) {
    case 'const':
    case 'name':
      return none;
    case 'list':
    case 'tuple':
      return node.items;
    case 'dict':
      return node.entries.flatMap(({ key, value }) => [key, value]);
    case 'attribute':
      return [node.object];
    case 'item':
      return [node.object, node.key];
    case 'slice':
      return [node.object, node.start, node.stop, node.step].filter((part) => part !== undefined);
    case 'call':
      return [node.callee, ...argumentsOf(node.args)];
    case 'filter':
      return node.input ? [node.input].concat(argumentsOf(node.args)) : argumentsOf(node.args);
    case 'test':
      return [node.input, ...argumentsOf(node.args)];
    case 'unary':
      return [node.operand];
    case 'binary':
    case 'logical':
      return [node.left, node.right];
    case 'comparison':
      return [node.first, ...node.rest.map(({ operand }) => operand)];
    case 'concat':
      return node.parts;
    case 'conditional':
      return [node.condition, node.chosen, ...(node.otherwise ? [node.otherwise] : [])];
    default:
      return unreachable(node);
  }
}

export function argumentsOf(args: Arguments): readonly Expr[] {
  const { positional, named, spread, spreadNamed } = args;
  if (named.length === 0 && spread === undefined && spreadNamed === undefined) return positional;
  return [
    ...positional,
    ...named.map(({ value }) => value),
    ...(spread ? [spread] : []),
    ...(spreadNamed ? [spreadNamed] : []),
  ];
}

/** The direct children of a statement. */
export interface Parts {
  readonly expressions: readonly Expr[];
  readonly bodies: readonly Body[];
  /** Names that the statement sets, in any scope. */
  readonly sets: readonly string[];
}

function parts(expressions: readonly Expr[], bodies: readonly Body[] = none, sets: readonly string[] = none): Parts {
  return { expressions, bodies, sets };
}

export function partsOfStatement(node: Statement): Parts {
  switch (node.kind) {
    case 'text':
      return parts([]);
    case 'output':
    case 'do':
      return parts([node.value]);
    case 'if':
      return parts(
        node.branches.map(({ condition }) => condition),
        [...node.branches.map(({ body }) => body), node.otherwise],
      );
    case 'for':
      return parts(
        [node.items, ...(node.condition ? [node.condition] : [])],
        [node.body, node.otherwise],
        [...namesOf(node.target), 'loop'],
      );
    case 'set':
      return parts([node.value], [], namesOf(node.target));
    case 'set-block':
      return parts(node.filter ? [node.filter] : [], [node.body], namesOf(node.target));
    case 'with':
      return parts(
        node.bindings.map(({ value }) => value),
        [node.body],
        node.bindings.flatMap(({ target }) => namesOf(target)),
      );
    case 'filter-block':
      return parts([node.filter], [node.body]);
    case 'block':
      return parts([], [node.body], blockNames);
    case 'extends':
      return parts([node.path], [], ['self']);
    case 'macro':
      return parts(
        node.parameters.flatMap(({ fallback }) => (fallback ? [fallback] : [])),
        [node.body],
        [node.name, ...node.parameters.map(({ name }) => name), ...macroNames],
      );
    case 'call-block': {
      const { parameters, body } = node.caller;
      return parts(
        [node.call, ...parameters.flatMap(({ fallback }) => (fallback ? [fallback] : []))],
        [body],
        [...parameters.map(({ name }) => name), ...macroNames],
      );
    }
    case 'include':
      return parts([node.path]);
    case 'import':
      return parts([node.path], [], [node.name]);
    case 'from-import':
      return parts(
        [node.path],
        [],
        node.names.map(({ as }) => as),
      );
    default:
      return unreachable(node);
  }
}

/** Returns all statements of a body, at any depth. */
export function statementsIn(body: Body): readonly Statement[] {
  return body.flatMap((one) => [one, ...partsOfStatement(one).bodies.flatMap(statementsIn)]);
}

/** Names that are defined in every block. */
export const blockNames = ['self', 'super'] as const;

/** Names that are always defined in the body of a macro. */
export const macroNames = ['varargs', 'kwargs', 'caller'] as const;

/** Returns the names that a target binds. A field of a namespace binds none. */
export function namesOf(target: Target): readonly string[] {
  switch (target.kind) {
    case 'name':
      return [target.name];
    case 'field':
      return [];
    case 'tuple':
      return target.items.flatMap(namesOf);
    default:
      return unreachable(target);
  }
}

/** Returns every expression of the body, each before its parts. */
export function expressionsIn(body: Body): readonly Expr[] {
  const found: Expr[] = [];
  const bodies = [body];
  for (const one of bodies) {
    for (const statement of one) {
      if (statement.kind === 'text') continue;
      const { expressions, bodies: inner } = partsOfStatement(statement);
      for (const expression of expressions) addWithParts(expression, found);
      bodies.push(...inner);
    }
  }
  return found;
}

/** Returns an expression and everything inside it. */
export function withParts(node: Expr): readonly Expr[] {
  return addWithParts(node, []);
}

/** Does not use recursion, because long chains could exceed the JavaScript stack. */
function addWithParts(node: Expr, found: Expr[]): readonly Expr[] {
  const open = [node];
  for (let one = open.pop(); one !== undefined; one = open.pop()) {
    found.push(one);
    const inner = partsOf(one);
    if (inner.length > 0) open.push(...inner.toReversed());
  }
  return found;
}
