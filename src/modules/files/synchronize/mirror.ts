import { posix } from 'node:path';
import { directory, file, group, identity, user } from '../../../host/ask.ts';
import type { Attributes, Change, Content } from '../../../host/change.ts';
import type { DirectoryQuery, FileFact, FileQuery, Observation } from '../../../host/observation.ts';
import { removePath } from '../../contract/change.ts';
import type { Seen } from '../../contract/define.ts';
import type { Origin, TreeInput } from '../../contract/need.ts';
import { leftOutBy, type TreeFilter } from '../../contract/tree-filter.ts';
import {
  type AttributeParams,
  differingAttributes,
  isEmpty,
  newAttributes,
  newDirectoryMode,
} from '../../lib/attributes.ts';
import { fileChange, setAttributes } from '../../lib/put-file.ts';
import { chmodded, type Mirroring } from './options.ts';

/** A part of the source and its place on the host. */
interface Part {
  readonly path: string;
  readonly mode: number;
  readonly origin: Origin;
  readonly is: 'directory' | { readonly content: Content } | { readonly target: string };
}

export interface MirrorSpec {
  readonly tree: TreeInput;
  /** The place of the folder, or of the single file, without a slash at its end. */
  readonly root: string;
  /** Copies what is in the folder into `root`; otherwise `root` bears the name of the folder. */
  readonly inside: boolean;
  readonly how: Mirroring;
  readonly filter: TreeFilter;
}

/** Lists the parts, each directory before its contents. */
function partsOf({ tree, root, inside, how }: MirrorSpec): readonly Part[] {
  const files = tree.files.map(
    ({ relative, mode, origin, content }): Part => ({
      path: tree.isDirectory ? posix.join(root, relative) : root,
      mode,
      origin,
      is: { content },
    }),
  );
  if (!tree.isDirectory) return files;
  const at = (relative: string): string => posix.join(root, relative);
  const all: readonly Part[] = [
    { path: root, mode: tree.mode, origin: tree.origin, is: 'directory' },
    ...tree.directories.map((one): Part => ({ ...one, path: at(one.path), is: 'directory' })),
    ...files,
    ...(how.links
      ? tree.links.map(
          ({ relative, target, origin }): Part => ({ path: at(relative), mode: 0o777, origin, is: { target } }),
        )
      : []),
  ];
  if (how.recursive) return all;
  return all.filter(({ path }) => path === root || (inside && posix.dirname(path) === root));
}

const isContent = (is: Part['is']): is is { readonly content: Content } => typeof is === 'object' && 'content' in is;

function partQuery({ path, is }: Part, { root, how }: MirrorSpec): FileQuery {
  return file(path, {
    // Only the folder itself may be a link to a directory, as with rsync.
    follow: is === 'directory' && path === root,
    hashes: isContent(is) ? ['sha256'] : [],
    exact: how.times && (is === 'directory' || isContent(is)),
  });
}

const listQuery = ({ root }: MirrorSpec): DirectoryQuery => directory(root);

/** Names of the controller count on the host, too; a number stands for an account that the host does not have. */
function accountsOf({ how }: MirrorSpec, parts: readonly Part[]): readonly Observation[] {
  const isName = (name: string): boolean => !/^\d*$/.test(name) && name !== 'root';
  const owners = how.owner
    ? how.chown.owner === undefined
      ? parts.map(({ origin }) => origin.owner)
      : [how.chown.owner]
    : [];
  const groups = how.group
    ? how.chown.group === undefined
      ? parts.map(({ origin }) => origin.group)
      : [how.chown.group]
    : [];
  return [...[...new Set(owners)].filter(isName).map(user), ...[...new Set(groups)].filter(isName).map(group)];
}

export function mirrorQueries(spec: MirrorSpec): readonly Observation[] {
  const parts = partsOf(spec);
  return [
    identity(),
    ...parts.map((part) => partQuery(part, spec)),
    ...(spec.how.delete && spec.tree.isDirectory ? [listQuery(spec)] : []),
    ...accountsOf(spec, parts),
  ];
}

