import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { once } from '../../core/memo.ts';
import { createRedactor, type Redactor } from '../../core/redact.ts';
import { ok } from '../../core/result.ts';
import { builtinGuards } from '../../cluster/guards/registry.ts';
import { type LoadedInventory, loadInventory } from '../../project/inventory/load.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { createGuardRegistry } from '../../modules/contract/guard.ts';
import type { BridgedTask } from '../../project/playbook/check/bridged.ts';
import { playbookFolders } from '../../project/playbook/folders.ts';
import { loadPlaybooks } from '../../project/playbook/load.ts';
import type { LoadOptions } from '../../project/playbook/loading.ts';
import type { Playbook } from '../../project/playbook/tree.ts';
import type { Variables } from '../../language/vars/term.ts';
import { connectionSecrets } from './connection-secrets.ts';
import { readExtraVars, withSettingOptions } from './extra-vars.ts';
import { localFiles } from '../../system/files.ts';
import { createModules, openBridge } from './modules.ts';
import type { InputOptions, InventoryInput } from '../option-values.ts';
import { loadOwnModules } from '../../project/own-modules/load.ts';
import { projectTexts } from './project-texts.ts';
import { collectionsPaths, rolesPaths } from './roles-paths.ts';
import { runProgram } from '../../system/run-program.ts';
import { shippedFolder, shippedPlaybooks, localOrShipped } from '../shipped-playbooks.ts';
import type { System } from '../../system/system.ts';
import { createDecrypt } from '../vault/passwords.ts';
import { openedFiles } from '../../language/vault/opened-files.ts';

/** The loaded input with its diagnostics. */
export interface Input {
  readonly inventory: Inventory;
  /** Reads the inventory again while a play runs. Ignores its diagnostics. */
  readonly readInventory: () => Promise<Inventory>;
  /** True if an inventory was given; if not, `inventory` is empty. */
  readonly hasInventory: boolean;
  readonly playbooks: readonly Playbook[];
  readonly bridged: readonly BridgedTask[];
  readonly extraVars: Variables;
  /** Options for files that are loaded while a play runs. */
  readonly loadOptions: LoadOptions;
  readonly diagnostics: readonly Diagnostic[];
  /** Those of the diagnostics that concern vault passwords, the inventory and `-e`. */
  readonly inventoryDiagnostics: readonly Diagnostic[];
  readonly redactor: Redactor;
  /** The texts of all files that were read, except those of the inventory, by path. */
  readonly readTexts: ReadonlyMap<string, string>;
}

/**
 * Reads inventory, extra variables and playbooks; continues after errors, to report all of them. `texts` are files that
 * exist only in memory, by path.
 */
