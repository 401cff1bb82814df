import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { ReachOptions } from '../reach-options.ts';

export interface CollectOptions extends InputOptions, OutputOptions, Omit<ReachOptions, 'forks'> {
  readonly output?: string;
  readonly system?: readonly string[];
  readonly kubernetes?: readonly string[];
  /** Each as SYSTEM=FILE. */
  readonly sources?: readonly string[];
  readonly package?: readonly string[];
  readonly image?: readonly string[];
}