/** Returns the attributes that a part must have. Only root can give files to others. */
function attributesOf(part: Part, fact: FileFact, { how }: MirrorSpec, seen: Seen): AttributeParams {
  const isDirectory = part.is === 'directory';
  const bits = chmodded(how, part.mode, isDirectory);
  const keeps = fact.exists && (fact.type === 'directory') === isDirectory && fact.type !== 'link';
  const mode = how.perms ? bits : keeps ? undefined : bits & newDirectoryMode(seen);
  const isRoot = seen(identity()).uid === 0;
  const { origin } = part;
  const known = (name: string, id: number, ask: typeof user | typeof group): string =>
    how.numericIds ? String(id) : name === 'root' || /^\d*$/.test(name) || seen(ask(name)).exists ? name : String(id);
  return {
    mode: mode === undefined ? undefined : { kind: 'octal', bits: mode },
    owner: isRoot && how.owner ? (how.chown.owner ?? known(origin.owner, origin.uid, user)) : undefined,
    group: isRoot && how.group ? (how.chown.group ?? known(origin.group, origin.gid, group)) : undefined,
  };
}

/** A part that is copied, with its changes. */
interface Copied {
  readonly part: Part;
  readonly changes: readonly Change[];
  /** True if the part is made or written, which also sets the time of the directory above it. */
  readonly isWritten: boolean;
  /** True if something of another type lies in its place and is removed. */
  readonly replaces: boolean;
}

/** Returns the changes that make the host's files like those of the controller, or the reason why it is impossible. */
export function mirrorChanges(spec: MirrorSpec, seen: Seen): readonly Change[] | string {
  const { how } = spec;
  const parts = partsOf(spec);
  const unknown = [
    how.owner && how.chown.owner !== undefined ? accountProblem('user', how.chown.owner, seen) : undefined,
    how.group && how.chown.group !== undefined ? accountProblem('group', how.chown.group, seen) : undefined,
  ].find((one) => one !== undefined);
  if (unknown !== undefined) return unknown;
  const copied: Copied[] = [];
  for (const part of parts) {
    const one = copyOf(part, spec, seen);
    if (typeof one === 'string') return one;
    if (one !== undefined) copied.push(one);
  }
  const replaced = copied.flatMap((one) => (one.replaces ? [one.part.path] : []));
  const removed = removedPaths(spec, parts, replaced, seen);
  const changes = [...copied.flatMap((one) => one.changes), ...removed.map((path) => removePath(path))];
  if (!how.times || !how.directoryTimes) return changes;
  const written = [...copied.flatMap((one) => (one.isWritten ? [one.part.path] : [])), ...removed];
  return [...changes, ...directoryTimes(copied, new Set(written.map((path) => posix.dirname(path))), spec, seen)];
}

/** Returns the copy of one part; undefined if the options skip it, or a string with the reason why it is impossible. */
function copyOf(part: Part, spec: MirrorSpec, seen: Seen): Copied | string | undefined {
  const { how, root } = spec;
  const found = seen(partQuery(part, spec));
  const isDirectory = part.is === 'directory';
  const isTop = isDirectory && part.path === root;
  if (found.exists ? how.newOnly && !isDirectory : how.existingOnly && !isTop) return undefined;
  const replaces = found.exists && (found.type === 'directory') !== isDirectory;
  if (replaces && found.type === 'directory' && !how.delete)
    return `Cannot write "${part.path}": it is a directory; "delete: true" replaces it`;
  if (replaces && isTop) return `Cannot copy a folder to "${part.path}": it is not a directory`;
  const fact: FileFact = replaces ? { exists: false, parentMissing: false } : found;
  const change = partChange(part, fact, spec, seen);
  if (typeof change === 'string') return change;
  const isOlder = change?.kind === 'write-file' || !fact.exists || fact.mtime !== part.origin.mtime;
  return {
    part,
    changes: [
      ...(replaces ? [removePath(part.path)] : []),
      ...(change === undefined ? [] : [change]),
      ...(isContent(part.is) && how.times && isOlder ? [timeOf(part)] : []),
    ],
    isWritten: change !== undefined && change.kind !== 'set-attributes',
    replaces,
  };
}

