import { withParents } from '../apply/paths.ts';
import { file, identity } from '../ask.ts';
import type { Attributes, Content, MakeDirectory, MakeLink, SetAttributes, Touch, WriteFile } from '../change.ts';
import { hashOf } from '../content.ts';
import { type Facts, factOf, isAnswered } from '../facts.ts';
import type { FileFact, FileQuery, HashName } from '../observation.ts';
import { normalPath, parentOf } from '../path.ts';
import { bytesOf } from '../../core/bytes.ts';
import { applySymbolic, readsUmask } from '../symbolic-mode.ts';
import {
  type Absent,
  type Dress,
  type Present,
  dressed,
  freshDress,
  mayDress,
  predicted,
  redressed,
} from './attributes.ts';

/**
 * Predicts one file fact after a change; undefined if it cannot be predicted. If the change would fail, the prediction
 * may be arbitrary, because later changes are not applied.
 */
export type FileRule = (query: FileQuery, old: FileFact) => FileFact | undefined;

export interface PathEffect {
  readonly path: string;
  /** Applies to the path itself. */
  readonly same: FileRule;
  /** Applies to everything below the path. */
  readonly below: FileRule;
  /** Set if an entry may appear or disappear, which affects globs and listings. */
  readonly relists: boolean;
}

const unchanged: FileRule = (_, old) => old;
const unknown: FileRule = () => undefined;
const asParent = ({ mode, gid, group }: Dress) => ({ mode, gid, group });

export function writeFileEffect(facts: Facts, change: WriteFile): PathEffect {
  const known = plainFact(facts, change.path);
  return {
    path: change.path,
    relists: known?.exists !== true,
    below: known === undefined || (known.exists && known.type !== 'file') ? unknown : unchanged,
    same: (query, old) => {
      if (query.exact === true || (!old.exists && old.parentMissing)) return undefined;
      if (old.exists && old.type === 'link') return change.follow ? old : undefined;
      if (old.exists && old.type !== 'file') return undefined;
      const base = old.exists ? old : freshDress(facts, old, 0o666);
      if (base === undefined || !mayDress(facts, base)) return undefined;
      const dress = dressed(facts, base, change);
      const content = contentFacts(query, change.content);
      return dress === undefined || content === undefined ? undefined : predicted('file', dress, content.size, content);
    },
  };
}

/** Returns the facts of a content. For large contents only the sha256 is available. */
function contentFacts(query: FileQuery, content: Content): Pick<Present, 'size' | 'hashes' | 'content'> | undefined {
  if (content.kind === 'handle') {
    const isEnough = query.hashes.every((hash) => hash === 'sha256') && query.contentLimit < content.size;
    const hashes = query.hashes.length === 0 ? {} : { sha256: content.sha256 };
    return isEnough ? { size: content.size, hashes } : undefined;
  }
  const { bytes } = content;
  const size = bytes.length;
  const hashes: Partial<Record<HashName, string>> = Object.fromEntries(
    query.hashes.map((hash) => [hash, hashOf(hash, bytes)]),
  );
  return { size, hashes, ...(query.contentLimit > 0 && size <= query.contentLimit ? { content: bytes } : {}) };
}

/** Returns the parents that may have to be created, then the path itself. */
export function directoriesOf(change: MakeDirectory): readonly string[] {
  const path = normalPath(change.path);
  return change.parents ? withParents(path) : [path];
}

/** Predicts the effect on one of the directories of `directoriesOf`. */
export function directoryEffect(facts: Facts, change: MakeDirectory, path: string): PathEffect {
  const own = plainFact(facts, path);
  const isLast = path === normalPath(change.path);
  const same: FileRule = (query, old) => {
    if (!old.exists) {
      const dress = query.exact === true ? undefined : newDirectory(facts, change, old);
      return dress === undefined ? undefined : predicted('directory', dress, 0);
    }
    if (old.type === 'link') return old;
    if (old.type !== 'directory') return undefined;
    if (!isLast || (change.mode ?? change.owner ?? change.group) === undefined) return old;
    const dress = query.exact === true || !mayDress(facts, old) ? undefined : dressed(facts, old, change);
    return dress === undefined ? undefined : redressed(old, dress);
  };
  const heirs = heirsOf(facts, change, same);
  return {
    path,
    relists: own?.exists !== true,
    same,
    below: (query, old) => {
      if (own?.exists === true) return isLast ? heirs(query, old) : old;
      if (old.exists || !old.parentMissing) return old;
      const isChild = parentOf(normalPath(query.path)) === path;
      const dress = newDirectory(facts, change, own ?? old);
      const inherited = dress === undefined ? undefined : asParent(dress);
      // For deeper paths it is unknown whether this directory already existed, unless it was observed.
      const isCertain =
        own !== undefined || isChild || (inherited !== undefined && inheritsAlike(inherited, old.parent));
      return {
        exists: false,
        parentMissing: !isChild,
        ...(inherited === undefined || !isCertain ? {} : { parent: inherited }),
      };
    },
  };
}

/**
 * Returns the attributes of a new directory. If parents are created too, each level inherits from the one above, so the
 * result is known only if another level makes no difference.
 */
function newDirectory(facts: Facts, change: MakeDirectory, old: Absent): Dress | undefined {
  const first = oneDirectory(facts, change, old);
  if (first === undefined || !old.parentMissing) return first;
  const second = oneDirectory(facts, change, { ...old, parent: first });
  return second !== undefined && inheritsAlike(first, second) ? first : undefined;
}

