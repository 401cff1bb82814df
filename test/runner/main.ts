// The program of `npm test` and of the scripts `test:*`. CONTRIBUTING.md describes them.
//
//   main.js quick|system|all|release [--keep] [--built] [--again] [SUITE | SUITE:PART]...
//   main.js changed [--keep] [--built] [--list] [--base REVISION | PATH...]
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startVitest, type TestCase } from 'vitest/node';
import { z } from 'zod';
import { messageOf } from '../../src/core/result.ts';
import { noKubernetesReason } from '../rig/lab.ts';
import { type Selection, Tier } from '../rig/selection.ts';
import { changedOnBranch, filesAt, neededBy } from './changes.ts';
import { writeRecord } from './page.ts';
import { cleanCommit, doneRows, type Evidence, expectedRows, type Row, readRows, withRow } from './record.ts';
import { project, type Suite, suites } from './suites.ts';
import { type Outcome, outcomesOf, summary } from './summary.ts';

/** What the tests start, beside the programs that the lab installs for itself. */
const packages =
  `age busybox-static bzip2 chromium createrepo-c cron dash dnf docker-registry dpkg-dev fish git gpg groff-base haproxy
  shellcheck opendoas openssh-client openssh-server openssl procps python3 python3-cryptography python3-jinja2 python3-jmespath
  python3-jsonschema python3-passlib python3-yaml rpm rsync skopeo socat strace sudo unzip wget xz-utils zip zsh`.split(
    /\s+/,
  );

const print = (...lines: readonly string[]): void => void process.stdout.write(`${lines.join('\n')}\n`);

