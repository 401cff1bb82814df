import { globRoot } from '../key.ts';
import type { GlobQuery } from '../observation.ts';
import { nearestDirectory, rooted } from '../path.ts';
import { patternWord } from '../pattern.ts';
import { quotePath } from '../quote.ts';
import { type Part, asking, together, type Answer, failed } from './part.ts';
import { decoded, reader } from './reader.ts';

/**
 * Matches all patterns in the shell itself, without starting a process. Each list ends with an empty name. It contains
 * `denied` if the user may not read the directory at the start of the pattern; an empty list is then not an answer.
 */
export function observeGlobs(queries: readonly GlobQuery[]): Part {
  const script = queries.map(({ pattern }) => {
    const root = globRoot(pattern);
    return `d=${quotePath(rooted(root))}; ${nearestDirectory('d')}
[ -x "$d/" ] && { [ -r "$d/" ] || [ ! -d ${quotePath(root)} ]; } || printf 'denied\\0'
for m in ${patternWord(pattern)}; do if [ -e "$m" ] || [ -L "$m" ]; then printf '=%s\\0' "$m"; fi; done; printf '\\0'`;
  });
  return together(queries, asking(script.join('\n')), (done) => {
    const input = reader(done.stdout);
    return queries.map((observation): Answer => {
      if (input.atEnd()) return failed(observation, `The host did not look for "${observation.pattern}"`, done);
      const matches: string[] = [];
      let isDenied = false;
      for (let name = input.until('\0'); name !== ''; name = input.until('\0')) {
        if (name === 'denied') isDenied = true;
        else matches.push(decoded(name).slice(1));
      }
      if (isDenied && matches.length === 0) {
        const message = `Cannot look for "${observation.pattern}": this user may not read the directory`;
        return failed(observation, message, done, 'Set "become: true" to look for it as root');
      }
      return { observation, fact: { matches } };
    });
  });
}
