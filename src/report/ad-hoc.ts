import type { HostResult, Outcome } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { diffText } from './diff-text.ts';
import { failureText } from './failure-text.ts';
import { printable, printableLines } from '../core/printable.ts';
import { outcomeStyles } from './result-text.ts';
import { wrapped } from '../core/wrapped.ts';
import { neverRedraws, type View } from './view.ts';
import { warningWord } from './warning-word.ts';

/** Modules whose result is the output of a command. */
const printing = ['command', 'shell', 'raw', 'script'];

const words: Readonly<Record<Outcome, string>> = {
  ok: 'SUCCESS',
  changed: 'CHANGED',
  failed: 'FAILED!',
  skipped: 'SKIPPED',
  unreachable: 'UNREACHABLE!',
  unknown: 'UNKNOWN',
};

/**
 * Creates a view with one block per host, in the format of Ansible's ad-hoc command: the output of a command, or the
 * result as JSON.
 */
export function createAdHocView({
  write,
  paint,
}: {
  readonly write: (text: string) => void;
  readonly paint: Paint;
}): View {
  let module = '';
  return {
    emit: (event) => {
      if (event.type === 'task-start') module = event.module;
      if (event.type === 'host-result') write(`${hostLines(event, module, paint).join('\n')}\n`);
      if (event.type === 'warning') {
        const { word, style } = warningWord(event);
        const text = paint(style, `${word}: ${printable(event.message)}`);
        write(`${wrapped(text, '  ', paint).join('\n')}\n`);
      }
      if (event.type === 'play-skipped') write(`${paint('yellow', 'No host is left to run on')}\n`);
    },
    ...neverRedraws,
  };
}

function hostLines(event: HostResult, module: string, paint: Paint): readonly string[] {
  const { host, outcome, result, failure, diffs, note } = event;
  const word = words[outcome];
  const style = outcomeStyles[outcome];
  const diff = diffs.flatMap((one) => diffText(one, paint));
  const short = module.slice(module.lastIndexOf('.') + 1);
  if (printing.includes(short) && typeof result['stdout'] === 'string') {
    const rc = 'rc' in result ? ` | rc=${JSON.stringify(result['rc'])}` : '';
    const printed = [result['stdout'], result['stderr']]
      .filter((one) => typeof one === 'string')
      .filter((one) => one !== '');
    return [paint(style, `${host} | ${word}${rc} >>`), ...printed.flatMap((one) => printableLines(one)), ...diff];
  }
  if (failure !== undefined) return [paint(style, `${host} | ${word}`), ...failureText(failure, paint)];
  if (outcome === 'skipped' || outcome === 'unknown')
    return [paint(style, `${host} | ${word}`), ...(note === undefined ? [] : [`  ${printable(note)}`]), ...diff];
  return [`${paint(style, `${host} | ${word}`)} => ${printable(JSON.stringify(result, null, 4))}`, ...diff];
}
