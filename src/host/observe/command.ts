import { exports, oddNames } from '../apply/script.ts';
import { waitingScript } from '../condition-script.ts';
import { exitMeaning } from '../exit-meaning.ts';
import type { CommandAnswer, CommandFact, CommandQuery, WaitQuery } from '../observation.ts';
import { textOf } from '../../core/bytes.ts';
import { quote, quoteAll, quotePaths } from '../quote.ts';
import { type Part, asking, failed, single, utf8, type Finished, lastLine } from './part.ts';

/** Runs a program; `exec` never runs a shell builtin. */
export function observeCommand(query: CommandQuery): Part {
  const words = query.expandsHome === true ? quotePaths(query.argv) : quoteAll(query.argv);
  const input = query.stdin === undefined ? '' : `printf %s ${quote(query.stdin)} | `;
  const script = `${exports(query.env)}${input}exec ${oddNames(query.env)}${words}`;
  return single(query, asking(script, query), (done) => {
    const { answers = [{ code: 0 }] } = query;
    const fact = { code: done.code, stdout: textOf(done.stdout), stderr: utf8(done.stderr) };
    if (answers === 'any' || answers.some((answer) => isAnswer(answer, fact))) return { observation: query, fact };
    return failed(query, complaint(query, answers, done), done, helpFor(query, done));
  });
}

function isAnswer(answer: CommandAnswer, { code, stdout, stderr }: CommandFact): boolean {
  if (code !== answer.code) return false;
  if (answer.says !== undefined && !new RegExp(answer.says, 'm').test(`${stdout}\n${stderr}`)) return false;
  if (answer.lines === undefined && answer.least === undefined) return true;
  const lines = stdout.split('\n').filter((line) => line.trim() !== '');
  const pattern = new RegExp(answer.lines ?? '');
  return lines.length >= (answer.least ?? 0) && lines.every((line) => pattern.test(line));
}

function complaint(query: CommandQuery, answers: readonly CommandAnswer[], done: Finished): string {
  const name = query.argv.slice(0, 3).join(' ');
  if (done.code === 127) return `"${query.argv[0] ?? ''}" is not installed on this host`;
  if (!answers.some(({ code }) => code === done.code)) {
    const meaning = exitMeaning(done.code);
    return `"${name}" gave no answer: it ended with exit code ${done.code}${meaning === undefined ? '' : ` (${meaning})`}`;
  }
  const line = utf8(done.stdout).trim().split('\n')[0] ?? '';
  const found =
    line === '' ? (lastLine(done.stderr) === '' ? ', it printed nothing' : '') : `, it printed "${line.slice(0, 80)}"`;
  return `"${name}" gave no answer that hlb understands${found}`;
}

function helpFor(query: CommandQuery, done: Finished): string | undefined {
  if (done.code === 127) return `Install the package that has "${query.argv[0] ?? ''}" in a task before this one`;
  return 'Run it on the host to see why; nothing was changed';
}

/** Extra time for a single check that hangs. */
const graceMs = 60_000;

export function observeWait(query: WaitQuery): Part {
  const script = `${waitingScript(query)}printf '%s\\n' "$met $spent" "$seen"`;
  return single(query, asking(script, { timeoutMs: query.delayMs + query.timeoutMs + graceMs }), (done) => {
    const [head = '', ...seen] = utf8(done.stdout).trimEnd().split('\n');
    const found = /^([01]) (\d+)$/.exec(head);
    if (found === null) return failed(query, 'The host could not wait', done);
    return {
      observation: query,
      fact: { met: found[1] === '1', elapsedMs: Number(found[2]) * 10, last: seen.join('\n') },
    };
  });
}
