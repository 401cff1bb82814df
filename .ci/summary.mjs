// `summary.mjs DIR [CHECK...]` prints the end of a CI log: what failed and why, then "N passed, N failed, N skipped".
// DIR has the results of test/all.mjs; each CHECK is an npm script that failed. Exits with 1 if anything failed.
//
// A CI service may keep only the end of a log, so the messages are short and the names come last.
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

const [dir, ...checks] = process.argv.slice(2);
const print = (line) => process.stdout.write(`${line}\n`);

/** Returns undefined if the run ended before it had written its whole result. */
function filesOf(run) {
  try {
    return JSON.parse(readFileSync(join(dir, `${run}.json`), 'utf8')).testResults;
  } catch {
    return undefined;
  }
}

/** Returns the tests of a run of vitest, each as `{ name, status, message }`. */
function testsOf(run) {
  const files = filesOf(run);
  if (files === undefined) return [{ name: `the run "${run}" left no result`, status: 'failed' }];
  return files.flatMap((file) => {
    const name = relative('.', file.name);
    const tests = file.assertionResults.map(({ fullName, status, failureMessages }) => ({
      name: `${name}: ${fullName}`,
      status,
      message: failureMessages[0],
    }));
    // If an import or a hook fails, vitest counts no test as failed.
    const isBroken = file.status === 'failed' && tests.every(({ status }) => status !== 'failed');
    return isBroken ? [{ name: `${name}: an import or a hook`, status: 'failed', message: file.message }, ...tests] : tests;
  });
}

/** Keeps both ends of a long message: it begins with the command, and ends with the reason. */
function shortened(message) {
  const text = stripVTControlCharacters(message).replace(/\n +at .*(node_modules|node:|<anonymous>).*/g, '');
  return text.length <= 1800 ? text : `${text.slice(0, 300)}\n[...]\n${text.slice(-1500)}`;
}

const tests = [
  ...checks.map((check) => ({ name: `npm run ${check}`, status: 'failed' })),
  ...['lab', 'k8s', 'rest', 'measured'].flatMap(testsOf),
];
const passed = tests.filter(({ status }) => status === 'passed');
const failed = tests.filter(({ status }) => status === 'failed');
const retried = passed.filter(({ message }) => message);

for (const { name, message } of [...failed, ...retried].filter((test) => test.message).slice(0, 3))
  print(`\n${name}\n${shortened(message)}\n`);
for (const { name } of retried) print(`Passed only at the second try: ${name}`);
for (const { name } of failed) print(`Failed: ${name}`);
print(`${passed.length} passed, ${failed.length} failed, ${tests.length - passed.length - failed.length} skipped`);
process.exitCode = failed.length === 0 ? 0 : 1;
