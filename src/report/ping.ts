import type { Paint } from '../core/paint.ts';
import { printable } from '../core/printable.ts';
import { wrapped } from '../core/wrapped.ts';
import { counted } from './counted.ts';
import { failureText } from './failure-text.ts';
import { outcomeLooks } from './outcomes.ts';
import { neverRedraws, type View } from './view.ts';
import { warningWord } from './warning-word.ts';

export interface PingOptions {
  readonly write: (text: string) => void;
  readonly paint: Paint;
}

/** Creates a view with a line for each host: whether it answers, after how long, and where. */
export function createPingView({ write, paint }: PingOptions): View {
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
      if (event.type === 'warning') {
        const { word, style } = warningWord(event);
        print(...wrapped(paint(style, `${word}: ${printable(event.message)}`), '  ', paint));
      }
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
