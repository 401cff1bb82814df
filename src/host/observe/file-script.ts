import type { HashName } from '../observation.ts';
import { quickSumOf } from '../sum.ts';

/**
 * The parameters of the script behind file and directory observations. The script's positional parameters are the
 * paths. Regardless of their number, it starts one process each for stat, for each kind of hash and for all contents
 * together, and one for each symlink and each hash of a large file.
 *
 * The output, in this order:
 * - the umask;
 * - a line with one letter per path: `e` exists, `f` is a followed symlink, `b` is a broken symlink, `a` is absent, `p`
 *   has a parent that is absent or not a directory, `d` is below a directory that the user may not search;
 * - a line with one digit per path: `1` if it leads through a symlink, otherwise `0`;
 * - a line of `stat` for each `e`, for the nearest directory above each `a` and `p`, and for /proc/self (the identity
 *   of the shell), in that order, then one for each `f`; `-` if the file has disappeared;
 * - terminated by NUL: the targets of the symlinks, then an empty one; then the resolved paths of the followed
 *   symlinks, each with a line feed and the exit code of readlink before the NUL;
 * - for each kind of hash, the output of its tool, then `.`;
 * - the numbers of the files whose contents follow, then the contents, each after the host's boot id.
 *
 * `test -e` also fails if a file system does not answer (a stale NFS handle, a dead FUSE daemon). Therefore the script
 * opens each path that seems absent; the reason for a failure is on stderr, which contains nothing else.
 */
export interface FileScript {
  /** Symlinks are followed from this path on, counted from 1. */
  readonly followFrom: number;
  /** The numbers of the paths to hash, counted from 1; `all` for every path. */
  readonly hashes: Readonly<Partial<Record<HashName, readonly number[] | 'all'>>>;
  /** The maximum size in bytes of each requested content, by the number of its path. */
  readonly contents: ReadonlyMap<number, number>;
}

export const hashNames = ['md5', 'sha1', 'sha256', 'sha512'] as const satisfies readonly HashName[];

const statFormat = '%f %s %u %g %Y %X %Z %i %d %h %U:%G';

const survey = (followFrom: number): string => `umask
n=0 s= a= b= x= y= u=
for p do n=$((n+1)) q=$p
[ ${followFrom} -le $n ] || q=\${p%/*}
until [ -L "$q" ] && c=1; do case $q in */*) q=\${q%/*};; *) c=0; break;; esac; done; u=$u$c
if [ ${followFrom} -le $n ] && [ -L "$p" ] && [ -e "$p" ]; then s=\${s}f b="$b \\"\\\${$n}\\"" y="$y $n"
elif [ ${followFrom} -le $n ] && [ -L "$p" ]; then s=\${s}b
elif [ -e "$p" ] || { [ $n -lt ${followFrom} ] && [ -L "$p" ]; }; then s=\${s}e a="$a \\"\\\${$n}\\"" x="$x $n"
else q=\${p%/*}; c=a
while [ ! -d "$q/" ]; do c=p; case $q in */*) q=\${q%/*};; *) break;; esac; done
[ -x "$q/" ] || c=d
s=$s$c
[ $c = d ] || true <"$p"
if [ $c != d ]; then eval "q$n=\\$q" && a="$a \\"\\$q$n/.\\"" x="$x 0"; fi
fi
done
echo "$s"; echo "$u"
c() { c=$#; }
l='
'
m() { for i in $w; do eval "m$i=\\\${1%% *}"; z=\${1#* }; eval "z$i=\${z%% *}"; shift; done; }
${statting('', '$a /proc/self/.', '$x 0')}[ ! "$b" ] || {
${statting('-L', '$b', '$y')}}
`;

/**
 * Returns inline script text instead of a shell function, because its words refer to the script's own positional
 * parameters.
 */
function statting(option: string, words: string, numbers: string): string {
  return `w="${numbers}" e="${words}"
r=$(eval "exec stat ${option} -c '${statFormat}' -- $e" 2>/dev/null)
c $w; d=$c; set -f; IFS=$l; c $r; unset IFS; set +f
[ $c = $d ] || r=$(eval "for p in $e; do stat ${option} -c '${statFormat}' -- \\"\\$p\\" 2>/dev/null || echo -; done")
printf '%s\\n' "$r"
set -f; IFS=$l; r() { unset IFS; m "$@"; }; r $r; unset IFS; set +f
`;
}

const links = `a= v=0
for i in $x; do eval "t=\\$m$i"; case $t in a*) [ $i = 0 ] || a="$a \\"\\\${$i}\\"" v=$((v+1));; esac; done
if [ $v -gt 2 ] && case $(readlink --help 2>&1) in *-z*) ;; *) false;; esac; then eval "readlink -z -- $a" 2>/dev/null
elif [ $v -gt 0 ]; then eval "for p in $a; do readlink -n -- \\"\\$p\\" 2>/dev/null || printf ?; printf '\\\\0'; done"
fi
printf '\\0'
for i in $y; do eval "readlink -f -- \\"\\\${$i}\\"" ; printf '%s\\0' $?; done
`;

/** In bytes. Such a file is worth a process of its own. */
const largeFile = 8_000_000;

function hashing(name: HashName, numbers: readonly number[] | 'all'): string {
  const over = numbers === 'all' ? '$x $y' : numbers.join(' ');
  const hashAll = `[ ! "$a" ] || eval "${name}sum -- $a" 2>/dev/null`;
  return `a=
for i in ${over}; do eval "t=\\$m$i z=\\$z$i p=\\"\\\${$i}\\""; case $i$t in 0*) ;; "$i"8*)
if [ $z -gt ${largeFile} ] && z=$(${quickSumOf(name, '"$p"')}); then ${hashAll}; a=; printf '%s  %s\\n' "\${z%% *}" "$p"
else a="$a \\"\\\${$i}\\""; fi;; esac; done
${hashAll}
echo .
`;
}

function contents(limits: ReadonlyMap<number, number>): string {
  const words = [...limits].map(([number, limit]) => `${number}:${limit}`).join(' ');
  return `a= v=
for j in ${words}; do i=\${j%:*}; eval "t=\\$m$i z=\\$z$i p=\\"\\\${$i}\\""
case $t in 8*) [ "$z" -le \${j#*:} ] && [ -r "$p" ] && v="$v $i" a="$a /proc/sys/kernel/random/boot_id \\"\\\${$i}\\"";; esac; done
echo "$v"
[ ! "$a" ] || eval "cat -- $a" 2>/dev/null
`;
}

export function fileScript(of: FileScript): string {
  const hashed = hashNames.flatMap((name) => {
    const numbers = of.hashes[name];
    return numbers === undefined ? [] : [hashing(name, numbers)];
  });
  return `${survey(of.followFrom)}${links}${hashed.join('')}${of.contents.size > 0 ? contents(of.contents) : ''}`;
}
