import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createReadings, type Readings } from '../../../src/cli/gate/readings.ts';
import { describedHosts, describingPlay } from '../../../src/cli/read-only/described-hosts.ts';
import type { Reading } from '../../../src/cluster/model/reading.ts';
import type { NodeModel } from '../../../src/cluster/model/settings/model.ts';
import { answered, notAsked } from '../../../src/cluster/model/snapshot.ts';
import { command } from '../../../src/host/ask.ts';
import { folder, runPlay } from '../../rig/run-play.ts';

const inventory = `
[control_plane]
cp1 ansible_connection=local ansible_host=192.0.2.11
[workers]
w1 ansible_connection=local ansible_host=192.0.2.21
`;

interface Scene extends Readings {
  readonly dir: string;
  readonly cp1: NodeModel;
  readonly w1: NodeModel;
  /** Fetches the answers, and returns the round trips that this has cost each host. */
  readonly roundTrips: () => Promise<Readonly<Record<string, number>>>;
}

/** Runs a test as the gate of a play on two local hosts, which are already connected. */
async function inGate(test: (scene: Scene) => Promise<void>): Promise<void> {
  const { dir, remove } = folder({ inventory, 'site.yml': describingPlay('all'), 'policy.txt': 'strict' });
  onTestFinished(remove);
  const ends: PromiseSettledResult<void>[] = [];
  await runPlay(dir, {}, async (run, play) => {
    const hosts = play && (await describedHosts(run, play));
    const [cp1, w1] = hosts?.ok === true ? hosts.value : [];
    if (cp1 === undefined || w1 === undefined) return;
    for (const { shell } of [cp1, w1]) await shell.session();
    const readings = createReadings(run, [cp1, w1]);
    const roundTrips = async () => {
      const before = ['cp1', 'w1'].map((name) => [name, run.pool.roundTrips(name)] as const);
      await readings.fetch();
      return Object.fromEntries(before.map(([name, count]) => [name, run.pool.roundTrips(name) - count]));
    };
    ends.push(...(await Promise.allSettled([test({ ...readings, dir, cp1: cp1.node, w1: w1.node, roundTrips })])));
  });
  expect(ends).toEqual([{ status: 'fulfilled', value: undefined }]);
}

const script = (text: string) => command(['sh', '-c', text]);

const outputOf = (text: string): Reading<string> => ({
  observe: () => [script(text)],
  read: (seen) => seen(script(text)).stdout.trim(),
});

/** Runs the script that another one prints, which takes two rounds. */
const outputOfPrinted = (text: string): Reading<string> => ({
  observe: (seen) => {
    const printed = seen.maybe(script(text))?.stdout;
    return [script(text), ...(printed === undefined ? [] : [script(printed)])];
  },
  read: (seen) => seen(script(seen(script(text)).stdout)).stdout.trim(),
});

const unansweredFor = (part: string) => ({ answered: false, reason: expect.stringContaining(part) });

describe('the readings of a planner', () => {
  it('share one round trip for each host, and ask no other host', () =>
    inGate(async ({ bind, cp1, roundTrips }) => {
      const output = bind((_, text: string) => outputOf(text));
      const all = () => ['echo a', 'echo b', 'echo c'].map((text) => output(cp1, text));
      expect(all()).toEqual([notAsked, notAsked, notAsked]);
      expect(await roundTrips()).toEqual({ cp1: 1, w1: 0 });
      expect(all()).toEqual(['a', 'b', 'c'].map((text) => answered(text)));
    }));

  it('keep the answers of the hosts apart, and are not fetched again', () =>
    inGate(async ({ bind, fetch, cp1, w1 }) => {
      const name = bind((node) => outputOf(`echo ${node.name}`));
      for (const node of [cp1, w1]) name(node);
      expect(await fetch()).toBe(true);
      expect([name(cp1), name(w1)]).toEqual([answered('cp1'), answered('w1')]);
      expect(await fetch()).toBe(false);
    }));

  it('ask a common question once, and a question that follows from an answer in a second round trip', () =>
    inGate(async ({ bind, dir, cp1, roundTrips }) => {
      const count = `echo 'wc -l <${dir}/asked'`;
      const text = `echo once >>${dir}/asked; ${count}`;
      const [first, second] = [bind(() => outputOf(text)), bind(() => outputOfPrinted(text))];
      for (const read of [first, second]) read(cp1);
      expect(await roundTrips()).toEqual({ cp1: 2, w1: 0 });
      expect(second(cp1)).toEqual(answered('1'));
    }));

  it('lack an answer only where a question has none', () =>
    inGate(async ({ bind, fetch, cp1 }) => {
      const output = bind((_, text: string) => outputOf(text));
      const all = () => ['echo a', 'echo no space >&2; exit 7', 'echo c'].map((text) => output(cp1, text));
      all();
      await fetch();
      expect(all()).toEqual([answered('a'), unansweredFor('no space'), answered('c')]);
    }));

  it('get the files of the controller, and lack an answer only where one is missing', () =>
    inGate(async ({ bind, fetch, dir, cp1 }) => {
      const pathOf = bind((_, name: string): Reading<string> => {
        const need = { kind: 'file', src: join(dir, name) } as const;
        return { needs: () => [need], observe: () => [], read: (_seen, inputs) => inputs(need).path };
      });
      const all = () => ['gone.txt', 'policy.txt'].map((name) => pathOf(cp1, name));
      all();
      await fetch();
      expect(all()).toEqual([
        unansweredFor(`Cannot find "${join(dir, 'gone.txt')}" on the controller`),
        answered(join(dir, 'policy.txt')),
      ]);
    }));
});
