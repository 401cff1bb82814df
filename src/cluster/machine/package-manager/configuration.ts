import { command, silence } from '../../../host/ask.ts';
import type { Reading } from './manager.ts';

/** Reads the files in some places whose names have one of some suffixes, as texts by path. Places may be missing. */
export function textsIn(places: readonly string[], suffixes: readonly string[]): Reading<ReadonlyMap<string, string>> {
  const query = command(['grep', '-RHas', ...suffixes.map((suffix) => `--include=*.${suffix}`), '', ...places], {
    // grep exits with 1 if all files are empty, and with 2 if a place is missing.
    answers: [{ code: 1, says: silence }, ...[0, 2].map((code) => ({ code, lines: '^/[^:]+:' }))],
    about: 'packages',
  });
  const line = new RegExp(String.raw`^(/.+?\.(?:${suffixes.join('|')})):([^\n]*)$`);
  // Package managers do not look into subdirectories.
  const isRead = (path: string): boolean => places.includes(path) || places.includes(path.replace(/\/[^/]*$/, ''));
  return {
    ask: [query],
    read: (seen) => {
      const texts = new Map<string, string>();
      for (const one of seen(query).stdout.split('\n')) {
        const [, path = '', text = ''] = line.exec(one) ?? [];
        if (isRead(path)) texts.set(path, `${texts.get(path) ?? ''}${text}\n`);
      }
      return texts;
    },
  };
}
