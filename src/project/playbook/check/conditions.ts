import type { Expression } from '../../../language/expr/api.ts';
import { infer } from '../../../language/expr/types/infer.ts';
import { type Type, type TypeOfName, typeName } from '../../../language/expr/types/type.ts';
import type { Loading } from '../loading.ts';
import type { Include, Task } from '../tree.ts';
import { loadingAt } from './only-if.ts';
import type { View } from './world.ts';

/** Reports conditions whose value is always true or always false, such as a whole result. */
export function checkConditions(view: View, entry: Task | Include, ofName: TypeOfName): void {
  for (const formula of entry.keywords.when) checkCondition(loadingAt(view, entry, { formula }), formula, ofName);
}

function checkCondition(loading: Loading, condition: Expression, ofName: TypeOfName): void {
  if (condition.badCalls !== undefined) return;
  const type = infer(condition, ofName).type;
  const written = condition.text.trim();
  const at = () => condition.place(0, condition.text.length);
  if (type.kind === 'mapping' && type.fields.size > 0 && isPath(condition)) {
    loading.report.error(
      'playbook/constant-condition',
      at(),
      `"${written}" is ${typeName(type)}, which always counts as true`,
      `Ask for a field of it, such as ${written} is changed`,
    );
    return;
  }
  if (mayBeBoolean(type)) return;
  loading.report.error(
    'playbook/no-boolean',
    at(),
    `"${written}" is ${typeName(type)}, and a condition must be true or false`,
    isNumber(type)
      ? `Write ${written} != 0`
      : type.kind === 'list'
        ? `Write ${written} | length > 0`
        : `Write ${written} | bool where it says true or false, as with -e name=false, or ${written} | length > 0 where any text counts`,
  );
}

function mayBeBoolean(type: Type): boolean {
  if (type.kind !== 'union') return ['unknown', 'boolean', 'none'].includes(type.kind);
  return type.of.some((one) => one.kind !== 'none' && mayBeBoolean(one));
}

function isNumber(type: Type): boolean {
  if (type.kind === 'union') return type.of.every((one) => one.kind === 'none' || isNumber(one));
  return type.kind === 'integer' || type.kind === 'float';
}

/** Returns true if an expression is only a variable, possibly with fields. */
function isPath({ syntax }: Expression): boolean {
  const [only] = syntax;
  let node = only?.kind === 'output' ? only.value : undefined;
  while (node?.kind === 'attribute' || node?.kind === 'item') node = node.object;
  return node?.kind === 'name';
}
