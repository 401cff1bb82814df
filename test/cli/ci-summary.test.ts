import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';

const root = join(import.meta.dirname, '..', '..');

const tests = `let tries = 0;
it('holds', () => {});
it.skip('waits', () => {});
it('wavers', { retry: 1 }, () => expect((tries += 1)).toBe(2));
it('breaks', () => { throw new Error('the command\\n' + 'output\\n'.repeat(10000) + 'the reason'); });`;
const hook = `beforeAll(() => { throw new Error('no hosts'); });\nit('never starts', () => {});`;

it('ends the log of CI with everything that failed, and its reason', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'hlb-summary-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const node = (file: string, ...args: readonly string[]) =>
    spawnSync(process.execPath, [join(root, file), ...args], { cwd, encoding: 'utf8' });
  for (const [run, text] of Object.entries({ lab: tests, rest: hook })) {
    writeFileSync(join(cwd, `${run}.test.mjs`), text);
    node(
      'node_modules/vitest/vitest.mjs',
      'run',
      `${run}.test`,
      '--globals',
      '--reporter=json',
      `--outputFile=${run}.json`,
    );
  }
  writeFileSync(join(cwd, 'measured.json'), '{"testRes');

  const { status, stdout } = node('.ci/summary.mjs', '.', 'lint');
  expect(stdout.trimEnd().split('\n').slice(-7)).toEqual([
    'Passed only at the second try: lab.test.mjs: wavers',
    'Failed: npm run lint',
    'Failed: lab.test.mjs: breaks',
    'Failed: the run "k8s" left no result',
    'Failed: rest.test.mjs: an import or a hook',
    'Failed: the run "measured" left no result',
    '2 passed, 5 failed, 2 skipped',
  ]);
  expect(stdout.slice(-4000)).toMatch(/the command.*the reason.*no hosts/s);
  expect(status).toBe(1);
});
