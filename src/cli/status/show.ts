import type { DiagnosedStatus } from '../../cluster/guards/availability/diagnosed-status.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Page, painter } from '../../core/paint.ts';
import { forTerminal } from '../../core/printable.ts';
import type { Redactor } from '../../core/redact.ts';
import { replaceFile } from '../../language/vault/replace-file.ts';
import type { Output, System } from '../../system/system.ts';
import { refuse } from '../diagnostics.ts';
import { dueJson, dueText, warningText } from '../due/text.ts';
import { unwritable } from '../write-files.ts';
import { statusJson } from './json.ts';
import type { StatusOptions } from './options.ts';
import { prometheusText } from './prometheus.ts';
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
  if (options.prometheus !== undefined) return writeMetrics(status, options.prometheus, showing);
  system.out.write(`${linesOf(status, showing).join('\n')}\n`);
  return { ok: exitCodes.ok, violated: exitCodes.refused, unknown: exitCodes.unreachable }[status.verdict];
}

/** Succeeds for a broken cluster too, since a script that stops at a failure would keep the metrics of the healthy one. */
function writeMetrics(status: DiagnosedStatus, file: string | true, { options, system, redactor }: Showing): number {
  const text = prometheusText(status, system.clock.now(), redactor.text);
  if (file === true || file === '-') {
    system.out.write(text);
    return exitCodes.ok;
  }
  try {
    // node_exporter runs as another user.
    replaceFile(file, text, 0o644);
    return exitCodes.ok;
  } catch (error) {
    const help = 'Name a file in a folder that you can write to, such as that of the textfile collector';
    return refuse([unwritable(file, error, help)], system, options);
  }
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
  const color = options.color && system.out.color;
  const page = { ...system.out, redact: redactor.text };
  const lines =
    options.json === true
      ? [JSON.stringify(diagnosedJson(status, given, system.clock.now()))]
      : diagnosedText(status, given, { color, page, backends: options.backends === true });
  return lines.map((line) => forTerminal(redactor.text(line), color));
}

const keptOf = ({ kept }: DiagnosedStatus) => [...(kept ?? [])].toSorted(([one], [other]) => one.localeCompare(other));

const newestOf = ({ backups }: DiagnosedStatus) =>
  [...backups]
    .flatMap(([host, last]) => (last === undefined ? [] : [{ host, ...last }]))
    .toSorted((one, other) => one.age_seconds - other.age_seconds)[0];

/** Returns what `hlb status --json` prints. */
export function diagnosedJson(status: DiagnosedStatus, given: string, now: number): object {
  const { broken, backups, overview, addons = [] } = status;
  const kept = keptOf(status);
  return {
    ...statusJson(status, now),
    ...(backups.size > 0 && { backup: newestOf(status) ?? null }),
    ...(kept.length > 0 && { previous_etcd_data: Object.fromEntries(kept) }),
    ...(overview && { cluster: { ...overview, notices: overview.notices.map((one) => dueJson(one, given)) } }),
    ...(addons.length > 0 && { addons }),
    broken: broken.map((one) => dueJson(one, given)),
  };
}

interface Look {
  readonly color: boolean;
  readonly page?: Page;
  readonly backends?: boolean;
}

/** Returns what `hlb status` prints. */
export function diagnosedText(
  status: DiagnosedStatus,
  given: string,
  { color, page, backends }: Look,
): readonly string[] {
  const { broken, backups, overview, addons = [] } = status;
  const paint = painter(color, page);
  return [
    ...statusText(status, color, backends ? undefined : overview),
    ...(overview === undefined ? [] : upkeepLines(overview, backups.size > 0)),
    ...(backups.size === 0 ? [] : [backupLine(newestOf(status), paint)]),
    ...keptOf(status).map(([host, folders]) => keptLine(host, folders)),
    ...addonLines(addons, paint),
    ...(broken.length === 0
      ? warningText(overview?.notices ?? [], given, paint)
      : ['', ...dueText(broken, given, paint)]),
  ];
}
