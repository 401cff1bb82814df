import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { ok } from '../../../src/core/result.ts';
import type { Judged } from '../../../src/engine/rollout/guards.ts';
import { largestAllowedBatch } from '../../../src/engine/rollout/largest-allowed-batch.ts';
import { withinZones } from '../../../src/engine/rollout/spread.ts';
import { command } from '../../../src/host/ask.ts';
import type { Session, Transport } from '../../../src/host/session.ts';
import { defineGuard } from '../../../src/modules/contract/guard.ts';
import { realClock } from '../../rig/clock.ts';
import { createPlays, tasks } from '../../rig/plays.ts';
import type { PlayRun } from '../../rig/run-play.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

/** Hosts on which every script succeeds without output. */
function quietHosts(latencyMs = 0): { readonly transport: Transport; readonly mostAtOnce: () => number } {
  let [now, most] = [0, 0];
  const unused = (): never => {
    throw new Error('These hosts only run scripts');
  };
  const connect: Transport['connect'] = async ({ name: host }) => {
    let trips = 0;
    const run: Session['run'] = async (steps) => {
      trips += 1;
      now += 1;
      most = Math.max(most, now);
      if (latencyMs > 0) await realClock.sleep(latencyMs);
      now -= 1;
      const empty = new Uint8Array();
      return ok(steps.map(() => ({ status: 'done', code: 0, stdout: empty, stderr: empty, durationMs: 0 })));
    };
    const session = { user: 'root', run };
    const transfers = { upload: unused, download: unused, forward: unused };
    return ok({ host, roundTrips: () => trips, session: async () => ok(session), close: async () => {}, ...transfers });
  };
  return { transport: { connect }, mostAtOnce: () => most };
}

/** Asks every host that it sees. Only work on h1 concerns all hosts. */
const near = defineGuard({
  name: 'near',
  summary: 'Says how many hosts it has seen',
  examples: ['near'],
  params: z.strictObject({}),
  variables: [],
  concerns: (_, { disruptions }) => (disruptions.has('h1') ? 'all' : ['h1', ...disruptions.keys()]),
  observe: (_, cluster) => new Map(cluster.hosts.map(({ name }) => [name, [command(['true'])]])),
  verdict: (_, { cluster, snapshot, moment }) => {
    const seen = cluster.hosts.filter(({ name }) => snapshot.has(name));
    return { verdict: 'pass', message: `${moment} ${seen.length}`, numbers: {} };
  },
  patience: () => 0,
});

const tripsOf = ({ outcome }: PlayRun): number =>
  Object.values(outcome.hosts).reduce((sum, { roundTrips }) => sum + roundTrips, 0);
const batchesOf = ({ events }: PlayRun): readonly string[] =>
  events.flatMap((event) => (event.type === 'batch-start' ? event.hosts.join(' ') : []));
const rolling = (settings: string, hosts: number, head = ''): Promise<PlayRun> =>
  play(tasks('- command: "true"', `${head}  rolling: {guard: near, ${settings}}\n`), {
    hosts,
    guards: [near],
    transport: quietHosts().transport,
  });

describe('the guards of a rollout', () => {
  it('see all hosts first and last and when the work concerns all, and otherwise those that it concerns', async () => {
    const { events } = await rolling('batch: 1', 4, '  order: reverse_inventory\n');
    const [h4, h3, h2, h1] = [
      ['batch 4', 'after 4'],
      ...[2, 2, 4].map((count) => [`batch ${count}`, `after ${count}`]),
    ];
    const verdicts = events.flatMap((event) => (event.type === 'guard-verdict' ? event.message : []));
    expect(verdicts).toEqual([h4, h3, h2, h1].flat());
  });

  it('cost each host the same round trips among 20 and among 200, with one host in each batch', async () => {
    const [few, many] = [await rolling('batch: 1', 20), await rolling('batch: 1', 200)];
    expect(tripsOf(many) / 200).toBeLessThan((1.2 * tripsOf(few)) / 20);
  });

  it('judge a batch of 5,000 hosts fewer than 60 times, and find its largest allowed part', () => {
    const names = Array.from({ length: 5000 }, (_, at) => `h${at}`);
    for (const most of [31, 32, 33, 64, 777, 4999, 5000]) {
      let count = 0;
      const found = largestAllowedBatch(names, ({ length }): readonly Judged[] => {
        count += 1;
        return [{ guard: 'spare', verdict: length <= most ? 'pass' : 'refuse', message: `${length}`, numbers: {} }];
      });
      const refusals = most === 5000 ? [] : [{ message: `${most + 1}` }];
      expect(found).toMatchObject({ size: most, judged: [{ message: `${most}` }], refusals });
      expect(count).toBeLessThan(60);
    }
  });
});

describe('"when" of a rollout', () => {
  it('leaves the other hosts out of the batches', async () => {
    expect(batchesOf(await rolling(`batch: [1, 2], when: "inventory_hostname != 'h2'"`, 4))).toEqual(['h1', 'h3 h4']);
  });

  it('asks no host and no guard if it is false everywhere', async () => {
    const run = await rolling('when: false', 4);
    expect({ code: run.outcome.exitCode, trips: tripsOf(run) }).toEqual({ code: 0, trips: 0 });
  });

  it('leaves out a host to which an interrupted run owes only a handler of another play', async () => {
    const pending = [{ host: 'h1', key: 'of-another-play', name: 'Restart kubelet' }];
    const playbook = tasks('- command: "true"', '  rolling: {when: false}\n');
    expect(batchesOf(await play(playbook, { hosts: 2, pending, transport: quietHosts().transport }))).toEqual([]);
  });

  it('stops the run if it cannot be evaluated', async () => {
    const run = await rolling('when: "hostvars[inventory_hostname].due"', 2);
    expect(run.outcome.exitCode).not.toBe(0);
    expect(batchesOf(run)).toEqual([]);
  });
});

describe('"zone" of a rollout', () => {
  it('takes the hosts zone by zone, and never two zones at once', async () => {
    const run = await rolling('batch: [1, 2], zone: "{{ inventory_hostname[1:] | int % 2 }}"', 7);
    expect(batchesOf(run)).toEqual(['h1', 'h3 h5', 'h7', 'h2 h4', 'h6']);
  });

  it('makes no batch larger than asked', () => {
    const zoneOf = (host: string): string => host.slice(0, 1);
    expect(withinZones([['a1'], ['b1', 'a2', 'b2']], zoneOf)).toEqual([['a1'], ['a2'], ['b1', 'b2']]);
  });
});

describe('a delegated loop', () => {
  const loop = async (parallel: boolean) => {
    const hosts = quietHosts(20);
    const task = `- command: echo {{ item }}
  delegate_to: "{{ item }}"
  loop: "{{ groups.all }}"
  loop_control: {parallel: ${parallel}}
  run_once: true`;
    const { events } = await play(tasks(task), { hosts: 8, forks: 5, transport: hosts.transport });
    const items = events.flatMap((event) => (event.type === 'item-result' ? event.label : []));
    return { atOnce: hosts.mostAtOnce(), items: items.join(' ') };
  };

  it('works on as many hosts at once as "forks" allows with "parallel", and keeps the order of its results', async () => {
    expect(await loop(true)).toEqual({ atOnce: 5, items: 'h1 h2 h3 h4 h5 h6 h7 h8' });
  });

  it('works on one host after another without it', async () => {
    expect((await loop(false)).atOnce).toBe(1);
  });
});
