import { plainAddress } from '../../core/address.ts';
import type {
  HostnameQuery,
  KernelModuleQuery,
  MountsQuery,
  PortQuery,
  SwapQuery,
  SysctlQuery,
} from '../observation.ts';
import { unescapedPath } from '../path.ts';
import { textOf } from '../../core/bytes.ts';
import { quote, quoteAll, quotePath } from '../quote.ts';
import { type Part, asking, single, together, utf8, type Answer, failed } from './part.ts';
import { filledLines } from './sections.ts';

/**
 * Questions to the kernel. Files in /proc are read by shell builtins where possible, because the output of a failed
 * program would look like an empty file.
 */

/** Lists the mounts. With `at`, the resolved path follows the table after a NUL. */
export function observeMounts(query: MountsQuery): Part {
  const place =
    query.at === undefined
      ? ''
      : `\np=${quotePath(query.at)}; printf '\\0'; if [ -e "$p" ]; then exec readlink -f -- "$p"; else printf '%s\\n' "$p"; fi`;
  return single(query, asking(`cat /proc/mounts || exit${place}`), (done) => {
    const [table = '', at = ''] = textOf(done.stdout).split('\0');
    const rows = filledLines(table).map((line) => line.split(' ').map(unescapedPath));
    // In fstab, the mount point of swap is "none".
    const isPlace = query.at === undefined || /^[/~.][^\n]*\n$/.test(at) || at === `${query.at}\n`;
    if (done.code !== 0 || !isPlace || rows.length === 0 || rows.some((row) => row.length !== 6))
      return failed(query, 'The host did not list its mounts', done);
    return {
      observation: query,
      fact: {
        mounts: rows.map(([source = '', target = '', type = '', options = '']) => ({ source, target, type, options })),
        ...(query.at === undefined ? {} : { place: at.slice(0, -1) }),
      },
    };
  });
}

/** Kernels built without swap do not have /proc/swaps. */
export function observeSwap(query: SwapQuery): Part {
  return single(query, asking('[ -e /proc/swaps ] || { echo Filename; exit 0; }; exec cat /proc/swaps'), (done) => {
    const [head = '', ...lines] = filledLines(utf8(done.stdout));
    const rows = lines.map((line) => line.trim().split(/\s+/));
    if (done.code !== 0 || !head.startsWith('Filename') || rows.some((row) => row.length < 4))
      return failed(query, 'The host did not list its swap', done);
    const active = rows.map(([device = '', type = '', kib = '0']) => ({
      device: unescapedPath(device),
      type,
      kib: Number(kib),
    }));
    return { observation: query, fact: { active } };
  });
}

/**
 * Returns the file of a sysctl key. If the first separator of the name is a dot, dots separate the parts and a slash
 * stands for a dot, as in `net.ipv4.conf.eth0/100.rp_filter`; otherwise the other way round.
 */
function sysctlPath(name: string): string {
  const byDots = name.search(/[./]/) !== -1 && name.charAt(name.search(/[./]/)) === '.';
  const path = byDots ? name.replace(/[./]/g, (char) => (char === '.' ? '/' : '.')) : name;
  return `/proc/sys/${path}`;
}

/**
 * Reads all keys with one grep, which prints the file name on each line and reads each file in one go, as /proc
 * requires. The first line has one letter per key: `r` is readable, `w` is write-only (vm.drop_caches), `a` is absent,
 * `d` is denied.
 */
export function observeSysctls(queries: readonly SysctlQuery[]): Part {
  const paths = queries.map((query) => sysctlPath(query.name));
  const script = `s=; set -- ${quoteAll(paths)}
for p do if [ ! -f "$p" ]; then s=\${s}a; elif [ -r "$p" ]; then s=\${s}r; elif [ -w "$p" ]; then s=\${s}w; else s=\${s}d; fi; done
printf '%s\\n' "$s"
exec grep '' /dev/null "$@"`;
  return together(queries, asking(script), (done) => {
    const [states = '', ...lines] = utf8(done.stdout).split('\n');
    const complaints = utf8(done.stderr);
    return queries.map((observation, index): Answer => {
      const path = paths[index] ?? '';
      const state = states.charAt(index);
      if (state === 'a' || state === 'w') return { observation, fact: {} };
      const own = lines.filter((line) => line.startsWith(`${path}:`)).map((line) => line.slice(path.length + 1));
      if (own.length > 0) return { observation, fact: { value: own.join(' ').trim().replace(/\s+/g, ' ') } };
      // The kernel has no value for the key, such as an IPv6 secret that was never set. grep then reports an error
      // for the file.
      if (state === 'r' && complaints.includes(`grep: ${path}: `)) return { observation, fact: {} };
      // An empty file has no lines. grep exits with 1 if no file has any.
      if (
        state === 'r' &&
        complaints === '' &&
        done.code < 2 &&
        lines.every((line) => line === '' || line.startsWith('/proc/sys/'))
      )
        return { observation, fact: { value: '' } };
      return failed(observation, `Cannot read "${observation.name}" on the host`, done);
    });
  });
}

