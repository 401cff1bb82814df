import { randomBytes } from 'node:crypto';
import { existsSync, lstatSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { stringify } from 'yaml';
import type { ClusterModel } from '../../cluster/model/settings/model.ts';
import { bytesOf } from '../../core/bytes.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { pathIn } from '../../core/path-in.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { trustedFile } from '../../cluster/model/backup-places.ts';
import { trustingLines } from '../../cluster/backup/trust.ts';
import { localFiles } from '../../system/files.ts';
import { createAsk } from '../../system/prompt.ts';
import { defaultId, sealVault } from '../../language/vault/cipher.ts';
import type { VaultPassword } from '../../language/vault/open.ts';
import { gitignoreText, settingsText } from '../init/project-text.ts';
import { problem } from '../problem.ts';
import { projectFile } from '../settings/project-file.ts';
import { readVaultPasswords } from '../vault/passwords.ts';
import { passwordSources } from '../vault/sources.ts';
import { type NewFile, writeNewFiles } from '../write-files.ts';
import { adoptedText, inventoryText, type NewInventory } from './project-text.ts';
import type { Around } from './reach.ts';
import { pageMark } from './report-text.ts';

export const inventoryFile = 'inventory.yml';
export const pageFile = 'cluster-report.html';
const adoptedFile = 'group_vars/all/adopted.yml';
const passwordFile = '.vault-password';

function isTaken(path: string): boolean {
  try {
    return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    // A file stands where a folder of the path would be.
    return true;
  }
}

const taken = (path: string): Diagnostic =>
  problem(
    'cli/unwritable-file',
    `"${path}" already exists, and nothing was written`,
    'Choose another folder: hlb adopt USER@HOST FOLDER. For a cluster that has a project, use "hlb plan"',
  );

/** Finds a project in the folder. Variables beside the new inventory would become a part of it. */
export function occupied(folder: string): Diagnostic | undefined {
  const page = join(folder, pageFile);
  const isOwnPage = localFiles.readFile(page)?.includes(pageMark) === true;
  const names = [projectFile, inventoryFile, 'group_vars', 'host_vars', ...(isOwnPage ? [] : [pageFile])];
  const found = names.map((name) => join(folder, name)).find(isTaken);
  if (found === undefined) return undefined;
  return taken(localFiles.readFile(folder) === undefined ? found : folder);
}

/** Only the page and .gitignore may exist already. */
export function writeFiles(folder: string, files: readonly NewFile[]): Diagnostic | undefined {
  const mayExist = (path: string): boolean => path === pageFile || path === '.gitignore';
  const outside = files.find(({ path }) => pathIn(folder, path) === undefined);
  if (outside !== undefined)
    return problem('cli/unwritable-file', `"${outside.path}" lies outside "${folder}", and nothing was written`);
  const inTheWay = files.find(({ path }) => !mayExist(path) && isTaken(join(folder, path)));
  if (inTheWay !== undefined) return taken(join(folder, inTheWay.path));
  return writeNewFiles(folder, files);
}

/** `path` is the file for hlb.yml. */
type Vault = VaultPassword & { readonly path: string | undefined; readonly isNew: boolean };

async function vaultOf(folder: string, { options, system, redactor }: Around): Promise<Result<Vault, Diagnostic>> {
  const sources = passwordSources(options, system.env);
  if (!sources.ok) return sources;
  const [first] = sources.value;
  const reading = { ask: createAsk(system), onSecret: redactor.register, isNew: true };
  const read = await readVaultPasswords(sources.value.slice(0, 1), reading);
  if (!read.ok) return read;
  const [given] = read.value;
  if (given === undefined)
    return ok({ id: defaultId, password: randomBytes(32).toString('base64url'), path: passwordFile, isNew: true });
  // A path outside the project is that of one person.
  const path = first?.kind === 'file' ? pathIn('.', relative(folder, first.path)) : undefined;
  return ok({ ...given, path, isNew: false });
}

export interface Written {
  readonly paths: readonly string[];
  /** The file with a password that hlb has made, from the folder of the project. */
  readonly newPassword: string | undefined;
}

/** Writes all files of the project, or none if one of them exists. */
export async function writeProject(
  folder: string,
  project: NewInventory & {
    readonly adopted: ClusterModel['adopted'];
    readonly page: string;
    readonly ca: readonly string[];
  },
  around: Around,
): Promise<Result<Written, Diagnostic>> {
  const { files } = project.draft;
  let hasSecrets = files.some(({ isSecret }) => isSecret);
  inventoryText(project, (text) => {
    hasSecrets = true;
    return text;
  });
  const found = hasSecrets ? await vaultOf(folder, around) : ok(undefined);
  if (!found.ok) return found;
  const vault = found.value;
  const seal = (bytes: Uint8Array): string => {
    if (vault === undefined) throw new Error('hlb adopt has a secret and no vault');
    return sealVault(bytes, { ...vault, salt: randomBytes(32) });
  };
  // hlb would apply the operator's other files in that folder too.
  const patches = files.map(({ path }) => dirname(path)).find((one) => one === 'patches');
  if (patches !== undefined && existsSync(join(folder, patches))) return err(taken(join(folder, patches)));
  const ignored = gitignoreText(localFiles.readFile(join(folder, '.gitignore')) ?? '').replace(/\n?$/, '\n');
  const all: readonly NewFile[] = [
    {
      path: projectFile,
      content: `${settingsText(inventoryFile)}${vault?.path === undefined ? '' : stringify({ vault_password_file: vault.path })}`,
    },
    { path: inventoryFile, content: inventoryText(project, (text) => seal(bytesOf(text))) },
    { path: adoptedFile, content: adoptedText(project.adopted) },
    ...files.map(({ path, bytes, isSecret }) => ({ path, content: isSecret ? seal(bytes) : bytes })),
    { path: '.gitignore', content: vault?.isNew === true ? `${ignored}${passwordFile}\n` : ignored },
    ...(vault?.isNew === true ? [{ path: passwordFile, content: `${vault.password}\n`, mode: 0o600 }] : []),
    ...(project.ca.length === 0
      ? []
      : [{ path: trustedFile, content: trustingLines('', project.clusterName, project.ca) }]),
    { path: pageFile, content: project.page },
  ];
  const failed = writeFiles(folder, all);
  if (failed !== undefined) return err(failed);
  return ok({ paths: all.map(({ path }) => path), newPassword: vault?.isNew === true ? passwordFile : undefined });
}
