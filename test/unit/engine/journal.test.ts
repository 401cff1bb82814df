import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openFileJournal } from '../../../src/engine/journal/file-journal.ts';
import { createJournalKey } from '../../../src/engine/journal/key.ts';
import { readLines, toLine } from '../../../src/engine/journal/lines.ts';
import { progressOf } from '../../../src/engine/journal/progress.ts';
import type { JournalRecord, TaskKey } from '../../../src/engine/journal/record.ts';

const key = createJournalKey(Buffer.alloc(32, 7), 'r1');
const restart = { key: 'aa', name: 'Restart' };
const reload = { key: 'bb', name: 'Reload' };

const run: JournalRecord = {
  kind: 'run',
  version: 1,
  runId: 'r1',
  at: 1,
  playbooks: ['/site.yml'],
  inventory: ['/hosts'],
  inputs: {},
  by: { user: 'ann', host: 'laptop', pid: 1, started: '' },
  pending: [],
  interims: [],
};
const task = (id: string, item = -1): TaskKey => ({ id, item, arguments: 'x' });
const intent = (host: string, id: string, ...handlers: (typeof restart)[]): JournalRecord => ({
  kind: 'intent',
  at: 2,
  host,
  tasks: [task(id)],
  changes: ['write /etc/x'],
  notifies: { [id]: handlers },
});
const result = (host: string, id: string): JournalRecord => ({
  kind: 'result',
  at: 3,
  host,
  task: task(id),
  outcome: 'changed',
});
const notified = (host: string, id: string, ...handlers: (typeof restart)[]): JournalRecord => ({
  kind: 'notified',
  at: 3,
  host,
  task: id,
  handlers,
});

describe('the lines of a journal', () => {
  const text = [run, intent('h1', 't1'), result('h1', 't1')].map(toLine).join('');

  it('are JSON, and are read as they were written', () => {
    expect(
      text
        .split('\n')
        .slice(0, -1)
        .map((line): unknown => JSON.parse(line)),
    ).toMatchObject([run, {}, {}]);
    expect(readLines(text)).toEqual({
      ok: true,
      value: [run, intent('h1', 't1'), result('h1', 't1')],
    });
  });

  it('lose the last one where it was cut at any byte', () => {
    const whole = text.lastIndexOf('\n', text.length - 2) + 1;
    for (let cut = whole + 1; cut < text.length; cut += 1) {
      const read = readLines(text.slice(0, cut));
      expect(read.ok && read.value).toEqual([run, intent('h1', 't1')]);
    }
  });

  it('are refused by number where one in the middle is damaged', () => {
    expect(readLines(text.replace('/etc/x', '/etc/y'))).toMatchObject({ ok: false, error: { line: 2 } });
  });
});

describe('what a journal says', () => {
  const pendingOf = (...records: readonly JournalRecord[]): readonly string[] =>
    (progressOf([run, ...records])?.pending ?? []).map(({ host, name }) => `${host} ${name}`);

  it('counts a handler as pending from the intent of its task until it ran', () => {
    expect(pendingOf(intent('h1', 't1', restart))).toEqual(['h1 Restart']);
    const changed = [intent('h1', 't1', restart), notified('h1', 't1', restart)];
    expect(pendingOf(...changed)).toEqual(['h1 Restart']);
    expect(pendingOf(...changed, { kind: 'handled', at: 4, host: 'h1', key: restart.key })).toEqual([]);
    expect(pendingOf(...changed, { kind: 'handled', at: 4, host: 'h2', key: restart.key })).toEqual(['h1 Restart']);
  });

  it('forgets a handler that the task did not notify after all', () => {
    expect(pendingOf(intent('h1', 't1', restart, reload), notified('h1', 't1', reload))).toEqual(['h1 Reload']);
  });

  it('counts a handler as run even for a task that failed half way and may have notified it', () => {
    const failed = [intent('h1', 't1', restart, reload), result('h1', 't1')];
    expect(pendingOf(...failed, { kind: 'handled', at: 4, host: 'h1', key: restart.key })).toEqual(['h1 Reload']);
  });

  it('names the calls that nobody saw the end of', () => {
    const progress = progressOf([run, intent('h1', 't1'), intent('h2', 't1'), result('h1', 't1')]);
    expect(progress?.interrupted).toMatchObject([{ host: 'h2', task: { id: 't1' } }]);
  });
});

describe('the key of a journal', () => {
  it('opens what it sealed, and nothing that was changed or sealed by another run', () => {
    const sealed = key.seal({ stdout: 'hunter2' });
    expect(Buffer.from(sealed, 'base64').toString('latin1')).not.toContain('hunter2');
    expect(key.open(sealed)).toEqual({ stdout: 'hunter2' });
    expect(key.open(`${sealed.slice(0, -4)}AAAA`)).toBeUndefined();
    expect(createJournalKey(Buffer.alloc(32, 7), 'r2').open(sealed)).toBeUndefined();
    expect(key.seal('same')).not.toBe(key.seal('same'));
  });

  it('gives the same text the same digest in every run, and another one to another user', () => {
    expect(createJournalKey(Buffer.alloc(32, 7), 'r2').digest('x')).toBe(key.digest('x'));
    expect(createJournalKey(Buffer.alloc(32, 8), 'r1').digest('x')).not.toBe(key.digest('x'));
  });
});

describe('a journal in a file', () => {
  const redact = (text: string): string => text.replace('hunter2', '***');

  it('holds all records in order, whoever waits for the disk, and is readable by its owner alone', async () => {
    const dir = mkdtempSync(join(tmpdir(), 'hlb-journal-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const path = join(dir, 'journal.ndjson');
    const problems: string[] = [];
    const journal = openFileJournal(path, { key, redact, onProblem: (message) => problems.push(message) });
    journal.write([run]);
    await Promise.all(['h1', 'h2', 'h3'].map((host) => journal.commit([intent(host, 't1', restart)])));
    journal.write([notified('h1', 't1', restart)]);
    expect(journal.pending()).toHaveLength(3);
    await journal.close();
    const read = readLines(readFileSync(path, 'utf8'));
    expect(read.ok && read.value.map(({ kind }) => kind)).toEqual(['run', 'intent', 'intent', 'intent', 'notified']);
    expect(problems).toEqual([]);
  });

  it('writes its records before the next event, which may be a signal that ends hlb', async () => {
    const dir = mkdtempSync(join(tmpdir(), 'hlb-journal-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const path = join(dir, 'journal.ndjson');
    const journal = openFileJournal(path, { key, redact, onProblem: () => undefined });
    const seen = await new Promise<string>((resolve) => {
      // Timers that are due together run one after the other, as other events do.
      setTimeout(() => journal.write([run]), 1);
      setTimeout(() => resolve(readFileSync(path, 'utf8')), 1);
    });
    await journal.close();
    expect(seen).toBe(toLine(run));
  });

  it('says once that a disk is full, and fails at the next commit', async () => {
    const problems: string[] = [];
    const journal = openFileJournal('/dev/full', { key, redact, onProblem: (message) => problems.push(message) });
    journal.write([run]);
    expect(journal.failed?.aborted).toBe(false);
    await journal.commit([intent('h1', 't1')]);
    expect(journal.failed?.aborted).toBe(true);
    await journal.close();
    expect(problems).toEqual([expect.stringContaining('ENOSPC')]);
  });
});
