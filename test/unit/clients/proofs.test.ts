import { describe, expect, it } from 'vitest';
import { type Half, missingDifference, missingWork } from '../../../tools/demo/comparison.ts';
import { ClientKind, type ClientReport } from '../../clients/report.ts';
import type { Measurement } from '../../clients/verdict.ts';
import { brokenPromises } from '../../k8s/balancers.ts';
import { expectNoLoss, expectOutage, leaderElection, replacedBalancers } from '../../k8s/losses.ts';

// The controls of the checks that judge a cluster: each gets what it must refuse.

const hosts = ['cp1', 'w1'];
const none = { refused: 0, cut: 0, failed: 0, throttled: 0, slow: 0, slowestMs: 12, missed: 0, examples: [] };

/** Returns 40 s of clients on two nodes. The changes apply to one kind on w1, or to all clients. */
function measured(changes: Partial<ClientReport> = {}, only?: ClientKind): Measurement {
  const reports = ClientKind.options.flatMap((kind) =>
    (kind === 'watch' || kind === 'write' ? ['w1'] : hosts).map((host) => ({
      ...none,
      kind,
      host,
      requests: kind === 'watch' ? 2 : 80,
      ...(only === undefined || (kind === only && host === 'w1') ? changes : {}),
    })),
  );
  return { hosts, seconds: 40, reports };
}

describe('The check that no request was lost', () => {
  const election = { failed: 1, examples: ['10:00:00.000 failed: status 500 (etcdserver: leader changed)'] };
  const reset = { cut: 1, examples: ['10:00:00.000 cut: ECONNRESET'] };

  it('passes with prompt answers, and with the losses that a story tolerates', () => {
    expectNoLoss(measured({ throttled: 1, slow: 2 }));
    expectNoLoss(measured(election, 'write'), leaderElection);
    expectNoLoss(measured(reset, 'watch'), replacedBalancers);
  });

  it.each([
    ['no nodes', { hosts: [], seconds: 40, reports: [] }],
    ['no clients', { ...measured(), reports: [] }],
    ['a node without clients', { ...measured(), hosts: ['cp2', ...hosts] }],
    ['no requests', measured({ requests: 0 })],
    ['a client that ran for a third of the time', measured({ requests: 27 }, 'service')],
    ['only answers with the status 429', measured({ throttled: 80 }, 'balancer')],
    ['only answers after 14 s', measured({ slow: 80, slowestMs: 14_000 }, 'workload')],
    ['one refused request', measured({ refused: 1 }, 'service')],
    ['one missing write', measured({ missed: 1 }, 'write')],
    ['a leader election that the story does not expect', measured(election, 'write')],
  ])('fails with %s', (_, measurement) => {
    expect(() => expectNoLoss(measurement)).toThrow(/to deeply equal \[\]/);
  });

  it.each([
    ['another error', measured({ failed: 1, examples: ['10:00:00.000 failed: status 503'] }, 'write'), leaderElection],
    ['more losses', measured({ ...election, failed: 5 }, 'write'), leaderElection],
    ['another client', measured(reset, 'balancer'), replacedBalancers],
  ])('fails with %s than the story tolerates', (_, measurement, tolerance) => {
    expect(() => expectNoLoss(measurement, tolerance)).toThrow(/expected/);
  });
});

it('The check of an outage fails if the clients did not notice it, or if it cost more than the story allows', () => {
  expectOutage(measured({ refused: 1 }), 'acknowledged writes');
  expect(() => expectOutage(measured(), 'the workload')).toThrow('noticed the outage');
  expect(() => expectOutage(measured({ refused: 1 }), 'the workload')).toThrow('the workload');
  expect(() => expectOutage(measured({ missed: 1 }), 'acknowledged writes')).toThrow('acknowledged writes');
});

describe('The samples of a balancer', () => {
  // The operational state, the administrative state, two weights, an age, and the status of the last check.
  const columns = { up: '2 0 1 1 9 15', drained: '2 8 1 1 9 15', maintained: '0 8 1 1 9 8', stopped: '0 0 1 1 9 8' };
  type State = keyof typeof columns;
  const judged = (states: readonly State[], other: State = 'up'): readonly string[] =>
    brokenPromises(
      states.map((state) => ({
        host: 'w1',
        answer: `1\n# be_id be_name\n4 apiservers 1 cp1 192.0.2.1 ${columns[state]} 3\n4 apiservers 2 cp2 192.0.2.2 ${columns[other]} 3\n`,
      })),
      ['cp1'],
    );

  it('pass if an API server is drained before it stops', () => {
    expect(judged(['up', 'drained', 'maintained', 'stopped', 'up'])).toEqual([]);
  });

  it('show an API server that stops without a drain, one that never stops, and a node without a live one', () => {
    expect(judged(['up', 'stopped', 'maintained'])).toEqual(['The API server of cp1 stopped before w1 had drained it']);
    expect(judged(['up', 'drained', 'up'])).toEqual(['w1 never saw the API server of cp1 drained and stopped']);
    expect(judged(['up', 'maintained'], 'drained')).toEqual(['w1 had no live API server']);
    expect(brokenPromises([{ host: 'w1', answer: '' }], [])).toEqual(['The balancer of w1 never answered']);
  });
});

describe('The demo', () => {
  const everywhere = (list: string) => new Map(hosts.map((host) => [host, list]));
  const good: Half = { ...measured(), before: everywhere('cp1 cp2'), after: everywhere('cp2'), wanted: 'cp2' };
  const lossy: Half = { ...good, ...measured({ refused: 1 }, 'balancer') };

  it('passes if both ways change every balancer, and only the usual way loses a request', () => {
    expect([...missingWork(good), ...missingDifference({ usual: lossy, hlb: good })]).toEqual([]);
  });

  it('fails if the backends of a node did not change', () => {
    expect(missingWork({ ...good, after: everywhere('cp2').set('w1', 'cp1 cp2') })).toEqual([
      'Expected the backends of w1 to change to "cp2", found "cp1 cp2" before and "cp1 cp2" after',
    ]);
    expect(missingWork({ ...good, before: good.after })).toHaveLength(2);
  });

  it('fails if a client sent fewer than 50 requests', () => {
    expect(missingWork({ ...good, ...measured({ requests: 49 }, 'write') })).toEqual([
      'Expected at least 50 requests of the client write on w1, found 49',
    ]);
  });

  it('fails if the usual way lost no request, or hlb lost one', () => {
    expect(missingDifference({ usual: good, hlb: good })).toEqual([expect.stringContaining('found none lost')]);
    expect(missingDifference({ usual: lossy, hlb: lossy })).toEqual([expect.stringContaining('found 1 lost')]);
  });
});
