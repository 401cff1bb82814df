import { posix } from 'node:path';
import { directory, file } from '../../../host/ask.ts';
import type { DirectoryQuery, FileQuery, Observation } from '../../../host/observation.ts';
import type { Context, Plan, Seen } from '../../contract/define.ts';
import { largeFile, type MirrorHere, type RemotePart } from '../../contract/effect.ts';
import { plan, refuse } from '../../contract/plan.ts';
import { leftOutBy, type TreeFilter } from '../../contract/tree-filter.ts';
import type { PresentFile } from '../../lib/attributes.ts';
import { chmodded, type Mirroring } from './options.ts';

export interface PullSpec {
  readonly src: string;
  readonly dest: string;
  readonly how: Mirroring;
  readonly filter: TreeFilter;
}

const rootOf = ({ src }: PullSpec): string => src.replace(/(.)\/+$/, '$1');
const rootQuery = (spec: PullSpec): FileQuery =>
  file(rootOf(spec), { follow: spec.src.endsWith('/') || spec.how.copyLinks, hashes: ['sha256'], exact: true });
const listQuery = (spec: PullSpec): DirectoryQuery =>
  directory(rootOf(spec), { hashes: ['sha256'], ...(spec.how.recursive ? {} : { depth: 1 }) });

export function pullQueries(spec: PullSpec, seen: Seen): readonly Observation[] {
  const root = seen.maybe(rootQuery(spec));
  return [rootQuery(spec), ...(root?.exists === true && root.type === 'directory' ? [listQuery(spec)] : [])];
}

/** Lists the files of the host. Only the controller can compare them with its own. */
export function planPull(spec: PullSpec, seen: Seen, context: Context): Plan {
  const { src, dest, how, filter } = spec;
  const root = seen(rootQuery(spec));
  if (!root.exists) return refuse(`There is no "${src}" on the host`);
  const isFolder = root.type === 'directory';
  const isNamed = !src.endsWith('/');
  if (isFolder && !how.recursive && !how.dirs) return plan([], { why: 'a folder is left out without "recursive"' });
  if (isNamed && leftOutBy({ ...filter, prefix: '' })(posix.basename(src), isFolder))
    return plan([], { why: 'it is excluded' });
  const below = isFolder && (how.recursive || !isNamed) ? withoutExcluded(seen(listQuery(spec)).entries, filter) : [];
  const found = [{ path: '', file: root }, ...below];
  const unread = found.find((one) => one.file.type === 'file' && one.file.hashes.sha256 === undefined);
  if (unread !== undefined) return refuse(`Cannot read "${posix.join(src, unread.path)}" on the host`);
  const link = how.copyLinks ? found.find((one) => one.file.type === 'link') : undefined;
  if (link !== undefined)
    return refuse(`hlb does not pull what the link "${posix.join(src, link.path)}" leads to`, {
      help: 'Exclude it in "rsync_opts", or remove "copy_links"',
    });
  const effect: MirrorHere = {
    kind: 'mirror-here',
    src: rootOf(spec),
    dest,
    ...(isNamed ? { name: posix.basename(src) } : {}),
    parts: found.flatMap((one) => partOf(one.path, one.file, how) ?? []),
    ...(how.delete && how.recursive ? { remove: how.deleteLeftOut ? { ...filter, rules: [] } : filter } : {}),
    ...(how.existingOnly ? { only: 'existing' } : how.newOnly ? { only: 'new' } : {}),
    keepsModes: how.perms,
    makePath: how.makePath,
    isDry: context.check,
  };
  return plan([], { effects: [effect], why: 'nothing changes on the host' });
}

interface Entry {
  readonly path: string;
  readonly file: PresentFile;
}

function withoutExcluded(entries: readonly Entry[], filter: TreeFilter): readonly Entry[] {
  const isLeftOut = leftOutBy(filter);
  const kept = new Set(['.']);
  return entries.filter(({ path, file: { type } }) => {
    const isKept = kept.has(posix.dirname(path)) && !isLeftOut(path, type === 'directory');
    if (isKept && type === 'directory') kept.add(path);
    return isKept;
  });
}

function partOf(path: string, fact: PresentFile, how: Mirroring): RemotePart | undefined {
  const { type, target, hashes } = fact;
  const content = hashes.sha256 === undefined ? undefined : { sha256: hashes.sha256, isLarge: fact.size > largeFile };
  const link = target === undefined || !how.links ? undefined : { target };
  const is = type === 'directory' ? type : type === 'file' ? content : type === 'link' ? link : undefined;
  if (is === undefined) return undefined;
  const account = (given: string | undefined, name: string, id: number) => ({
    name: given ?? (how.numericIds ? '' : name),
    id,
  });
  return {
    path,
    is,
    mode: chmodded(how, fact.mode, is === 'directory'),
    ...(how.times && (is !== 'directory' || how.directoryTimes) ? { mtime: fact.mtime } : {}),
    ...(how.owner ? { owner: account(how.chown.owner, fact.owner, fact.uid) } : {}),
    ...(how.group ? { group: account(how.chown.group, fact.group, fact.gid) } : {}),
  };
}