/**
 * Detects loaded and built-in modules. Only loaded modules have an `initstate`. modules.builtin lists each module by
 * its file name, with `-` or `_` as in the source
 * (https://www.kernel.org/doc/html/latest/kbuild/kbuild.html#modules-builtin).
 */
export function observeKernelModules(queries: readonly KernelModuleQuery[]): Part {
  const names = queries.map((query) => query.name.replaceAll('-', '_'));
  const script = `r=
for m in ${quoteAll(names)}; do
if [ -e "/sys/module/$m/initstate" ]; then echo loaded
elif [ -d "/sys/module/$m" ]; then echo builtin
else if [ ! "$r" ]; then b=; read -r r </proc/sys/kernel/osrelease
for d in /lib/modules /usr/lib/modules; do if [ ! "$b" ] && [ -e "$d/$r/modules.builtin" ]; then b=$(tr - _ <"$d/$r/modules.builtin") || b=failed; fi; done; fi
case $b in ''|kernel/*) ;; *) echo unknown; continue;; esac
case "$b
" in */"$m".ko"
"*) echo builtin;; *) echo absent;; esac
fi; done`;
  return together(queries, asking(script), (done) => {
    const states = utf8(done.stdout).split('\n');
    return queries.map((observation, index): Answer => {
      const state = states[index] ?? '';
      if (!['loaded', 'builtin', 'absent'].includes(state))
        return failed(
          observation,
          `Cannot determine whether the host has the kernel module "${observation.name}"`,
          done,
        );
      return { observation, fact: { loaded: state === 'loaded', builtin: state === 'builtin' } };
    });
  });
}

/** Reads both host names without starting a process: the kernel's on the first line, then /etc/hostname. */
export function observeHostname(query: HostnameQuery): Part {
  const script = `read -r n </proc/sys/kernel/hostname && printf '%s\\n' "$n" || exit
[ ! -e /etc/hostname ] || while read -r n || [ "$n" ]; do printf '%s\\n' "$n"; done </etc/hostname`;
  return single(query, asking(script), (done) => {
    const [current = '', ...file] = utf8(done.stdout).split('\n');
    if (done.code !== 0 || current === '') return failed(query, 'Cannot read the hostname', done);
    const fixed = file.map((line) => line.trim()).find((line) => line !== '' && !line.startsWith('#'));
    return { observation: query, fact: { current, static: fixed ?? '' } };
  });
}

/**
 * Lists the listeners. State 0A is LISTEN. The table headings are printed too and prove that the tables were read: tcp6
 * is missing if IPv6 is off, and grep then exits with 2 although it printed the rest.
 */
export function observePorts(queries: readonly PortQuery[]): Part {
  const script = `set -- /proc/net/tcp; [ ! -e /proc/net/tcp6 ] || set -- "$@" /proc/net/tcp6
echo $#; exec grep -h -e ${quote(' 0A ')} -e local_address "$@"`;
  return together(queries, asking(script), (done) => {
    const [count = '', ...lines] = utf8(done.stdout).split('\n');
    const heads = lines.filter((line) => line.includes('local_address'));
    if (done.code !== 0 || heads.length !== Number(count))
      return queries.map((one) => failed(one, `Cannot determine which process listens on port ${one.port}`, done));
    const sockets = lines
      .map((line) => /^\s*\d+: ([0-9A-F]+):([0-9A-F]{4}) \S+ 0A /.exec(line))
      .filter((found) => found !== null)
      .map(([, address = '', port = '']) => ({ address: addressOf(address), port: Number.parseInt(port, 16) }));
    return queries.map((observation) => ({
      observation,
      fact: {
        listeners: sockets.filter((socket) => socket.port === observation.port).map((socket) => socket.address),
      },
    }));
  });
}

/**
 * Decodes an address. The kernel prints 32-bit words in the host's byte order, which is little-endian on all common
 * Linux servers except s390x.
 */
function addressOf(hex: string): string {
  const bytes = Buffer.from(hex, 'hex');
  for (let at = 0; at + 4 <= bytes.length; at += 4) bytes.subarray(at, at + 4).reverse();
  if (bytes.length === 4) return [...bytes].join('.');
  if (bytes.subarray(0, 12).equals(mappedPrefix)) return [...bytes.subarray(12)].join('.');
  const words = Array.from({ length: 8 }, (_, index) => bytes.readUInt16BE(index * 2).toString(16));
  return plainAddress(words.join(':'));
}

const mappedPrefix = Buffer.from('00000000000000000000ffff', 'hex');
