import { quote } from './quote.ts';

/** The unattended upgrades after a machine's first boot can take a quarter of an hour. */
export const longLockSeconds = 1200;

const locks =
  '/var/lib/dpkg/lock|/var/lib/apt/lists/lock|/var/cache/apt/archives/lock|/\\.rpm\\.lock|/rpmtransaction\\.lock';

/**
 * Defines `holder`, which prints the program that holds a lock of dpkg, apt, rpm or dnf, and fails if none does. The fifth
 * field of /proc/locks is the process. Its open files name the lock, since an overlay reports another device than stat.
 */
const holder = `holder() {
for h in $(awk '$2 == "POSIX" && $5 > 0 && !seen[$5]++ { print $5 }' /proc/locks 2>/dev/null); do
l=$(ls -l "/proc/$h/fd" 2>/dev/null | grep -oE ${quote(`[^ ]*(${locks})[^ ]*$`)} | head -n 1)
[ -z "$l" ] || { echo "$(cat "/proc/$h/comm") (process $h) holds $l"; return 0; }
done
return 1
}`;

/** Prints who holds a lock of the package manager, or nothing. */
export const holderScript = `${holder}\nholder || :`;

/**
 * Runs lines that set `c` to an exit code once the locks are free, and again if another program was faster. apt-get can wait
 * only for one of its three locks, and dpkg and apt-mark for none.
 */
export function afterLocks(lines: string, seconds: number): string {
  return `${holder}
waited=0
while :; do
while who=$(holder); do
[ $waited -lt ${seconds} ] || fail "The package manager is still locked after ${seconds} s: $who" 100
waited=$((waited + 1)); sleep 1
done
${lines}
[ $c != 0 ] && [ $waited -lt ${seconds} ] && who=$(holder) || break
waited=$((waited + 1))
done`;
}
