import { isInBranch } from '../../../language/expr/check/branches.ts';
import { expressionsIn } from '../../../language/expr/check/walk.ts';
import type { Expr } from '../../../language/expr/syntax/ast.ts';
import { unread } from './computed-files.ts';
import { findFile, type SearchFrom } from '../search.ts';
import { reportMissing } from './files.ts';
import type { TemplateFile, TemplateFiles } from './templates.ts';
import type { Formula } from '../evaluated.ts';
import type { World } from './world.ts';

const options = { trimBlocks: true, lstripBlocks: false, newlineSequence: '\n' } as const;

/**
 * Returns the templates that lookups name literally, and reports missing files. A lookup with `errors='ignore'` may
 * refer to a missing file.
 */
export function lookedUp(
  { loading, writesHere }: Pick<World, 'loading' | 'writesHere'>,
  from: SearchFrom,
  formula: Formula,
  templates: TemplateFiles,
): readonly TemplateFile[] {
  if (!formula.names.lookups) return [];
  return expressionsIn(formula.syntax).flatMap((node) => {
    if (node.kind !== 'call' || node.callee.kind !== 'name' || !/^(lookup|query|q)$/.test(node.callee.name)) return [];
    const [first, file] = node.args.positional;
    const plugin = textOf(first)?.replace('ansible.builtin.', '');
    if (file === undefined || (plugin !== 'template' && plugin !== 'file')) return [];
    const has = (option: RegExp): boolean => node.args.named.some((one) => option.test(one.name));
    const unchecked = (because?: string): readonly TemplateFile[] => {
      if (plugin === 'template') loading.report.add([unread('template', formula.place(file.from, file.to), because)]);
      return [];
    };
    const name = textOf(file);
    if (name === undefined) return unchecked();
    const kind = plugin === 'template' ? 'templates' : 'files';
    const path = findFile(loading.options, from, kind, name);
    if (path !== undefined) {
      if (plugin === 'file') return [];
      if (has(/_(start|end)_string$/)) return unchecked('it has its own delimiters');
      const read = templates.read(path, options, from);
      // With `template_vars`, any variable may be defined.
      return [has(/^template_vars$/) ? { ...read, template: undefined, includes: [] } : read];
    }
    if (has(/^errors$/)) return [];
    const at = formula.place(file.from + 1, file.to - 1);
    reportMissing({ loading, writesHere }, { from, kind, name, at }, isInBranch(formula.syntax, node));
    return [];
  });
}

function textOf(node: Expr | undefined): string | undefined {
  return node?.kind === 'const' && typeof node.value === 'string' && !node.value.includes('{') ? node.value : undefined;
}
