import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { Transform, type Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Failure } from '../../core/failure.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { DataObject } from '../../core/value.ts';
import { quotePath } from '../../host/quote.ts';
import type { Effect } from '../../modules/contract/effect.ts';
import type { Shell } from '../connection/shell.ts';
import { encryptingTo } from '../controller/age.ts';

type SaveFile = Extract<Effect, { kind: 'save-file' }>;

const highWaterMark = 1024 * 1024;

/** Saves a file of the host on the controller. Does nothing if the local file already has the same content. */
export async function saveFile(effect: SaveFile, path: string, shell: Shell): Promise<Result<DataObject, Failure>> {
  if ((await sha256Of(path).catch(() => undefined)) === effect.sha256) return ok({ dest: path, changed: false });
  // Several hosts may save to the same path at once.
  const temporary = `${path}.hlb-${shell.runId}-${shell.nextId()}`;
  try {
    const { recipients } = effect;
    await mkdir(dirname(path), { recursive: true, ...(recipients && { mode: 0o700 }) });
    const hash = createHash('sha256');
    const hashing = new Transform({
      highWaterMark,
      transform: (piece: Buffer, _encoding, done) => {
        hash.update(piece);
        done(null, piece);
      },
    });
    const encrypting = recipients?.[0] === undefined ? undefined : await encryptingTo(recipients);
    const file = createWriteStream(temporary, { highWaterMark, ...(recipients && { mode: 0o600 }) });
    const [read] = await Promise.all([
      readRemote(effect, hashing, shell).finally(() => hashing.end()),
      encrypting === undefined ? pipeline(hashing, file) : pipeline(hashing, encrypting, file),
    ]);
    if (!read.ok) return read;
    if (effect.mayChange !== true && hash.digest('hex') !== effect.sha256) {
      const message = `"${effect.remotePath}" changed while it was fetched`;
      return err({
        reason: 'stale',
        message,
        retry: 'transient',
        help: 'Set "validate_checksum: false" to accept that',
      });
    }
    await rename(temporary, path);
    return ok({ dest: path, changed: true });
  } catch (error) {
    const message = `Cannot save "${path}" on the controller: ${messageOf(error)}`;
    return err({ reason: 'module-refused', message, retry: 'permanent' });
  } finally {
    await rm(temporary, { force: true }).catch(() => undefined);
  }
}

export async function sha256Of(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const piece of createReadStream(path, { highWaterMark })) hash.update(piece);
  return hash.digest('hex');
}

/** Reads a file as the task's user, who may have more permissions than the user of the connection. */
async function readRemote(
  { remotePath, isLarge }: SaveFile,
  into: Writable,
  shell: Shell,
): Promise<Result<unknown, Failure>> {
  const { signal } = shell;
  if (isLarge === true) {
    const connection = await shell.connection();
    return connection.ok ? connection.value.download(remotePath, signal, await shell.become(), into) : connection;
  }
  const session = await shell.session();
  if (!session.ok) return session;
  const results = await session.value.run([{ script: `cat -- ${quotePath(remotePath)}`, fatal: true }], { signal });
  if (!results.ok) return results;
  const [result] = results.value;
  if (result?.status === 'done' && result.code === 0) return ok(into.write(result.stdout));
  return err({ reason: 'command-failed', message: `Cannot read "${remotePath}" on the host`, retry: 'permanent' });
}