/** Sets the times of directories last, since each file that is written in them changes their time. */
function directoryTimes(
  copied: readonly Copied[],
  written: ReadonlySet<string>,
  spec: MirrorSpec,
  seen: Seen,
): readonly Change[] {
  return copied.flatMap(({ part }) => {
    if (part.is !== 'directory') return [];
    const fact = seen(partQuery(part, spec));
    return !fact.exists || fact.mtime !== part.origin.mtime || written.has(part.path) ? [timeOf(part)] : [];
  });
}

const timeOf = ({ path, origin }: Part): Change => ({ kind: 'touch', path, mtime: origin.mtime, atime: 'preserve' });

function accountProblem(kind: 'user' | 'group', name: string, seen: Seen): string | undefined {
  if (name === 'root' || /^\d+$/.test(name)) return undefined;
  const fact = kind === 'user' ? seen(user(name)) : seen(group(name));
  return fact.exists ? undefined : `There is no ${kind} "${name}" on this host, which --chown names`;
}

function partChange(part: Part, fact: FileFact, spec: MirrorSpec, seen: Seen): Change | string | undefined {
  const { path, is } = part;
  const attributes = attributesOf(part, fact, spec, seen);
  if (is === 'directory') {
    if (!fact.exists)
      return { kind: 'make-directory', path, parents: spec.how.makePath, ...newAttributes(attributes, 0, true) };
    return corrected(path, differingAttributes(attributes, fact), true);
  }
  if (isContent(is)) {
    const { content } = is;
    return fileChange(
      { path, content, attributes, backup: false, validate: undefined, follow: false, force: true },
      fact,
      seen,
    );
  }
  const { mode: _, ...owners } = attributes;
  const ofLink: AttributeParams = { ...owners, mode: undefined };
  if (fact.exists && fact.type === 'link' && fact.target === is.target)
    return corrected(path, differingAttributes(ofLink, fact), false);
  return { kind: 'make-link', path, target: is.target, hard: false, force: true, ...newAttributes(ofLink, 0, false) };
}

function corrected(path: string, differing: Attributes, follow: boolean): Change | undefined {
  return isEmpty(differing) ? undefined : setAttributes(path, differing, follow);
}

/**
 * Returns what lies on the host and not in the source. What the rules leave out stays, and so do the directories above it.
 */
function removedPaths(
  spec: MirrorSpec,
  parts: readonly Part[],
  replaced: readonly string[],
  seen: Seen,
): readonly string[] {
  const { how, tree, root, filter } = spec;
  if (!how.delete || !tree.isDirectory) return [];
  const isLeftOut = how.deleteLeftOut ? () => false : leftOutBy(filter);
  // Links that are not copied have their counterparts, too.
  const wanted = new Set([
    ...parts.map(({ path }) => path),
    ...tree.links.map(({ relative }) => posix.join(root, relative)),
  ]);
  const held = new Set<string>();
  const spare: string[] = [];
  for (const { path, file: found } of seen(listQuery(spec)).entries) {
    const full = posix.join(root, path);
    const above = ancestors(path).map((one) => posix.join(root, one));
    if (replaced.some((one) => above.includes(one)) || (!how.recursive && path.includes('/'))) continue;
    const isHeld = ancestors(path).some((one) => isLeftOut(one, true)) || isLeftOut(path, found.type === 'directory');
    if (isHeld) for (const one of above) held.add(one);
    else if (!wanted.has(full)) spare.push(full);
  }
  const removed = new Set(spare.filter((path) => !held.has(path)));
  return [...removed].filter((path) => !ancestors(path).some((one) => removed.has(one)));
}

/** Returns the directories above a path, the nearest last. */
function ancestors(path: string): readonly string[] {
  const parts = path.split('/');
  return parts.slice(1).map((_, index) => parts.slice(0, index + 1).join('/'));
}