function prepareMachine(chosen: readonly Suite[]): void {
  const reason = noKubernetesReason();
  if (reason !== undefined)
    throw new Error(`These tests need a lab with real Kubernetes, but ${reason}. "npm test" runs without one`);
  const isInstalled = (name: string): boolean =>
    spawnSync('dpkg-query', ['--show', '--showformat=${db:Status-Status}', name], { encoding: 'utf8' }).stdout ===
    'installed';
  const missing = [...new Set([...packages, ...chosen.flatMap((suite) => suite.packages ?? [])])].filter(
    (name) => !isInstalled(name),
  );
  if (missing.length === 0) return;
  print(`Installing the Debian packages that the tests need: ${missing.join(', ')}`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  for (const words of [['update'], ['install', '--no-install-recommends', ...missing]])
    execFileSync('apt-get', ['-qq', '-o', 'DPkg::Lock::Timeout=300', ...words], {
      env,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
}

const Command = z.enum([...Tier.options, 'release', 'changed']);
type Command = z.infer<typeof Command>;

/** Returns the suites that the names select, or without names all suites of the command. */
function chosenSuites(command: Command, names: readonly string[]): readonly Suite[] {
  if (names.length === 0)
    return suites.filter(({ tier }) => (command === 'all' ? tier !== 'release' : tier === command));
  const offered = command === 'quick' || command === 'system' ? chosenSuites(command, []) : suites;
  const selects = (word: string, { name }: Suite): boolean => [name, name.split('/')[0]].includes(word.split(':')[0]);
  const unknown = names.find((word) => !offered.some((suite) => selects(word, suite)));
  if (unknown !== undefined)
    throw new Error(`Expected one of the suites ${offered.map(({ name }) => name).join(', ')}, found "${unknown}"`);
  return offered.filter((suite) => names.some((word) => selects(word, suite)));
}

/** Prints what the changed files need, and returns the names that are to run now. */
function announceNeeds(paths: readonly string[], base: string | undefined): readonly string[] {
  if (base !== undefined && paths.length > 0)
    throw new Error(`Expected either --base or paths, found --base ${base} and "${paths[0]}". Leave out one of them`);
  const cwd = process.env['INIT_CWD'] ?? project;
  const files =
    paths.length > 0 ? paths.flatMap((path) => filesAt(cwd, path)) : changedOnBranch(project, base ?? 'HEAD');
  const { now, later } = neededBy(files);
  if (files.length === 0)
    print('No file has changed. For committed changes, add a base: npm run test:changed -- --base main');
  else
    print(`The change needs "npm test"${now.length === 0 ? ', and nothing else for now.' : ` and: ${now.join(' ')}`}`);
  if (later.length > 0) print(`These long suites can wait for the release: npm run test:all -- ${later.join(' ')}`);
  return now;
}

/** Returns the function that writes a row of the track record, as long as the code is that of the commit. */
function recorder(commit: string): (row: Omit<Row, 'commit' | 'release'>) => void {
  const manifest: unknown = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
  const { version: release } = z.object({ version: z.string() }).parse(manifest);
  return (row) => {
    if (cleanCommit(project, commit) === undefined)
      print(`The code has changed during the run, so the track record gets no row for ${row.name}.`);
    else writeRecord(project, withRow(readRows(project), { ...row, release, commit }));
  };
}

const partsOf = (suite: string, names: readonly string[]): string[] =>
  names.filter((name) => name.startsWith(`${suite}:`)).map((name) => name.slice(suite.length + 1));

/** Runs suites side by side. */
async function run(
  names: readonly string[],
  selection: Selection,
  onTestCaseResult: (test: TestCase) => void,
): Promise<readonly Outcome[]> {
  process.env['HLB_SELECTION'] = JSON.stringify(selection);
  const reporters = ['default' as const, { onTestCaseResult }];
  const vitest = await startVitest('test', [], { root: project, run: true, project: [...names], reporters });
  const outcomes = vitest.state.getTestModules().flatMap(outcomesOf);
  const errors = vitest.state.getUnhandledErrors().map((error) => JSON.stringify(error, ['message', 'stack']));
  await vitest.close();
  if (outcomes.length === 0) errors.push('It has no test');
  const failure = { file: names.join(', '), name: 'an error outside of a test', state: 'failed' } as const;
  return [...outcomes, ...errors.map((reason) => ({ ...failure, reason }))];
}

async function main(): Promise<number> {
  const flag = { type: 'boolean', default: false } as const;
  const options = { keep: flag, built: flag, again: flag, list: flag, base: { type: 'string' } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const [command, words] = [Command.parse(positionals[0]), positionals.slice(1)];
  if (command !== 'changed' && (values.list || values.base !== undefined))
    throw new Error('Expected --list and --base only with "npm run test:changed". Use that command, or leave them out');
  const named = command === 'changed' ? announceNeeds(words, values.base) : words;
  if (values.list || (command === 'changed' && named.length === 0)) return 0;

  const tier = command === 'quick' || command === 'system' ? command : 'all';
  const chosen = chosenSuites(command, named).map(({ name }) => name);
  if (tier !== 'quick') prepareMachine(chosenSuites(command, named));
  if (values.keep) process.env['HLB_KEEP_LAB'] = '1';

  const records = command === 'all' || command === 'release';
  const commit = records ? cleanCommit(project) : undefined;
  if (records && commit === undefined) print('The code has uncommitted changes, so the track record gets no rows.');
  const record = commit === undefined ? undefined : recorder(commit);
  const done = commit === undefined || values.again ? [] : doneRows(project, expectedRows(project), readRows(project));
  if (!values.built) execFileSync('npm', ['run', '--silent', 'compile'], { cwd: project, stdio: 'inherit' });

  const outcomes: Outcome[] = [];
  const seconds = new Map<string, number>();
  for (const names of tier === 'quick' ? [chosen] : chosen.map((name) => [name])) {
    const name = names.join(', ');
    const only = partsOf(name, named);
    if (only.length === 0 && done.includes(name)) {
      print(`${name} has passed since the last change to its subject; --again repeats it.`);
      continue;
    }
    const began = Date.now();
    let evidence: Evidence = {};
    let hasTests = false;
    const ofSuite = await run(names, { tier, only, done: partsOf(name, done) }, (test) => {
      const [{ part, evidence: own }, { state }] = [test.meta(), test.result()];
      hasTests = true;
      const time = Math.round((test.diagnostic()?.duration ?? 0) / 1000);
      if (part === undefined) evidence = { ...evidence, ...own };
      else if (state !== 'skipped')
        record?.({ name: `${name}:${part}`, passed: state === 'passed', seconds: time, ...own });
    });
    outcomes.push(...ofSuite);
    seconds.set(name, Math.round((Date.now() - began) / 1000));
    const states = new Set(ofSuite.map(({ state }) => state));
    const passed = !states.has('failed');
    // A suite whose tests were all skipped has neither passed nor failed.
    const isWhole = only.length === 0 && states.has('passed');
    // After a mistyped part, no test is collected, and so there was no attempt.
    if (isWhole || (!passed && hasTests)) record?.({ name, passed, seconds: seconds.get(name), ...evidence });
  }
  print('', ...summary(outcomes, seconds));
  return outcomes.some(({ state }) => state === 'failed') ? 1 : 0;
}

process.exitCode = await main().catch((error: unknown) => {
  process.stderr.write(`${messageOf(error)}\n`);
  return 1;
});
