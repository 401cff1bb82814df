import type { Location } from '../../../core/source.ts';
import { perObject } from '../../../core/memo.ts';
import type { Expression, Template } from '../api.ts';
import { assignedIn, changedIn } from '../check/scope.ts';
import { expressionsIn, namesOf, partsOf, partsOfStatement, statementsIn, withParts } from '../check/walk.ts';
import { dictMethods } from '../methods/dict.ts';
import type { Body, Call, Expr, FilterCall, For, Span, Statement } from '../syntax/ast.ts';
import {
  acceptsMissing,
  attributeOfFilter,
  indexText,
  namesAttribute,
  optionalFields,
  shortName,
} from './attribute.ts';
import { constantOf, mayBeConstant } from './constants.ts';
import { refusedInputs, refusesUse, typeOfFilter } from './filters.ts';
import { helpFor, refusal, refusesCompare, typeOfBinary, typeOfSigned } from './operators.ts';
import { attributeOf, followPath } from './path.ts';
import { rememberTypes } from './remember.ts';
import {
  boolean,
  elementOf,
  listOf,
  listWith,
  type Type,
  type TypeOfName,
  text,
  typeOfValue,
  unionOf,
  unknown,
} from './type.ts';

/** An operation that fails for every value of the given types. */
export interface TypeProblem {
  /** `field`: a filter or a loop of the template reads a field that no element has. */
  readonly kind: 'field' | 'type';
  readonly message: string;
  readonly help: string | undefined;
  readonly at: Location;
  /** True if the expression is evaluated only if a condition holds, a loop runs or a macro is called. */
  readonly conditional: boolean;
  /** True if a field with a similar name exists. */
  readonly isMisspelt?: boolean;
  /** The variables whose types cause the problem. */
  readonly names: ReadonlySet<string>;
}

export interface Inference {
  readonly type: Type;
  readonly problems: readonly TypeProblem[];
}

/** The context of an expression. */
interface Around {
  readonly conditional: boolean;
  /** Names whose type an enclosing condition tests. They may have another type here. */
  readonly asked: ReadonlySet<string>;
  /** The types of the variables of enclosing loops. */
  readonly looped: ReadonlyMap<string, Type>;
}

const outside: Around = { conditional: false, asked: new Set(), looped: new Map() };

interface Seen {
  readonly type: Type;
  /** True if the expression has no variables and can be evaluated before the run. */
  readonly isConstant: boolean;
}

/** Infers the type of a template or expression, and finds operations in it that always fail. */
export const infer = rememberTypes(inferFrom);

