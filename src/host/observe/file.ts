import { getOrAdd } from '../../core/memo.ts';
import { identity } from '../ask.ts';
import type { Problem } from '../facts.ts';
import type { FileFact, FileQuery, HashName, IdentityQuery } from '../observation.ts';
import { normalPath, rooted } from '../path.ts';
import { quotePath } from '../quote.ts';
import { readFileReport, type FileReport } from './file-decode.ts';
import { type FileScript, fileScript, hashNames } from './file-script.ts';
import { type Answer, asking, failed, type Part, together, utf8 } from './part.ts';
import { decoded, reader } from './reader.ts';

/** All questions about one path. */
interface Target {
  readonly path: string;
  readonly follow: boolean;
  readonly queries: FileQuery[];
}

/** Larger batches with long paths would exceed the length limit of a command line. */
const batchSize = 250;

/** Answers all file questions, with a few processes per 250 paths. */
export function observeFiles(queries: readonly FileQuery[], asked: readonly IdentityQuery[]): readonly Part[] {
  const targets = new Map<string, Target>();
  for (const query of queries) {
    const path = normalPath(query.path);
    const id = `${query.follow ? 'follow' : 'plain'} ${path}`;
    getOrAdd(targets, id, (): Target => ({ path, follow: query.follow, queries: [] })).queries.push(query);
  }
  const all = [...targets.values()];
  const count = all.length === 0 ? Math.min(1, asked.length) : Math.ceil(all.length / batchSize);
  return Array.from({ length: count }, (_, index) => {
    const batch = all.slice(index * batchSize, (index + 1) * batchSize);
    return observeBatch([...batch.filter((one) => !one.follow), ...batch.filter((one) => one.follow)], asked);
  });
}

function observeBatch(targets: readonly Target[], asked: readonly IdentityQuery[]): Part {
  const of = wanted(targets);
  const words = targets.map((target) => quotePath(rooted(target.path))).join(' ');
  const homes = targets.flatMap((target, index) => (target.path.startsWith('~') ? [index] : []));
  // Only the shell can expand `~`, and the hash tools print the expanded paths.
  const report = homes.length === 0 ? '' : `printf '%s\\0' ${homes.map((index) => `"\${${index + 1}}"`).join(' ')}\n`;
  const every = [...targets.flatMap((target) => target.queries), ...asked];
  return together(every, asking(`set -- ${words}\n${report}${fileScript(of)}`, 'reading'), (result) => {
    const input = reader(result.stdout);
    const reported = new Map(homes.map((index) => [index, decoded(input.until('\0'))]));
    const names = targets.map((target, index) => reported.get(index) ?? rooted(target.path));
    const report = readFileReport(input, of, names);
    if (report === undefined)
      return every.map((one) => failed(one, 'Cannot read the state of the files on the host', result));
    const { files, unclear } = report;
    const errors = fileErrors(utf8(result.stderr));
    const answers = targets.flatMap(({ queries }, index) =>
      queries.map((query) => {
        const fact = files[index] ?? 'denied';
        return answer(query, fact, { isUnclear: unclear.has(index + 1), error: errors.get(names[index] ?? '') });
      }),
    );
    return [...answers, { observation: identity(), fact: report.identity }];
  });
}

/**
 * Returns why paths that seem absent could not be opened, from the shell's error messages: `sh: 3: cannot open /x:
 * Stale file handle` (dash), `/x: Stale file handle` (bash), `can't open /x: Stale file handle` (busybox).
 */
function fileErrors(complaints: string): ReadonlyMap<string, string> {
  return new Map(
    complaints.split('\n').flatMap((line) => {
      const [, path = '', why = ''] = /(?:can't open |cannot open |: )((?:~|\.\/|\/).*): ([^:]+)$/.exec(line) ?? [];
      return path === '' || /^(no such file|not a directory|nonexistent directory)/i.test(why)
        ? []
        : [[path, why] as const];
    }),
  );
}

interface Doubts {
  /** The content could not be separated from that of other files. */
  readonly isUnclear: boolean;
  /** The reason why the shell could not open a path that seems absent. */
  readonly error: string | undefined;
}

/**
 * Returns a problem if the fact lacks a part of what was asked for: an unreadable file must not look like an empty one.
 */
function answer(query: FileQuery, fact: FileReport['files'][number], { isUnclear, error }: Doubts): Answer {
  const no = (problem: Problem): Answer => ({ observation: query, problem });
  if (fact === 'denied') return no(denied(query.path));
  if (fact === 'gone' || fact === 'changing') return no(changing(query.path));
  if (!fact.exists && error !== undefined) return no(unreadable(query.path, error));
  if (fact.exists && fact.type === 'file') {
    const { contentLimit: limit } = query;
    if (limit > 0 && isUnclear) return no(changing(query.path));
    if (limit > 0 && fact.size > limit)
      return no({ message: `Cannot read "${query.path}": it has ${fact.size} bytes, more than ${limit}` });
    const isRead = (limit === 0 || fact.content !== undefined) && query.hashes.every((name) => name in fact.hashes);
    if (!isRead) return no(unreadable(query.path));
  }
  return { observation: query, fact: answerTo(query, fact) };
}

function wanted(targets: readonly Target[]): FileScript {
  const contents = new Map<number, number>();
  const hashes: Partial<Record<HashName, number[]>> = {};
  targets.forEach(({ queries }, index) => {
    const limit = Math.max(...queries.map((query) => query.contentLimit));
    if (limit > 0) contents.set(index + 1, limit);
    for (const name of new Set(queries.flatMap((query) => query.hashes))) (hashes[name] ??= []).push(index + 1);
  });
  // The hashes make it possible to separate several contents reliably (see `readContents`).
  if (contents.size > 1) {
    hashes.sha256 = [...new Set([...(hashes.sha256 ?? []), ...contents.keys()])].sort((a, b) => a - b);
  }
  const plain = targets.filter((target) => !target.follow).length;
  return { followFrom: plain + 1, hashes, contents };
}

/** Returns the part of a fact that this question asked for. */
function answerTo(query: FileQuery, fact: FileFact): FileFact {
  if (!fact.exists) return fact;
  const isAllAsked = hashNames.every((name) => !(name in fact.hashes) || query.hashes.includes(name));
  if (isAllAsked && (fact.content?.length ?? 0) <= query.contentLimit) return fact;
  const { content, ...rest } = fact;
  const hashes = Object.fromEntries(
    Object.entries(fact.hashes).filter(([name]) => query.hashes.some((asked) => asked === name)),
  );
  return { ...rest, hashes, ...(content !== undefined && content.length <= query.contentLimit ? { content } : {}) };
}

function unreadable(path: string, why = 'this user may not read it, or the tool for it failed'): Problem {
  return { message: `Cannot read "${path}": ${why}`, help: 'Set "become: true" to read it as root' };
}

function denied(path: string): Problem {
  return {
    message: `Cannot look at "${path}": a directory above it may not be searched by this user`,
    help: 'Set "become: true" to look at it as root',
  };
}

function changing(path: string): Problem {
  return {
    message: `Cannot look at "${path}": it changed while hlb looked at it`,
    help: 'Run again; a file that is written all the time cannot be managed',
  };
}
