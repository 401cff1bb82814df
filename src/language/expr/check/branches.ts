import type { Body, Expr, Span } from '../syntax/ast.ts';
import { partsOfStatement, withParts } from './walk.ts';

/** Returns true if an evaluation may leave out the part of a template at this place. */
export function isInBranch(body: Body, { from }: Span): boolean {
  const has = (node: Expr): boolean => node.from <= from && from < node.to;
  const outer = body.flatMap((statement) => partsOfStatement(statement).expressions).filter(has);
  return outer.length === 0 || outer.flatMap(withParts).flatMap(branchesOf).some(has);
}

function branchesOf(node: Expr): readonly Expr[] {
  if (node.kind === 'logical') return [node.right];
  return node.kind === 'conditional' ? [node.chosen, ...(node.otherwise ? [node.otherwise] : [])] : [];
}
