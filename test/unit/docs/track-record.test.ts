import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loneStories, stories } from '../../k8s/stories/all.ts';
import { standard } from '../../k8s/story.ts';
import { setupHlb } from '../../rig/hlb.ts';
import { selected, selection } from '../../rig/selection.ts';
import { trackRecordPage, withFigures } from '../../runner/page.ts';
import {
  cleanCommit,
  isDone,
  type Row,
  readRows,
  releaseObstacles,
  shippedPlaybooks,
  withAges,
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
    age: 3,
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
    expect(read('README.md'), 'Run "npm run docs"').toBe(withFigures(read('README.md'), readRows(project)));
    expect(withFigures(read('README.md'), [{ ...upgrade, passed: true }])).toContain('lost 126 of 31,315 requests');
    expect(withFigures(read('README.md'), [upgrade])).not.toContain('31,315');
  });

  it('shows a failed run with its age and what its clients lost, and a playbook that has not run', () => {
    const lines = trackRecordPage(['reset', 'upgrade'], [upgrade]).split('\n');
    expect(lines.filter((line) => line.startsWith('| `'))).toEqual([
      '| `reset.yml` | not run |  |  |  |  |  |',
      '| `upgrade.yml` | **failed** | abcd1234 | 3 | 700 s | 1.33.4 to 1.34.3, containerd 1.6.20 | upgrades |',
      '| `upgrade.yml` | 25,055 |  | 6,260: **120 refused, 6 cut** |  |  |  |  |',
    ]);
  });

  it('keeps the other rows when one story runs again', () => {
    const [reset, passed] = [
      { ...upgrade, name: 'stories:reset' },
      { ...upgrade, passed: true },
    ];
    expect(withRow([upgrade, reset], passed)).toEqual([reset, passed]);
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
    return { dir, write, commit, row: { name: 'demo', passed: true, commit: cleanCommit(dir) ?? '' } };
  }

  it.each(['src/first.ts', 'playbooks/untracked.yml'])('takes no row while %s is not committed', async (path) => {
    const { dir, write } = await repository();
    await write('docs/track-record.md', 'a new row');
    expect(cleanCommit(dir)).toMatch(/^[0-9a-f]{8}$/);
    await write(path, 'changed');
    expect(cleanCommit(dir)).toBeUndefined();
  });

  it('lets a run leave out only what has passed with the same code and tests', async () => {
    const { dir, commit, row } = await repository();
    await commit('docs/track-record.json');
    expect([isDone(dir, row), isDone(dir, { ...row, passed: false })]).toEqual([true, false]);
    await commit('test/new.test.ts');
    expect(isDone(dir, row)).toBe(false);
  });

  it('refuses a release if a row is missing, has failed, or is older than a commit to src or playbooks', async () => {
    const { dir, commit, row } = await repository();
    const obstacles = (...rows: readonly Row[]) => releaseObstacles(['demo'], withAges(dir, rows));
    await commit('docs/guide.md');
    expect(obstacles(row)).toEqual([]);
    expect(obstacles()).toEqual(['demo has not run']);
    expect(obstacles({ ...row, passed: false })).toEqual([`demo failed on ${row.commit}`]);
    expect(obstacles({ ...row, commit: 'abcd1234', age: 0 })).toEqual([expect.stringContaining('this clone lacks')]);
    await commit('src/second.ts');
    await commit('playbooks/new.yml');
    expect(obstacles({ ...row, age: 0 })).toEqual([
      `demo is stale; commits to src and playbooks since ${row.commit}: 2`,
    ]);
  });
});
