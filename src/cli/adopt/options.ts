import type { OutputOptions, VaultInput } from '../option-values.ts';
import type { ReachOptions } from '../reach-options.ts';

/** The options of `hlb adopt`. */
export interface AdoptOptions extends VaultInput, OutputOptions, ReachOptions {
  /** Each as `NAME=[user@]host[:port]`. */
  readonly node?: readonly string[];
  /** An inventory of Ansible or Kubespray. */
  readonly from?: string;
  readonly jump?: string;
  readonly extraVars?: readonly string[];
}