function inferFrom({ syntax, place }: Template | Expression, typeOfName: TypeOfName): Inference {
  const problems: TypeProblem[] = [];
  const assigned = ownNames(syntax);
  try {
    const type = typeOfBody(syntax, outside);
    return { type, problems };
  } catch (error) {
    // Chains that exceed the JavaScript stack have an unknown type.
    if (!(error instanceof RangeError)) throw error;
    return { type: unknown, problems: [] };
  }

  function typeOfBody(body: Body, around: Around): Type {
    const [only] = body;
    if (body.length === 1 && only?.kind === 'output') return typeOf(only.value, around);
    for (const statement of body) walk(statement, around);
    return body.some((one) => one.kind === 'text' && one.text !== '') ? text : unknown;
  }

  function walk(statement: Statement, around: Around): void {
    if (statement.kind === 'if') {
      let seen = around;
      for (const { condition, body } of statement.branches) {
        typeOf(condition, seen);
        seen = asking(seen, condition);
        for (const one of body) walk(one, seen);
      }
      for (const one of statement.otherwise) walk(one, seen);
      return;
    }
    if (statement.kind === 'for') return walkLoop(statement, around);
    const { expressions, bodies } = partsOfStatement(statement);
    const inside = statement.kind === 'macro' ? { ...around, conditional: true } : around;
    for (const expression of expressions) typeOf(expression, inside);
    for (const body of bodies) for (const one of body) walk(one, inside);
  }

  function walkLoop({ target, items, condition, recursive, body, otherwise }: For, around: Around): void {
    const element = elementOf(typeOf(items, around));
    const isKnown = target.kind === 'name' && !recursive && !setOutsideLoops(syntax).has(target.name);
    const own = namesOf(target).map((name) => [name, isKnown ? element : unknown] as const);
    const inside = { ...around, conditional: true, looped: new Map([...around.looped, ...own]) };
    if (condition !== undefined) typeOf(condition, inside);
    for (const one of body) walk(one, condition === undefined ? inside : asking(inside, condition));
    for (const one of otherwise) walk(one, { ...around, conditional: true });
  }

  /** Returns the type of an expression. Constant expressions are evaluated. */
  function typeOf(node: Expr, around: Around): Type {
    return settled(node, read(node, around), around);
  }

  function settled(node: Expr, seen: Seen, around: Around): Type {
    if (!seen.isConstant || node.kind === 'const') return seen.type;
    const constant = constantOf(node, place);
    if (constant.kind === 'value') return typeOfValue(constant.value);
    if (constant.kind === 'failed') {
      const { message, help, at } = constant.error;
      problems.push({ kind: 'type', message, help, at, conditional: around.conditional, names: new Set() });
    }
    return unknown;
  }

  function read(node: Expr, around: Around): Seen {
    if (node.kind === 'const') return { type: typeOfValue(node.value), isConstant: true };
    const parts = seenParts(node, around);
    if (parts.every(({ seen }) => seen.isConstant) && parts.length > 0 && mayBeConstant(node))
      return { type: unknown, isConstant: true };
    const types = new Map(parts.map(({ part, seen, inside }) => [part, settled(part, seen, inside)]));
    return { type: typeOfParts(node, (part) => types.get(part) ?? unknown, around), isConstant: false };
  }

  function seenParts(
    node: Expr,
    around: Around,
  ): readonly { readonly part: Expr; readonly seen: Seen; readonly inside: Around }[] {
    const [first] = partsOf(node);
    const guarded = node.kind === 'logical' || node.kind === 'conditional';
    const behind = guarded && first !== undefined ? asking(around, first) : around;
    return partsOf(node).map((part) => {
      const inside = part === first ? around : behind;
      return { part, seen: read(part, inside), inside };
    });
  }

  function typeOfParts(node: Expr, of: (part: Expr) => Type, around: Around): Type {
    switch (node.kind) {
      case 'const':
      case 'tuple':
        return unknown;
      case 'name':
        return around.looped.get(node.name) ?? (assigned.has(node.name) ? unknown : typeOfName(node.name));
      case 'list':
        return listWith(node.items.map(of));
      case 'dict':
        return typeOfDict(node.entries, of);
      case 'attribute':
        return dictMethods.has(node.name) ? unknown : field(node.object, of, node.name, node.nameAt, around);
      case 'item': {
        const key = indexText(node.key);
        return key === undefined ? unknown : field(node.object, of, key, node.key, around);
      }
      case 'slice': {
        const object = of(node.object);
        return object.kind === 'list' ? listOf(object.item) : object.kind === 'text' ? text : unknown;
      }
      case 'call':
        return typeOfCall(node);
      case 'filter':
        return filter(node, of, around);
      case 'test':
        return boolean;
      case 'unary': {
        if (node.operator === 'not') return boolean;
        const type = typeOfSigned(of(node.operand));
        return type ?? refuse(node, `"${node.operator}" needs a number`, 'Turn it into a number with "| int"', around);
      }
      case 'binary': {
        const [left, right] = [of(node.left), of(node.right)];
        const type = typeOfBinary(node.operator, left, right);
        const { operator } = node;
        return type ?? refuse(node, refusal(operator, left, right), helpFor(operator, left, right), around);
      }
      case 'logical':
        return unionOf([of(node.left), of(node.right)]);
      case 'comparison': {
        let left = of(node.first);
        for (const { operator, operand } of node.rest) {
          const right = of(operand);
          if (refusesCompare(operator, left, right))
            refuse(node, refusal(operator, left, right), helpFor(operator, left, right), around);
          left = right;
        }
        return boolean;
      }
      case 'concat':
        return text;
      case 'conditional':
        return node.otherwise === undefined ? unknown : unionOf([of(node.chosen), of(node.otherwise)]);
    }
  }

  function filter(node: FilterCall, of: (part: Expr) => Type, around: Around): Type {
    const name = shortName(node.name);
    const { args } = node;
    const input = node.input === undefined ? text : of(node.input);
    const attribute = acceptsMissing(name, args) ? undefined : attributeOfFilter(name, args);
    if (attribute !== undefined) {
      for (const path of name === 'sort' ? attribute.value.split(',') : [attribute.value])
        checkField('elements', elementOf(input), path.split('.'), attribute, around);
    }
    const use = {
      name,
      input,
      args: args.positional.map(of),
      attribute: attribute?.value,
      hasNamed: args.named.length > 0 || args.spread !== undefined || args.spreadNamed !== undefined,
    };
    const refused = refusesUse(use);
    return refused === undefined ? typeOfFilter(use) : refuse(node, refused, undefined, around);
  }

  /**
   * Returns the type of a field. The check of variables reports missing fields of a variable; this reports those of a
   * filter's result and of a loop's variable.
   */
  function field(object: Expr, of: (part: Expr) => Type, key: string, at: Span, around: Around): Type {
    const type = attributeOf(of(object), key);
    if (type !== undefined) return type;
    const root = rootOf(object);
    // A condition of the task may test for the field.
    if (root.kind === 'filter' || (root.kind === 'name' && around.looped.has(root.name)))
      checkField('value', of(object), [key], at, { ...around, conditional: true });
    return unknown;
  }

  function checkField(
    owner: 'elements' | 'value',
    type: Type,
    path: readonly string[],
    at: Span,
    around: Around,
  ): void {
    const found = followPath(type, path);
    if (found.ok || around.asked.size > 0 || optionalFields(syntax).has(found.key)) return;
    problems.push({
      kind: 'field',
      message:
        owner === 'value'
          ? `This value has no field "${found.key}"`
          : `Elements of this list have no field "${found.key}"`,
      help: found.help,
      at: place(at.from, at.to),
      conditional: around.conditional,
      isMisspelt: found.near !== undefined,
      names: new Set(),
    });
  }

  /** Reports a problem, unless an enclosing condition tests the type of a name in the expression. */
  function refuse(node: Expr, message: string, help: string | undefined, { conditional, asked }: Around): Type {
    const names = new Set(namesIn(node));
    if ([...names].every((name) => !asked.has(name)))
      problems.push({ kind: 'type', message, help, at: place(node.from, node.to), conditional, names });
    return unknown;
  }
}

