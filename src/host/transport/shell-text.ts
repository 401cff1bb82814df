import { quote } from '../quote.ts';

/**
 * The shell text of a session, in POSIX sh; tested in dash, busybox ash and bash. Frames use only shell builtins; a
 * process is started only for the first `mkdir` and to end an older shell.
 *
 * Variables: `hlb_I` is the id of the run, `hlb_D` the user's directory for the state of sessions, `hlb_R` the note that
 * this shell stores there, `hlb_b` the boot id, `hlb_G` the grace period of older shells in tenths of a second. `hlb_F`
 * is set after a step has stopped the run.
 */

/**
 * `hlb_stat PID` reads /proc/PID/stat from field 3 on. `hlb_kin PID START` checks whether the process with this start
 * time still runs.
 */
const processes = `
hlb_stat() { read -r hlb_x 2>/dev/null <"/proc/$1/stat" || return; hlb_x=\${hlb_x##*) }; }
hlb_kin() { hlb_stat "$1" || return; set -- "$2" $hlb_x; [ "\${21}" = "$1" ] && [ "$2" != Z ]; }
hlb_nap() { sleep 0.1 2>/dev/null || sleep 1; }`;

/**
 * The directory for state that survives a reboot: /var/lib/hlb for root, ~/.hlb for others. Only the user can access
 * it.
 */
const stateDirectory = `
hlb_D=
for hlb_d in /var/lib "$HOME"; do
hlb_x=$hlb_d
case $hlb_d in /var/lib) hlb_d=/var/lib/hlb;; *) hlb_d=$hlb_d/.hlb;; esac
[ -d "$hlb_d" ] || { [ -O "$hlb_x" ] && [ -w "$hlb_x" ] && mkdir -m 700 "$hlb_d" 2>/dev/null; }
[ -d "$hlb_d" ] && [ ! -h "$hlb_d" ] && [ -O "$hlb_d" ] && [ -w "$hlb_d" ] && { hlb_D=$hlb_d; break; }
done`;

/**
 * Ends the shells that an earlier connection of this run left behind. Removing its note makes such a shell exit before
 * its next step. Its current step may finish within the grace period; then its process group is ended.
 */
const endOthers = `
hlb_idle() { [ -e "/proc/$1/task/$1/children" ] || return; hlb_x=; read -r hlb_x <"/proc/$1/task/$1/children"; [ -z "$hlb_x" ]; }
hlb_end() { hlb_n=0
while hlb_kin "$1" "$3"; do
[ "$hlb_n" -ge "$hlb_G" ] || { hlb_idle "$1" && hlb_n=$hlb_G; }
[ "$hlb_n" = "$hlb_G" ] && kill -TERM "-$2" 2>/dev/null
[ "$hlb_n" -ge $((hlb_G + 20)) ] && kill -KILL "-$2" 2>/dev/null
[ "$hlb_n" -ge $((hlb_G + 40)) ] && return
hlb_n=$((hlb_n + 1))
hlb_nap
done; }
hlb_others() {
for hlb_f in "$hlb_D"/shell.*; do
case $hlb_f in "$hlb_D/shell.$1.$2."*) case " $3 " in *" \${hlb_f##*.} "*) ;; *) continue;; esac;; esac
read -r hlb_p hlb_g hlb_s hlb_o 2>/dev/null <"$hlb_f" && [ "$hlb_o" ] || continue
if [ "$hlb_o" = "$hlb_b" ] && hlb_kin "$hlb_p" "$hlb_s"; then
case $hlb_f in "$hlb_D/shell.$1."*) ;; *) continue;; esac
rm -f "$hlb_f"; hlb_end "$hlb_p" "$hlb_g" "$hlb_s"
else rm -f "$hlb_f" "$hlb_D/over.\${hlb_f##*.}".*; fi
done; }`;

/**
 * Removes the files of detached steps whose run has no shell on the host any more: results that a killed controller did not
 * fetch may contain secrets. The files of a step that is still running stay until the end of a later run.
 * Keeps directories without the id of a run: another run has just created them.
 */
