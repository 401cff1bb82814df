import { readFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { tried } from '../../core/result.ts';
import type { Origin } from '../../modules/contract/need.ts';

export interface Owned {
  readonly mtimeMs: number;
  readonly uid: number;
  readonly gid: number;
}

/** Returns a function that reads the modification time and the owners of a file on the controller. */
export function originReader(): (info: Owned) => Origin {
  let names: { readonly users: ReadonlyMap<number, string>; readonly groups: ReadonlyMap<number, string> } | undefined;
  return ({ mtimeMs, uid, gid }) => {
    names ??= { users: new Map([...namesIn('/etc/passwd'), ...self()]), groups: new Map(namesIn('/etc/group')) };
    return {
      mtime: Math.floor(mtimeMs / 1000),
      uid,
      gid,
      owner: names.users.get(uid) ?? String(uid),
      group: names.groups.get(gid) ?? String(gid),
    };
  };
}

/** Returns the numbers of the controller's users or groups by their names. */
export function accountIds(of: 'users' | 'groups'): ReadonlyMap<string, number> {
  return new Map(namesIn(of === 'users' ? '/etc/passwd' : '/etc/group').map(([id, name]) => [name, id]));
}

/** Returns the user of this process, who may be missing in /etc/passwd if the account comes from a directory service. */
function self(): readonly (readonly [number, string])[] {
  const user = tried(() => userInfo());
  return user === undefined ? [] : [[user.uid, user.username]];
}

/** Reads the names and numbers of accounts. The first name of a number counts. */
function namesIn(path: string): readonly (readonly [number, string])[] {
  const lines = tried(() => readFileSync(path, 'utf8').split('\n').reverse()) ?? [];
  return lines.flatMap((line): [number, string][] => {
    const [name = '', , id = ''] = line.split(':');
    return /^\d+$/.test(id) ? [[Number(id), name]] : [];
  });
}
