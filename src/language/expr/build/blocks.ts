import { undefinedBecause } from '../runtime/access.ts';
import { EvaluationError } from '../runtime/failure.ts';
import type { Callable, Val } from '../runtime/value.ts';
import { statementsIn } from '../check/walk.ts';
import type { Body, Statement } from '../syntax/ast.ts';
import { concat } from './concat.ts';
import type { Exec, Frame, Layout, Program, Scope } from './frame.ts';
import { finder, root } from './include.ts';

type Node<K extends Statement['kind']> = Extract<Statement, { kind: K }>;

/** Compiles a whole template. One without blocks that extends no other is only its body. */
export function buildTemplate(body: Body, scope: Scope, buildBody: (body: Body, scope: Scope) => Exec): Program['run'] {
  const main = buildBody(body, scope);
  const all = statementsIn(body);
  const blocks = all
    .filter((one) => one.kind === 'block')
    .map((one) => [one.name, buildBody(one.body, scope)] as const);
  if (blocks.length === 0 && !all.some((one) => one.kind === 'extends')) return main;
  return (frame, out, extending) => {
    const layout: Layout = extending ?? { blocks: new Map(), top: frame, parent: undefined };
    for (const [name, run] of blocks) layout.blocks.set(name, [...(layout.blocks.get(name) ?? []), run]);
    const top: Frame = { ...frame, layout };
    layout.top = top;
    const calls = [...layout.blocks.keys()].map((name): [string, Val] => [name, call(name, 0, top, layout)]);
    top.vars.set('self', { kind: 'namespace', fields: new Map(calls) });
    main(top, out);
    const { parent } = layout;
    if (parent === undefined) return;
    out.length = parent.printed;
    layout.parent = undefined;
    frame.engine.nested(() => parent.program.run({ ...root(top, true), layout }, out, layout));
  };
}

export function buildExtends(node: Node<'extends'>, scope: Scope): Exec {
  const find = finder(node.path, scope, 'one');
  const at = scope.at(node);
  return (frame, out) => {
    const template = find(frame, false);
    const { layout } = frame;
    if (template === undefined || layout === undefined) return;
    if (layout.parent !== undefined) throw new EvaluationError('value', 'A template can extend only one other', at());
    layout.parent = { program: frame.engine.programOf(template), out, printed: out.length };
  };
}

/** Prints a block where it stands, unless the template extends another one, which then decides where blocks stand. */
export function buildBlock(node: Node<'block'>, scope: Scope): Exec {
  const at = scope.at(node);
  return (frame, out) => {
    const { layout } = frame;
    if (layout === undefined || layout.parent !== undefined) return;
    if (node.required && layout.blocks.get(node.name)?.length === 1)
      throw new EvaluationError('value', `No extending template has the required block "${node.name}"`, at());
    // A block sees the variables of a loop around it only if it is "scoped".
    print(node.name, 0, node.scoped ? frame : layout.top, layout, out);
  };
}

function print(name: string, depth: number, seen: Frame, layout: Layout, out: Val[]): void {
  const run = layout.blocks.get(name)?.[depth];
  if (run === undefined) return;
  const frame: Frame = { ...root(seen, true), layout };
  frame.vars.set('super', above(name, depth, seen, layout));
  seen.engine.nested(() => run(frame, out));
}

/** Returns the function that prints the block that this one replaces. Its field `super` is the block above that one. */
function above(name: string, depth: number, seen: Frame, layout: Layout): Val {
  if (layout.blocks.get(name)?.[depth + 1] !== undefined) return call(name, depth + 1, seen, layout);
  return undefinedBecause(
    () => `No extended template has a block "${name}"`,
    () => undefined,
    undefined,
  );
}

function call(name: string, depth: number, seen: Frame, layout: Layout): Callable {
  return {
    kind: 'callable',
    name,
    type: 'function',
    takesUndefined: true,
    attributes: new Map([['super', above(name, depth, seen, layout)]]),
    call: () => {
      const out: Val[] = [];
      print(name, depth, seen, layout, out);
      return concat(out);
    },
  };
}
