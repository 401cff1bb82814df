import type { DirectoryFact, DirectoryQuery } from '../observation.ts';
import { nearestDirectory, normalPath, rooted } from '../path.ts';
import { quote, quotePath } from '../quote.ts';
import { readFileReport } from './file-decode.ts';
import { type FileScript, fileScript } from './file-script.ts';
import { type Answer, type Finished, type Part, asking, failed, single } from './part.ts';
import { decoded, reader } from './reader.ts';

/**
 * Lists everything below a directory. find runs the script of the file questions with as many names at a time as fit.
 */
export function observeDirectory(query: DirectoryQuery): Part {
  const hashes = Object.fromEntries(query.hashes.map((hash) => [hash, 'all'] as const));
  // Paths are never followed: none has the number 1000000.
  const of: FileScript = { followFrom: 1_000_000, hashes, contents: new Map() };
  const depth = query.depth === undefined ? '' : `-maxdepth ${query.depth} `;
  const inner = `printf '%s\\0' $# "$@"\n${fileScript(of)}printf '\\0'`;
  const script = `d=${quotePath(rooted(normalPath(query.path)))}
if [ ! -d "$d" ]; then
q=\${d%/*}; ${nearestDirectory('q')}
[ -x "$q/" ] && { echo absent; exit; }
echo 'a directory above it may not be searched by this user' >&2; exit 1
fi
cd -- "$d" || exit
echo present
exec find . -mindepth 1 ${depth}-exec sh -c ${quote(inner)} sh {} +`;
  return single(query, asking(script, 'reading'), (done) => read(query, of, done));
}

function read(query: DirectoryQuery, of: FileScript, done: Finished): Answer {
  const input = reader(done.stdout);
  const first = input.until('\n');
  if (first === 'absent') return { observation: query, fact: { exists: false, entries: [] } };
  if (first !== 'present' || done.code !== 0) return failed(query, `Cannot list "${query.path}"`, done);
  const entries: DirectoryFact['entries'][number][] = [];
  while (!input.atEnd()) {
    const count = Number(input.until('\0'));
    const names = Array.from({ length: count }, () => decoded(input.until('\0')));
    const report = readFileReport(input, of, names);
    if (report === undefined || !input.skip('\0')) return failed(query, `Cannot list "${query.path}"`, done);
    const changing = names.find((_, index) => report.files[index] === 'changing');
    if (changing !== undefined) return failed(query, `Cannot look at "${query.path}/${changing.slice(2)}"`, done);
    names.forEach((name, index) => {
      const file = report.files[index];
      // A file may disappear while the directory is listed.
      if (typeof file === 'object' && file.exists) entries.push({ path: name.slice('./'.length), file });
    });
  }
  const unread = entries.find(
    ({ file }) => file.type === 'file' && query.hashes.some((hash) => !(hash in file.hashes)),
  );
  if (unread !== undefined) return failed(query, `Cannot read "${query.path}/${unread.path}"`, done);
  entries.sort((a, b) => (a.path < b.path ? -1 : 1));
  return { observation: query, fact: { exists: true, entries } };
}
