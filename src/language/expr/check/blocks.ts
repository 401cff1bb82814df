import type { Body, Statement } from '../syntax/ast.ts';
import type { SyntaxProblem } from '../syntax/token.ts';
import { partsOfStatement, statementsIn } from './walk.ts';

/** Reports a `{% block %}` with the name of an earlier one: an extending template could not tell them apart. */
export function checkBlocks(body: Body, problems: SyntaxProblem[]): void {
  const names = new Set<string>();
  for (const statement of statementsIn(body)) {
    if (statement.kind !== 'block') continue;
    const { name, from, to } = statement;
    if (names.has(name)) {
      const message = `There are two blocks with the name "${name}"`;
      problems.push({ code: 'expr/unexpected-token', message, from, to, help: 'Give each block its own name' });
    }
    names.add(name);
  }
}

/** Reports an `{% extends %}` that is neither at the top of a template nor in an `{% if %}` there. */
export function checkExtends(body: Body, problems: SyntaxProblem[], around?: Statement): void {
  for (const statement of body) {
    if (statement.kind === 'extends' && around !== undefined) {
      const { from, to } = statement;
      const message = `A template cannot extend another one inside a "${around.kind.replace('-block', '')}"`;
      const help = 'Write it at the top of the template, or in an "if" there';
      problems.push({ code: 'expr/unexpected-token', message, from, to, help });
    }
    const inside = around ?? (statement.kind === 'if' ? undefined : statement);
    for (const inner of partsOfStatement(statement).bodies) checkExtends(inner, problems, inside);
  }
}
