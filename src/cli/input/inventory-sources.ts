import { existsSync } from 'node:fs';
import type { InventoryInput } from '../option-values.ts';
import type { System } from '../../system/system.ts';

/** Returns the sources from `-i`, or from HLB_INVENTORY without it. The extension of a YAML file may be left out. */
export function inventorySources({ inventory }: InventoryInput, { env }: System): readonly string[] {
  return (inventory ?? (env['HLB_INVENTORY'] ?? '').split(':').filter((path) => path !== '')).map(
    (path) => ['', '.yml', '.yaml'].map((extension) => path + extension).find(existsSync) ?? path,
  );
}
