import { quote } from './quote.ts';
import type { Step, StepResult } from './session.ts';

/**
 * The lock of a host is the file `lock.NUMBER` with the highest number in the state directory of the session's user. To take
 * the lock, a run creates the file with the next number, which only one run can do. It also deletes the notes of the previous
 * holder's shells (host/transport/shell-text.ts), which start no further step then. So the host itself stops a run that was
 * suspended and continues after it lost the lock; no clocks are compared.
 *
 * A detached step outlasts its run and that run's shell. The host stays locked until the step has ended.
 */

/** The holder of a lock, as the host stores it. */
export interface LockHolder {
  readonly run: string;
  /** The operator and their machine, such as `ann@laptop`. */
  readonly who: string;
  /** The start of the run, in milliseconds since the epoch, by the clock of its controller. */
  readonly since: number;
  /** The task that took or last confirmed the lock. */
  readonly task: string;
  /** Seconds since the lock was last confirmed. */
  readonly idle: number;
}

export type LockAnswer =
  | { readonly kind: 'held'; readonly number: number }
  /** The host cannot store state for this user, for example on a read-only file system. It has no locks. */
  | { readonly kind: 'none' }
  | { readonly kind: 'free' }
  /** `job` is set if the holder is gone and a detached step of it still runs. */
  | { readonly kind: 'busy'; readonly holder: LockHolder; readonly job?: string }
  /** The run had the lock, and another run has taken it since. */
  | { readonly kind: 'lost'; readonly holder: LockHolder };

/** An idle run loses its lock if it does not confirm it within this time. A run keeps its lock while a step is running. */
const idleSeconds = 300;
/** The time after a reboot in which the previous holder keeps its lock, since it may have started the reboot. */
const rebootSeconds = 120;
const busyCode = 79;

/** Runs `body` for each detached step of another run that has not ended, with its directory in `hlb_f`. */
const forForeignJobs = (body: string): string => `
for hlb_f in "$hlb_D"/job.*; do
[ -d "$hlb_f" ] && [ ! -s "$hlb_f/code" ] && [ ! -e "$hlb_f/abandoned" ] || continue
read -r hlb_jr 2>/dev/null <"$hlb_f/run" && [ "$hlb_jr" != "$hlb_I" ] || continue
read -r hlb_jp hlb_js hlb_jb 2>/dev/null <"$hlb_f/pid" && [ "$hlb_jb" = "$hlb_b" ] && hlb_kin "$hlb_jp" "$hlb_js" || continue
${body}
done`;

/**
 * Finds the lock. If a run has it, sets `hlb_live` to the seconds since it was last confirmed. If only a detached step keeps
 * it, also sets `hlb_lj`.
 */
const findLock = `
[ -n "\${hlb_D-}" ] && [ -f "\${hlb_R-}" ] || { echo none; exit 0; }
read -r hlb_p hlb_x hlb_s hlb_b <"$hlb_R"; read -r hlb_u hlb_x </proc/uptime; hlb_u=\${hlb_u%%.*}
hlb_n=0
for hlb_f in "$hlb_D"/lock.*; do
hlb_i=\${hlb_f##*.}
case $hlb_i in *[!0-9]*) ;; *) [ "$hlb_i" -le "$hlb_n" ] || hlb_n=$hlb_i;; esac
done
hlb_l=$hlb_D/lock.$hlb_n hlb_live= hlb_lp= hlb_ls= hlb_lb= hlb_lu=0 hlb_lr= hlb_lo=
[ "$hlb_n" = 0 ] || read -r hlb_lp hlb_ls hlb_lb hlb_lu hlb_lr hlb_lo <"$hlb_l"
if [ "$hlb_lb" = "$hlb_b" ]; then
if hlb_kin "$hlb_lp" "$hlb_ls"; then
hlb_i=$((hlb_u - \${hlb_lu:-0}))
if [ "$hlb_i" -lt ${idleSeconds} ] || ! hlb_idle "$hlb_lp"; then hlb_live=$hlb_i; fi
fi
elif [ -n "$hlb_lp" ] && [ "$hlb_lp" != 0 ] && [ "$hlb_u" -lt ${rebootSeconds} ]; then hlb_live=$hlb_u; fi
hlb_lj=
[ -n "$hlb_live" ] || { ${forForeignJobs('hlb_lj=${hlb_f##*.} hlb_live=$((hlb_u - ${hlb_lu:-0}))')}; }`;

