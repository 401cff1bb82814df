import type { Stats } from 'node:fs';
import { chmod, lchown, lstat, mkdir, readdir, readlink, rm, stat, symlink, utimes } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import type { Failure } from '../../core/failure.ts';
import { once } from '../../core/memo.ts';
import { pathIn } from '../../core/path-in.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { DataObject } from '../../core/value.ts';
import type { Effect, MirrorHere, RemotePart } from '../../modules/contract/effect.ts';
import { leftOutBy } from '../../modules/contract/tree-filter.ts';
import { accountIds } from '../controller/origin.ts';
import { sha256Of } from './save-file.ts';

type Save = (file: Extract<Effect, { kind: 'save-file' }>) => Promise<Result<unknown, Failure>>;

const refusal = (message: string): Result<never, Failure> =>
  err({ reason: 'module-refused', message, retry: 'permanent' });
const look = (path: string, how = lstat): Promise<Stats | undefined> => how(path).catch(() => undefined);

/** Mirrors files of the host at `dest` on the controller, and lists the paths that differed. */
export async function mirrorHere(effect: MirrorHere, dest: string, save: Save): Promise<Result<DataObject, Failure>> {
  const escaping = escapingPart(effect.parts);
  if (escaping !== undefined)
    return refusal(`The host named "${escaping.path}", which does not lie in "${effect.src}"`);
  if (!effect.makePath && (await look(dirname(dest), stat)) === undefined)
    return refusal(
      `The directory above "${dest}" does not exist on the controller; make it, or add --mkpath to "rsync_opts"`,
    );
  const isInto =
    effect.parts[0]?.is === 'directory' ||
    effect.dest.endsWith('/') ||
    (await look(dest, stat))?.isDirectory() === true;
  const {
    name = '.',
    parts: [top],
  } = effect;
  const root = isInto && name !== '.' ? pathIn(dest, name) : dest;
  if (root === undefined) return refusal(`"${effect.src}" would be saved outside "${dest}"; write "src" without ".."`);
  // The next run would follow that link, to wherever the host has pointed it.
  if (root === dest && typeof top?.is === 'object' && 'target' in top.is)
    return refusal(`"${effect.src}" is a link, which must not replace "${dest}"; pull it into a directory`);
  try {
    const lines = await mirrorParts(effect, root, save);
    return lines.ok ? ok({ changed: lines.value.length > 0, stdout_lines: lines.value }) : lines;
  } catch (error) {
    return refusal(`Cannot write "${root}" on the controller: ${messageOf(error)}`);
  }
}

/** A host must not write elsewhere on the controller, by ".." or through a link that it has sent before. */
function escapingPart(parts: readonly RemotePart[]): RemotePart | undefined {
  const types = new Map<string, RemotePart['is']>();
  return parts.find((part) => {
    const path = part.path === '' ? '.' : part.path;
    const isPlain = part.path === '' || (pathIn('.', path) === path && !path.endsWith('/'));
    const isInside =
      isPlain && !types.has(path) && (part.path === '' || types.get(posix.dirname(path)) === 'directory');
    types.set(path, part.is);
    return !isInside;
  });
}

async function mirrorParts(effect: MirrorHere, root: string, save: Save): Promise<Result<readonly string[], Failure>> {
  const changed = new Set<string>();
  const copied: { readonly part: RemotePart; readonly before: Stats | undefined }[] = [];
  for (const part of effect.parts) {
    const path = join(root, part.path);
    const isTop = part.path === '' && part.is === 'directory';
    // Only `dest` itself may be a link to a directory, as with rsync: any other link may have come from the host.
    const isDest = isTop && effect.name === undefined;
    const before = await look(path, isDest ? stat : lstat);
    const isLeftOut =
      before === undefined ? effect.only === 'existing' && !isTop : effect.only === 'new' && part.is !== 'directory';
    if (isLeftOut) continue;
    if (before?.isDirectory() === true && part.is !== 'directory' && effect.remove === undefined)
      return refusal(`Cannot write "${path}": it is a directory; "delete: true" replaces it`);
    if (isDest && before?.isDirectory() === false)
      return refusal(`Cannot copy a folder to "${path}": it is not a directory`);
    copied.push({ part, before });
    if (await isSame(part, path, before)) continue;
    changed.add(path);
    const written = effect.isDry ? ok({}) : await write(effect, part, path, before, save);
    if (!written.ok) return written;
  }
  for (const path of await sparePaths(effect, root)) {
    changed.add(`deleting ${path}`);
    if (!effect.isDry) await rm(path, { recursive: true, force: true });
  }
  const ids = once(() => ({ users: accountIds('users'), groups: accountIds('groups') }));
  // Directories come last, since writing in them changes their time and needs their permissions.
  for (const { part, before } of copied.reverse()) {
    const path = join(root, part.path);
    const mode = effect.keepsModes ? part.mode : before === undefined ? part.mode & 0o755 : before.mode & 0o7777;
    const steps = await corrections({ ...part, mode }, path, ids);
    if (steps.length > 0) changed.add(path);
    if (!effect.isDry) for (const step of steps) await step();
  }
  return ok([...changed]);
}