function oneDirectory(facts: Facts, change: MakeDirectory, old: Absent): Dress | undefined {
  const fresh = freshDress(facts, old, 0o777);
  if (fresh === undefined) return undefined;
  const inherited = (old.parent?.mode ?? 0) & 0o2000;
  return dressed(facts, { ...fresh, mode: fresh.mode | inherited }, change);
}

function inheritsAlike(one: NonNullable<Absent['parent']>, other: Absent['parent']): boolean {
  return other !== undefined && one.gid === other.gid && ((one.mode ^ other.mode) & 0o2000) === 0;
}

/** Returns the fact of a path. Prefers an observation that does not follow links. */
function plainFact(facts: Facts, path: string): FileFact | undefined {
  const wanted = normalPath(path);
  let followed: FileFact | undefined;
  for (const known of facts.values()) {
    if (!isAnswered(known, 'file') || normalPath(known.observation.path) !== wanted) continue;
    if (!known.observation.follow) return known.fact;
    followed = known.fact;
  }
  return followed;
}

export function setAttributesEffect(facts: Facts, change: SetAttributes): PathEffect {
  const rule: FileRule = (query, old) => {
    if (!old.exists) return old;
    const isLink = old.type === 'link';
    if (isLink ? change.follow : old.place !== undefined && !change.follow) return old;
    if (query.exact === true) return undefined;
    const gives = change.owner !== undefined || change.group !== undefined;
    // chown clears the set-user-id and set-group-id bits of a file.
    if (gives && change.mode === undefined && old.type !== 'directory' && (old.mode & 0o6000) !== 0) return undefined;
    const { owner, group, symbolicMode: symbolic } = change;
    if (symbolic !== undefined && readsUmask(symbolic)) return undefined;
    const mode = symbolic === undefined ? change.mode : applySymbolic(symbolic, old.mode, old.type === 'directory');
    const wanted = { owner, group, mode: isLink ? undefined : mode };
    const dress = mayDress(facts, old) ? dressed(facts, old, wanted) : undefined;
    return dress === undefined ? undefined : redressed(old, dress);
  };
  const heirs = heirsOf(facts, change, rule);
  const below: FileRule = (query, old) => {
    if (!old.exists || !change.recursive) return heirs(query, old);
    // A link in the tree may get the attributes itself, whatever `follow` says.
    return old.type === 'link' && change.follow ? undefined : rule(query, old);
  };
  return { path: change.path, relists: false, same: rule, below };
}

/** Predicts the attributes that new entries of a directory inherit after this rule has changed the directory. */
function heirsOf(facts: Facts, change: Attributes & { readonly path: string }, rule: FileRule): FileRule {
  if ((change.mode ?? change.owner ?? change.group) === undefined) return unchanged;
  const path = normalPath(change.path);
  const own = plainFact(facts, path);
  const now = own === undefined ? undefined : rule(file(path), own);
  const directory = now?.exists === true && now.type === 'directory' ? now : undefined;
  return (query, old) => {
    if (old.exists) return old;
    const { parentMissing } = old;
    if (directory === undefined || parentMissing || parentOf(normalPath(query.path)) !== path) {
      return { exists: false, parentMissing };
    }
    return { exists: false, parentMissing, parent: asParent(directory) };
  };
}

export function makeLinkEffect(facts: Facts, change: MakeLink): PathEffect {
  return {
    path: change.path,
    relists: true,
    below: unknown,
    same: (query, old) => {
      const self = factOf(facts, identity());
      if (query.exact === true || query.follow || change.hard || self === undefined) return undefined;
      if (!old.exists && old.parentMissing) return undefined;
      const fresh = old.exists ? undefined : freshDress(facts, old, 0o777);
      const dress = fresh === undefined ? undefined : dressed(facts, fresh, { ...change, mode: 0o777 });
      if (dress === undefined) return undefined;
      return predicted('link', dress, bytesOf(change.target).length, { target: change.target });
    },
  };
}

/** The attributes that a new file would inherit are known only if the directory above was observed. */
export function removeEffect(facts: Facts, path: string): PathEffect {
  const above = plainFact(facts, parentOf(normalPath(path)));
  const parent = above?.exists === true && above.type === 'directory' ? { parent: asParent(above) } : {};
  return {
    path,
    relists: true,
    same: (_, old) => (old.exists ? { exists: false, parentMissing: false, ...parent } : old),
    below: () => ({ exists: false, parentMissing: true, ...parent }),
  };
}

export function touchEffect(facts: Facts, change: Touch): PathEffect {
  const known = plainFact(facts, change.path);
  const same: FileRule = (query, old) => {
    if (query.exact === true || (!old.exists && old.parentMissing)) return undefined;
    if (old.exists && old.type === 'link') return old;
    const base = old.exists ? old : freshDress(facts, old, 0o666);
    const dress = base === undefined || !mayDress(facts, base) ? undefined : dressed(facts, base, change);
    if (dress === undefined) return undefined;
    if (old.exists) {
      const loses = change.mode === undefined && (change.owner !== undefined || change.group !== undefined);
      return loses && (old.mode & 0o6000) !== 0 ? undefined : redressed(old, dress);
    }
    const empty = contentFacts(query, { kind: 'bytes', bytes: new Uint8Array(), sha256: '' });
    return empty === undefined ? undefined : predicted('file', dress, 0, empty);
  };
  return { path: change.path, relists: known?.exists !== true, below: heirsOf(facts, change, same), same };
}

/** Marks the path and everything below it as unknown. */
export function unknownEffect(path: string): PathEffect {
  return { path, relists: true, same: unknown, below: unknown };
}
