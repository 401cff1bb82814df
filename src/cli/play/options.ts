import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { ReachOptions } from '../reach-options.ts';

/** The options of `hlb play`. Options that were not given are absent. */
export interface PlayOptions extends InputOptions, OutputOptions, ReachOptions {
  readonly limit?: string;
  readonly yes?: true;
  readonly tags?: readonly string[];
  readonly skipTags?: readonly string[];
  readonly startAtTask?: string;
  readonly forceHandlers?: true;
  readonly allowNoHosts?: true;
  readonly deadline?: { readonly at: number };
  /** Seconds. */
  readonly lockTimeout?: number;
  readonly resume?: true;
  readonly resumeAnyway?: true;
  readonly listHosts?: true;
  readonly listTasks?: true;
  readonly listTags?: true;
  readonly syntaxCheck?: true;
  readonly check?: true;
  readonly exitCode?: true;
  readonly diff?: true;
  readonly fuse: boolean;
  readonly view: 'auto' | 'lines' | 'terminal';
  readonly json?: true;
  readonly junit?: string;
  readonly report?: string;
  readonly quiet?: true;
  readonly verbose?: number;
}
