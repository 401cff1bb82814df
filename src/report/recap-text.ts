import { exitCodes } from '../core/exit-codes.ts';
import type { HostCounts } from '../core/events.ts';
import { getOrAdd } from '../core/memo.ts';
import type { Paint, Style } from '../core/paint.ts';
import { placeText } from '../core/source.ts';
import { textWidth } from '../core/width.ts';
import { requestDetails, requestsText } from './api-requests.ts';
import { lowestMarginText } from './backends.ts';
import { counted, inOrder, someNames } from './counted.ts';
import { durationText } from './duration.ts';
import type { FailureGroup } from './failures.ts';
import { failureGroupText, shortFailure, verdictText } from './folded-log.ts';
import { printable } from '../core/printable.ts';
import type { Recap } from './recap.ts';

/** The maximum width of the lines of a recap, so that they fit a terminal of 80 columns. */
const columns = 80;
const labelColumns = 28;
const wholeFailures = 5;
const shownFailures = 20;

export interface RecapTextOptions {
  readonly paint: Paint;
  /** True to print a row for each host instead of one row for all hosts with the same counts. */
  readonly everyHost: boolean;
  readonly failures: readonly FailureGroup[];
  /** The failures that the log above has in full. */
  readonly printed?: ReadonlySet<FailureGroup> | undefined;
  /** Returns the operator's command with changes; absent if the command is unknown. */
  readonly command?: CommandText | undefined;
}

export type CommandText = (
  change: { readonly limit?: readonly string[]; readonly check?: false } & Pick<Recap, 'remaining'>,
) => string;

/**
 * Returns the last lines of a report: failures, handlers that did not run, counts by host, changes and the next step.
 */