/** The first word of the answer names the job, as in `busy:JOB`. */
const sayBusy = 'echo "busy${hlb_lj:+:$hlb_lj} $hlb_live $hlb_lr $hlb_lo"';

/** Creates the next lock file with the line in `hlb_m`. If two runs try at the same time, `ln` fails for one of them. */
const makeLock = `
hlb_t=$hlb_D/locking.$hlb_p hlb_i=$((hlb_n + 1))
printf '%s\\n' "$hlb_m" 2>/dev/null >"$hlb_t" || { rm -f "$hlb_t"; echo none; exit 0; }
ln "$hlb_t" "$hlb_D/lock.$hlb_i" 2>/dev/null || { rm -f "$hlb_t"; echo "busy 0 - - 0"; exit ${busyCode}; }
set --; [ -z "$hlb_lr" ] || set -- "$hlb_D/shell.$hlb_lr".*
rm -f "$hlb_t" "$hlb_l" "$@"`;

export interface LockClaim extends Omit<LockHolder, 'idle'> {
  /** The number of the lock that this run has; absent if it has none. */
  readonly number?: number;
}

/** Takes the lock, or confirms that this run still has it. Otherwise the host skips the later steps of the round trip. */
export function takeLock({ run, who, since, task, number }: LockClaim): Step {
  const line = `${word(run)} ${word(who)} ${since} ${task.replaceAll(/\s+/g, ' ')}`;
  const lost =
    number === undefined
      ? ''
      : `\n[ "$hlb_n" = ${number} ] || { echo "lost \${hlb_live:-0} $hlb_lr $hlb_lo"; exit ${busyCode}; }`;
  return {
    script: `${findLock}
hlb_m="$hlb_p $hlb_s $hlb_b $hlb_u "${quote(line)}${lost}
if [ "$hlb_lr" = ${quote(word(run))} ]; then printf '%s\\n' "$hlb_m" >"$hlb_l"; echo "held $hlb_n"; exit 0; fi
[ -z "$hlb_live" ] || { ${sayBusy}; exit ${busyCode}; }${makeLock}
echo "held $hlb_i"`,
    fatal: true,
  };
}

/** Frees the lock of root on a host that is about to power off, where it would otherwise outlast the next boot. */
export const dropRootLock = 'rm -f /var/lib/hlb/lock.*';

/** Reads the holder of the lock. */
export const readLock: Step = {
  script: `${findLock}\nif [ -n "$hlb_live" ]; then ${sayBusy}; else echo free; fi`,
  fatal: true,
};

/** Takes the lock away from its holder and frees it. The answer contains the previous holder. */
export function breakLock({ who, since, task }: Pick<LockClaim, 'who' | 'since' | 'task'>): Step {
  const line = `- ${word(who)} ${since} ${task.replaceAll(/\s+/g, ' ')}`;
  return {
    script: `${findLock}\n[ -n "$hlb_live" ] || { echo free; exit 0; }
hlb_m="0 0 $hlb_b $hlb_u "${quote(line)}${makeLock}${forForeignJobs(': >"$hlb_f/abandoned"')}\n${sayBusy}`,
    fatal: true,
  };
}

/** Prints the exit code of a detached step that has ended, and nothing if it was killed. */
export const readJobCode = (job: string): Step => ({
  script: `cat "$hlb_D"/job.${word(job)}/code 2>/dev/null`,
  fatal: false,
});

/** Reads the answer of the steps that take, read or break the lock. Returns undefined if there is none. */
export function lockAnswer(result: StepResult | undefined): LockAnswer | undefined {
  if (result?.status !== 'done') return undefined;
  const [first = '', ...words] = Buffer.from(result.stdout).toString('utf8').trim().split(' ');
  const [kind, job] = first.split(':');
  if (kind === 'none' || kind === 'free') return { kind };
  if (kind === 'held') return { kind, number: Number(words[0]) };
  if (kind !== 'busy' && kind !== 'lost') return undefined;
  const [idle = '0', run = '', who = '', since = '0', ...task] = words;
  const holder = { idle: Number(idle), run, who, since: Number(since), task: task.join(' ') };
  return kind === 'busy' && job !== undefined ? { kind, holder, job } : { kind, holder };
}

/** Replaces characters that would split a word, since the fields of a lock are separated by spaces. */
function word(text: string): string {
  return text.replaceAll(/[^\w.@-]/g, '_') || '-';
}
