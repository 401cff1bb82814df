import { describe, expect, it } from 'vitest';
import type { Event, HostResult } from '../../../src/core/events.ts';
import type { Failure } from '../../../src/core/failure.ts';
import { createLinesView } from '../../../src/report/lines.ts';
import type { CommandText } from '../../../src/report/recap-text.ts';
import {
  apiRequests,
  commandFailure,
  counts,
  hostResult,
  itemResult,
  placeOf,
  playStart,
  runEnd,
  runStart,
  taskStart,
} from './events.ts';

const command: CommandText = ({ limit, check }) =>
  `hlb play site.yml${check === false ? '' : ' --check'}${limit === undefined ? '' : ` --limit ${limit.join(',')}`}`;

function shown(
  events: readonly Event[],
  options: { verbosity?: number; command?: CommandText } = {},
): readonly string[] {
  let out = '';
  const view = createLinesView({
    write: (text) => {
      out += text;
    },
    color: false,
    verbosity: 0,
    ...options,
  });
  for (const event of events) view.emit(event);
  return out.split('\n').slice(0, -1);
}

const many = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `w${index + 1}`);

/** A task on hosts that all end well but for those that are given. */
function task(
  taskId: string,
  name: string,
  hosts: readonly string[],
  others: Readonly<Record<string, Partial<HostResult>>> = {},
): readonly Event[] {
  return [taskStart(taskId, name, { hosts }), ...hosts.map((host) => hostResult(taskId, host, others[host]))];
}

const broken: Partial<HostResult> = { outcome: 'failed', failure: { ...commandFailure, stderr: 'no space left\n' } };

