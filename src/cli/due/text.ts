import { addTo } from '../../core/lists-by-key.ts';
import type { Paint, Style } from '../../core/paint.ts';
import { printable, printableLine } from '../../core/printable.ts';
import { wrapped } from '../../core/wrapped.ts';
import { shellQuote } from '../../language/python/shell-quote.ts';
import { counted, inOrder, someNames } from '../../report/counted.ts';
import { variableText } from '../input/extra-vars.ts';
import { nextCommand, optionsForOperation } from '../play/next-command.ts';
import { blockingIn, type DueWork } from '../../cluster/rules/work.ts';
import { diffLines, diffsOf } from './diffs.ts';
import type { Margin } from './margins.ts';
import { plannedSettingLines } from './planned-settings.ts';

export interface PreviewedWork extends DueWork {
  readonly margin?: Margin;
}

/** The playbooks whose command has their name, and does exactly what they do. */
const ownCommands = new Set(['upgrade.yml', 'start.yml']);

/** Returns the operator's options for some playbooks, with these allowances. */
function optionsWith(given: string, playbooks: readonly string[], allowances: readonly string[]): string {
  const options = optionsForOperation(given, playbooks);
  const added = [...new Set(allowances)].map((code) => `--allow ${shellQuote(code)}`);
  return [options, ...added.filter((one) => !` ${options} `.includes(` ${one} `))].join(' ').trim();
}

/**
 * Returns the command that does the work alone. `given` are the operator's options, such as `-i inventory`, and `allowances`
 * those that it needs beside its own.
 */
export function commandOf(work: DueWork, given: string, allowances: readonly string[] = []): string | undefined {
  const { playbook, command, limit, allow, vars } = work;
  if (playbook === undefined) return command?.startsWith('hlb ') ? nextCommand(command, given) : command;
  const options = optionsForOperation(given, [playbook], allow);
  const words = Object.entries(vars).map(([name, value]) => shellQuote(variableText(name, value)));
  const overrides = [...new Set([allow ?? [], allowances].flat())].map((code) => `--allow ${shellQuote(code)}`);
  const hosts = limit === undefined ? '' : `--limit ${shellQuote(limit)}`;
  const name =
    ownCommands.has(playbook) && limit === undefined
      ? `hlb ${playbook.replace('.yml', '')}`
      : `hlb play ${shellQuote(playbook)}`;
  return [name, options, hosts, ...overrides, ...words.map((word) => `-e ${word}`)]
    .filter((word) => word !== '')
    .join(' ');
}

const allowancesOf = (due: readonly PreviewedWork[]): readonly string[] =>
  due.flatMap(({ margin }) => margin?.allowances ?? []);

/** Returns the line with the command that does all due work, with the allowances that its playbooks need. */
function applyLine(due: readonly PreviewedWork[], given: string): string {
  const playbooks = due.flatMap(({ playbook }) => playbook ?? []);
  const accepted = allowancesOf(due);
  const options = optionsWith(given, playbooks, [...due.flatMap(({ allow }) => allow ?? []), ...accepted]);
  const limit = due[0]?.limit && `--limit ${shellQuote(due[0].limit)}`;
  const lead = accepted.length === 0 ? 'All of them:' : 'All of them, if you accept the obstacles above:';
  return [lead, 'hlb apply', options, limit].filter(Boolean).join(' ');
}

/** Formats due work for a terminal. While something blocks the rest, shows only that. */
export function dueText(work: readonly PreviewedWork[], options: string, paint: Paint): readonly string[] {
  const verdict = (color: Style, text: string): string => paint('bold', paint(color, text));
  const blocking = blockingIn(work);
  const due = work.filter((one) => one.kind === 'due');
  if (blocking.length > 0) {
    const later = [...new Set(due.flatMap(({ playbook }) => playbook ?? []))];
    return [
      verdict('red', blocking[0]?.kind === 'broken' ? 'Broken, repair this first:' : 'hlb cannot apply the inventory:'),
      ...blocking.flatMap((one) => itemLines(one, options, '  ', paint)),
      ...(later.length === 0 ? [] : ['', printableLine(`Pending after that: ${later.join(', ')}`)]),
    ];
  }
  const optional = work.filter((one) => one.kind === 'optional');
  const drift = work.filter((one) => one.kind === 'drift');
  const nothingDue =
    drift.length === 0
      ? verdict('green', 'No pending changes.')
      : verdict('yellow', 'No playbook is pending, but the cluster differs from the inventory.');
  return [
    due.length === 0 ? nothingDue : verdict('yellow', `${counted(due.length, 'playbook')} pending, in this order:`),
    ...due.flatMap((one, index) => itemLines(one, options, `${index + 1}. `, paint)),
    ...(due.length === 0 ? [] : ['', paint('bold', applyLine(due, options))]),
    ...driftLines(drift, due, options, paint),
    ...(optional.length === 0
      ? []
      : ['', '"hlb apply" leaves this to you:', ...optional.flatMap((one) => itemLines(one, options, '- ', paint))]),
  ];
}

