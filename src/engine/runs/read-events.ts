import { existsSync, readFileSync } from 'node:fs';
import { constants, createGunzip } from 'node:zlib';
import { Event } from '../../core/events.ts';
import { jsonOf } from '../../core/json-of.ts';

/**
 * Reads the event log of a run, up to the first line that is incomplete or damaged. Returns no events if the run has no
 * log.
 */
export async function readEvents(path: string): Promise<readonly Event[]> {
  if (!existsSync(path)) return [];
  const events: Event[] = [];
  // The text after the last line break is empty, or an incomplete line.
  for (const line of (await unzipped(readFileSync(path))).split('\n').slice(0, -1)) {
    const event = Event.safeParse(jsonOf(line)).data;
    if (event === undefined) break;
    events.push(event);
  }
  return events;
}

/** Decompresses as much as possible: the end may be missing after a kill, and damaged after a power failure. */
function unzipped(bytes: Uint8Array): Promise<string> {
  return new Promise((resolve) => {
    const parts: Buffer[] = [];
    const finish = (): void => resolve(Buffer.concat(parts).toString('utf8'));
    const gunzip = createGunzip({ finishFlush: constants.Z_SYNC_FLUSH });
    gunzip.on('data', (part: Buffer) => parts.push(part));
    gunzip.on('end', finish);
    gunzip.on('error', finish);
    gunzip.end(bytes);
  });
}