async function isSame({ is }: RemotePart, path: string, found: Stats | undefined): Promise<boolean> {
  if (found === undefined) return false;
  if (is === 'directory') return found.isDirectory();
  if ('target' in is) return found.isSymbolicLink() && (await readlink(path)) === is.target;
  return found.isFile() && (await sha256Of(path)) === is.sha256;
}

async function write(
  { src }: MirrorHere,
  { is, path: relative }: RemotePart,
  path: string,
  before: Stats | undefined,
  save: Save,
): Promise<Result<unknown, Failure>> {
  const isFile = is !== 'directory' && 'sha256' in is;
  // A file replaces another in one step.
  if (before !== undefined && !(isFile && before.isFile())) await rm(path, { recursive: true });
  await mkdir(is === 'directory' ? path : dirname(path), { recursive: true });
  if (is === 'directory') return ok({});
  if ('target' in is) return ok(await symlink(is.target, path));
  const large = is.isLarge ? ({ isLarge: true } as const) : {};
  const remotePath = posix.join(src, relative);
  return save({ kind: 'save-file', remotePath, localPath: path, sha256: is.sha256, ...large });
}

type Ids = () => Readonly<Record<'users' | 'groups', ReadonlyMap<string, number>>>;

/** Returns the steps that give a path its owner, permission bits and time. Only root can give files to others. */
async function corrections(part: RemotePart, path: string, ids: Ids): Promise<readonly (() => Promise<void>)[]> {
  const isLink = part.is !== 'directory' && 'target' in part.is;
  const found = await look(path, isLink ? lstat : stat);
  if (found === undefined) return [];
  const { owner, group, mode, mtime } = part;
  const isRoot = process.getuid?.() === 0;
  const uid = owner === undefined || !isRoot ? found.uid : (ids().users.get(owner.name) ?? owner.id);
  const gid = group === undefined || !isRoot ? found.gid : (ids().groups.get(group.name) ?? group.id);
  const owned = uid === found.uid && gid === found.gid ? [] : [() => lchown(path, uid, gid)];
  if (isLink) return owned;
  return [
    ...owned,
    ...(owned.length === 0 && (found.mode & 0o7777) === mode ? [] : [() => chmod(path, mode)]),
    ...(mtime === undefined || Math.floor(found.mtimeMs / 1000) === mtime
      ? []
      : [() => utimes(path, found.atime, mtime)]),
  ];
}

/** Returns what lies on the controller and not on the host. What the rules leave out stays, and the directories above it. */
async function sparePaths({ parts, remove }: MirrorHere, root: string): Promise<readonly string[]> {
  if (remove === undefined || parts[0]?.is !== 'directory') return [];
  const wanted = new Set(parts.map(({ path }) => path));
  const isLeftOut = leftOutBy(remove);
  const spare: string[] = [];
  /** Returns true if something below the folder stays. */
  const visit = async (folder: string): Promise<boolean> => {
    let holds = false;
    for (const entry of await readdir(join(root, folder), { withFileTypes: true }).catch(() => [])) {
      const path = posix.join(folder, entry.name);
      const stays =
        isLeftOut(path, entry.isDirectory()) || (entry.isDirectory() && (await visit(path))) || wanted.has(path);
      if (!stays) spare.push(join(root, path));
      holds ||= stays;
    }
    return holds;
  };
  await visit('');
  return spare;
}
