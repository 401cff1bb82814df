import { mkdtempSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openEventLog } from '../../../../src/engine/runs/event-log.ts';
import { readEvents } from '../../../../src/engine/runs/read-events.ts';
import type { Event } from '../../../../src/core/events.ts';
import { createPage } from '../../../../src/report/html/page.ts';
import {
  apiRequests,
  commandFailure,
  counts,
  hostResult,
  itemResult,
  operationPlan,
  placeOf,
  playStart,
  runEnd,
  runStart,
  taskStart,
} from '../../report/events.ts';

/** At least one event of each kind. */
const events: readonly Event[] = [
  runStart(),
  { type: 'play-skipped', at: 0, name: 'Databases', reason: 'no-hosts-matched', place: placeOf('hosts: web') },
  { ...playStart(), strategy: 'free' },
  { type: 'batch-start', at: 1, playId: 'p1', kind: 'rolling', index: 1, total: 2, hosts: ['w1'], note: 'smaller' },
  { type: 'guard-verdict', at: 1, playId: 'p1', guard: 'url', verdict: 'pass', message: 'it answers' },
  { type: 'api-backends', at: 1, playId: 'p1', nodes: [{ node: 'w1', live: 3 }] },
  { type: 'api-backends', at: 2, playId: 'p1', nodes: [{ node: 'w1', live: 'unknown' }] },
  apiRequests({ failures: [{ node: 'w1', server: 'https://a', reason: 'status 500', count: 1 }], withoutApi: ['w1'] }),
  taskStart('t1', 'Say it', { module: 'debug', place: placeOf('name: Configure') }),
  { type: 'intent', at: 2, taskId: 't1', host: 'w1', changes: ['say it'] },
  itemResult('t1', 'w1', 'a', { result: { msg: 'said' } }),
  hostResult('t1', 'w1', { result: { msg: 'said' }, notified: ['restart'], delegatedTo: 'w2' }),
  taskStart('t2', 'Install', { hosts: ['w1'] }),
  { type: 'host-retry', at: 2, taskId: 't2', host: 'w1', attempt: 1, retriesLeft: 2, message: 'once more' },
  hostResult('t2', 'w1', {
    outcome: 'failed',
    failure: commandFailure,
    diffs: [{ subject: '/etc/a', before: 'old\n', after: 'new\n' }],
    result: { stdout: 'the-token', warnings: ['Mind the gap'] },
  }),
  { type: 'handler-not-run', at: 3, playId: 'p1', name: 'restart', hosts: ['w1'], place: placeOf('template') },
  operationPlan('Nodes that are drained: w1'),
  { type: 'warning', at: 3, message: 'Look here', place: placeOf('src: a.j2') },
  runEnd({ w1: counts({ ok: 1, failed: 1 }) }, 2),
];

function keep(some: readonly Event[], most?: number): string {
  const dir = mkdtempSync(join(tmpdir(), 'hlb-events-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const path = join(dir, 'events.ndjson.gz');
  const log = openEventLog(path, most);
  for (const event of some) {
    log.emit(event);
    log.flush();
  }
  return path;
}

function pageOf(some: readonly Event[]): string {
  const page = createPage();
  for (const event of some) page.emit(event);
  return page.html();
}

describe('the event log of a run', () => {
  it('gives the same report as the events themselves', async () => {
    const page = pageOf(await readEvents(keep(events)));
    expect(page).toBe(pageOf(events));
    expect(page).toContain('Install nginx');
  });

  it('can be read only by its owner, and contains only what a report shows', () => {
    const path = keep(events);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    const text = gunzipSync(readFileSync(path)).toString();
    expect(text).toContain('Mind the gap');
    expect(text).not.toContain('the-token');
    // The log quotes only two lines of the playbook: those of the failure and of the warning.
    expect(text).toContain('src: a.j2');
    expect(text).not.toContain('apt: {name: nginx}');
  });

  it('can be read up to the place where it was cut off', async () => {
    const path = keep(events);
    truncateSync(path, statSync(path).size - 12);
    const read = await readEvents(path);
    expect(read.map(({ type }) => type)).toEqual(
      events.filter(({ type }) => type !== 'intent' && type !== 'run-end').map(({ type }) => type),
    );
  });

  it('stops growing at its limit, with a note, and still has the end of the run', async () => {
    const types = (await readEvents(keep(events, 600))).map(({ type }) => type);
    expect(types).toEqual(['run-start', 'play-skipped', 'play-start', 'batch-start', 'warning', 'run-end']);
  });
});
