import type { Module } from '../contract/define.ts';
import { type Law, lawsOf } from './laws.ts';
import { readCases } from './read-cases.ts';

/**
 * The public API of `hlb/testing`. It checks a custom module against the laws of all modules and runs the module's
 * cases. A broken law throws, so any test runner works: `for (const law of laws(banner, { cases: 'modules/login_banner'
 * })) test(law.name, law.check)`.
 */
export { Case, runCase } from './case.ts';
export type { Law } from './laws.ts';

/**
 * Returns the laws of a module. `cases` is the folder with the module's cases, one per `.yml` file. Throws if a file is
 * not a valid case.
 */
export function laws(module: Module, { cases }: { readonly cases: string }): readonly Law[] {
  return lawsOf(module, readCases(cases));
}
