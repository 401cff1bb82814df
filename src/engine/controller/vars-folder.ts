import { readdir } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { extensionOf } from '../../core/file-names.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { isDataObject, type Data, type DataObject } from '../../core/value.ts';
import type { VarsFolder, VarsInput } from '../../modules/contract/need.ts';
import { attempt } from '../../language/python/error.ts';
import { regexOf } from '../../language/python/regex.ts';
import type { VarsReader } from './vars-file.ts';

/** Reads the variables of all files in a folder, sorted by name, files before subfolders. */
export async function readVarsFolder(
  path: string,
  folder: VarsFolder,
  readVars: VarsReader,
): Promise<Result<VarsInput, string>> {
  const files = await filesBelow(path, folder, 1);
  if (!files.ok) return files;
  let vars: DataObject = {};
  for (const file of files.value) {
    const read = readVars(file);
    if (!read.ok) return read;
    vars = folder.merge ? merged(vars, read.value) : { ...vars, ...read.value };
  }
  return ok({ path, files: files.value, vars });
}

async function filesBelow(path: string, folder: VarsFolder, depth: number): Promise<Result<readonly string[], string>> {
  const entries = (await readdir(path, { withFileTypes: true })).sort((a, b) => (a.name < b.name ? -1 : 1));
  const files: string[] = [];
  for (const entry of entries.filter((one) => !one.isDirectory())) {
    const full = join(path, entry.name);
    const taken = isSelected(full, folder);
    if (!taken.ok) return taken;
    if (taken.value) files.push(full);
  }
  if (folder.depth !== 0 && depth >= folder.depth) return ok(files);
  for (const entry of entries.filter((one) => one.isDirectory())) {
    const below = await filesBelow(join(path, entry.name), folder, depth + 1);
    if (!below.ok) return below;
    files.push(...below.value);
  }
  return ok(files);
}

function isSelected(path: string, folder: VarsFolder): Result<boolean, string> {
  const name = basename(path);
  const matches = (pattern: string): boolean => regexOf(pattern, { flagsFirst: true }).search(name) !== undefined;
  const named = attempt(
    () =>
      !folder.ignoreFiles.some((pattern) => matches(`(?:${pattern})$`)) &&
      (folder.filesMatching === undefined || matches(folder.filesMatching)),
  );
  if (!named.ok) return err(named.error.message);
  if (!named.value) return ok(false);
  if (folder.extensions.some((one) => one.toLowerCase() === extensionOf(name).slice(1))) return ok(true);
  if (folder.ignoreUnknown) return ok(false);
  return err(`"${path}" has none of the extensions ${folder.extensions.map((one) => `"${one}"`).join(', ')}`);
}

/** Merges mappings recursively. Replaces all other values. */
function merged(before: DataObject, after: DataObject): DataObject {
  const entries = Object.entries(after).map(([name, value]): [string, Data] => {
    const old = before[name];
    const both = old !== undefined && isDataObject(old) && isDataObject(value);
    return [name, both ? merged(old, value) : value];
  });
  return { ...before, ...Object.fromEntries(entries) };
}
