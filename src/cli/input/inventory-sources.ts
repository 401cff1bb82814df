import type { InventoryInput } from '../option-values.ts';
import type { System } from '../../system/system.ts';

/** Returns the sources from `-i`, or from HLB_INVENTORY without it. */
export function inventorySources({ inventory }: InventoryInput, { env }: System): readonly string[] {
  return inventory !== undefined ? inventory : (env['HLB_INVENTORY'] ?? '').split(':').filter((path) => path !== '');
}
