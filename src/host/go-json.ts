import { tried } from '../core/result.ts';

/** A reviver of `JSON.parse` would take several times as long, and a list of 500 Nodes has some megabytes. */
function withoutNulls(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  for (const key of Object.keys(value))
    if (withoutNulls(Reflect.get(value, key)) === undefined) Reflect.deleteProperty(value, key);
  return value;
}

/**
 * Parses the JSON of a program written in Go, such as kubectl, kubeadm, crictl and etcdctl. Returns undefined if the text is
 * no JSON.
 *
 * Fields with null are left out, and a text that is null alone gives undefined. Go writes null for a pointer, list or
 * map that is not set (see "nil" in https://pkg.go.dev/encoding/json#Marshal), which means the same as a missing field.
 */
export function parseGoJson(text: string): unknown {
  return tried(() => withoutNulls(JSON.parse(text)));
}
