import { z } from 'zod';
import type { DataObject } from '../../core/value.ts';
import { file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import type { FileQuery } from '../../host/observation.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import { defineModule, type Plan, type Seen } from '../contract/define.ts';
import { bool, choice, list, optional, path, required, text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';
import { compareText } from '../../language/python/characters.ts';
import {
  knownSources,
  type Look,
  lookAt,
  lookQuery,
  packingOf,
  type Sources,
  sourceQueries,
  sourcesOf,
} from './archive/sources.ts';
import {
  attributeFields,
  attributeParams,
  attributeReturns,
  differingAttributes,
  identityProblem,
  identityQueries,
  isEmpty,
  newAttributes,
  newFileMode,
} from '../lib/attributes.ts';
import { setAttributes } from '../lib/put-file.ts';

const params = z.strictObject({
  path: required(
    list(path()),
    'Files, directories or patterns on the host; a directory is packed with all its contents',
  ),
  dest: optional(
    path(),
    'Path of the archive; optional only for a single file, where it is `path` with the format as its extension',
  ),
  format: withDefault(
    choice(['bz2', 'gz', 'tar', 'xz', 'zip']),
    'gz',
    'Compression format; all but zip contain a tar archive',
  ),
  force_archive: withDefault(bool(), false, 'Make an archive of a single file too, which is otherwise only compressed'),
  exclude_path: withDefault(list(path()), [], 'Paths or patterns to exclude from `path`'),
  exclusion_patterns: withDefault(
    list(text()),
    [],
    'Patterns of names to exclude from the archive; `*` also matches slashes',
  ),
  remove: withDefault(
    bool(),
    false,
    'Remove the packed files after the archive is complete, but not the excluded ones. Missing sources are then no error',
  ),
  ...attributeParams,
});

type Params = z.output<typeof params>;

const destQuery = (dest: string): FileQuery => file(dest, { follow: true });

/** Returns whether the name is that of an archive, for one whose sources an earlier run has removed. */
const isArchiveName = (dest: string): boolean => /\.(tar|tar\.(gz|bz2|xz)|tgz|tbz2|zip)$/i.test(dest);

/** Returns the path of the archive, or the reason why there is none. */
function destOf(p: Params, sources: Sources): string | undefined {
  return p.dest ?? (sources.isArchive ? undefined : `${sources.paths[0] ?? ''}.${p.format}`);
}

function problemOf(p: Params, sources: Sources, dest: string, seen: Seen): string | undefined {
  const there = seen(destQuery(dest));
  if (there.exists && there.type !== 'file') return `Cannot write "${dest}": it is no file`;
  if (!there.exists && there.parentMissing) return `The directory of "${dest}" does not exist`;
  if (sources.paths.includes(dest)) return `"${dest}" cannot be packed into itself`;
  const holder = sources.directories.find((one) => dest.startsWith(`${one.replace(/\/+$/, '')}/`));
  if (p.remove && holder !== undefined) {
    return `The archive "${dest}" is inside "${holder}", which "remove" would remove`;
  }
  return undefined;
}

function dress(p: Params, dest: string, seen: Seen, why: string): Plan {
  const fact = seen(destQuery(dest));
  const differing = fact.exists ? differingAttributes(p, fact) : {};
  return isEmpty(differing) ? plan([], { why }) : plan([setAttributes(dest, differing, true)]);
}

function refusalOf(look: Look, p: Params): string | undefined {
  if (look.state === 'lacks') return `${look.reason} is not installed on this host`;
  if (look.state === 'failed') return `Cannot read what is to be packed: ${look.reason}`;
  const odd = look.names.find((name) => name.includes('\n'));
  if (odd !== undefined) return `Cannot pack ${JSON.stringify(odd)}: its name has a line feed`;
  return look.names.length === 0 && p.format === 'zip'
    ? 'Nothing is there to be packed, and no zip is empty'
    : undefined;
}

const module = defineModule({
  name: 'archive',
  aliases: ['community.general.archive'],
  summary: 'Creates an archive of files on the host',
  examples: [
    'archive:\n  path: /etc/kubernetes\n  dest: /var/backups/kubernetes.tgz\n  exclude_path: /etc/kubernetes/tmp\n  mode: "0600"',
    'archive:\n  path: /var/log/*.log.1\n  dest: /var/backups/logs.tar.xz\n  format: xz\n  remove: true',
  ],
  params,
  returns: z.object({
    dest: z.string().nullable().meta({ description: 'Path of the archive' }),
    dest_state: z.string().meta({ description: '"archive", "compress" for a single file, or "absent"' }),
    archived: z.array(z.string()).meta({ description: 'Paths of the files in the archive' }),
    missing: z.array(z.string()).meta({ description: 'With `remove`: sources that an earlier run removed' }),
    arcroot: z.string().meta({ description: 'The directory at which the names in the archive begin' }),
    expanded_paths: z.array(z.string()).meta({ description: 'Paths that `path` matches' }),
    expanded_exclude_paths: z.array(z.string()).meta({ description: 'Paths that `exclude_path` matches' }),
    ...attributeReturns,
  }),
  convergence: () => 'converges',
  observe: (p, seen) => {
    const asked = [...sourceQueries(p, seen), ...identityQueries(p)];
    const sources = sourcesOf(p, seen);
    const dest = p.dest ?? (sources === undefined ? undefined : destOf(p, sources));
    if (dest === undefined) return asked;
    const there = seen.maybe(destQuery(dest));
    const isReady = sources !== undefined && sources.missing.length === 0 && sources.paths.length > 0;
    if (there === undefined || !isReady) return [...asked, destQuery(dest)];
    return [...asked, destQuery(dest), lookQuery(packingOf(p, sources, dest), there.exists, p.remove)];
  },
  plan: (p, seen, _inputs, context) => {
    const sources = knownSources(p, seen);
    const dest = destOf(p, sources);
    if (dest === undefined) return refuse('"dest" is required for more than a single file');
    const there = seen(destQuery(dest));
    const isGone = sources.missing.length === sources.paths.length;
    if (isGone && p.remove && there.exists) return dress(p, dest, seen, 'it was packed and removed before');
    if (sources.paths.length === 0) return refuse(`Nothing matches ${p.path.join(', ')}`);
    if (sources.missing.length > 0) return refuse(`There is no ${sources.missing.join(', ')} on this host`);
    const problem = problemOf(p, sources, dest, seen) ?? (context.check ? undefined : identityProblem(p, seen));
    if (problem !== undefined) return refuse(problem);
    const packing = packingOf(p, sources, dest);
    const look = lookAt(seen(lookQuery(packing, there.exists, p.remove)));
    const refusal = refusalOf(look, p);
    if (refusal !== undefined) return refuse(refusal);
    if (look.state === 'same') return dress(p, dest, seen, 'the archive holds the same');
    if (look.state === 'emptied') return dress(p, dest, seen, 'it was packed and removed before');
    const base = there.exists ? there.mode : newFileMode(seen);
    const pack: Change = { kind: 'pack', packing, removes: p.remove, ...newAttributes(p, base, false) };
    return plan([pack]);
  },
  result: (p, seen, planned, done): DataObject => {
    const sources = sourcesOf(p, seen);
    if (sources === undefined) return {};
    const dest = destOf(p, sources);
    const there = dest === undefined ? undefined : seen.maybe(destQuery(dest));
    const packs = planned.kind === 'plan' && planned.changes.some(({ kind }) => kind === 'pack');
    const asked =
      dest === undefined || there === undefined
        ? undefined
        : seen.maybe(lookQuery(packingOf(p, sources, dest), there.exists, p.remove));
    const look = asked === undefined ? undefined : lookAt(asked);
    const names = look === undefined || look.state === 'emptied' ? [] : look.names;
    const isArchive =
      sources.isArchive ||
      ['tar', 'zip'].includes(p.format) ||
      (sources.missing.length > 0 && dest !== undefined && isArchiveName(dest));
    const { size: former, ...fields } = attributeFields(p, there, seen, { type: 'file' });
    const size = packs ? (done[0]?.status === 'done' ? Number(done[0].stdout) : undefined) : former;
    const isThere = packs || there?.exists === true;
    return {
      dest: dest ?? null,
      dest_state: isThere ? (isArchive ? 'archive' : 'compress') : 'absent',
      archived: names.map((name) => `${sources.root}${name}`).sort(compareText),
      missing: [...sources.missing],
      arcroot: sources.root,
      expanded_paths: [...sources.expanded],
      expanded_exclude_paths: [...sources.excluded],
      ...(isThere ? { ...fields, ...(size === undefined ? {} : { size }) } : {}),
    };
  },
});

export default withFileFlags(module);
