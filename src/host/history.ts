import { quote } from './quote.ts';
import type { Step, StepResult } from './session.ts';

/**
 * The history of a cluster is the folder `history` in the state directory of each control plane. Unlike an object of the
 * API, it can be written while the API is down, and a restore of etcd does not take it back.
 *
 * A file is named after its run, and has two lines. The first is "ended", or identifies the shell of the run on this host,
 * as a lock does. The second is the entry, in JSON.
 */

/** What a host knows about a run. An `open` run has not ended, and is no longer connected to the host. */
export type StoredState = 'ended' | 'connected' | 'open';

/** The last change that a host receives. The run cannot report its end to that host. */
export const powerOffSummary = 'power off';

/** More than a full history has. */
const mostBytes = 16 * 1024 * 1024;

const inFolder = (script: string): Step => ({
  script: `# hlb-history\n[ -n "\${hlb_D-}" ] || exit 1\numask 077; hlb_h=$hlb_D/history\n${script}`,
  fatal: false,
  mostBytes,
});

export interface StoredEntry {
  readonly runId: string;
  readonly state: StoredState;
  /** One line. */
  readonly json: string;
}

export function storeEntry({ runId, state, json }: StoredEntry): Step {
  const first = state === 'connected' ? '"$hlb_p $hlb_s $hlb_b"' : state;
  return inFolder(`read -r hlb_p hlb_x hlb_s hlb_x <"$hlb_R"
mkdir -p "$hlb_h" && printf '%s\\n' ${first} ${quote(json)} >"$hlb_h/new.$$" && mv -f "$hlb_h/new.$$" "$hlb_h"/${quote(runId)}.run || { rm -f "$hlb_h/new.$$"; exit 1; }`);
}

export const removeEntry = (runId: string): Step => inFolder(`rm -f "$hlb_h"/${quote(runId)}.run`);

/** The ids of runs sort by time. */
export const keepNewest = (count: number): Step =>
  inFolder(`set -- "$hlb_h"/*.run; while [ $# -gt ${count} ]; do rm -f "$1"; shift; done`);

export const listEntries: Step = inFolder(`for hlb_f in "$hlb_h"/*.run; do
read -r hlb_p hlb_s hlb_o 2>/dev/null <"$hlb_f" || continue
if [ "$hlb_p" = ended ]; then hlb_o=ended; elif [ "$hlb_o" = "$hlb_b" ] && hlb_kin "$hlb_p" "$hlb_s"; then hlb_o=connected; else hlb_o=open; fi
hlb_f=\${hlb_f##*/}; echo "\${hlb_f%.run} $hlb_o"
done`);

export const readEntries: Step = inFolder('for hlb_f in "$hlb_h"/*.run; do cat "$hlb_f" 2>/dev/null; echo; done');

/** Returns undefined if the step has failed. */
export function linesOf(result: StepResult | undefined): readonly string[] | undefined {
  return result?.status === 'done' && result.code === 0 ? Buffer.from(result.stdout).toString().split('\n') : undefined;
}

/** Reads the lines of `listEntries`. */
export function statesIn(lines: readonly string[]): ReadonlyMap<string, StoredState> {
  return new Map(
    lines.flatMap((line) => {
      const [runId = '', state] = line.split(' ');
      const isState = state === 'ended' || state === 'connected' || state === 'open';
      return isState && /^[\w-]+$/.test(runId) ? [[runId, state] as const] : [];
    }),
  );
}