export async function loadInput(
  names: readonly string[],
  options: InputOptions & Pick<LoadOptions, 'isCheck'>,
  system: System,
  redactor: Redactor = createRedactor(),
  texts: ReadonlyMap<string, string> = new Map(),
): Promise<Input> {
  const paths = names.map((name) => (texts.has(name) ? name : localOrShipped(name)));
  const sources = inventorySources(options, system);
  const isTrusted = options.untrusted !== true;
  const vault = !isTrusted ? ok(undefined) : await createDecrypt(options, system, redactor);
  const decrypt = vault.ok ? vault.value : undefined;
  const readTexts = new Map<string, string>();
  const readFile = (path: string): string | undefined => {
    const text = texts.get(path) ?? localFiles.readFile(path);
    if (text !== undefined) readTexts.set(path, text);
    return text;
  };
  const exists = (path: string): boolean => texts.has(path) || localFiles.exists(path);
  const files = openedFiles({ ...localFiles, readFile, exists }, decrypt, redactor);
  const extra = withSettingOptions(readExtraVars(options.extraVars ?? [], files.readFile), options);
  const read = async () => {
    const found = await loadInventory({
      sources,
      playbookDirs: playbookFolders(paths, files),
      runProgram: isTrusted ? runProgram : notRun,
      ...(decrypt === undefined ? {} : { decrypt, onSecret: redactor.register }),
    });
    for (const secret of connectionSecrets(found.inventory, extra.variables)) redactor.register(secret);
    return found;
  };
  const loaded = await read();
  const own = await loadOwnModules(
    [...new Set(paths.map(dirname))],
    localFiles,
    isTrusted ? system.importFile : notRun,
  );
  const place = { folder: '.', home: system.home, env: system.env, readFile: files.readFile };
  const registry = createModules(own.modules);
  const loadOptions: LoadOptions = {
    ...files,
    home: system.home,
    decrypt,
    hasSecret: redactor.finds,
    env: (name) => system.env[name],
    registry,
    // ansible-doc imports the Python files of collections.
    bridge: isTrusted && options.ansibleModules === true ? await openBridge(registry, place) : undefined,
    needsHosts: texts.size > 0,
    brokenModules: own.broken,
    commonPlaybooks: () => shippedPlaybooks().map(({ name }) => name),
    guards: createGuardRegistry(builtinGuards),
    extraVarNames: [...extra.variables.keys()],
    extraVars: extra.variables,
    rolesPaths: rolesPaths(place),
    shippedFolder,
    collectionsPaths: collectionsPaths(place),
    isCheck: options.isCheck === true,
    projectTexts: once(() => sources.flatMap((source) => projectTexts(source, system.cwd))),
    ...(sources.length === 0 ? {} : checkedAgainst(loaded, isTrusted)),
  };
  const { playbooks, diagnostics, bridged } = loadPlaybooks(paths, loadOptions);
  const inventoryDiagnostics = [...(vault.ok ? [] : [vault.error]), ...loaded.diagnostics, ...extra.diagnostics];
  return {
    inventory: loaded.inventory,
    readInventory: async () => (await read()).inventory,
    hasInventory: sources.length > 0,
    playbooks,
    bridged,
    extraVars: extra.variables,
    loadOptions,
    readTexts,
    redactor,
    inventoryDiagnostics,
    diagnostics: [...inventoryDiagnostics, ...own.diagnostics, ...diagnostics].map((one) =>
      isTrusted ? one : asUnchecked(one),
    ),
  };
}

/** If the inventory has errors, parts of it are missing. Checking playbooks against it would report false errors. */
function checkedAgainst(
  { inventory, diagnostics }: LoadedInventory,
  isTrusted: boolean,
): Pick<LoadOptions, 'inventory' | 'partialInventory'> {
  if (hasErrors(isTrusted ? diagnostics : diagnostics.map(asUnchecked))) return {};
  // An encrypted value hides no name.
  const isComplete = !hasErrors(diagnostics.filter(({ code }) => code !== 'vars/vault-locked'));
  return isComplete ? { inventory } : { partialInventory: inventory };
}

const notRun = (): Promise<never> => Promise.reject(new Error('--untrusted executes nothing of the project'));

/** With `--untrusted`, these are no mistakes of the project. */
function asUnchecked(one: Diagnostic): Diagnostic {
  const codes = ['inventory/program-failed', 'cli/module-unreadable', 'inventory/encrypted', 'vars/vault-locked'];
  const help =
    '--untrusted leaves this unchecked, and what depends on it. Check without the option after you have reviewed the project';
  return codes.includes(one.code) ? { ...one, severity: 'warning', help } : one;
}

/** Returns the sources from `-i`, or from HLB_INVENTORY without it. The extension of a YAML file may be left out. */
export function inventorySources({ inventory }: InventoryInput, { env }: System): readonly string[] {
  return (inventory ?? (env['HLB_INVENTORY'] ?? '').split(':').filter((path) => path !== '')).map(
    (path) => ['', '.yml', '.yaml'].map((extension) => path + extension).find(existsSync) ?? path,
  );
}