const removeLeftJobs = `
hlb_left() { for hlb_f in "$hlb_D"/job.*; do
[ -d "$hlb_f" ] || continue
hlb_o=; read -r hlb_o 2>/dev/null <"$hlb_f/run"
[ "$hlb_o" ] && [ "$hlb_o" != "$hlb_I" ] || continue
set -- "$hlb_D/shell.$hlb_o".*; [ ! -e "$1" ] || continue
[ -e "$hlb_f/code" ] || { read -r hlb_p hlb_s hlb_o 2>/dev/null <"$hlb_f/pid" && [ "$hlb_o" = "$hlb_b" ] && hlb_kin "$hlb_p" "$hlb_s" && continue; }
rm -rf "$hlb_f"
done; }`;

/**
 * `hlb_s MARKER ID ALLOWED TEXT` runs one step. The shell evaluates the text in a subshell that cannot see the marker
 * or the arguments. An exit code that is not allowed stops the run; `-` and `any` allow every code. A shell without its
 * note has been replaced and must not start a step, nor must a shell whose output is no longer read.
 *
 * `hlb_m` runs a step that follows another one of the same write. It has no begin frames, because sshd makes a packet of
 * each frame: the controller counts it as begun from the end frames of the step before it.
 *
 * `hlb_q MARKER ID` comes before a stop point. If the file `over.KEY.stop` exists, it stops the run and says so in a frame.
 */
const plainSteps = `
hlb_q() { [ -z "$hlb_F" ] && [ -e "\${hlb_D:-/tmp}/over.$hlb_K.stop" ] || return 0; hlb_F=1; printf '%s Q %s\\n' "$1" "$2" || exit 1; }
hlb_b() { [ -e "$hlb_R" ] && printf '%s B %s\\n' "$1" "$2" && printf '%s B %s\\n' "$1" "$2" >&2 || exit 1; }
hlb_e() { printf '%s E %s %s\\n' "$2" "$3" "$1" && printf '%s E %s\\n' "$2" "$3" >&2 || exit 1
case " $4 " in *" \${1%% *} "*|' - '|' any ') ;; *) hlb_F=1;; esac; }
hlb_s() { [ -z "$hlb_F" ] || return 0; hlb_b "$1" "$2"; ( eval "set --;$4" ) </dev/null; hlb_e $? "$1" "$2" "$3"; }
hlb_m() { [ -z "$hlb_F" ] || return 0; [ -e "$hlb_R" ] || exit 1; ( eval "set --;$4" ) </dev/null; hlb_e $? "$1" "$2" "$3"; }`;

/**
 * `hlb_t` runs a step with a time limit under setsid, in its own session, so that it can be ended together with its
 * child processes. The text is passed through a pipe, because an argument is limited to 128 KiB; its first line is the
 * frame that reports the process group. Before the step is ended from outside, the file `over.KEY.ID` is created, so
 * that the run stops even if the exit code is allowed.
 */
const timedSteps = `
hlb_t() { [ -z "$hlb_F" ] || return 0; hlb_b "$1" "$2"
if command -v setsid >/dev/null 2>&1; then
printf '%s P %s\\nexec 3<&-;%s' "$1" "$2" "$4" | setsid /bin/sh -c 'read -r hlb_x; echo "$hlb_x $$"; unset hlb_x; exec 3<&0 </dev/null; . /dev/fd/3'
else ( eval "set --;$4" ) </dev/null; fi
hlb_c=$?
if [ -e "$hlb_D/over.$hlb_K.$2" ]; then rm -f "$hlb_D/over.$hlb_K.$2"; hlb_e "$hlb_c T" "$1" "$2" "$3"; [ "$3" = - ] || hlb_F=1
else hlb_e "$hlb_c" "$1" "$2" "$3"; fi; }`;

