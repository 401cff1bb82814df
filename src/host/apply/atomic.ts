import type { Attributes } from '../change.ts';
import { ownExit } from '../exit-meaning.ts';
import { baseOf, normalPath } from '../path.ts';
import { bytesOf } from '../../core/bytes.ts';
import { quote, quotePath } from '../quote.ts';
import { slashed } from './paths.ts';
import { octalMode, ownership } from './script.ts';

export interface AtomicWrite extends Attributes {
  readonly path: string;
  readonly follow: boolean;
  readonly backup: boolean;
  readonly validate?: readonly string[];
  /** A script that writes the content to "$t" and fails with a reason on stderr. */
  readonly fill: string;
  /** Flushes the content to disk before the rename. */
  readonly flush: boolean;
}

/** Ends the change as a no-op, and leaves the old file as it is. */
export const keepOld = 'rm -f -- "$t"; say noop; exit 0';

/** Follows a `fill` whose content is known only on the host. */
export const unlessSame = `! cmp -s -- "$t" "$p" || { ${keepOld}; }`;

/**
 * Returns a script that replaces a file atomically: temporary file in the same directory, content, owner, mode,
 * validation, flush, rename. The temporary name starts with a dot, because kubelet reads every other file in its
 * manifest directory. Attributes that the change does not name stay those of the old file, as with Ansible's
 * atomic_move.
 */
export function atomicWrite(write: AtomicWrite): string {
  const path = normalPath(write.path);
  const lines = [
    `p=${quotePath(slashed(path))}`,
    ...(write.follow ? [following] : []),
    `d=\${p%/*}/ t=\${p%/*}/${quote(`.${shortened(baseOf(path))}.hlb-`)}$$`,
    `[ -d "$d" ] || fail "Cannot write \\"$p\\": \\"\${d%/}\\" is not a directory"`,
    `[ ! -d "$p" ]${write.follow ? '' : ' || [ -L "$p" ]'} || fail "Cannot write \\"$p\\": it is a directory"`,
    `[ ! -e "$t" ] && [ ! -L "$t" ] || rm -f -- "$t"`,
    `trap 'rm -f -- "$t" "$t~"; exit 143' HUP INT TERM`,
    ...creation(write),
    write.fill.trimEnd(),
    ...attributes(write),
    ...(write.validate === undefined ? [] : [validation(write.validate)]),
    ...(write.backup
      ? [
          'b=; if [ -f "$p" ]; then b=$p.$$.$(date +%Y-%m-%d@%H:%M:%S)~; cp -p -- "$p" "$b" || drop "Cannot keep a copy of \\"$p\\""; fi',
        ]
      : []),
    ...(write.flush ? ['sync -- "$t" 2>/dev/null || :'] : []),
    selinuxBefore,
    `${renaming(write)} || drop`,
    selinuxAfter,
    ...(write.backup ? ['[ ! "$b" ] || say backup "$b"'] : []),
  ];
  return `${lines.join('\n')}\n`;
}

function renaming({ follow, inPlace }: AtomicWrite): string {
  // Renaming over a mounted file fails with EBUSY.
  if (inPlace === true) return 'mv -fT -- "$t" "$p" 2>/dev/null || { cat -- "$t" >"$p" && rm -f -- "$t"; }';
  if (follow) return 'mv -f -- "$t" "$p"';
  // If the path is a link to a directory, mv would move the file into it. Old tools do not have -T.
  return 'if [ -d "$p" ]; then mv -fT -- "$t" "$p" 2>/dev/null || { rm -f -- "$p" && mv -f -- "$t" "$p"; }; else mv -f -- "$t" "$p"; fi';
}

/** Follows the links one by one, because GNU's `readlink -f` does not terminate if a link points below itself. */
const following = `n=0; while [ -L "$p" ]; do n=$((n+1)); [ $n -le 40 ] || fail "Cannot follow the link \\"$p\\""
l=$(readlink -- "$p" && echo .) || fail "Cannot follow the link \\"$p\\""; l=\${l%??}
case $l in /*) p=$l;; *) p=\${p%/*}/$l;; esac; done`;

/** Shortens a name: a file name may have at most 255 bytes. */
function shortened(name: string): string {
  const bytes = bytesOf(name);
  return bytes.length <= 200
    ? name
    : Buffer.from(bytes.subarray(0, 200))
        .toString('latin1')
        .replace(/[^\w.-]/g, '_');
}

/**
 * Creates the temporary file. The umask gives a new file its mode from the start. If the old file's owner, group or
 * mode must be kept and differ from those of a new file, `cp -p` copies them and the content is overwritten later.
 */
function creation(write: AtomicWrite): readonly string[] {
  const { mode, owner, group } = write;
  const keeps =
    mode === undefined
      ? '[ -f "$p" ]'
      : [
          ...(owner === undefined ? ['{ [ -O "$p" ] && [ -O "$t" ]; }'] : []),
          ...(group === undefined ? ['{ [ -G "$p" ] && [ -G "$t" ]; }'] : []),
        ].join(' && ');
  const keep = mode === undefined ? keeps : keeps === '' ? '' : `[ -f "$p" ] && ! { ${keeps}; }`;
  return [
    ...(mode === undefined ? [] : [`umask ${(0o577 & ~(mode & 0o666)).toString(8).padStart(4, '0')}`]),
    `set -C; printf '' >"$t" || fail "Cannot write into \\"\${d%/}\\""; set +C`,
    'k= m=',
    ...(keep === ''
      ? []
      : [
          `if ${keep}; then k=1; cp -p --attributes-only -- "$p" "$t" 2>/dev/null || cp -p -- "$p" "$t" || drop "Cannot keep the attributes of \\"$p\\""; { [ -w "$t" ] && [ ! -u "$p" ] && [ ! -g "$p" ]; } || { m=$(stat -L -c %a -- "$p"); [ -w "$t" ] || chmod u+w -- "$t"; }; fi`,
        ]),
  ];
}

function attributes(write: AtomicWrite): readonly string[] {
  const owner = ownership(write);
  const lines = owner === undefined ? [] : [`chown -- ${owner} "$t" || drop`];
  const { mode } = write;
  if (mode === undefined) return [...lines, '[ ! "$m" ] || chmod "$m" -- "$t" || drop'];
  const chmod = `chmod ${octalMode(mode)} -- "$t" || drop`;
  // The umask has already set the mode, with three exceptions that need chmod: bits that a umask cannot set, a missing
  // write permission for the owner (needed to write the content), and a directory's default ACL, which overrides the
  // umask and must not make a private file readable.
  const isMade = (mode & ~0o666) === 0 && (mode & 0o200) !== 0 && (mode & 0o004) !== 0;
  return [...lines, isMade ? `[ ! "$k" ] || ${chmod}` : chmod];
}

function validation(argv: readonly string[]): string {
  const words = argv.map(
    (word) =>
      word
        .split('%s')
        .map((part) => (part === '' ? '' : quote(part)))
        .join('"$t"') || "''",
  );
  return `( umask 022; ${words.join(' ')} ) </dev/null || { c=$?; say invalid $c; drop ${quote(`The new content was refused by ${argv.join(' ')}`)} ${ownExit.invalid}; }`;
}

/** An existing file keeps its SELinux context; a new file gets the default of the policy. */
const selinuxBefore =
  'z=; if [ -e /sys/fs/selinux/enforce ]; then if [ -f "$p" ]; then chcon --reference="$p" -- "$t"; else z=1; fi; fi 2>/dev/null';
const selinuxAfter = '[ ! "$z" ] || restorecon -- "$p" 2>/dev/null || :';
