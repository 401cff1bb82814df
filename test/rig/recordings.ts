import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { ansibleCore, noAnsibleCoreReason } from './ansible-core.ts';

/** Ansible's answers, kept in test/oracle/recordings so that the tests need not wait for it. See CONTRIBUTING.md. */

const folder = join(import.meta.dirname, '..', 'oracle', 'recordings');
/** `record` asks Ansible for all cases, `add` for those without a recording. Both write the answers down. */
const mode = process.env['HLB_ORACLE'];
const isRecording = mode === 'record' || mode === 'add';
const WIDTH = 400;

const Recordings = z.strictObject({
  'ansible-core': z.string(),
  cases: z.record(z.string(), z.strictObject({ case: z.string(), answer: z.unknown() })),
});
type Recordings = z.output<typeof Recordings>;

export interface Question {
  /** For who reads the recordings. */
  readonly title: string;
  /** All that decides the answer, as JSON and without a path of this machine. Its hash finds the recording. */
  readonly input: unknown;
  /** The answer depends on the machine or on chance, so it is never recorded. */
  readonly live?: boolean;
  /** This run leaves the case out, and its recording as it is. */
  readonly leftOut?: boolean;
}

export interface Suite<Case, Answer> {
  /** Of its file of recordings. */
  readonly name: string;
  /** All of them: recordings of other cases are stale. */
  readonly cases: readonly Case[];
  readonly question: (one: Case) => Question;
  readonly Answer: z.ZodType<Answer>;
  /** Runs Ansible, and returns an answer for each case that holds on any machine. */
  readonly ask: (cases: readonly Case[]) => Promise<readonly Answer[]>;
}

/** Gives Ansible's answer to a case. Where Ansible is needed and cannot be had, it skips the test with the reason. */
export type Answers<Case, Answer> = (one: Case, test: { readonly skip: (reason: string) => never }) => Answer;

/** Reads the recordings of a suite, and runs Ansible for the cases that have none. `npm run oracle:record` runs it for all. */
export async function ansibleAnswers<Case, Answer>(suite: Suite<Case, Answer>): Promise<Answers<Case, Answer>> {
  const path = join(folder, `${suite.name}.json`);
  const before = existsSync(path) ? Recordings.parse(JSON.parse(readFileSync(path, 'utf8'))) : undefined;
  const all = suite.cases.map((one) => {
    const question = suite.question(one);
    const key = createHash('sha256').update(JSON.stringify(question.input)).digest('hex').slice(0, 16);
    return { ...question, one, key, recording: question.live ? undefined : before?.cases[key] };
  });
  const answers = new Map(all.map(({ one, recording }) => [one, recording?.answer]));
  const current = all.filter(({ leftOut }) => !leftOut);
  const asked = current.filter(({ recording }) => mode === 'record' || recording === undefined);
  const missing = asked.length === 0 || isRecording ? undefined : await noAnsibleCoreReason();
  if (asked.length > 0 && missing === undefined) {
    const fresh = await suite.ask(asked.map(({ one }) => one));
    if (fresh.length !== asked.length) throw new Error(`Ansible answered ${fresh.length} of ${asked.length} cases`);
    // Through JSON, so that a test sees the same with and without a recording.
    for (const [at, { one }] of asked.entries()) answers.set(one, JSON.parse(JSON.stringify(fresh[at])));
  }
  if (isRecording && current.length > 0) {
    const { version } = await ansibleCore();
    // A file holds the answers of one version.
    const valid = before?.['ansible-core'] === version ? all : asked;
    const kept = valid.filter(({ one, live }) => !live && answers.get(one) !== undefined);
    const cases = kept.map(({ one, key, title }) => [key, { case: title, answer: answers.get(one) }] as const);
    write(path, { 'ansible-core': version, cases: Object.fromEntries(cases) });
  }
  return (one, test) => {
    const answer = answers.get(one);
    if (answer === undefined && missing !== undefined) test.skip(`The case has no recording, and ${missing}`);
    return suite.Answer.parse(answer);
  };
}

/** While recording, removes the files of a folder of recordings whose suites are gone. */
export function removeStaleSuites(group: string, names: readonly string[]): void {
  if (!isRecording || !existsSync(join(folder, group))) return;
  const stale = readdirSync(join(folder, group)).filter((file) => !names.includes(file.replace(/\.json$/, '')));
  for (const file of stale) rmSync(join(folder, group, file));
}

function write(path: string, recordings: Recordings): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${layOut(recordings, '')}\n`);
}

/** JSON with each value on one line if it fits there: about a line for each case or task. */
function layOut(value: unknown, indent: string): string {
  const flat = JSON.stringify(value);
  if (flat.length <= WIDTH || typeof value !== 'object' || value === null) return flat;
  const inner = `${indent} `;
  const isList = Array.isArray(value);
  const lines = Object.entries(value).map(
    ([key, one]) => `${inner}${isList ? '' : `${JSON.stringify(key)}: `}${layOut(one, inner)}`,
  );
  return `${isList ? '[' : '{'}\n${lines.join(',\n')}\n${indent}${isList ? ']' : '}'}`;
}