/**
 * `hlb_d MARKER ID ALLOWED JOB TEXT BEGUN` runs a detached step in its own session and writes its output and exit code to
 * files. A second call for the same job only waits: the process that creates `claim` runs the job, and no other ever
 * does. During a long wait it prints `H` frames with the job's last line of stderr, so that it also exits when its output is
 * no longer read. `BEGUN` is set if
 * the job is known to have started: without its files, it must not start again.
 * `hlb_full WHAT` says why a job has no result where its files cannot be written.
 */
const detachedSteps = `
hlb_run='hlb_k=$1; set --; mkdir "$hlb_k/claim" 2>/dev/null || exit 0
read -r hlb_x </proc/$$/stat; hlb_x=\${hlb_x##*) }; set -- $hlb_x; read -r hlb_b </proc/sys/kernel/random/boot_id
echo "$$ \${20} $hlb_b" >"$hlb_k/pid"; set --
( . "$hlb_k/script" ) >"$hlb_k/out" 2>"$hlb_k/err"; echo $? >"$hlb_k/code"'
hlb_full() { hlb_x=$1; set -- $(df -kP "$hlb_D" 2>/dev/null | tail -n 1); echo "hlb: $hlb_x: cannot write to $hlb_D\${6:+, $4 KiB are free on $6}" >&2; return 125; }
hlb_job() {
command -v setsid >/dev/null 2>&1 || { echo 'hlb: a detached step needs setsid (package util-linux, or busybox)' >&2; return 125; }
[ -d "$1" ] || [ -z "$5" ] || { echo 'hlb: another run has removed the result of the detached step' >&2; return 125; }
[ -d "$1" ] || { mkdir -m 700 "$1" && { echo "$hlb_I" >"$1/run" || { rm -rf "$1"; false; }; }; } || { hlb_full 'nothing was run'; return; }
if [ ! -d "$1/claim" ]; then
printf %s "$4" >"$1/script.$$" && mv "$1/script.$$" "$1/script" || { hlb_full 'nothing was run'; return; }
setsid /bin/sh -c "$hlb_run" sh "$1" </dev/null >/dev/null 2>&1 &
fi
hlb_n=0 hlb_p=
until [ -s "$1/code" ]; do
[ -e "$hlb_R" ] || exit 1
if [ -z "$hlb_p" ] && read -r hlb_p hlb_s hlb_o 2>/dev/null <"$1/pid"; then printf '%s P %s %s\\n' "$2" "$3" "$hlb_p"; fi
if [ -n "$hlb_p" ]; then
if [ "$hlb_o" != "$hlb_b" ] || ! hlb_kin "$hlb_p" "$hlb_s"; then [ -s "$1/code" ] || return 126; fi
elif [ "$hlb_n" -ge 100 ]; then return 126; fi
hlb_n=$((hlb_n + 1)); if [ "$hlb_n" -lt 10 ]; then sleep 0.02 2>/dev/null || sleep 1; elif [ "$hlb_n" -lt 100 ]; then hlb_nap; else printf '%s H %s %.500s\\n' "$2" "$3" "$([ ! -s "$1/err" ] || tail -n 1 "$1/err")" || exit 1; sleep 1; fi
done; }
hlb_d() { [ -z "$hlb_F" ] || return 0; hlb_b "$1" "$2"
hlb_k=$hlb_D/job.$4
if [ -z "$hlb_D" ]; then echo 'hlb: a detached step needs a directory of its own, and neither /var/lib/hlb nor ~/.hlb can be made' >&2; hlb_c=125
else hlb_job "$hlb_k" "$1" "$2" "$5" "$6"; hlb_c=$?; fi
if [ "$hlb_c" = 0 ]; then cat "$hlb_k/out"; cat "$hlb_k/err" >&2; read -r hlb_c <"$hlb_k/code"
elif [ "$hlb_c" = 126 ]; then cat "$hlb_k/out" 2>/dev/null; cat "$hlb_k/err" 2>/dev/null >&2; hlb_c=137
if { echo >"$hlb_k/room"; } 2>/dev/null; then echo 'hlb: the detached step was ended before it could finish' >&2; else hlb_full 'its result is lost'; hlb_c=125; fi; fi
if [ -e "$hlb_D/over.$hlb_K.$2" ]; then rm -f "$hlb_D/over.$hlb_K.$2"; hlb_e "$hlb_c T" "$1" "$2" "$3"; [ "$3" = - ] || hlb_F=1
else hlb_e "$hlb_c" "$1" "$2" "$3"; fi; }`;