/** Formats what hosts lack, the most urgent first. */
export function doctorText(work: readonly DueWork[], options: string, paint: Paint): readonly string[] {
  if (work.length === 0) return [paint('green', 'Nothing is missing.')];
  const urgent = work.filter((one) => one.kind === 'broken');
  return [...urgent, ...work.filter((one) => one.kind !== 'broken')].flatMap((one) => {
    const command = commandOf(one, options) ?? one.advice;
    const color = one.kind === 'broken' ? 'red' : 'yellow';
    return [
      ...reasonsOf(one, paint).flatMap((reason) => wrapped(paint(color, reason), '  ', paint)),
      ...(command === undefined ? [] : [`  ${command}`]),
    ];
  });
}

export function warningText(warnings: readonly DueWork[], options: string, paint: Paint): readonly string[] {
  return warnings.flatMap((one) => {
    const command = commandOf(one, options) ?? one.advice;
    const remedy = command === undefined ? '' : ` (${command})`;
    return reasonsOf(one, paint).map((reason) => `${paint('yellow', 'warning')}: ${reason}${remedy}`);
  });
}

function driftLines(
  drift: readonly DueWork[],
  due: readonly PreviewedWork[],
  options: string,
  paint: Paint,
): readonly string[] {
  if (drift.length === 0) return [];
  // The playbook that erases an edit also does its pending work, which may need further allowances.
  const erasing = ({ allow, ...one }: DueWork): string | undefined => {
    const needed = allowancesOf(due.filter(({ playbook }) => playbook === one.playbook));
    return commandOf(allow === undefined || needed.includes(allow) ? one : { ...one, allow }, options, needed);
  };
  const commands = new Set(drift.flatMap((one) => erasing(one) ?? []));
  return [
    '',
    paint('yellow', 'Drift, which "hlb apply" does not erase:'),
    ...drift.flatMap(({ keep = [], ...one }) => [
      ...reasonsOf(one, paint).flatMap((reason) => wrapped(`  ${reason}`, '    ', paint)),
      ...diffLines(one, paint).map((line) => `    ${line}`),
      ...(keep.length === 0 ? [] : ['    To keep that, merge these lines into the inventory:']),
      ...keep.map((line) => `      ${line}`),
    ]),
    ...[...commands].map((command) => `  To erase the hand edits: ${command}`),
  ];
}

export function itemLines(one: PreviewedWork, options: string, lead: string, paint: Paint): readonly string[] {
  const indent = ' '.repeat(lead.length);
  const command = commandOf(one, options, one.margin?.allowances) ?? one.advice;
  const { lowest, refused, impact = [] } = one.margin ?? {};
  const reasons = reasonsOf(one, paint);
  // Changed settings are a list below the name of their playbook.
  const inHeading = one.hosts[0]?.change === undefined ? 1 : 0;
  const text = [
    `${lead}${[one.playbook, ...reasons.slice(0, inHeading)].filter((part) => part !== undefined).join(': ')}`,
    ...reasons.slice(inHeading).map((reason) => `${indent}${reason}`),
    ...impact.map((line) => indent + printableLine(line)),
    ...(lowest === undefined || refused !== undefined
      ? []
      : [`${indent}lowest margin: ${counted(lowest.live, 'live API server')} behind the balancer of ${lowest.node}`]),
    ...(refused === undefined
      ? []
      : printable(`would be refused now: ${refused}`)
          .split('\n')
          .map((line) => indent + line)),
  ];
  return [
    ...text.flatMap((line) => wrapped(line, `${indent}  `, paint)),
    ...[...plannedSettingLines(one, paint), ...diffLines(one, paint)].map((line) => indent + line),
    ...(command === undefined ? [] : [`${indent}${command}`]),
  ];
}

/**
 * Groups hosts with the same reason: `cp1, cp2: certificates expire in 41 days`. A changed setting comes first in its line:
 * `kubelet maxPods: 110 -> 200 on 12 workers; restarts kubelet`.
 */
function reasonsOf({ hosts }: DueWork, { page }: Paint): readonly string[] {
  const byReason = new Map<string, DueWork['hosts'][number][]>();
  for (const one of hosts) addTo(byReason, printableLine(page?.redact?.(one.reason) ?? one.reason), one);
  return [...byReason].map(([reason, all]) => {
    const names = inOrder([...new Set(all.map(({ host }) => host))]);
    const change = all[0]?.change;
    if (change === undefined) return names[0] === '' ? reason : `${someNames(names, 5)}: ${reason}`;
    if (change.of === 'cluster') return `${reason}; ${change.effect}`;
    const counts = ['control plane', 'worker'].flatMap((role) => {
      const count = all.filter((one) => one.change?.of === role).length;
      return count === 0 ? [] : counted(count, role);
    });
    return `${reason} on ${names.length <= 2 ? names.join(' and ') : counts.join(' and ')}; ${change.effect}`;
  });
}

/** `given` are the operator's options, for the command. */
export function dueJson(one: PreviewedWork, given: string): object {
  const { playbook, vars, kind, hosts, keep, margin } = one;
  const diffs = diffsOf(one);
  return {
    playbook: playbook ?? null,
    vars,
    kind,
    hosts: hosts.map(({ diffs: _diffs, ...rest }) => rest),
    keep: keep ?? null,
    lowest: margin?.lowest ?? null,
    refused: margin?.refused ?? null,
    ...(margin?.allowances?.length ? { allowances: margin.allowances } : {}),
    ...(margin?.impact && { impact: margin.impact }),
    ...(diffs.length > 0 && { diffs }),
    command: commandOf(one, given) ?? null,
    ...(one.advice !== undefined && { advice: one.advice }),
  };
}
