import { describe, expect, it } from 'vitest';
import type { Event } from '../../../src/core/events.ts';
import type { Failure } from '../../../src/core/failure.ts';
import { createRedactor } from '../../../src/core/redact.ts';
import { createRedactEvent } from '../../../src/core/redact-event.ts';
import type { Location } from '../../../src/core/source.ts';

const secret = 'hunter2-Swordfish';
const said = `before ${secret} after`;
const place: Location = { source: { path: `${secret}.yml`, text: `a: 1\nb: ${secret}\nc: 2\n` }, start: 5, end: 8 };

/** Each member of the union with all its fields, so that a new one has to be added here before this compiles. */
type Samples = { readonly [Type in Event['type']]: Required<Extract<Event, { type: Type }>> };

const failure: Required<Failure> = {
  reason: 'command-failed',
  message: said,
  retry: 'permanent',
  at: place,
  command: said,
  exitCode: 1,
  exitMeaning: said,
  stderr: said,
  help: said,
};

const result = {
  at: 0,
  taskId: 'task-1',
  host: said,
  outcome: 'failed',
  result: { [said]: [said, { deep: said, count: 3 }] },
  diffs: [{ subject: said, before: said, after: said }],
  failure,
} as const;

const samples: Samples = {
  'run-start': { type: 'run-start', runId: 'r1', at: 0, playbooks: [said], check: false },
  'play-start': {
    type: 'play-start',
    at: 0,
    playId: 'play-1',
    name: said,
    hosts: [said],
    strategy: 'linear',
    phase: 1,
    phases: 1,
    cluster: said,
    version: said,
    place,
  },
  'play-skipped': { type: 'play-skipped', at: 0, name: said, reason: 'no-hosts-left', place },
  'batch-start': {
    type: 'batch-start',
    at: 0,
    playId: 'play-1',
    kind: 'rolling',
    index: 1,
    total: 2,
    hosts: [said],
    note: said,
  },
  'task-start': {
    type: 'task-start',
    at: 0,
    playId: 'play-1',
    taskId: 'task-1',
    kind: 'task',
    name: said,
    module: said,
    hosts: [said],
    place,
  },
  intent: { type: 'intent', at: 0, taskId: 'task-1', host: said, changes: [said], quiet: false },
  'host-retry': {
    type: 'host-retry',
    at: 0,
    taskId: 'task-1',
    host: said,
    attempt: 1,
    retriesLeft: 2,
    message: said,
  },
  'host-wait': { type: 'host-wait', at: 0, host: said, message: said, seconds: 10 },
  'item-result': { ...result, type: 'item-result', label: said },
  'host-result': {
    ...result,
    type: 'host-result',
    ignored: false,
    rescued: false,
    partial: true,
    delegatedTo: said,
    durationMs: 1,
    notified: [said],
    note: said,
  },
  'guard-verdict': {
    type: 'guard-verdict',
    at: 0,
    playId: 'play-1',
    guard: said,
    verdict: 'refuse',
    message: said,
  },
  'api-requests': {
    type: 'api-requests',
    at: 0,
    playId: 'play-1',
    requests: 2,
    failed: 1,
    failedInDowntime: 0,
    failedAsBefore: 0,
    repeated: 0,
    slowestMs: 5,
    failures: [{ node: said, server: said, reason: said, count: 1 }],
    withoutApi: [said],
  },
  'api-backends': { type: 'api-backends', at: 0, playId: 'play-1', nodes: [{ node: said, live: 3 }] },
  'handler-not-run': { type: 'handler-not-run', at: 0, playId: 'play-1', name: said, hosts: [said], place },
  'operation-plan': {
    type: 'operation-plan',
    at: 0,
    operation: said,
    visits: [{ host: said, upgrade: { images: [said] } }],
    findings: [{ host: said, kind: 'refused', reason: said }],
    report: [said],
  },
  warning: { type: 'warning', severity: 'error', at: 0, message: said, place },
  'run-end': {
    type: 'run-end',
    at: 0,
    unfinished: true,
    partialChanges: 1,
    workloads: 'before hunter2-Swordfish after',
    durationMs: 1,
    hosts: {
      [said]: {
        ok: 1,
        changed: 0,
        unreachable: 0,
        failed: 0,
        skipped: 0,
        rescued: 0,
        ignored: 0,
        unknown: 0,
        roundTrips: 2,
      },
    },
    exitCode: 0,
  },
};

function redactEventOf(secrets: readonly string[], hosts: readonly string[] = []) {
  const redactor = createRedactor();
  for (const one of secrets) redactor.register(one);
  return createRedactEvent(redactor, (host) => hosts.includes(host));
}

describe('an event', () => {
  it.each(Object.values(samples))('of type $type shows a secret in none of its fields', (event) => {
    expect(JSON.stringify(event)).toContain(secret);
    const shown = redactEventOf([secret])(event);
    expect(JSON.stringify(shown)).not.toMatch(/hunter2|Swordfish/);
    expect(JSON.stringify(shown)).toContain('before ********');
  });

  it('keeps its ids and enumerated values, whatever a vault holds', () => {
    const event = samples['host-result'];
    const shown = redactEventOf(['failed', 'task', 'host-result', 'command-failed'])(event);
    expect(shown).toEqual(event);
  });

  it('keeps the names of hosts of the inventory, by which a recap counts', () => {
    const event = { ...samples['play-start'], hosts: ['prod-db1', 'other-prod'] };
    expect(redactEventOf(['prod'], ['prod-db1'])(event)).toMatchObject({ hosts: ['prod-db1', 'other-********'] });
  });

  it('covers a secret in the line of the playbook that it points to, and keeps the place', () => {
    const shown = redactEventOf([secret])(samples.warning);
    expect(shown).toMatchObject({
      place: { source: { text: `a: 1\nb: ${'*'.repeat(secret.length)}\nc: 2\n` }, start: 5, end: 8 },
    });
  });

  it('covers what was registered after the first event of a file', () => {
    const redactor = createRedactor();
    const redact = createRedactEvent(redactor, () => false);
    expect(redact(samples.warning)).toEqual(samples.warning);
    redactor.register(secret);
    expect(JSON.stringify(redact(samples.warning))).not.toContain(secret);
  });
});
