import type { JsonObject } from './value.ts';

/** `kubectl apply` copies the whole definition of an object into this annotation. */
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';

/**
 * Returns the fields of an object that no output shows: the data of a Secret, and the values of a release of helm, any of
 * which a chart may put into a Secret. They are found by their place, because as registered secrets their ordinary words
 * would be hidden in the whole output.
 */
export function confidentialFields(object: JsonObject): readonly string[] {
  if (object['kind'] === 'Secret') return ['data', 'stringData'];
  if ('release_values' in object) return ['values', 'release_values'];
  const applied = object[lastApplied];
  return typeof applied === 'string' && /"kind": *"Secret"/.test(applied) ? [lastApplied] : [];
}
