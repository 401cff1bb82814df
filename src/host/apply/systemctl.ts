import type { Reboot, Systemctl } from '../change.ts';
import { quote } from '../quote.ts';

export function systemctl(change: Systemctl): string {
  const scope = change.scope === 'system' ? '' : ` --${change.scope}`;
  const block = change.noBlock === true ? ' --no-block' : '';
  const force = change.force === true ? ' --force' : '';
  const unit = change.unit === undefined ? '' : ` -- ${quote(change.unit)}`;
  const runtime = change.runtime === true ? ' --runtime' : '';
  const command = `systemctl${scope}${block}${force}${runtime} ${change.verb}${unit}`;
  if (change.mayBeDone !== true) return `exec ${command}\n`;
  return `o=$(${command} 2>&1) || { c=$?; printf '%s\\n' "$o" >&2; exit $c; }
printf '%s\\n' "$o" >&2
case $o in *symlink*|*Removed*) ;; *) say noop;; esac
`;
}

/**
 * Prints the boot id and reboots after a delay, so that the answer can be sent first. The engine waits for the host to
 * come back.
 */
export function reboot(change: Reboot): string {
  const delay = Math.max(1, Math.ceil(change.preDelayMs / 1000));
  return `cat /proc/sys/kernel/random/boot_id || exit
( trap '' HUP; sleep ${delay}; exec /bin/sh -c ${quote(change.command)} ) >/dev/null 2>&1 </dev/null &
`;
}
