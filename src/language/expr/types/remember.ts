import type { Type, TypeOfName } from './type.ts';

/**
 * Keeps the last result of a function that depends only on its first argument and on the types of the names that it asks
 * for. Tasks mostly see the same types, so a formula that many of them read is inferred once.
 */
export function rememberTypes<Key extends object, Result>(
  make: (key: Key, typeOfName: TypeOfName) => Result,
): (key: Key, typeOfName: TypeOfName) => Result {
  const known = new WeakMap<Key, { readonly asked: ReadonlyMap<string, Type>; readonly result: Result }>();
  return (key, typeOfName) => {
    const before = known.get(key);
    if (before !== undefined && isSame(before.asked, typeOfName)) return before.result;
    const asked = new Map<string, Type>();
    const result = make(key, (name) => {
      const type = typeOfName(name);
      asked.set(name, type);
      return type;
    });
    known.set(key, { asked, result });
    return result;
  };
}

function isSame(asked: ReadonlyMap<string, Type>, typeOfName: TypeOfName): boolean {
  for (const [name, type] of asked) if (typeOfName(name) !== type) return false;
  return true;
}
