import { expect, it } from 'vitest';
import { batchesOf, sentIn } from '../rig/journals.ts';
import { archiveOf, readCuts } from '../rig/simulation/cuts.ts';
import { replayRun } from '../rig/simulation/replay-cuts.ts';
import { traceOf } from '../rig/trace.ts';

/** Each of the four nodes has a balancer. */
const inAllBalancers = (change: string): readonly string[] => Array.from({ length: 4 }, () => change);

it('restarts recorded control planes one at a time, each while it is drained in every balancer', async () => {
  const recorded = readCuts(archiveOf('restart-control-plane'));
  const { code, out, err, journal } = await replayRun(recorded);
  expect(code, out + err).toBe(0);
  expect(batchesOf(journal)).toEqual([['cp1'], ['cp2'], ['cp3']]);

  const changes = sentIn(journal).flatMap((one) => one.changes.map((change) => `${one.host}: ${change}`));
  const movesLeader = (change: string): boolean => change.includes('move the leadership of etcd');
  expect(changes.filter((one) => !movesLeader(one))).toEqual(
    ['cp1', 'cp2', 'cp3'].flatMap((host) => [
      ...inAllBalancers(`${host}: drain apiservers/${host} in haproxy`),
      expect.stringMatching(`^${host}: restart etcd, kube-apiserver, kube-controller-manager, kube-scheduler `),
      ...inAllBalancers(`${host}: put back apiservers/${host} in haproxy`),
    ]),
  );
  // One of the three members leads, whichever it is.
  expect(changes.filter(movesLeader)).not.toEqual([]);
  expect(traceOf([journal])).toBe(traceOf([recorded.journal]));
});
