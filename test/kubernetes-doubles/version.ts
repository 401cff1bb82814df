import { doubleVersion } from '../../src/lab/double-names.ts';

/** Returns the version for display. The suffix shows that it is a test double. */
export function shownVersion(): string {
  return `${doubleVersion()}+hlb-test-double`;
}
