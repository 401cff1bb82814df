import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { printable } from '../core/printable.ts';
import type { View } from '../report/view.ts';
import type { System } from './system.ts';

/** Asks the person at the terminal a question. Resolves to undefined if there is no terminal, or if `signal` withdraws it. */
export type Ask = (question: string, echo: boolean, signal?: AbortSignal) => Promise<string | undefined>;

/**
 * Creates a function that asks one question at a time. It writes to stderr, so that a report on stdout stays clean, and
 * suspends the view during each question.
 */
export function createAsk(system: System, view?: Pick<View, 'suspend' | 'resume'>): Ask {
  let last: Promise<unknown> = Promise.resolve();
  return (question, echo, signal) => {
    const asked = last.then(async () => {
      if (!system.canAsk) return undefined;
      await view?.suspend();
      try {
        return signal?.aborted ? undefined : await readAnswer(system, printable(question), echo, signal);
      } finally {
        view?.resume();
      }
    });
    last = asked.catch(() => {});
    return asked;
  };
}

function readAnswer(
  system: System,
  question: string,
  echo: boolean,
  signal?: AbortSignal,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    let muted = false;
    const output = new Writable({
      write: (chunk: Buffer, _encoding, done) => {
        if (!muted) system.err.write(chunk);
        done();
      },
    });
    const lines = createInterface({ input: system.input, output, terminal: true, historySize: 0, signal });
    let answer: string | undefined;
    lines.question(question.endsWith(' ') ? question : `${question} `, (text) => {
      answer = text;
      lines.close();
    });
    muted = !echo;
    lines.on('close', () => {
      if (!echo || signal?.aborted) system.err.write('\n');
      resolve(answer);
    });
    // In raw mode, the terminal sends no signal for Ctrl-C.
    lines.on('SIGINT', () => {
      lines.close();
      system.interrupt();
    });
  });
}
