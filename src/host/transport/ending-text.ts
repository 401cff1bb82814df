import { quote } from '../quote.ts';

/**
 * Shell functions that end process groups: with SIGTERM, and with SIGKILL after two seconds. Run them in a separate
 * shell of the same user.
 */
const endGroups = `hlb_alive() { for hlb_g; do kill -0 "-$hlb_g" 2>/dev/null && return; done; return 1; }
hlb_all() { hlb_s=$1; shift; for hlb_g; do kill "-$hlb_s" "-$hlb_g" 2>/dev/null; done; }
hlb_end() { hlb_all TERM "$@"; hlb_n=0
while hlb_alive "$@"; do
[ "$hlb_n" -lt 20 ] || hlb_all KILL "$@"
[ "$hlb_n" -lt 40 ] || break
hlb_n=$((hlb_n + 1)); sleep 0.1 2>/dev/null || sleep 1
done; }
`;

/**
 * Ends one step that exceeded its time limit. The step's shell continues; the file `overFile` shows it that the step
 * did not end by itself.
 */
export function endStepText(group: number, overFile: string): string {
  return `${endGroups}: >${quote(overFile)}; hlb_end ${group}\n`;
}

/**
 * Ends a whole shell with its current step. Removing the shell's note keeps it from starting further steps meanwhile.
 * If there is no note, the shell must be the first of the groups.
 */
export function endShellText(groups: readonly number[], note: string | undefined, jobFile: string | undefined): string {
  const forget = note === undefined ? '' : `rm -f ${quote(note)}; `;
  // A detached step may have started before its process group was reported.
  const job = jobFile === undefined ? '' : `read -r hlb_p hlb_x 2>/dev/null <${quote(jobFile)}; `;
  return `${endGroups}hlb_p=; ${forget}${job}hlb_end ${groups.join(' ')} $hlb_p\n`;
}

/** Makes a shell skip its steps from the next stop point on. `directory` is that of its state, if it has one. */
export function stopText(directory: string | undefined, key: string): string {
  return `set -C; : >${quote(`${directory ?? '/tmp'}/over.${key}.stop`)}\n`;
}
