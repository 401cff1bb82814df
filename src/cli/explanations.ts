import type { CodeEntry } from '../core/diagnostic.ts';
import { codes as exprCodes } from '../language/expr/codes.ts';
import { clusterCodes } from '../cluster/model/settings/codes.ts';
import { collectCodes } from '../cluster/collect/codes.ts';
import { inventoryCodes } from '../project/inventory/codes.ts';
import { labCodes } from '../lab/codes.ts';
import { playbookCodes } from '../project/playbook/codes.ts';
import { varsCodes } from '../language/vars/codes.ts';
import { yamlCodes } from '../language/yaml/codes.ts';
import { cliCodes } from './codes.ts';

/** Returns the explanations of all diagnostics, sorted by code. */
export function explanations(): ReadonlyMap<string, CodeEntry> {
  const all: Readonly<Record<string, CodeEntry>> = {
    ...cliCodes,
    ...exprCodes,
    ...inventoryCodes,
    ...clusterCodes,
    ...collectCodes,
    ...labCodes,
    ...playbookCodes,
    ...varsCodes,
    ...yamlCodes,
  };
  return new Map(Object.entries(all).sort(([a], [b]) => (a < b ? -1 : 1)));
}
