import { existsSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import type { System } from '../system/system.ts';

/**
 * Returns the folder for the user's persistent state: `$XDG_STATE_HOME/hlb`, or `~/.local/state/hlb`. Returns undefined
 * if the user has no home directory. See https://specifications.freedesktop.org/basedir-spec/latest/
 */
export function stateDirectory({ env, home }: Pick<System, 'env' | 'home'>): string | undefined {
  const given = env['XDG_STATE_HOME'] ?? '';
  if (isAbsolute(given)) return join(given, 'hlb');
  // On Debian, system users have the home directory "/nonexistent", which must not be created.
  return existsSync(home) ? join(home, '.local', 'state', 'hlb') : undefined;
}
