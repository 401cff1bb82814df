import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { earlierOf, obsoleteRuns } from '../../../src/cli/runs/earlier.ts';
import { thisProcess } from '../../../src/engine/runs/process.ts';
import { createRunStore, type RunStore } from '../../../src/engine/runs/run-store.ts';
import { toLine } from '../../../src/engine/journal/lines.ts';
import type { EndRecord, RunRecord } from '../../../src/engine/journal/record.ts';

type Run = Pick<RunRecord, 'runId'> & Partial<RunRecord> & { readonly end?: EndRecord };

const success: EndRecord = { kind: 'end', at: 1, exitCode: 0, failed: [], unreachable: [], pending: [] };
const dead = { ...thisProcess(), started: 'before the last boot' };

/** Writes journals of the same playbook and inventory. By default, the process of a run no longer exists. */
function storeOf(runs: readonly Run[]): RunStore {
  const dir = mkdtempSync(join(tmpdir(), 'hlb-runs-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const store = createRunStore(dir);
  const same = { at: 0, playbooks: ['/site.yml'], inventory: ['/hosts'], inputs: {}, pending: [], interims: [] };
  for (const { end, ...run } of runs) {
    const first = toLine({ kind: 'run', version: 1, by: dead, ...same, ...run });
    writeFileSync(store.add(run.runId), first + (end === undefined ? '' : toLine(end)));
  }
  return store;
}

describe('The journal of an old run without an end', () => {
  const obsolete = (by: RunRecord['by']): readonly string[] => {
    const store = storeOf([
      { runId: '1', by },
      { runId: '2', end: success },
    ]);
    return obsoleteRuns(store, store.list());
  };

  it('is removed, before those of later runs, if its process no longer exists', () => {
    expect(obsolete(dead)).toEqual(['1', '2']);
  });

  it('is kept while its process exists', () => {
    expect(obsolete(thisProcess())).toEqual([]);
  });

  it('is kept if it ran on another machine with the same home, where it may still be running', () => {
    expect(obsolete({ ...dead, host: `not-${dead.host}` })).toEqual([]);
  });
});

describe('Runs that overlapped', () => {
  it('leave their handlers once each, although each run names all runs before it', () => {
    const ids = Array.from({ length: 12 }, (_, index) => `run${index}`);
    const store = storeOf(
      ids.map((runId, index) => ({
        runId,
        beside: ids.slice(0, index),
        end: { ...success, pending: [{ key: 'restart', name: 'restart', host: runId }] },
      })),
    );
    const { pending } = earlierOf(store, store.summary('run11'), 0);
    expect(pending.map(({ host }) => host).sort()).toEqual(ids.toSorted());
  });
});