export interface Registration {
  /** Identifies the run across connections and processes. Consists of letters, digits, `_` and `-`. */
  readonly runId: string;
  /** Identifies this process within the run. Shells of other processes are leftovers. */
  readonly incarnation: string;
  /** Identifies this shell. */
  readonly key: string;
  /** The keys of this process's shells whose connection was lost. */
  readonly lost: readonly string[];
  /** The time that the current step of an older shell may still take. */
  readonly graceMs: number;
}

/** Returns the first text for a new shell, which answers with a frame `S PID GROUP START BOOT DIRECTORY`. */
export function preludeText(marker: string, registration: Registration): string {
  const { runId, incarnation, key, lost, graceMs } = registration;
  return `${processes}${stateDirectory}
hlb_G=${Math.ceil(graceMs / 100)} hlb_K=${key} hlb_I=${runId} hlb_R=/dev/null hlb_b= hlb_F=
read -r hlb_b </proc/sys/kernel/random/boot_id
hlb_stat $$; set -- $hlb_x
[ -z "$hlb_D" ] || { hlb_R=$hlb_D/shell.${runId}.${incarnation}.${key}; echo "$$ \${3:-$$} \${20} $hlb_b" >"$hlb_R" || hlb_R=/dev/null; }
printf '%s S %s\\n' ${marker} "$$ \${3:-$$} \${20} $hlb_b $hlb_D"; set --${endOthers}${removeLeftJobs}
[ -z "$hlb_D" ] || { hlb_others ${runId} ${incarnation} ${quote(lost.join(' '))}; hlb_left; }${plainSteps}${timedSteps}${detachedSteps}
`;
}

/** Ends the shell and removes its files. */
export const goodbyeText = '[ "$hlb_R" = /dev/null ] || { rm -f "$hlb_R" "$hlb_D/over.$hlb_K".*; hlb_left; }; exit\n';

/** Clears the failure of an earlier run. */
export const resyncText = 'hlb_F=\n';

export interface StepText {
  readonly marker: string;
  readonly id: number;
  /** `-` if the step is not fatal, `any` if it is fatal and every code is allowed, otherwise the allowed codes. */
  readonly allowed: string;
  readonly script: string;
}

/**
 * Returns the line that calls a step. A shell also runs an unfinished last line, so without the braces, a connection that is
 * cut between two quoted parts would run half of the step.
 */
function lineOf(call: string): string {
  return `{ ${call}; }\n`;
}

export const stopPointText = ({ marker, id }: StepText): string => lineOf(`hlb_q ${marker} ${id}`);

/** `follows` is true if the step is sent in the same write as the one before it. */
export function plainStepText({ marker, id, allowed, script }: StepText, follows: boolean): string {
  return lineOf(`${follows ? 'hlb_m' : 'hlb_s'} ${marker} ${id} ${quote(allowed)} ${quote(script)}`);
}

export function timedStepText({ marker, id, allowed, script }: StepText): string {
  return lineOf(`hlb_t ${marker} ${id} ${quote(allowed)} ${quote(script)}`);
}

/**
 * `job` identifies the step across connections. Consists of letters and digits. `hasBegun` is true if the step is known to
 * have started over an earlier connection.
 */
export function detachedStepText({ marker, id, allowed, script }: StepText, job: string, hasBegun: boolean): string {
  return lineOf(`hlb_d ${marker} ${id} ${quote(allowed)} ${job} ${quote(script)} ${hasBegun ? 'begun' : "''"}`);
}

/** Removes the files of jobs whose results have arrived. */
export function forgetJobsText(jobs: readonly string[]): string {
  if (jobs.length === 0) return '';
  return `[ -z "$hlb_D" ] || rm -rf ${jobs.map((job) => `"$hlb_D/job.${job}"`).join(' ')}\n`;
}
