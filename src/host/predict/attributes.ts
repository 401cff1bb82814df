import { identity } from '../ask.ts';
import type { Attributes } from '../change.ts';
import { factOf, type Facts, isAnswered } from '../facts.ts';
import type { FileFact } from '../observation.ts';

export type Present = Extract<FileFact, { exists: true }>;
export type Absent = Extract<FileFact, { exists: false }>;
export type Dress = Pick<Present, 'mode' | 'uid' | 'gid' | 'owner' | 'group'>;
type Wanted = { readonly [Key in keyof Attributes]: Attributes[Key] | undefined };

/** Returns the default attributes of a new file or directory at this place; undefined if they cannot be determined. */
export function freshDress(facts: Facts, old: Absent, mode: number): Dress | undefined {
  const self = factOf(facts, identity());
  if (self === undefined || old.parent === undefined) return undefined;
  const inherits = (old.parent.mode & 0o2000) !== 0;
  return {
    mode: mode & ~self.umask,
    uid: self.uid,
    owner: self.owner,
    gid: inherits ? old.parent.gid : self.gid,
    group: inherits ? old.parent.group : self.group,
  };
}

/** Returns `base` with the attributes that a change sets; undefined if the id of a name is not known. */
export function dressed(facts: Facts, base: Dress, wanted: Wanted): Dress | undefined {
  const owner = wanted.owner === undefined ? { id: base.uid, name: base.owner } : account(facts, 'user', wanted.owner);
  const group = wanted.group === undefined ? { id: base.gid, name: base.group } : account(facts, 'group', wanted.group);
  if (owner === undefined || group === undefined) return undefined;
  return {
    mode: wanted.mode ?? base.mode,
    uid: owner.id,
    owner: owner.name,
    gid: group.id,
    group: group.name,
  };
}

/** Finds a user or group in the known facts. As in chown, a name takes precedence over a number. */
function account(facts: Facts, kind: 'user' | 'group', wanted: string): { id: number; name: string } | undefined {
  const accountOf = ({ uid, owner, gid, group }: Omit<Dress, 'mode'>) =>
    kind === 'user' ? { id: uid, name: owner } : { id: gid, name: group };
  const self = factOf(facts, identity());
  const seen = [...facts.values()].flatMap((known) => {
    if (isAnswered(known, 'file')) return known.fact.exists ? [accountOf(known.fact)] : [];
    if (known.observation.kind !== kind) return [];
    if (isAnswered(known, 'user') && known.fact.exists) return [{ id: known.fact.uid, name: known.observation.name }];
    if (isAnswered(known, 'group') && known.fact.exists) return [{ id: known.fact.gid, name: known.observation.name }];
    return [];
  });
  const all = [{ id: 0, name: 'root' }, ...(self === undefined ? [] : [accountOf(self)]), ...seen];
  return all.find((one) => one.name === wanted) ?? all.find((one) => String(one.id) === wanted);
}

/** Reports whether the user may change the attributes: only root may change owners and set any bit. */
export function mayDress(facts: Facts, base: Dress): boolean {
  const self = factOf(facts, identity());
  return self !== undefined && (self.uid === 0 || (self.uid === base.uid && self.gid === base.gid));
}

/** Returns a predicted fact. Values that cannot be predicted are 0, and `predicted` is set. */
export function predicted(type: Present['type'], dress: Dress, size: number, rest: Partial<Present> = {}): Present {
  return {
    exists: true,
    type,
    ...dress,
    size,
    mtime: 0,
    atime: 0,
    ctime: 0,
    inode: 0,
    device: 0,
    links: 0,
    hashes: {},
    ...rest,
    predicted: true,
  };
}

/** Returns the predicted fact of a file whose attributes or times change. */
export function redressed(old: Present, dress: Dress): Present {
  return predicted(old.type, dress, old.size, {
    hashes: old.hashes,
    ...(old.content === undefined ? {} : { content: old.content }),
    ...(old.target === undefined ? {} : { target: old.target }),
    ...(old.place === undefined ? {} : { place: old.place }),
  });
}
