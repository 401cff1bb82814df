import type { DiagnosedStatus } from '../../cluster/guards/availability/diagnosed-status.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { forTerminal } from '../../core/printable.ts';
import type { Redactor } from '../../core/redact.ts';
import type { Output, System } from '../../system/system.ts';
import { dueJson, dueText, warningText } from '../due/text.ts';
import { statusJson } from './json.ts';
import type { StatusOptions } from './options.ts';
import { addonLines, backupLine, keptLine, statusText, upkeepLines } from './text.ts';

const csi = '\u001b[';
/** Switches to the alternate screen, hides the cursor and disables line wrapping. */
const enter = `${csi}?1049h${csi}?25l${csi}?7l`;
const restore = `${csi}?7h${csi}?25h${csi}?1049l`;
const home = `${csi}H`;
const toLineEnd = `${csi}K`;
const toScreenEnd = `${csi}J`;

/** Creates a full-screen display. `draw` overwrites the previous lines in a single write, to avoid flicker. */
function createScreen(out: Output) {
  const write = (text: string): void => out.write(Buffer.from(text));
  write(enter);
  return {
    draw: (lines: readonly string[]) => {
      const most = out.rows?.() ?? lines.length;
      const shown =
        lines.length <= most ? lines : [...lines.slice(0, most - 1), `… ${lines.length - most + 1} lines more`];
      write(`${home}${shown.map((line) => `${forTerminal(line, out.color)}${toLineEnd}`).join('\r\n')}${toScreenEnd}`);
    },
    leave: () => write(restore),
  };
}

interface Showing {
  readonly options: StatusOptions;
  /** The operator's options, for the commands that repair the cluster. */
  readonly given: string;
  readonly system: System;
  readonly redactor: Redactor;
  readonly signal: AbortSignal;
}

/** Shows the status once, or repeatedly with --watch until a signal arrives. */
export async function show(observe: () => Promise<DiagnosedStatus>, showing: Showing): Promise<number> {
  const { options, system, signal } = showing;
  if (options.watch === true) return watch(observe, showing);
  const status = await observe();
  if (signal.aborted) return exitCodes.interrupted;
  system.out.write(`${linesOf(status, showing).join('\n')}\n`);
  return { ok: exitCodes.ok, violated: exitCodes.refused, unknown: exitCodes.unreachable }[status.verdict];
}

/**
 * Shows the status repeatedly. On a terminal, each status replaces the previous one; otherwise it is appended with its
 * time.
 */
async function watch(observe: () => Promise<DiagnosedStatus>, showing: Showing): Promise<number> {
  const { options, system, signal } = showing;
  const { out, clock } = system;
  const onScreen = out.isTerminal && options.json !== true;
  const screen = onScreen ? createScreen(out) : undefined;
  let last: readonly string[] = [];
  try {
    while (!signal.aborted) {
      const began = clock.monotonic();
      const status = await observe();
      if (signal.aborted) break;
      const time = new Date(clock.now()).toISOString();
      const lines = linesOf(status, showing);
      last = options.json === true ? lines : [`${time}  every ${options.interval} s`, '', ...lines];
      if (screen === undefined) out.write(`${last.join('\n')}\n${options.json === true ? '' : '\n'}`);
      else screen.draw(last);
      const restMs = Math.max(0, options.interval * 1000 - (clock.monotonic() - began));
      await clock.sleep(restMs, signal).catch(() => undefined);
    }
  } finally {
    screen?.leave();
  }
  if (screen !== undefined && last.length > 0) out.write(`${last.join('\n')}\n`);
  return exitCodes.interrupted;
}

function linesOf(status: DiagnosedStatus, { options, given, system, redactor }: Showing): readonly string[] {
  const { broken, backups, overview, addons = [] } = status;
  const kept = [...(status.kept ?? [])].toSorted(([one], [other]) => one.localeCompare(other));
  const [newest] = [...backups]
    .flatMap(([host, last]) => (last === undefined ? [] : [{ host, ...last }]))
    .toSorted((one, other) => one.age_seconds - other.age_seconds);
  const color = options.color && system.out.color;
  const paint = painter(color, { ...system.out, redact: redactor.text });
  const lines =
    options.json === true
      ? [
          JSON.stringify({
            ...statusJson(status, system.clock.now()),
            ...(backups.size > 0 && { backup: newest ?? null }),
            ...(kept.length > 0 && { previous_etcd_data: Object.fromEntries(kept) }),
            ...(overview && { cluster: { ...overview, notices: overview.notices.map((one) => dueJson(one, given)) } }),
            ...(addons.length > 0 && { addons }),
            broken: broken.map((one) => dueJson(one, given)),
          }),
        ]
      : [
          ...statusText(status, color, options.backends ? undefined : overview),
          ...(overview === undefined ? [] : upkeepLines(overview, backups.size > 0)),
          ...(backups.size === 0 ? [] : [backupLine(newest, paint)]),
          ...kept.map(([host, folders]) => keptLine(host, folders)),
          ...addonLines(addons, paint),
          ...(broken.length === 0
            ? warningText(overview?.notices ?? [], given, paint)
            : ['', ...dueText(broken, given, paint)]),
        ];
  return lines.map((line) => forTerminal(redactor.text(line), color));
}