describe('the folded log', () => {
  it('has one line for a task on which all hosts agree', () => {
    const changed = Object.fromEntries(many(5).map((host) => [host, { outcome: 'changed' as const }]));
    expect(shown([...task('t1', 'Install', many(5)), ...task('t2', 'Configure', many(5), changed)])).toEqual([
      '✔ Install  5 hosts',
      '● Configure  5 hosts changed',
    ]);
  });

  it('names the hosts that differ', () => {
    const skipped = { outcome: 'skipped', note: 'condition was false: has_nginx' } as const;
    expect(
      shown([
        ...task('t1', 'One', many(5), { w3: { outcome: 'changed' } }),
        ...task('t2', 'Two', many(500), { w12: skipped, w3: skipped }),
        ...task('t3', 'Three', many(2), { w2: { outcome: 'changed', delegatedTo: 'lb1' } }),
      ]),
    ).toEqual([
      '● One  w3 changed · 4 hosts ok',
      '✔ Two  498 hosts ok · w3, w12 skipped (condition was false: has_nginx)',
      '● Three  w2 -> lb1 changed · w1 ok',
    ]);
  });

  it('folds the items of a loop, and keeps what they have to say', () => {
    const diff = { subject: '/b', before: '', after: 'x\n' };
    const items = many(2).flatMap((host) => [
      itemResult('t1', host, 'a'),
      itemResult('t1', host, 'b', { outcome: 'changed', diffs: [diff] }),
    ]);
    const results = many(2).map((host) => hostResult('t1', host, { outcome: 'changed', diffs: [diff] }));
    expect(shown([taskStart('t1', 'Loop'), ...items, ...results])).toEqual([
      '● Loop  w1, w2 changed (2 items)',
      '  (item=b)',
      '  --- /b',
      '  +++ /b',
      '  @@ -0,0 +1 @@',
      '  +x',
    ]);
  });

  it('says once what several hosts say', () => {
    const said = (msg: string): Partial<HostResult> => ({ result: { msg, changed: false } });
    const start = taskStart('t1', 'Say', { module: 'debug', hosts: many(3) });
    const results = [
      hostResult('t1', 'w1', said('one')),
      hostResult('t1', 'w2', said('two')),
      hostResult('t1', 'w3', said('one')),
    ];
    expect(shown([start, ...results])).toEqual(['✔ Say  3 hosts', '  w1, w3: one', '  w2: two']);
  });

  it('shows a failure at once, the same one on other hosts in a line, and all again at the end', () => {
    const failed = { w2: broken, w4: broken, w5: broken };
    const whole = [
      '  Exit code 127 (command not found): nginx -t',
      '  site.yml:4:7',
      '        - name: Install nginx',
      '          ~~~~~~~~~~~~~~~~~~~',
      '  stderr:',
      '    no space left',
      '  help: Install nginx',
    ];
    const events = task('t1', 'Configure', many(5), failed);
    const atOnce = shown(events.slice(0, 3));
    expect(atOnce).toEqual(['✖ Configure  w2', ...whole]);
    const bad = counts({ failed: 1 });
    const end = runEnd({ w1: counts({ ok: 1 }), w2: bad, w3: counts({ ok: 1 }), w4: bad, w5: bad }, 2);
    expect(
      shown([playStart(many(5)), ...events, end], {
        command: ({ limit }) => `hlb play site.yml -l ${limit?.join(',')}`,
      }),
    ).toEqual([
      '',
      'PLAY [Web servers]  5 hosts  site.yml:1:3',
      ...atOnce,
      '✖ Configure  3 hosts failed · w1, w3 ok',
      '',
      'FAILED',
      '✖ Configure  the same on 3 hosts: w2, w4, w5',
      ...whole,
      '',
      'RECAP',
      'w1, w3     : ok=1  changed=0  failed=0',
      'w2, w4, w5 : ok=0  changed=0  failed=1',
      '',
      '5 hosts, 1 task, 0 changed, 1.2 s',
      '3 of 5 hosts failed: w2, w4, w5. Next:',
      '  hlb play site.yml -l w2,w4,w5',
    ]);
  });

  it('proposes the whole command where others were stopped by a failure, and only the failed hosts otherwise', () => {
    const end = runEnd({ w1: counts({ ok: 1 }), w2: counts({ failed: 1 }) }, 2);
    const proposed = (event: Event): string | undefined => shown([playStart(many(2)), event], { command }).at(-1);
    expect(proposed(end)).toBe('  hlb play site.yml --check --limit w2');
    expect(proposed({ ...end, unfinished: true })).toBe('  hlb play site.yml --check');
  });

  it('treats failures as equal if only the name and address of the host differ', () => {
    const refused = (host: string, address: string): Partial<HostResult> => {
      const failure: Failure = {
        reason: 'unreachable',
        message: `${host} (${address}) refused the login`,
        retry: 'transient',
      };
      return { outcome: 'unreachable', failure };
    };
    const lines = shown([
      playStart(many(3)),
      ...task('t1', 'Gather', many(3), { w1: refused('w1', '10.0.0.1'), w2: refused('w2', '10.0.0.2') }),
      runEnd({ w1: counts({ unreachable: 1 }), w2: counts({ unreachable: 1 }), w3: counts({ ok: 1 }) }, 4),
    ]);
    expect(lines.filter((line) => line.includes('refused the login'))).toHaveLength(2);
    expect(lines).toContain('✖ Gather  the same on 2 hosts: w1, w2');
  });

  it('prints the failure of a single host once, and names it in the recap', () => {
    const events = task('t1', 'Configure', many(5), { w2: broken });
    const lines = shown([...events, runEnd({ w2: counts({ failed: 1 }) }, 2)]);
    expect(lines.filter((line) => line.includes('Exit code 127'))).toHaveLength(1);
    expect(lines.slice(lines.indexOf('FAILED')).slice(1, 3)).toEqual(['✖ Configure  w2  see above', '']);
  });

  it('shows few different failures of a task whole, and of each further one its first line', () => {
    const failures = Object.fromEntries(
      many(30).map((host, index) => [
        host,
        { outcome: 'failed' as const, failure: { ...commandFailure, message: `Problem ${'x'.repeat(index + 1)}` } },
      ]),
    );
    const lines = shown(task('t1', 'Check', many(30), failures));
    expect(lines.filter((line) => line === '  stderr:')).toHaveLength(3);
    expect(lines).toContain(`✖ Check  w30  Problem ${'x'.repeat(30)}`);
  });

  it('does not highlight a failure that was ignored or rescued', () => {
    const passed = { w1: { ...broken, ignored: true }, w2: { ...broken, rescued: true } };
    const lines = shown([...task('t1', 'Try', many(5), passed), runEnd({ w1: counts({ ignored: 1 }) })]);
    expect(lines.slice(0, 2)).toEqual([
      '! Try  w2 failed (rescued) · w1 failed (ignored) · 3 hosts ok',
      '  w1, w2: Exit code 127 (command not found): nginx -t',
    ]);
    expect(lines).not.toContain('FAILED');
  });

  it('does not call a host failed on which the operator stopped the run', () => {
    const failure: Failure = { reason: 'aborted', message: 'Stopped on request on "w1"', retry: 'permanent' };
    const events = task('t1', 'Install', many(5), { w1: { outcome: 'failed', failure } });
    expect(shown([playStart(many(5)), ...events, runEnd({}, 130)], { command }).slice(2)).toEqual([
      '■ Install  w1 stopped · 4 hosts ok',
      '',
      'RECAP',
      '',
      '0 hosts, 1 task, 0 changed, 1.2 s',
      'Interrupted. Next:',
      '  hlb play site.yml --check',
    ]);
  });

  it('lists handlers that were notified and did not run', () => {
    const lines = shown([
      { type: 'handler-not-run', at: 0, playId: 'p1', name: 'restart nginx', hosts: ['w2'], place: placeOf('apt') },
      runEnd({}, 2),
    ]);
    expect(lines.slice(1, 3)).toEqual([
      'HANDLERS THAT WERE NOTIFIED AND DID NOT RUN',
      '! restart nginx  w2  site.yml:5:7',
    ]);
  });

  it('ends with the lowest margin of a rollout', () => {
    const backends = (...live: readonly number[]): Event => ({
      type: 'api-backends',
      at: 0,
      playId: 'p1',
      nodes: live.map((count, index) => ({ node: `w${index + 1}`, live: count })),
    });
    const lines = shown([playStart(), backends(3, 3), backends(3, 2), backends(3, 3), runEnd({})]);
    expect(lines).toContain('Lowest margin: 2 live API backends on w2');
  });

  it.each([
    [{}, '12,480, none failed, slowest 0.4 s'],
    [{ failed: 3 }, '12,480, 3 failed, slowest 0.4 s'],
    [{ failedInDowntime: 1200 }, '12,480, 1,200 failed during accepted downtime, slowest 0.4 s'],
    [{ requests: 9, failedAsBefore: 7, failed: 2 }, '9, 7 failed as before the first change, 2 more failed'],
  ])('ends with the last figures of the probe: %o', (figures, text) => {
    const lines = shown([playStart(), apiRequests({ requests: 1 }), apiRequests(figures), runEnd({})]);
    expect(lines.at(-1)).toBe(`API requests during the run: ${text}`);
  });

  it('gives no healthy margin if the probe found a node without an API', () => {
    const healthy: Event = { type: 'api-backends', at: 0, playId: 'p1', nodes: [{ node: 'w1', live: 2 }] };
    const failures = [{ node: 'w1', server: 'https://10.96.0.1:443', reason: 'no connection', count: 4 }];
    const probed = apiRequests({ failed: 4, failures, withoutApi: ['w1'] });
    const lines = shown([playStart(), healthy, probed, healthy, runEnd({})]);
    expect(lines).toContain('Lowest margin: 0, since API requests from w1 failed');
    expect(lines).toContain('Failed from w1 to https://10.96.0.1:443: 4 (no connection)');
  });

  describe('gives no margin if the API', () => {
    const live = (count: number): Event => ({
      type: 'api-backends',
      at: 0,
      playId: 'p1',
      nodes: [{ node: 'w1', live: count }],
    });
    const verdict = { type: 'guard-verdict', at: 0, playId: 'p1', guard: 'api_backends', message: 'down' } as const;
    const accepted: Event = { ...verdict, verdict: 'pass', downtime: true };
    const marginOf = (...events: readonly Event[]) =>
      shown([playStart(), ...events, runEnd({})]).find((line) => line.startsWith('Lowest margin'));

    it.each<[string, readonly Event[]]>([
      ['had no live server at the start', [live(0), live(0), live(1)]],
      ['failed before the first change', [live(1), apiRequests({ failedAsBefore: 4, withoutApi: ['w1'] })]],
      ['was stopped as the operator has accepted', [live(1), accepted, live(0), live(1)]],
      ['failed during accepted downtime', [live(1), apiRequests({ failedInDowntime: 4, withoutApi: ['w1'] })]],
    ])('%s', (_, events) => {
      expect(marginOf(...events)).toBeUndefined();
    });

    it('was down at the start, unless it is lost again', () => {
      expect(marginOf(live(0), live(1), live(0))).toBe('Lowest margin: 0 live API backends on w1');
    });
  });

  it('says after a check how to make the changes', () => {
    const changes = task('t1', 'Configure', ['w1'], { w1: { outcome: 'changed' } });
    const lines = shown([runStart(true), playStart(['w1']), ...changes, runEnd({ w1: counts({ changed: 1 }) })], {
      command,
    });
    expect(lines.slice(-2)).toEqual(['To make these changes:', '  hlb play site.yml']);
  });

  it('ends with the guard that refused, and how to continue, also with -q', () => {
    const verdict = (guard: string, kind: 'pass' | 'refuse', message: string): Event => ({
      type: 'guard-verdict',
      at: 0,
      playId: 'p1',
      guard,
      verdict: kind,
      message,
    });
    const events = [
      playStart(['w1']),
      verdict('etcd_quorum', 'refuse', 'etcd would lose its quorum'),
      verdict('etcd_quorum', 'pass', 'etcd keeps 2 of 3 members'),
      verdict('api_backends', 'refuse', 'w1 would keep no live backend'),
      runEnd({ w1: counts({}) }, 3),
    ];
    expect(shown(events, { command, verbosity: -1 })).toEqual([
      'REFUSED',
      'guard api_backends: refuse: w1 would keep no live backend',
      '',
      'RECAP',
      'w1 : ok=0  changed=0',
      '',
      '1 host, 0 tasks, 0 changed, 1.2 s',
      'No further host is changed. When the cause is gone:',
      '  hlb play site.yml --check',
    ]);
  });

  it('prints the recap alone with -q', () => {
    const events = [playStart(['w1']), ...task('t1', 'Install', ['w1']), runEnd({ w1: counts({ ok: 1 }) })];
    expect(shown(events, { verbosity: -1 })).toEqual([
      'RECAP',
      'w1 : ok=1  changed=0',
      '',
      '1 host, 1 task, 0 changed, 1.2 s',
    ]);
  });

  it('keeps the recap within 80 columns, whatever the number of hosts', () => {
    const full = {
      ok: 12,
      changed: 12,
      unreachable: 1,
      failed: 1,
      skipped: 12,
      rescued: 1,
      ignored: 1,
      unknown: 12,
      roundTrips: 9,
    };
    const hosts = Object.fromEntries(
      many(500).map((host, index) => [`${host}.cluster.example.org`, { ...full, ok: index % 7 }]),
    );
    const tasks = many(40).flatMap((name) => task(name, `Configure ${name}`, ['w1'], { w1: { outcome: 'changed' } }));
    const lines = shown([playStart(Object.keys(hosts)), ...tasks, runEnd(hosts, 2)]);
    const recap = lines.slice(lines.indexOf('RECAP'));
    expect(recap.length).toBeLessThan(24);
    expect(recap.filter((line) => line.length > 80)).toEqual([]);
  });
});
