import type { InventoryInput, OutputOptions } from '../option-values.ts';

/** The options of `hlb inventory`. */
export interface InventoryOptions extends InventoryInput, OutputOptions {
  readonly list?: true;
  /** The group to show; `true` for the whole tree. */
  readonly graph?: string | true;
  readonly host?: string;
  readonly vars?: true;
}