export function recapText(recap: Recap, options: RecapTextOptions): readonly string[] {
  const { paint } = options;
  if (recap.exitCode === exitCodes.refused && Object.keys(recap.hosts).length === 0) return [];
  const sections = [
    refusalsText(recap, paint),
    failuresText(options),
    handlersText(recap, paint),
    [
      paint('bold', recap.check ? 'RECAP (check mode: nothing was changed)' : 'RECAP'),
      ...hostRows(recap.hosts, options),
      ...(options.everyHost ? slowestText(recap, paint) : []),
    ],
    [
      ...changesText(recap),
      ...marginText(recap),
      totals(recap, options.everyHost),
      ...probeText(recap, paint),
      ...nextText(recap, options),
    ],
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

function failuresText({ failures, printed, paint }: RecapTextOptions): readonly string[] {
  if (failures.length === 0) return [];
  const whole = (group: FailureGroup): readonly string[] => {
    const lines = failureGroupText(group, paint);
    return group.hosts.length === 1 && printed?.has(group) ? [`${lines[0]}  ${paint('dim', 'see above')}`] : lines;
  };
  const sorted = [...failures].sort((one, other) => other.hosts.length - one.hosts.length);
  const more = sorted.slice(shownFailures);
  const hosts = new Set(more.flatMap((group) => group.hosts)).size;
  return [
    paint('bold', 'FAILED'),
    ...sorted.slice(0, wholeFailures).flatMap(whole),
    ...sorted.slice(wholeFailures, shownFailures).flatMap((group) => shortFailure(group, paint)),
    ...(more.length === 0
      ? []
      : [`and ${counted(more.length, 'other failure')} on ${counted(hosts, 'host')}, all above`]),
  ];
}

function refusalsText({ refusals }: Recap, paint: Paint): readonly string[] {
  if (refusals.length === 0) return [];
  return [paint('bold', 'REFUSED'), ...refusals.flatMap((one) => verdictText(one, paint))];
}

function handlersText({ handlersNotRun }: Recap, paint: Paint): readonly string[] {
  if (handlersNotRun.length === 0) return [];
  return [
    paint('bold', 'HANDLERS THAT WERE NOTIFIED AND DID NOT RUN'),
    ...handlersNotRun.map(
      ({ name, hosts, place }) =>
        `${paint('yellow', '!')} ${printable(name)}  ${someNames(hosts, 4)}  ${paint('dim', placeText(place))}`,
    ),
  ];
}

const fields = [
  ['ok', 'green'],
  ['changed', 'yellow'],
  ['unreachable', 'red'],
  ['failed', 'red'],
  ['skipped', 'cyan'],
  ['rescued', 'yellow'],
  ['ignored', 'yellow'],
  ['unknown', 'yellow'],
] as const satisfies readonly (readonly [keyof HostCounts, Style])[];

/**
 * Formats the counts under Ansible's names. Omits columns that are zero for all hosts; hosts with the same counts share
 * a row.
 */
function hostRows(all: Recap['hosts'], { paint, everyHost }: RecapTextOptions): readonly string[] {
  const groups = new Map<string, { readonly names: string[]; readonly counts: HostCounts }>();
  for (const [name, counts] of Object.entries(all)) {
    const key = everyHost ? name : fields.map(([field]) => counts[field]).join(' ');
    getOrAdd(groups, key, () => ({ names: [], counts })).names.push(name);
  }
  const rows = [...groups.values()].map(({ names, counts }) => ({ label: labelOf(names), counts }));
  const isUsed = (field: keyof HostCounts): boolean => rows.some(({ counts }) => counts[field] > 0);
  const shown = fields.filter(([field]) => field === 'ok' || field === 'changed' || isUsed(field));
  const widest = Math.min(labelColumns, Math.max(0, ...rows.map(({ label }) => textWidth(label))));
  const digits = (field: keyof HostCounts): number =>
    Math.max(...rows.map(({ counts }) => String(counts[field]).length));
  return rows.flatMap(({ label, counts }) => {
    const isBad = counts.failed > 0 || counts.unreachable > 0;
    const name = isBad ? paint('red', label) : label;
    const cells = shown.map(([field, style]) => {
      const text = `${field}=${counts[field]}`.padEnd(field.length + 1 + digits(field));
      const shade: Style = counts[field] === 0 ? 'dim' : style;
      return { text, style: shade };
    });
    const blank = ' '.repeat(Math.max(0, widest - textWidth(label)));
    const indent = ' '.repeat(widest + 3);
    const [first = '', ...more] = wrapped(cells, columns - indent.length).map((line) =>
      line.map(({ text, style }) => paint(style, text)).join('  '),
    );
    const rest = more.map((line) => `${indent}${line}`);
    if (textWidth(label) > widest) return [`${name} :`, `${indent}${first}`, ...rest];
    return [`${name}${blank} : ${first}`, ...rest];
  });
}

/** Breaks cells into lines of a width, with two spaces between cells. */
function wrapped<Cell extends { readonly text: string }>(
  cells: readonly Cell[],
  width: number,
): readonly (readonly Cell[])[] {
  const lines: Cell[][] = [[]];
  let room = width;
  for (const cell of cells) {
    if (cell.text.length > room) {
      lines.push([]);
      room = width;
    }
    lines.at(-1)?.push(cell);
    room -= cell.text.length + 2;
  }
  return lines;
}

/** Returns as many names as fit the label column, but at least one. */
function labelOf(names: readonly string[]): string {
  return fittingNames(names, labelColumns, (some, more) => `${some.join(', ')} +${more}`);
}

/** Returns all names if they fit the width; otherwise as many as fit, and the number of the rest. */
function fittingNames(
  names: readonly string[],
  width: number,
  cut = (some: readonly string[], more: number): string => `${some.join(', ')} and ${more} more`,
): string {
  const all = names.join(', ');
  if (textWidth(all) <= width) return all;
  for (let most = Math.min(names.length - 1, width); most > 1; most -= 1) {
    const text = cut(names.slice(0, most), names.length - most);
    if (textWidth(text) <= width) return text;
  }
  return names.length === 1 ? all : cut(names.slice(0, 1), names.length - 1);
}

function slowestText({ slowest }: Recap, paint: Paint): readonly string[] {
  if (slowest.length === 0) return [];
  const times = slowest.map((one) => durationText(one.durationMs));
  const widest = Math.max(...times.map((time) => time.length));
  return [
    '',
    paint('bold', 'SLOWEST TASKS'),
    ...slowest.map(({ task, host }, index) => {
      const time = (times[index] ?? '').padStart(widest);
      return `${time}  ${printable(task.name)}  ${paint('dim', `${placeText(task.place)} on ${host}`)}`;
    }),
  ];
}

function changesText({ check, changedTasks }: Recap): readonly string[] {
  if (changedTasks.length === 0) return [];
  const head = check ? 'Would change: ' : 'Changed: ';
  return [`${head}${fittingNames(changedTasks.map(printable), columns - head.length)}`];
}

export function marginText({ backends }: Recap): readonly string[] {
  const lowest = backends?.lowest;
  return lowest === undefined ? [] : [lowestMarginText(lowest)];
}

export function probeText({ requests, workloads }: Recap, paint: Paint): readonly string[] {
  const drains = workloads === undefined ? [] : [printable(workloads)];
  if (requests === undefined) return drains;
  const figure = requestsText(requests);
  return [...requestDetails(requests), requests.failed === 0 ? figure : paint('red', figure), ...drains];
}

/** Returns a text such as `2 changed, 1 failed midway`. */
export function changeCounts({ check, changed, partialChanges }: Recap): string {
  const partial = partialChanges === 0 ? '' : `, ${partialChanges} failed midway`;
  return `${changed} ${check ? 'would change' : 'changed'}${partial}`;
}

function totals(recap: Recap, withRoundTrips: boolean): string {
  const { hosts, tasks, durationMs, roundTrips } = recap;
  const most = Math.max(0, ...Object.values(hosts).map((counts) => counts.roundTrips));
  const trips =
    !withRoundTrips || roundTrips === 0 ? '' : `, ${counted(roundTrips, 'round trip')} (at most ${most} a host)`;
  return `${counted(Object.keys(hosts).length, 'host')}, ${counted(tasks, 'task')}, ${changeCounts(recap)}, ${durationText(durationMs)}${trips}`;
}

/**
 * The maximum number of failed hosts to name in the next command. With more, or where other hosts have not finished
 * either, the command runs on all hosts, which changes nothing on those that are up to date.
 */
const limitedHosts = 8;

function nextText(
  { check, hosts, changed, partialChanges, exitCode, unfinished, refusals, remaining }: Recap,
  { command, paint }: RecapTextOptions,
): readonly string[] {
  const bad = Object.entries(hosts).flatMap(([name, { failed, unreachable }]) =>
    failed > 0 || unreachable > 0 ? [name] : [],
  );
  const count = Object.keys(hosts).length;
  const lead = (text: string): string => (command === undefined ? text : `${text} Next:`);
  const next = (change: Parameters<CommandText>[0]): readonly string[] =>
    command === undefined ? [] : [`  ${command(change)}`];
  if (exitCode === exitCodes.interrupted) return [paint('yellow', lead('Interrupted.')), ...next({})];
  if (exitCode === exitCodes.pending && remaining !== undefined) return [paint('yellow', lead('Paused.')), ...next({})];
  if (refusals.length > 0) {
    const text = 'No further host is changed.';
    return [paint('red', command === undefined ? text : `${text} When the cause is gone:`), ...next({})];
  }
  // The same command would be refused again.
  if (exitCode === exitCodes.refused && changed + partialChanges === 0 && bad.length > 0)
    return [paint('red', 'Refused. Nothing was changed.')];
  if (bad.length > 0) {
    const head = `${bad.length} of ${counted(count, 'host')} failed: `;
    const text = `${head}${fittingNames(inOrder(bad), columns - head.length - ' Next:.'.length)}.`;
    return [paint('red', lead(text)), ...next(bad.length <= limitedHosts && !unfinished ? { limit: bad } : {})];
  }
  if (exitCode === exitCodes.ok && check && changed > 0 && command !== undefined) {
    return ['To make these changes:', ...next({ check: false })];
  }
  return [];
}