/**
 * Returns true if a formula cannot refuse any value. Most formulas only read names, so their types need not be
 * inferred.
 */
export const takesAnything = ({ syntax }: Template | Expression): boolean => isPlain(syntax);

const isPlain = perObject(
  (syntax: Body) => expressionsIn(syntax).every(takesAny) && !statementsIn(syntax).some(({ kind }) => kind === 'for'),
);

/** Returns true for literals. They can be evaluated before the run. */
function isWritten(node: Expr | undefined): boolean {
  return node !== undefined && ['const', 'list', 'tuple', 'dict'].includes(node.kind);
}

function mayRefuse(filter: string): boolean {
  return refusedInputs.has(filter) || namesAttribute(filter);
}

function takesAny(node: Expr): boolean {
  switch (node.kind) {
    case 'binary':
    case 'unary':
      return node.kind === 'unary' && node.operator === 'not';
    case 'comparison':
      return node.rest.every(({ operator }) => operator === '==' || operator === '!=');
    case 'filter':
      return !mayRefuse(shortName(node.name)) && !isWritten(node.input);
    case 'test':
      return !isWritten(node.input);
    case 'const':
    case 'name':
    case 'list':
    case 'tuple':
    case 'dict':
    case 'attribute':
    case 'item':
    case 'slice':
    case 'call':
    case 'logical':
    case 'concat':
    case 'conditional':
      return true;
  }
}

/** Returns the names that the template sets or whose values it changes. */
const ownNames = perObject(
  (syntax: Body): ReadonlySet<string> => new Set([...assignedIn(syntax), ...changedIn(syntax)]),
);

/** Returns the names that the template changes, or sets other than as the variable of a loop. */
const setOutsideLoops = perObject((syntax: Body): ReadonlySet<string> => {
  const set = statementsIn(syntax).flatMap((one) => (one.kind === 'for' ? [] : partsOfStatement(one).sets));
  return new Set([...set, ...changedIn(syntax)]);
});

/** Returns the expression that a chain of fields starts from. */
function rootOf(node: Expr): Expr {
  return node.kind === 'attribute' || node.kind === 'item' ? rootOf(node.object) : node;
}

function typeOfDict(entries: readonly { readonly key: Expr; readonly value: Expr }[], of: (part: Expr) => Type): Type {
  const fields = new Map<string, Type>();
  let open = false;
  for (const { key, value } of entries) {
    if (key.kind === 'const' && typeof key.value === 'string') fields.set(key.value, of(value));
    else open = true;
  }
  return { kind: 'mapping', fields, open };
}

const methods: ReadonlyMap<string, Type> = new Map([
  ...['capitalize', 'format', 'join', 'lower', 'lstrip', 'rstrip', 'strip', 'title', 'upper', 'zfill'].map(
    (name): [string, Type] => [name, text],
  ),
  ...['split', 'splitlines', 'rsplit'].map((name): [string, Type] => [name, listOf(text)]),
  ...['startswith', 'endswith', 'isdigit'].map((name): [string, Type] => [name, boolean]),
]);

/** Returns the type of a call. It is known only for methods of strings. */
function typeOfCall({ callee }: Call): Type {
  return callee.kind === 'attribute' ? (methods.get(callee.name) ?? unknown) : unknown;
}

function asking(around: Around, condition: Expr): Around {
  return { ...around, conditional: true, asked: new Set([...around.asked, ...askedTypes(condition)]) };
}

const typeTests = new Set(
  'boolean float integer iterable mapping none number sameas sequence string true false'.split(' '),
);

/** Returns the names whose type a condition tests. They may have another type in its branches. */
function askedTypes(condition: Expr): readonly string[] {
  const asking = withParts(condition).filter(
    (part) =>
      (part.kind === 'test' && typeTests.has(part.name)) || (part.kind === 'filter' && part.name === 'type_debug'),
  );
  return asking.flatMap(namesIn);
}

function namesIn(node: Expr): readonly string[] {
  return withParts(node).flatMap((part) => (part.kind === 'name' ? [part.name] : []));
}

/** Returns the names whose type a task's condition tests. */
export function typesAskedBy({ syntax }: Expression): readonly string[] {
  return syntax.flatMap((statement) => partsOfStatement(statement).expressions.flatMap(askedTypes));
}
