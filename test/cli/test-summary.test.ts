import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';
import { project } from '../runner/suites.ts';

const files = {
  'one.test.mjs': `it('holds', () => {});
it('asks', ({ skip }) => skip('it needs socat'));
describe('as root', { skip: true, meta: { reason: 'it needs root' } }, () => it('waits', () => {}));
it('breaks', () => { throw new Error('the command\\n' + 'output\\n'.repeat(10000) + 'the reason'); });
describe('on hosts', () => { beforeAll(() => { throw new Error('no hosts'); }); it('never starts', () => {}); });`,
  'two.test.mjs': `it('holds', () => {}); it('hides', { skip: true }, () => {});`,
  'reporter.mjs': `import { outcomesOf, summary } from ${JSON.stringify(join(project, 'test/runner/summary.ts'))};
export default class {
  onTestRunEnd(modules) {
    const sorted = modules.toSorted((one, other) => one.moduleId.localeCompare(other.moduleId));
    console.log(summary(sorted.flatMap(outcomesOf), new Map([['lab', 90]])).join('\\n'));
  }
}`,
};

it('a run of the tests ends with every failure and the reason for every skip, and a skip without one fails', async () => {
  const { dir: cwd } = await setupHlb(files);
  const args = [join(project, 'node_modules/vitest/vitest.mjs'), 'run', '--globals', '--reporter=./reporter.mjs'];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect(stdout.match(/^(Skipped|Failed| +[\d.]+ min|\d+ passed).*/gm), stderr).toEqual([
    'Skipped 1: it needs socat',
    'Skipped 1: it needs root',
    'Skipped 1: a hook of its file failed',
    '  1.5 min  lab',
    'Failed: one.test.mjs: an import or a hook',
    'Failed: one.test.mjs: breaks',
    'Failed: two.test.mjs: hides',
    '2 passed, 3 failed, 3 skipped',
  ]);
  expect(stdout.slice(-4000)).toMatch(/no hosts.*the command.*the reason/s);
});
