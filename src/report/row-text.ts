import { addTo } from '../core/lists-by-key.ts';
import type { HostResult, ItemResult, TaskStart } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { counted, inOrder, someNames } from './counted.ts';
import { diffText } from './unified-diff.ts';
import { outcomeLooks, outcomesByWeight, type ShownOutcome, shownOutcome } from './outcomes.ts';
import { printable, printableLines } from '../core/printable.ts';
import { shownResult, warningsOf } from './result-text.ts';
import type { TaskRow } from './task-rows.ts';

/** The maximum number of hosts with the same outcome to list by name. */
const namedHosts = 4;
/** The maximum length of a note, such as the condition of a skipped task. Longer notes are omitted. */
const longestNote = 70;

/** Returns `✔ Install nginx  5 hosts`, or `● Configure  w3 changed · 4 hosts ok` if the outcomes differ. */
export function rowText(row: TaskRow, paint: Paint): string {
  const { task, results } = row;
  const worst = outcomesByWeight.find((one) => results.some((result) => shownOutcome(result) === one)) ?? 'ok';
  const { symbol, style } = outcomeLooks[worst];
  return `${paint(style, symbol)} ${taskName(task)}  ${outcomesText(row, paint)}`;
}

export function taskName({ kind, name }: TaskStart): string {
  return kind === 'handler' ? `handler: ${printable(name)}` : printable(name);
}

/**
 * Formats the outcomes of the hosts that have reported, worst first. Shows the largest group as a count and the others
 * by name.
 */
export function outcomesText({ results, items }: TaskRow, paint: Paint): string {
  const byOutcome = new Map<ShownOutcome, HostResult[]>();
  for (const result of results) addTo(byOutcome, shownOutcome(result), result);
  const largest = Math.max(0, ...[...byOutcome.values()].map((some) => some.length));
  const parts = outcomesByWeight.flatMap((outcome) => {
    const some = byOutcome.get(outcome);
    if (some === undefined) return [];
    const isNamed = some.length < 3 || (some.length < largest && some.length <= namedHosts);
    const hosts = isNamed ? inOrder(some.map(hostName)).join(', ') : counted(some.length, 'host');
    const { style, word } = outcomeLooks[outcome];
    if (outcome === 'ok' && byOutcome.size === 1) return [paint('dim', hosts)];
    return [paint(style, `${hosts} ${word}${noteText(some, outcome)}`)];
  });
  return `${parts.join(paint('dim', ' · '))}${itemsText(items, paint)}`;
}

function hostName({ host, delegatedTo }: HostResult): string {
  return delegatedTo === undefined ? host : `${host} -> ${delegatedTo}`;
}

/** Returns the reason of an outcome, if it is short and the same for all hosts. */
function noteText([first, ...others]: readonly HostResult[], outcome: ShownOutcome): string {
  const note = first?.note;
  if (note === undefined || (outcome !== 'skipped' && outcome !== 'unknown')) return '';
  return note.length <= longestNote && others.every((one) => one.note === note) ? ` (${printable(note)})` : '';
}

function itemsText(items: readonly ItemResult[], paint: Paint): string {
  if (items.length === 0) return '';
  const counts = new Map<string, number>();
  for (const { host } of items) counts.set(host, (counts.get(host) ?? 0) + 1);
  const most = Math.max(...counts.values());
  const isSame = [...counts.values()].every((count) => count === most);
  return paint('dim', ` (${isSame ? '' : 'up to '}${counted(most, 'item')})`);
}

/**
 * Returns the diffs, warnings and `debug` output of the hosts. Prints each text once, with the hosts that it applies
 * to.
 */
export function rowDetails({ task, results, items }: TaskRow, paint: Paint): readonly string[] {
  const hostsOf = new Map<string, string[]>();
  const add = (host: string, lines: readonly string[]): void => {
    if (lines.length > 0) addTo(hostsOf, lines.join('\n'), host);
  };
  const hasItems = new Set(items.map(({ host }) => host));
  for (const item of items) {
    const lines = detailsOf(item, task, paint);
    add(item.host, lines.length === 0 ? [] : [paint('dim', `(item=${printable(item.label)})`), ...lines]);
  }
  for (const result of results) {
    const shown = shownOutcome(result);
    if (shown === 'ignored' || shown === 'rescued') {
      add(result.host, [printableLines(result.failure?.message ?? result.outcome)[0] ?? '']);
    }
    if (!hasItems.has(result.host)) add(result.host, detailsOf(result, task, paint));
  }
  return [...hostsOf].flatMap(([text, hosts]) => {
    const lines = text.split('\n');
    if (hosts.length === results.length) return lines.map((line) => `  ${line}`);
    const [first = '', ...rest] = lines;
    const who = paint('bold', `${someNames(inOrder(hosts), namedHosts)}:`);
    return rest.length === 0 ? [`  ${who} ${first}`] : [`  ${who}`, ...lines.map((line) => `    ${line}`)];
  });
}

function detailsOf(event: HostResult | ItemResult, task: TaskStart, paint: Paint): readonly string[] {
  return [
    ...shownResult(event.result, task, 0, event.outcome),
    ...event.diffs.flatMap((diff) => diffText(diff, paint)),
    ...warningsOf(event, paint).map((line) => line.trimStart()),
  ];
}
