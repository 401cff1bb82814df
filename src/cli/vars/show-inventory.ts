import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { limits, limitText } from '../../core/limits.ts';
import { didYouMean } from '../../core/suggest.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { graphSize, hostJson, inventoryGraph, inventoryJson, listedSize } from '../../project/inventory/print.ts';
import { printProblems, refuse } from '../diagnostics.ts';
import type { InventoryInput, OutputOptions } from '../option-values.ts';
import { loadInput } from '../input/load.ts';
import { noInventory, problem, unknownHost } from '../problem.ts';
import type { System } from '../../system/system.ts';

export interface InventoryOptions extends InventoryInput, OutputOptions {
  readonly list?: true;
  /** The group to show; `true` for the whole tree. */
  readonly graph?: string | true;
  readonly host?: string;
  readonly vars?: true;
}

/** Runs `hlb inventory`. Writes diagnostics to stderr, so that stdout contains only the inventory. */
export async function showInventory(options: InventoryOptions, system: System): Promise<number> {
  const { inventory, hasInventory, inventoryDiagnostics, redactor } = await loadInput([], options, system);
  const shown = hasInventory ? shownText(options, inventory) : noInventory();
  if (typeof shown !== 'string') return refuse([...inventoryDiagnostics, shown], system, { ...options, redactor });
  printProblems(inventoryDiagnostics, system, { ...options, redactor });
  if (hasErrors(inventoryDiagnostics)) return exitCodes.badInput;
  system.out.write(`${shown}\n`);
  return exitCodes.ok;
}

function shownText({ graph, host, vars }: InventoryOptions, inventory: Inventory): string | Diagnostic {
  if (host !== undefined)
    return inventory.hosts.has(host) ? json(hostJson(inventory, host)) : unknownHost(host, inventory.hosts.keys());
  if (graph === undefined) return tooManyVariables(listedSize(inventory).characters) ?? json(inventoryJson(inventory));
  const group = graph === true ? 'all' : graph;
  const { lines, characters } = graphSize(inventory, group, vars === true);
  const refusal = tooManyLines(lines) ?? tooManyVariables(characters);
  if (refusal !== undefined) return refusal;
  const text = inventoryGraph(inventory, group, { vars: vars === true });
  if (text !== undefined) return text;
  const help = didYouMean(group, inventory.groups.keys()) ?? '"hlb inventory --graph" shows the groups';
  return problem('cli/unknown-group', `The inventory has no group "${group}"`, help);
}

function tooManyLines(lines: number): Diagnostic | undefined {
  if (lines <= limits.graphLines) return undefined;
  const message = `The graph has more than ${limitText('graphLines')} lines, since it repeats a group below each parent`;
  const help = 'Show one group with "hlb inventory --graph GROUP", or each group once with "hlb inventory --list"';
  return { code: 'inventory/too-large', severity: 'error', message, help };
}

function tooManyVariables(characters: number): Diagnostic | undefined {
  if (characters <= limits.printedCharacters) return undefined;
  const message = `The variables of all hosts have more than ${limitText('printedCharacters')} characters`;
  const help = 'Show one host with "hlb inventory --host NAME"';
  return { code: 'inventory/too-large', severity: 'error', message, help };
}

function json(value: JsonObject): string {
  return JSON.stringify(value, null, 4);
}
