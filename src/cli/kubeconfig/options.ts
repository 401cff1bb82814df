import type { Role } from '../../cluster/certificates/access.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { ReachOptions } from '../reach-options.ts';

export interface KubeconfigOptions extends InputOptions, OutputOptions, Omit<ReachOptions, 'forks'> {
  readonly name?: string;
  readonly role: Role;
  readonly group?: readonly string[];
  /** In seconds. */
  readonly validFor: number;
  readonly server?: string;
  /** The local port; true for any free one. */
  readonly tunnel?: number | true;
  readonly output?: string;
  readonly merge?: true;
  readonly context?: string;
  readonly list?: true;
  readonly json?: true;
  readonly revoke?: string;
}
