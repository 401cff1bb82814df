// The program of `npm test`, `npm run test:system` and `npm run test:all`. CONTRIBUTING.md describes them.
//
//   main.js TIER [--keep] [--again] [SUITE | SUITE:PART]...
import { execFileSync, spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { startVitest, type TestCase } from 'vitest/node';
import { messageOf } from '../../src/core/result.ts';
import { noKubernetesReason } from '../rig/lab.ts';
import { type Selection, Tier } from '../rig/selection.ts';
import { writeRecord } from './page.ts';
import { cleanCommit, type Evidence, isDone, type Row, readRows, withRow } from './record.ts';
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

function chosenSuites(tier: Tier, names: readonly string[]): readonly Suite[] {
  const offered = suites.filter((suite) => tier === 'all' || suite.tier === tier);
  const selects = (word: string, { name }: Suite): boolean => [name, name.split('/')[0]].includes(word.split(':')[0]);
  const unknown = names.find((word) => !offered.some((suite) => selects(word, suite)));
  if (unknown !== undefined)
    throw new Error(`Expected one of the suites ${offered.map(({ name }) => name).join(', ')}, found "${unknown}"`);
  return offered.filter((suite) => names.length === 0 || names.some((word) => selects(word, suite)));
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
  const options = { keep: { type: 'boolean' }, again: { type: 'boolean' } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const [tier, named] = [Tier.parse(positionals[0]), positionals.slice(1)];
  const chosen = chosenSuites(tier, named).map(({ name }) => name);
  if (tier !== 'quick') prepareMachine(chosenSuites(tier, named));
  if (values.keep === true) process.env['HLB_KEEP_LAB'] = '1';

  const commit = tier === 'all' ? cleanCommit(project) : undefined;
  if (tier === 'all' && commit === undefined) print('This is not a clean commit, so the track record gets no rows.');
  const record = (row: Omit<Row, 'commit'>): void => {
    if (commit === undefined) return;
    if (cleanCommit(project) === commit) writeRecord(project, withRow(readRows(project), { ...row, commit }));
    else print(`Files have changed during the run, so the track record gets no row for ${row.name}.`);
  };
  const resumes = commit !== undefined && values.again !== true;
  const done = resumes ? readRows(project).flatMap((row) => (isDone(project, row) ? row.name : [])) : [];

  const outcomes: Outcome[] = [];
  const seconds = new Map<string, number>();
  for (const names of tier === 'quick' ? [chosen] : chosen.map((name) => [name])) {
    const name = names.join(', ');
    const only = partsOf(name, named);
    if (only.length === 0 && done.includes(name)) {
      print(`${name} has already passed on this code; --again repeats it.`);
      continue;
    }
    const began = Date.now();
    let evidence: Evidence = {};
    const ofSuite = await run(names, { tier, only, done: partsOf(name, done) }, (test) => {
      const [{ part, evidence: own }, { state }] = [test.meta(), test.result()];
      const time = Math.round((test.diagnostic()?.duration ?? 0) / 1000);
      if (part === undefined) evidence = { ...evidence, ...own };
      else if (state !== 'skipped')
        record({ name: `${name}:${part}`, passed: state === 'passed', seconds: time, ...own });
    });
    outcomes.push(...ofSuite);
    seconds.set(name, Math.round((Date.now() - began) / 1000));
    const states = new Set(ofSuite.map(({ state }) => state));
    const passed = states.has('passed') && !states.has('failed');
    if (only.length === 0 || !passed) record({ name, passed, seconds: seconds.get(name), ...evidence });
  }
  print('', ...summary(outcomes, seconds));
  return outcomes.some(({ state }) => state === 'failed') ? 1 : 0;
}

process.exitCode = await main().catch((error: unknown) => {
  process.stderr.write(`${messageOf(error)}\n`);
  return 1;
});
