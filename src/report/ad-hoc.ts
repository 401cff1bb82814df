import type { HostResult, Outcome, Warning } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import type { Json } from '../core/value.ts';
import { counted } from './counted.ts';
import { diffText } from './unified-diff.ts';
import { failureText } from './failure-text.ts';
import { printable, printableLines } from '../core/printable.ts';
import { outcomeLooks } from './outcomes.ts';
import { wrapped } from '../core/wrapped.ts';
import { neverRedraws, type View } from './view.ts';
import { warningWord } from './warning-text.ts';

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
export function createAdHocView(write: (text: string) => void, paint: Paint): View {
  let module = '';
  return {
    emit: (event) => {
      if (event.type === 'task-start') module = event.module;
      if (event.type === 'host-result') write(`${hostLines(event, module, paint).join('\n')}\n`);
      if (event.type === 'warning') write(shortWarning(event, paint));
      if (event.type === 'play-skipped') write(`${paint('yellow', 'No host is left to run on')}\n`);
    },
    ...neverRedraws,
  };
}

function shortWarning(event: Warning, paint: Paint): string {
  const { word, style } = warningWord(event);
  return `${wrapped(paint(style, `${word}: ${printable(event.message)}`), '  ', paint).join('\n')}\n`;
}

function hostLines(event: HostResult, module: string, paint: Paint): readonly string[] {
  const { host, outcome, result, failure, diffs, note } = event;
  const word = words[outcome];
  const style = outcomeLooks[outcome].style;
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

/** Creates a view with a line for each host: whether it answers, after how long, and where. */
export function createPingView(write: (text: string) => void, paint: Paint): View {
  let widest = 0;
  let asked = 0;
  let answered = 0;
  const print = (...lines: readonly string[]): void => write(`${lines.join('\n')}\n`);
  return {
    emit: (event) => {
      if (event.type === 'play-start') {
        asked = event.hosts.length;
        widest = Math.max(...event.hosts.map((host) => host.length));
      }
      if (event.type === 'warning') write(shortWarning(event, paint));
      if (event.type === 'host-result') {
        const { host, failure, durationMs, result } = event;
        const { symbol, style } = outcomeLooks[event.outcome];
        if (failure !== undefined) return print(`${paint(style, symbol)} ${host}`, ...failureText(failure, paint));
        answered += 1;
        const { ping } = result;
        const where = typeof ping === 'string' && ping !== host ? `  ${paint('dim', printable(ping))}` : '';
        const time = `${Math.round(durationMs)} ms`.padStart('9999 ms'.length);
        print(`${paint(style, symbol)} ${host.padEnd(widest)}  ${time}${where}`);
      }
      if (event.type === 'run-end' && asked > 1)
        print('', answered === asked ? `All ${asked} hosts answer` : `${answered} of ${counted(asked, 'host')} answer`);
    },
    ...neverRedraws,
  };
}

/** Creates a view that prints the facts of all hosts as one JSON object, by host name. Errors go apart, to keep it valid. */
export function createFactsView(write: (text: string) => void, writeError: (text: string) => void, paint: Paint): View {
  const facts: Record<string, Json> = {};
  return {
    emit: (event) => {
      if (event.type === 'warning') writeError(`${warningWord(event).word}: ${event.message}\n`);
      if (event.type !== 'host-result') return;
      const found = event.result['ansible_facts'];
      if (event.failure !== undefined) {
        writeError(`${paint('red', event.host)}\n${failureText(event.failure, paint).join('\n')}\n`);
      } else if (found !== undefined) facts[event.host] = found;
    },
    ...neverRedraws,
    end: async () => write(`${JSON.stringify(facts, null, 4)}\n`),
  };
}
