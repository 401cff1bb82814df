import type { HostResult, ItemResult, Outcome, TaskStart } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import type { Json, JsonObject } from '../core/value.ts';
import { counted } from './counted.ts';
import { outcomeLooks } from './outcomes.ts';
import { diffText } from './unified-diff.ts';
import { failureText } from './failure-text.ts';
import { printable, printableLines } from '../core/printable.ts';

/** Fields whose information is already in the first line of a result. */
const said = new Set(['changed', 'failed', 'skipped', 'skip_reason', 'false_condition', 'warnings', 'unreachable']);

export interface ResultTextOptions {
  readonly paint: Paint;
  /** The number of `-v` options; from 1, the complete result is shown. */
  readonly verbosity: number;
}

/** The number of loop items that were reported before the result of the whole loop. */
export interface ItemCounts {
  readonly all: number;
  readonly failed: number;
}

/** Formats the result of a host: a line with outcome and host, then details. */
export function hostText(
  event: HostResult,
  task: TaskStart | undefined,
  options: ResultTextOptions,
  items: ItemCounts | undefined,
): readonly string[] {
  const host = event.delegatedTo === undefined ? event.host : `${event.host} -> ${event.delegatedTo}`;
  const isReported = items !== undefined;
  const details = isReported ? [] : shownResult(event.result, task, options.verbosity, event.outcome);
  const head = `${heading(event.outcome, host, options.paint)}${noteOf(event, items)}`;
  // The items of the loop have already shown their diffs and warnings.
  const rest = isReported ? [] : [...diffsOf(event, options.paint), ...warningsOf(event, options.paint)];
  const failure =
    event.failure === undefined || (items?.failed ?? 0) > 0 ? [] : failureText(event.failure, options.paint);
  return [...withDetails(head, details), ...failure, ...rest];
}

/** Formats the result of a loop item. */
export function itemText(
  event: ItemResult,
  task: TaskStart | undefined,
  options: ResultTextOptions,
): readonly string[] {
  const { outcome, failure, label } = event;
  const { paint, verbosity } = options;
  const details = shownResult(event.result, task, verbosity, outcome);
  return [
    ...withDetails(`${heading(outcome, event.host, paint)} (item=${printable(label)})`, details),
    ...(failure === undefined ? [] : failureText(failure, paint)),
    ...diffsOf(event, paint),
    ...warningsOf(event, paint),
  ];
}

function heading(outcome: Outcome, host: string, paint: Paint): string {
  // Ansible's words for outcomes, which its users search for.
  return paint(outcomeLooks[outcome].style, `${outcome === 'skipped' ? 'skipping' : outcome}: [${host}]`);
}

function withDetails(head: string, details: readonly string[]): readonly string[] {
  if (details.length === 1) return [`${head} => ${details[0]}`];
  return [head, ...details.map((one) => `  ${one}`)];
}

function diffsOf(event: HostResult | ItemResult, paint: Paint): readonly string[] {
  return event.diffs.flatMap((diff) => diffText(diff, paint));
}

function noteOf(event: HostResult, items: ItemCounts | undefined): string {
  const { outcome, note, ignored, rescued, notified } = event;
  const notes = [
    ...(note !== undefined && (outcome === 'skipped' || outcome === 'unknown') ? [note] : []),
    ...(items === undefined || outcome === 'skipped' ? [] : [itemNote(items)]),
    ...(ignored ? ['ignored'] : []),
    ...(rescued ? ['rescued'] : []),
    ...(notified.length > 0 ? [`notified ${notified.join(', ')}`] : []),
  ];
  return notes.length === 0 ? '' : ` (${printable(notes.join('; '))})`;
}

function itemNote({ all, failed }: ItemCounts): string {
  return failed > 0 ? `${failed} of ${counted(all, 'item')}` : counted(all, 'item');
}

/**
 * Returns the lines of a result to show. The output of `debug` is always shown, other results only with `-v`. Failures
 * are formatted separately.
 */
export function shownResult(
  result: JsonObject,
  task: TaskStart | undefined,
  verbosity: number,
  outcome: Outcome,
): readonly string[] {
  if (outcome === 'skipped') return [];
  const isDebug = task?.module === 'debug' && outcome !== 'failed';
  if (!isDebug && verbosity === 0) return [];
  const entries = Object.entries(result).filter(
    ([key]) => (verbosity > 1 || !said.has(key)) && !isRepeated(key, result),
  );
  const [first] = entries;
  if (first === undefined) return [];
  if (isDebug && entries.length === 1 && first[0] === 'msg') return valueLines(first[1]);
  return valueLines(Object.fromEntries(entries));
}

/** Returns whether a field repeats another one, as `stdout_lines` repeats `stdout`. `debug` may return the lines alone. */
function isRepeated(key: string, result: JsonObject): boolean {
  return key.endsWith('_lines') && Object.hasOwn(result, key.slice(0, -'_lines'.length));
}

function valueLines(value: Json): readonly string[] {
  if (typeof value === 'string') return printableLines(value);
  const short = JSON.stringify(value);
  return printableLines(short.length <= 100 ? short : JSON.stringify(value, null, 2));
}

export function warningsOf({ result }: HostResult | ItemResult, paint: Paint): readonly string[] {
  const { warnings } = result;
  if (!Array.isArray(warnings)) return [];
  return warnings.flatMap((one) =>
    typeof one === 'string' ? [`  ${paint('yellow', 'warning:')} ${printable(one)}`] : [],
  );
}
