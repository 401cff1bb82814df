import type { MakeDirectory, MakeLink, Remove, Rename, SetAttributes, Touch } from '../change.ts';
import { normalPath, parentOf, rooted } from '../path.ts';
import { quote, quotePath } from '../quote.ts';
import { withSetId } from '../symbolic-mode.ts';
import { octalMode, ownership } from './script.ts';

/** Creates a directory and its missing parents, parents first, in one process. */
export function makeDirectory(change: MakeDirectory): string {
  const path = normalPath(change.path);
  const parents = change.parents ? withParents(path).slice(0, -1) : [];
  const place = change.follow === true ? '"$q"' : quotePath(path);
  const followed = `q=${quotePath(path)}
[ ! -L "$q" ] || [ -e "$q" ] || q=$(readlink -f -- "$q") || fail "The link \\"$q\\" leads to no place for a directory"
`;
  const mode = change.mode === undefined ? '' : `-m ${octalMode(change.mode)} `;
  const owner = ownership(change);
  // The mkdir of the coreutils in Rust ignores the set-group-id bit of -m: it neither sets it, nor clears an inherited one.
  const unlessRight = (change.mode ?? 0) > 0o777 ? '' : '[ $n -gt 0 ] && [ ! -g "$1" ] || ';
  return `${change.follow === true ? followed : ''}set --
for p in ${[...parents.map(quotePath), place].join(' ')}; do [ -d "$p" ] || set -- "$@" "$p"; done
n=$#; [ $n -gt 0 ] || set -- ${quotePath(path)}
[ $n = 0 ] || mkdir ${mode}-- "$@" || exit
${owner === undefined ? '' : `chown -- ${owner} "$@" || exit\n`}${
  change.mode === undefined ? '' : `${unlessRight}chmod ${octalMode(change.mode)} -- "$@" || exit\n`
}`;
}

export function withParents(path: string): readonly string[] {
  const parent = parentOf(path);
  return parent === '/' || parent === '.' || /^~[^/]*$/.test(parent) ? [path] : [...withParents(parent), path];
}

/** Sets the owner first, because chown clears the set-user-id bit. */
export function setAttributes(change: SetAttributes): string {
  const owner = ownership(change);
  const symbolic = change.symbolicMode === undefined ? undefined : quote(withSetId(change.symbolicMode));
  const bits = symbolic ?? (change.mode === undefined ? undefined : octalMode(change.mode));
  const noFollow = change.follow ? '' : '-h ';
  // The recursion follows no links. With `follow`, `/.` starts it in the target of the link.
  const recursion = !change.recursive
    ? ''
    : change.follow
      ? 'if [ -d "$p" ]; then p=$p/. r=-R; fi\n'
      : 'if [ -d "$p" ] && [ ! -L "$p" ]; then r=-R; fi\n';
  return `p=${quotePath(slashed(change.path))} r=
[ -e "$p" ] || [ -L "$p" ] || fail "\\"$p\\" does not exist"
${recursion}${owner === undefined ? '' : `chown ${noFollow}$r -- ${owner} "$p" || exit\n`}${
  bits === undefined ? '' : `${change.follow ? '' : '[ -L "$p" ] || '}chmod $r -- ${bits} "$p" || exit\n`
}`;
}

/** Replaces an existing file or link with one rename, and a directory only if it is empty. */
export function makeLink(change: MakeLink): string {
  const make = change.hard ? `ln -- ${quotePath(change.target)}` : `ln -s -- ${quote(change.target)}`;
  const dressed = linkAttributes(change);
  const replace = change.force
    ? `[ -L "$p" ] || [ ! -d "$p" ] || rmdir -- "$p" || exit
[ ! -d "$p" ] || rm -f -- "$p" || exit
t=\${p%/*}/.hlb-link-$$; rm -f -- "$t"
${make} "$t"${dressed('"$t"')} && mv -f -- "$t" "$p" || drop`
    : 'fail "Cannot make the link \\"$p\\": something already exists"';
  return `p=${quotePath(slashed(change.path))}
if [ -e "$p" ] || [ -L "$p" ]; then
${replace}
else ${make} "$p"${dressed('"$p"')}; fi
`;
}

/** A symbolic link has no mode of its own. */
function linkAttributes(change: MakeLink): (word: string) => string {
  const owner = ownership(change);
  const mode = change.hard ? change.mode : undefined;
  return (word) =>
    (owner === undefined ? '' : ` && chown -h -- ${owner} ${word}`) +
    (mode === undefined ? '' : ` && chmod ${octalMode(mode)} -- ${word}`);
}

export function remove(change: Remove): string {
  if (['/', '.', '..', '~'].includes(normalPath(change.path))) {
    return `fail ${quote(`Refused to remove "${change.path}"`)}\n`;
  }
  return `p=${quotePath(slashed(change.path))}
[ -e "$p" ] || [ -L "$p" ] || { say noop; exit 0; }
${change.recursive ? 'rm -rf' : 'if [ -d "$p" ] && [ ! -L "$p" ]; then rmdir -- "$p"; exit; fi\nrm -f'} -- "$p"
`;
}

export function rename(change: Rename): string {
  return `p=${quotePath(slashed(change.to))}
[ ! -d "$p" ] || fail "Cannot rename to \\"$p\\": it is a directory"
mv -f -- ${quotePath(slashed(change.from))} "$p"
`;
}

/** Sets each time separately, in UTC, in the only format that every version of touch accepts. */
export function touch(change: Touch): string {
  const both = change.mtime === change.atime;
  const set = (flag: string, time: Touch['mtime']): string => {
    if (time === 'preserve') return '';
    const stamp = time === 'now' ? '' : `-t ${stampOf(time)} `;
    return `TZ=UTC0 touch ${flag}${stamp}-- "$p" || exit\n`;
  };
  const owner = ownership(change);
  return `p=${quotePath(slashed(change.path))}
[ -e "$p" ] || printf '' >>"$p" || exit
${both ? set('', change.mtime) : set('-m ', change.mtime) + set('-a ', change.atime)}${
  owner === undefined ? '' : `chown -- ${owner} "$p" || exit\n`
}${change.mode === undefined ? '' : `chmod ${octalMode(change.mode)} -- "$p" || exit\n`}`;
}

function stampOf(seconds: number): string {
  const [date = '', time = ''] = new Date(Math.floor(seconds) * 1000).toISOString().split('T');
  return `${date.replaceAll('-', '')}${time.slice(0, 5).replace(':', '')}.${time.slice(6, 8)}`;
}

/** Adds a slash, so that the script finds the parent and no tool reads the path as an option. */
export function slashed(path: string): string {
  return rooted(normalPath(path));
}
