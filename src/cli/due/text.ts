import { addTo } from '../../core/lists-by-key.ts';
import type { Paint } from '../../core/paint.ts';
import { wrapped } from '../../core/wrapped.ts';
import { shellQuote } from '../../python/shell-quote.ts';
import { counted, inOrder, someNames } from '../../report/counted.ts';
import { variableText } from '../input/extra-vars.ts';
import type { DueWork } from './collect.ts';
import type { Margin } from './margins.ts';

export interface PreviewedWork extends DueWork {
  readonly margin?: Margin;
}

/** Returns the command that does the work alone. `options` are the operator's own, such as `-i inventory`. */
export function commandOf({ playbook, command, vars }: DueWork, options: string): string | undefined {
  if (playbook === undefined) return command?.startsWith('hlb ') ? `${command} ${options}`.trimEnd() : command;
  const words = Object.entries(vars).map(([name, value]) => shellQuote(variableText(name, value)));
  return ['hlb play', shellQuote(playbook), options, ...words.map((word) => `-e ${word}`)]
    .filter((word) => word !== '')
    .join(' ');
}

/** Formats due work for a terminal. While something is broken, shows only that. */
export function dueText(work: readonly PreviewedWork[], options: string, paint: Paint): readonly string[] {
  const broken = work.filter((one) => one.kind === 'broken');
  if (broken.length > 0) {
    const other = work.filter((one) => one.kind === 'due').length;
    return [
      paint('red', 'Broken, repair this first:'),
      ...broken.flatMap((one) => itemLines(one, options, '  ', paint)),
      ...(other === 0 ? [] : ['', `${counted(other, 'playbook')} more will be due after that.`]),
    ];
  }
  const due = work.filter((one) => one.kind === 'due');
  const optional = work.filter((one) => one.kind === 'optional');
  return [
    ...(due.length === 0
      ? [paint('green', 'Nothing is due.')]
      : [`${counted(due.length, 'playbook')} due, in this order:`]),
    ...due.flatMap((one, index) => itemLines(one, options, `${index + 1}. `, paint)),
    ...(due.length === 0 ? [] : ['', `All of them: ${['hlb apply', options].filter(Boolean).join(' ')}`]),
    ...(optional.length === 0
      ? []
      : ['', '"hlb apply" leaves this to you:', ...optional.flatMap((one) => itemLines(one, options, '  ', paint))]),
  ];
}

/** Formats what hosts lack, the most urgent first. */
export function doctorText(work: readonly DueWork[], options: string, paint: Paint): readonly string[] {
  if (work.length === 0) return [paint('green', 'Nothing is missing.')];
  const urgent = work.filter((one) => one.kind === 'broken');
  return [...urgent, ...work.filter((one) => one.kind !== 'broken')].flatMap((one) => {
    const command = commandOf(one, options);
    const color = one.kind === 'broken' ? 'red' : 'yellow';
    return [
      ...reasonsOf(one).flatMap((reason) => wrapped(paint(color, reason), '  ', paint)),
      ...(command === undefined ? [] : [`  ${command}`]),
    ];
  });
}

function itemLines(one: PreviewedWork, options: string, lead: string, paint: Paint): readonly string[] {
  const indent = ' '.repeat(lead.length);
  const command = commandOf(one, options);
  const { lowest, refused } = one.margin ?? {};
  const reasons = reasonsOf(one);
  const text = [
    `${lead}${[one.playbook, reasons[0]].filter((part) => part !== undefined).join(': ')}`,
    ...reasons.slice(1).map((reason) => `${indent}${reason}`),
    ...(lowest === undefined || refused !== undefined
      ? []
      : [`${indent}lowest margin: ${counted(lowest.live, 'live API server')} behind the balancer of ${lowest.node}`]),
    ...(refused === undefined ? [] : [`${indent}would be refused now: ${refused}`]),
  ];
  return [
    ...text.flatMap((line) => wrapped(line, `${indent}  `, paint)),
    ...(command === undefined ? [] : [`${indent}${command}`]),
  ];
}

/** Groups hosts with the same reason: `cp1, cp2: certificates expire in 41 days`. */
function reasonsOf({ hosts }: DueWork): readonly string[] {
  const byReason = new Map<string, string[]>();
  for (const { host, reason } of hosts) addTo(byReason, reason, host);
  return [...byReason].map(([reason, names]) => `${someNames(inOrder(names), 5)}: ${reason}`);
}
