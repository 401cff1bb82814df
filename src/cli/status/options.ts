import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { ReachOptions } from '../reach-options.ts';

export interface StatusOptions extends InputOptions, OutputOptions, ReachOptions {
  readonly watch?: true;
  /** In seconds. */
  readonly interval: number;
  /** The minimum number of live API servers behind the balancer of every node. */
  readonly min: number;
  readonly backends?: true;
  readonly balancersOnly?: true;
  readonly json?: true;
  /** The file that gets the metrics; true for stdout. */
  readonly prometheus?: string | true;
}
