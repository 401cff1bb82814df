import type { Json } from '../../core/value.ts';

/**
 * A field whose value on the cluster is not the one that the inventory asks for. Undefined stands for an absent field.
 */
export interface Difference<Value = Json> {
  readonly field: string;
  readonly live: Value | undefined;
  readonly wanted: Value | undefined;
  /** True if somebody else than hlb has set or removed the live value. Applying the wanted one would erase that. */
  readonly edited: boolean;
}

/** Values by the name of their field. */
export type Fields<Value = Json> = ReadonlyMap<string, Value>;

/**
 * Compares what is live with what is wanted, and tells a changed inventory from a hand edit by what hlb applied last,
 * as `kubectl apply` does: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
 *
 * Without a record of what was applied, every live value that would be replaced or removed counts as a hand edit.
 * Values are compared as JSON, so the keys of objects must have one order.
 */
export function differences<Value>(fields: {
  readonly live: Fields<Value>;
  readonly wanted: Fields<Value>;
  readonly applied: Fields<Value> | undefined;
}): readonly Difference<Value>[] {
  return [...new Set([...fields.wanted.keys(), ...fields.live.keys()])].flatMap((field) => {
    const [live, wanted] = [fields.live.get(field), fields.wanted.get(field)];
    if (isSame(live, wanted)) return [];
    const edited = fields.applied === undefined ? live !== undefined : !isSame(live, fields.applied.get(field));
    return [{ field, live, wanted, edited }];
  });
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
