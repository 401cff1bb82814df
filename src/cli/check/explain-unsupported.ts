import { statSync } from 'node:fs';
import { basename, dirname, normalize } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { builtinGuards } from '../../cluster/guards/registry.ts';
import { loadInventory } from '../../project/inventory/load.ts';
import { createGuardRegistry } from '../../modules/contract/guard.ts';
import type { LoadOptions } from '../../project/playbook/loading.ts';
import { surveyFiles } from '../../project/playbook/survey/survey.ts';
import { type Unit, unitOf } from '../../project/playbook/survey/unit.ts';
import { writeDiagnostics } from '../diagnostics.ts';
import { createModules, openBridge } from '../input/modules.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import { collectionsPaths, rolesPaths } from '../input/roles-paths.ts';
import { surveyJson } from './survey-json.ts';
import { surveyText } from './survey-text.ts';
import { filesBelow, inventoriesAmong, surveyedFiles } from './survey-walk.ts';
import type { System } from '../../system/system.ts';

/**
 * Runs `hlb check --explain-unsupported DIR`, which reports the parts of an Ansible project that hlb can run unchanged,
 * and the reasons for the others.
 */
export async function explainUnsupported(
  folder: string,
  options: InputOptions & OutputOptions,
  system: System,
): Promise<number> {
  const { out } = system;
  const root = normalize(folder).replace(/(?<=.)\/$/, '');
  if (statSync(root, { throwIfNoEntry: false })?.isDirectory() !== true) {
    const problem: Diagnostic = { code: 'cli/no-folder', severity: 'error', message: `There is no folder "${folder}"` };
    writeDiagnostics([problem], { output: out, format: options.format, color: options.color && out.color });
    return exitCodes.badInput;
  }
  const paths = filesBelow(root);
  const place = { folder: root, home: system.home, env: system.env, readFile: surveyedFiles.readFile };
  const registry = createModules();
  const loadOptions: LoadOptions = {
    ...surveyedFiles,
    registry,
    bridge:
      options.ansibleModules === true && options.untrusted !== true
        ? await openBridge(registry, place, [`${root}/collections`, root])
        : undefined,
    extraVarNames: [],
    env: (name) => system.env[name],
    guards: createGuardRegistry(builtinGuards),
    rolesPaths: rolesPathsIn(root, paths, system),
    collectionsPaths: [...collectionsPaths(place), `${root}/collections`, root],
  };
  const { units, beside } = surveyFiles(paths, loadOptions);
  const inventories: Unit[] = [];
  for (const path of inventoriesAmong(paths)) inventories.push(await inventoryUnit(path));
  const survey = { units: [...units, ...inventories], beside };
  out.write(options.format === 'json' ? surveyJson(survey) : surveyText(survey));
  return survey.units.every(({ verdict }) => verdict !== 'refused' && verdict !== 'incomplete')
    ? exitCodes.ok
    : exitCodes.badInput;
}

/** Returns the folders to search for roles. A project may contain several folders with their own ansible.cfg. */
function rolesPathsIn(root: string, paths: readonly string[], { home, env }: System): readonly string[] {
  const { readFile } = surveyedFiles;
  const folders = [root, ...paths.filter((path) => basename(path) === 'ansible.cfg').map(dirname)];
  return [...new Set(folders.flatMap((folder) => [...rolesPaths({ folder, home, env, readFile }), `${folder}/roles`]))];
}

async function inventoryUnit(path: string): Promise<Unit> {
  const { diagnostics } = await loadInventory({
    sources: [path],
    playbookDirs: [],
    runProgram: () => Promise.reject(new Error('A survey runs no programs')),
  });
  return unitOf('inventory', path, diagnostics);
}
