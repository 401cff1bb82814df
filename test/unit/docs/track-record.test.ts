import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loneStories, stories } from '../../k8s/stories/all.ts';
import { standard } from '../../k8s/story.ts';
import { type Row, readRows, saveRows, shippedPlaybooks, trackRecordPage } from '../../k8s/track-record.ts';
import { project } from './pages.ts';

const playbooks = shippedPlaybooks(project);

describe('The stories on real Kubernetes', () => {
  it('run every shipped playbook once', () => {
    expect([...stories, ...loneStories].map(({ playbook }) => `${playbook}.yml`).toSorted()).toEqual(playbooks);
  });

  it('each start from the cluster that the one before leaves', () => {
    const left = stories.map(({ to = standard }) => to);
    expect(stories.map(({ from = standard }) => from)).toEqual(['new hosts', ...left.slice(0, -1)]);
  });
});

describe('The track record', () => {
  const none = { refused: 0, cut: 0, failed: 0, throttled: 0, slow: 0, slowestMs: 12, missed: 0 };
  const upgrade: Row = {
    playbook: 'upgrade.yml',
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

  it('has a row for every playbook, as its data says', () => {
    const page = readFileSync(join(project, 'docs/track-record.md'), 'utf8');
    for (const playbook of playbooks) expect(page).toContain(`\n| \`${playbook}\` | `);
    const rows = readRows(join(project, 'docs/track-record.json'));
    expect(page, 'Run "npm run test:k8s -- --rows docs/track-record.json"').toBe(trackRecordPage(playbooks, rows));
  });

  it('shows a failed run with what its clients lost, and a playbook that has not run', () => {
    const lines = trackRecordPage(['reset.yml', 'upgrade.yml'], [upgrade]).split('\n');
    expect(lines.filter((line) => line.startsWith('| `'))).toEqual([
      '| `reset.yml` | not run |  |  |  |  |',
      '| `upgrade.yml` | **failed** | upgrades | 700 s | 1.33.4 to 1.34.3, containerd 1.6.20 | abcd1234 |',
      '| `upgrade.yml` | 25,055 |  | 6,260: **120 refused, 6 cut** |  |  |  |  |',
    ]);
  });

  it('keeps the other rows when one story runs again', () => {
    const folder = mkdtempSync(join(tmpdir(), 'hlb-rows-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'rows.json');
    const reset = { ...upgrade, playbook: 'reset.yml' };
    saveRows(file, [upgrade, reset]);
    saveRows(file, [{ ...upgrade, passed: true }]);
    expect(readRows(file)).toEqual([reset, { ...upgrade, passed: true }]);
  });
});
