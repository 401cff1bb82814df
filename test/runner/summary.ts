import { stripVTControlCharacters } from 'node:util';
import type { TestCase, TestModule } from 'vitest/node';

export interface Outcome {
  readonly file: string;
  readonly name: string;
  readonly state: 'passed' | 'failed' | 'skipped';
  /** The error, or the reason for the skip. */
  readonly reason: string;
}

const messages = (errors: readonly { readonly message: string; readonly diff?: unknown }[]): string =>
  errors.map(({ message, diff }) => (typeof diff === 'string' ? `${message}\n${diff}` : message)).join('\n');

function stateOf(test: TestCase, isBroken: boolean): Pick<Outcome, 'state' | 'reason'> {
  const result = test.result();
  if (result.state === 'passed') return { state: 'passed', reason: '' };
  if (result.state === 'failed') return { state: 'failed', reason: messages(result.errors) };
  const given = result.state === 'skipped' ? (result.note ?? test.meta().reason) : undefined;
  const reason = given ?? (isBroken ? 'a hook of its file failed' : undefined);
  if (reason !== undefined) return { state: 'skipped', reason };
  return { state: 'failed', reason: 'The test did not run, and gives no reason. Use skipFor() to skip a test' };
}

/** Returns the outcome of each test of a file. If an import or a hook fails, vitest counts no test as failed, so this adds one. */
export function outcomesOf(module: TestModule): readonly Outcome[] {
  const place = { file: module.relativeModuleId };
  const errors = [module, ...module.children.allSuites()].flatMap((group) => group.errors());
  const isBroken = errors.length > 0;
  const tests = [...module.children.allTests()].map((test) => ({
    ...place,
    name: test.fullName,
    ...stateOf(test, isBroken),
  }));
  return isBroken
    ? [{ ...place, name: 'an import or a hook', state: 'failed', reason: messages(errors) }, ...tests]
    : tests;
}

/** Keeps both ends of a long message: it begins with the command, and ends with the reason. */
function shortened(message: string): string {
  const text = stripVTControlCharacters(message);
  return text.length <= 1800 ? text : `${text.slice(0, 300)}\n[...]\n${text.slice(-1500)}`;
}

/** Returns the last lines of a run. A CI service may keep only the end of a log, so the names of the failures come last. */
export function summary(outcomes: readonly Outcome[], seconds: ReadonlyMap<string, number>): readonly string[] {
  const inState = (state: Outcome['state']): readonly Outcome[] => outcomes.filter((one) => one.state === state);
  const [passed, failed, skipped] = [inState('passed'), inState('failed'), inState('skipped')];
  const skips = [...new Set(skipped.map(({ reason }) => reason))].flatMap((reason) => {
    const files = skipped.filter((one) => one.reason === reason).map(({ file }) => file);
    return [`Skipped ${files.length}: ${reason}`, ...new Set(files.map((file) => `    ${file}`))];
  });
  return [
    'Summary',
    ...skips,
    ...[...seconds].map(([suite, time]) => `${(time / 60).toFixed(1).padStart(5)} min  ${suite}`),
    ...failed.slice(0, 3).map(({ file, name, reason }) => `\n${file}: ${name}\n${shortened(reason)}\n`),
    ...failed.map(({ file, name }) => `Failed: ${file}: ${name}`),
    `${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped`,
  ];
}
