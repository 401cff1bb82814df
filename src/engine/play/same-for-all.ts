import type { Result } from '../../core/result.ts';
import type { Json } from '../../core/value.ts';
import type { Term } from '../../language/vars/term.ts';
import type { HostState } from '../host-state.ts';

/** The hosts of a rollout, at least one. */
export type SomeHosts = readonly [HostState, ...HostState[]];

/**
 * Compares the values of a term on all hosts, for settings that apply to a rollout as a whole. Returns a text with two
 * hosts and their different values, or undefined if all are the same.
 */
export async function differing<E>(
  term: Term,
  [first, ...others]: SomeHosts,
  read: (host: HostState) => Promise<Result<Json, E>>,
): Promise<Result<string | undefined, E>> {
  if (isFixed(term)) return { ok: true, value: undefined };
  const one = await read(first);
  if (!one.ok) return one;
  const text = JSON.stringify(one.value);
  for (const host of others) {
    const other = await read(host);
    if (!other.ok) return other;
    const otherText = JSON.stringify(other.value);
    if (otherText !== text) return { ok: true, value: `${text} on ${first.name}, ${otherText} on ${host.name}` };
  }
  return { ok: true, value: undefined };
}

/** Returns whether a term has no templates, so that it is the same on all hosts. */
function isFixed(term: Term): boolean {
  switch (term.kind) {
    case 'constant':
      return true;
    case 'list':
      return term.items.every(isFixed);
    case 'mapping':
      return term.entries.every(({ key, value }) => isFixed(key) && isFixed(value));
    case 'template':
    case 'expression':
    case 'unknown':
    default:
      return false;
  }
}
