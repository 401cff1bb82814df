import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createEntryGatherer } from '../../../src/cli/runs/gather-entry.ts';
import { keepNewest, readEntries, storeEntry } from '../../../src/host/history.ts';
import { commandFailure, hostResult, operationPlan, taskStart } from '../report/events.ts';

describe('the history', () => {
  it('has a small entry for a huge run, without the beginning of a secret that was cut', () => {
    const secret = 's3cret'.repeat(100);
    const { emit, gathered } = createEntryGatherer((text) => text.replaceAll(secret, '********'));
    for (let index = 0; index < 2000; index += 1) {
      const taskId = `t${index}`;
      emit(operationPlan(`Visit w${index}`));
      emit(taskStart(taskId, `Task ${index}`));
      emit({ type: 'intent', at: 0, taskId, host: 'w1', changes: [`run login ${secret} ${'x'.repeat(5000)}`] });
      emit(hostResult(taskId, 'w1', { outcome: 'changed' }));
      emit(hostResult(taskId, 'w2', { outcome: 'failed', failure: commandFailure }));
    }
    const entry = gathered();
    expect(entry.changed).toEqual({ count: 2000, hosts: 1 });
    expect(entry.changes.at(-1)).toMatch(/^and \d+ more lines$/);
    expect(JSON.stringify(entry).length).toBeLessThan(40_000);
    expect(JSON.stringify(entry)).not.toContain('s3cret');
  });

  it('keeps the newest entries on a host, with their text as it is', () => {
    const dir = mkdtempSync(join(tmpdir(), 'hlb-history-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const json = JSON.stringify(`it's $(exit 1) \\n %s`);
    const stores = ['3', '1', '4', '2'].map((runId) => storeEntry({ runId, state: 'ended', json }));
    const script = [...stores, keepNewest(2), readEntries].map((step) => step.script).join('\n');
    const printed = execFileSync('sh', ['-c', script], { env: { ...process.env, hlb_D: dir, hlb_R: '/dev/null' } });
    expect(readdirSync(join(dir, 'history'))).toEqual(['3.run', '4.run']);
    expect(printed.toString()).toBe(`ended\n${json}\n\n`.repeat(2));
  });
});
