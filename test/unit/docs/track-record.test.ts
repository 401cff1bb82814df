import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loneStories, stories } from '../../k8s/stories/all.ts';
import { standard } from '../../k8s/story.ts';
import { setupHlb } from '../../rig/hlb.ts';
import { selected, selection } from '../../rig/selection.ts';
import { changedOnBranch } from '../../runner/changes.ts';
import { trackRecordPage, withFigures } from '../../runner/page.ts';
import {
  cleanCommit,
  doneRows,
  type Row,
  readRows,
  releaseObstacles,
  shippedPlaybooks,
  withRow,
} from '../../runner/record.ts';
import { project, suiteOf } from '../../runner/suites.ts';

const playbooks = shippedPlaybooks(project);

it('Every file of tests belongs to a suite', () => {
  const files = ['test', 'bench'].flatMap((folder) =>
    readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`),
  );
  expect(files.filter((path) => path.endsWith('.test.ts') && suiteOf(path) === undefined)).toEqual([]);
  expect(suiteOf('test/lab/forgotten.test.ts')).toBeUndefined();
});

describe('A resumed suite', () => {
  const left = (...done: string[]) => selected(['service', 'pod'], (name) => name, { only: [], done });

  it('skips the parts that have passed', () => {
    expect(left('pod')).toEqual(['service']);
  });

  it('repeats its first part if all have passed, so that the suite itself can pass', () => {
    expect(left('service', 'pod')).toEqual(['service']);
  });
});

describe('The stories on real Kubernetes', () => {
  it('run every shipped playbook once', () => {
    expect([...stories, ...loneStories].map(({ playbook }) => playbook).toSorted()).toEqual(playbooks);
  });

  it('need only one cluster in test:system, since each starts from the one that the story before leaves', () => {
    // In test:all the last story, the reset, starts from the cluster that a long story leaves.
    const short = stories.filter(({ isLong }) => !isLong).slice(0, selection.tier === 'all' ? -1 : undefined);
    const left = short.map(({ to = standard }) => to);
    expect(short.map(({ from = standard }) => from)).toEqual(['new hosts', ...left.slice(0, -1)]);
  });
});

describe('The track record', () => {
  const none = { refused: 0, cut: 0, failed: 0, throttled: 0, slow: 0, slowestMs: 12, missed: 0 };
  const upgrade: Row = {
    name: 'stories:upgrade',
    release: '0.2.0',
    does: 'upgrades',
    passed: false,
    commit: 'abcd1234',
    kubernetes: ['v1.33.4', 'v1.34.3'],
    runtime: 'containerd 1.6.20',
    seconds: 700,
    clients: [
      { ...none, kind: 'service', requests: 6260, refused: 120, cut: 6 },
      { ...none, kind: 'balancer', requests: 25_055 },
    ],
  };

  it('and the figures of the README are what its data says', () => {
    const read = (path: string): string => readFileSync(join(project, path), 'utf8');
    expect(read('docs/track-record.md'), 'Run "npm run docs"').toBe(trackRecordPage(playbooks, readRows(project)));
    expect(read('README.md')).toContain('<!-- track record -->\n');
    expect(read('README.md'), 'Run "npm run docs"').toBe(withFigures(read('README.md'), readRows(project)));
  });

  it('gives the README one table, with the figures of passing runs and without commits', () => {
    const filled = (...rows: readonly Row[]) => withFigures('a\n<!-- track record -->\nold\n<!-- end -->\nb', rows);
    const measured = (name: string, ...lines: readonly string[]): Row => ({
      name,
      passed: true,
      release: '0.2.0',
      commit: 'abcd1234',
      table: lines.join('\n'),
    });
    const text = filled(
      measured('demo', '| the usual way | 1600 | 90 |', '| hlb | 2100 | 0 |'),
      measured('never-empty', '| hlb, static pods | 4200 | 1 | 0 |', '| template, pod recreated | 1000 | 600 | 0 |'),
      { ...upgrade, passed: true },
    );
    expect(text).toMatch(/^a\n<!-- track record -->\n\n\| what .*\n\n<!-- end -->\nb$/s);
    for (const cells of [
      '| 2,100 | 0 | 90 of 1,600 |',
      '| 4,200 | 1 | 600 of 1,000 |',
      '| 31,315 | 126 | not compared |',
    ])
      expect(text).toContain(cells);
    expect(text).not.toContain('abcd1234');
    expect(filled(upgrade)).not.toContain('31,315');
  });

  it('shows a failed run with what its clients lost, and a playbook that has not run', () => {
    const lines = trackRecordPage(['reset', 'upgrade'], [upgrade]).split('\n');
    expect(lines.filter((line) => line.startsWith('| `'))).toEqual([
      '| `reset.yml` | not run |  |  |  |  |  |',
      '| `upgrade.yml` | **failed** | 0.2.0 | abcd1234 | 700 s | 1.33.4 to 1.34.3, containerd 1.6.20 | upgrades |',
      '| `upgrade.yml` | 25,055 |  | 6,260: **120 refused, 6 cut** |  |  |  |  |',
    ]);
  });

  it('keeps the other rows when one story runs again', () => {
    const [reset, passed] = [
      { ...upgrade, name: 'stories:reset' },
      { ...upgrade, passed: true },
    ];
    expect(withRow([upgrade, reset], passed)).toEqual([reset, { ...passed, failedBefore: 1 }]);
  });

  it('shows the failed attempts before a pass, until a run for the next release replaces that pass', () => {
    const passed = { ...upgrade, passed: true };
    const after = (...runs: readonly Row[]): string => trackRecordPage(['upgrade'], runs.reduce(withRow, []));
    expect(after(upgrade, upgrade)).toContain('| **failed** after 1 failed attempt |');
    expect(after(upgrade, upgrade, passed)).toContain('| passed after 2 failed attempts |');
    expect(after(upgrade, upgrade, passed, { ...passed, commit: 'bcde2345' })).toContain('after 2 failed attempts');
    expect(after(upgrade, { ...passed, release: '0.3.0' })).toContain('| passed after 1 failed attempt |');
    expect(after(upgrade, passed, { ...passed, release: '0.3.0' })).toContain('| passed | 0.3.0 |');
  });

  /** Returns a repository with one commit, and a row that has passed on it. */
  async function repository() {
    const { dir, write } = await setupHlb();
    const git = (...args: readonly string[]) =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], {
        cwd: dir,
        stdio: 'pipe',
        env: { PATH: process.env['PATH'] },
      });
    const commit = async (path: string): Promise<void> => {
      await write(path, path);
      git('add', '.');
      git('commit', '--message', path);
    };
    git('init');
    await commit('src/first.ts');
    const passed = (name: string): Row => ({ name, passed: true, release: '0.2.0', commit: start });
    const start = cleanCommit(dir) ?? '';
    return { dir, git, write, commit, start, passed };
  }

  it.each(['src/first.ts', 'playbooks/untracked.yml'])('takes no row while %s is not committed', async (path) => {
    const { dir, write, start } = await repository();
    await write('docs/track-record.json', 'a new row');
    await write('docs/guide/plan.md', 'a new sentence');
    expect([start, cleanCommit(dir)]).toEqual([expect.stringMatching(/^[0-9a-f]{8}$/), start]);
    await write(path, 'changed');
    expect(cleanCommit(dir)).toBeUndefined();
  });

  it('takes the rows of a run during which a guide was committed, but not after code was', async () => {
    const { dir, commit, start } = await repository();
    await commit('docs/guide/plan.md');
    expect(cleanCommit(dir, start)).toBe(start);
    await commit('src/second.ts');
    expect(cleanCommit(dir, start)).toBeUndefined();
  });

  it('lets a run leave out what has passed since the last change to its subject', async () => {
    const { dir, commit, passed } = await repository();
    const names = ['unit', 'secrets', 'stories', 'stories:drain-node', 'stories:reset'];
    const done = (rows = names.map(passed)) => doneRows(dir, names, rows);
    await commit('docs/guide/maintenance.md');
    expect(done()).toEqual(names);
    expect(done([{ ...passed('unit'), passed: false }, passed('secrets'), passed('stories')])).toEqual(['secrets']);
    await commit('src/cluster/workloads/drain.ts');
    expect(done()).toEqual(['secrets', 'stories:reset']);
    await commit('test/k8s/secrets.test.ts');
    await commit('test/k8s/stories.test.ts');
    expect(done()).toEqual([]);
  });

  it('refuses a release if a row is missing, has failed, or is older than a change to its subject', async () => {
    const { dir, commit, start, passed } = await repository();
    const row = passed('demo');
    const obstacles = (...rows: readonly Row[]) => releaseObstacles(dir, ['demo'], rows);
    await commit('docs/guide/lab.md');
    await commit('playbooks/reset.yml');
    expect(obstacles(row, { ...passed('demo:a removed part'), passed: false })).toEqual([]);
    expect(obstacles()).toEqual(['demo has not run']);
    expect(obstacles({ ...row, passed: false })).toEqual([`demo failed on ${start}`]);
    expect(obstacles({ ...row, commit: 'abcd1234' })).toEqual([expect.stringContaining('this clone lacks')]);
    await commit('tools/demo/main.ts');
    expect(obstacles(row)).toEqual([`demo passed on ${start}, before a change to tools/demo/main.ts`]);
  });

  it('finds the changes of a branch: both names of a moved file, and none that only its base has', async () => {
    const { dir, git, write, commit, start } = await repository();
    git('switch', '--create', 'base');
    await commit('src/theirs.ts');
    git('switch', '--create', 'fix', start);
    git('mv', 'src/first.ts', 'src/moved.ts');
    git('commit', '--message', 'move');
    await write('src/new.ts', '');
    expect(changedOnBranch(dir, 'base')).toEqual(['src/first.ts', 'src/moved.ts', 'src/new.ts']);
    expect(changedOnBranch(dir, 'HEAD')).toEqual(['src/new.ts']);
    expect(() => changedOnBranch(dir, 'mian')).toThrow('found "mian"');
  });
});
