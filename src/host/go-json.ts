import { tried } from '../core/result.ts';

/**
 * Parses the JSON of a program written in Go, such as kubectl, kubeadm, crictl and etcdctl. Returns undefined if the text is
 * no JSON.
 *
 * Fields with null are left out, and a text that is null alone gives undefined. Go writes null for a pointer, list or
 * map that is not set (see "nil" in https://pkg.go.dev/encoding/json#Marshal), which means the same as a missing field.
 */
export function parseGoJson(text: string): unknown {
  return tried((): unknown => JSON.parse(text, (_key, value: unknown) => value ?? undefined));
}
