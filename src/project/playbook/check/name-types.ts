import { limits } from '../../../core/limits.ts';
import { type Type, type TypeOfName, typeOfValue, unionOf, unknown } from '../../../language/expr/types/type.ts';
import { declaredValue } from '../declared-types.ts';
import { typeOf } from './loop-type.ts';
import { isFixed, type Source, type Sources } from './sources.ts';
import { sourcesOf, type View } from './world.ts';

/**
 * Returns a function that gives the types of variables as a task sees them. A variable that is an alias has the type of
 * its target.
 */
export function typeNames(view: View, layers: readonly Sources[]): TypeOfName {
  const known = new Map<string, Type>();
  const open = new Set<string>();
  const { play } = view.scope;
  const ofSource = (name: string, { term, type }: Source): Type => {
    if (term?.kind !== 'constant') return term === undefined ? type : typeOf(term, ofName);
    const declared = declaredValue([...play.roles, ...view.scope.checkedRoles, play], name, term);
    return declared === undefined ? type : typeOfValue(declared);
  };
  // Check the cheap sources first. If one of them has an unknown type, the union is unknown too.
  const unionOfSources = (name: string, sources: readonly Source[]): Type => {
    if (sources.some((source) => isFixed(source) && source.type.kind === 'unknown')) return unknown;
    const types: Type[] = [];
    for (const source of sources) {
      const type = ofSource(name, source);
      if (type.kind === 'unknown') return unknown;
      types.push(type);
    }
    return unionOf(types);
  };
  const ofName = (name: string): Type => {
    const before = known.get(name);
    if (before !== undefined) return before;
    // A variable that refers to itself has no type, nor has the end of a chain that is too long to be evaluated.
    if (open.has(name) || open.size > limits.variableDepth) return unknown;
    open.add(name);
    const sources = sourcesOf(view, layers, name);
    // A task that could not be read may set the variable too.
    const isExcused = view.scope.world.loading.excused.has(name);
    // So may a task or a file that sets variables whose names only a run knows.
    const mayBeReplaced = (view.scope.open || view.scope.world.open) && sources.some(({ term }) => term !== undefined);
    const type = sources.length === 0 || isExcused || mayBeReplaced ? unknown : unionOfSources(name, sources);
    open.delete(name);
    known.set(name, type);
    return type;
  };
  return ofName;
}
