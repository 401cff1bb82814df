import { existsSync } from 'node:fs';
import { appendFile, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { expiredBackups } from '../../cluster/backup/contents.ts';
import type { Failure } from '../../core/failure.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { DataObject } from '../../core/value.ts';
import type { Effect } from '../../modules/contract/effect.ts';
import { sha256Of } from './save-file.ts';

type Of<Kind> = Extract<Effect, { kind: Kind }>;

/** Updates one of the records that hlb keeps on the controller. Relative paths are resolved by `place`. */
export async function updateRecord(
  effect: Of<'append-text' | 'retain-backups'>,
  place: (path: string) => string,
): Promise<Result<DataObject, Failure>> {
  const path = place(effect.path);
  try {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    await (effect.kind === 'append-text' ? appendFile(path, effect.text) : retainBackups({ ...effect, path }));
    return ok({ changed: true });
  } catch (error) {
    const message = `Cannot update "${path}" on the controller: ${messageOf(error)}`;
    return err({ reason: 'module-refused', message, retry: 'permanent' });
  }
}

/** A file counts as hlb's while it has the recorded name and checksum. So a damaged backup never displaces a good one. */
async function retainBackups({ path, added, keep }: Of<'retain-backups'>): Promise<void> {
  const inFolder = (name: string): string => join(dirname(path), basename(name));
  const intact = new Map<string, string>();
  const recorded = existsSync(path) ? await readFile(path, 'utf8') : '';
  for (const [, sum = '', name = ''] of recorded.matchAll(/^(\w{64}) {2}(etcd-[\w.]+)$/gm))
    if (name !== added && (await sha256Of(inFolder(name)).catch(() => '')) === sum) intact.set(name, sum);
  intact.set(added, await sha256Of(inFolder(added)));
  for (const name of keep === undefined ? [] : expiredBackups([...intact.keys()], keep)) {
    await rm(inFolder(name));
    intact.delete(name);
  }
  // "wx" follows no link that another writer of the folder has left there.
  await rm(`${path}.new`, { force: true });
  await writeFile(`${path}.new`, [...intact].map(([name, sum]) => `${sum}  ${name}\n`).join(''), { flag: 'wx' });
  await rename(`${path}.new`, path);
}
