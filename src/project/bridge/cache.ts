import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import type { z } from 'zod';
import { tried } from '../../core/result.ts';
import { hashOf } from '../../host/content.ts';
import type { System } from '../../system/system.ts';

/** Keeps slow answers of Ansible between runs. A key lists everything that its answer depends on. */
export interface Cache {
  readonly get: <T>(key: readonly unknown[], schema: z.ZodType<T>) => T | undefined;
  readonly set: (key: readonly unknown[], value: unknown) => void;
}

/** Creates the cache. It stays empty if its folder cannot be written, or if another user can write there. */
export function createCache({ env, home }: Pick<System, 'env' | 'home'>): Cache {
  const given = env['XDG_CACHE_HOME'] ?? '';
  const folder = join(isAbsolute(given) ? given : join(home, '.cache'), 'hlb', 'ansible');
  const pathOf = (key: readonly unknown[]): string => {
    const { uid, mode } = statSync(folder);
    // An answer names the Python that hlb starts.
    if (uid !== process.getuid?.() || (mode & 0o022) !== 0) throw new Error(`${folder} is not private`);
    return join(folder, `${hashOf('sha256', JSON.stringify(key))}.json`);
  };
  return {
    get: (key, schema) => {
      return tried(() => schema.parse(JSON.parse(readFileSync(pathOf(key), 'utf8'))));
    },
    set: (key, value) => {
      try {
        mkdirSync(folder, { recursive: true, mode: 0o700 });
        const path = pathOf(key);
        writeFileSync(`${path}.${process.pid}`, JSON.stringify(value), { mode: 0o600 });
        renameSync(`${path}.${process.pid}`, path);
      } catch {
        // The next run asks Ansible again.
      }
    },
  };
}
