import { describe, expect, it } from 'vitest';
import { planned, requestOf, type Scene } from './rig.ts';

const pacingOf = async (scene: Scene): Promise<readonly string[]> => {
  const { report, impact } = await planned('reboot', { flags: ['reboot_all'], ...scene });
  expect(report).toEqual(expect.arrayContaining([...impact]));
  return impact;
};

describe('the plan of a rollout', () => {
  it.each<[Scene, string | undefined]>([
    [{}, undefined],
    [{ vars: { rollout_pause: '1h30m' } }, 'Pauses for 90m after each batch but the last,'],
    [{ vars: { rollout_pause: 'confirm' }, limit: ['w1'] }, undefined],
    [
      { vars: { rollout_pause: 'confirm', rollout_pause_after: 'first' } },
      'Pauses for a confirmation after the first control plane and the first worker,',
    ],
    [
      { vars: { rollout_pause: 30, rollout_pause_after: 'first' }, limit: ['cp1', 'w1'] },
      'Pauses for 30s after the first control plane,',
    ],
  ])('with %j announces: %s', async (scene, line) => {
    expect(await pacingOf(scene)).toEqual(line === undefined ? [] : [expect.stringContaining(line)]);
  });

  it('announces the pauses between the drains for a NoExecute taint', async () => {
    const vars = { rollout_pause: '5m', node_taints: [{ key: 'gpu', effect: 'NoExecute' }] };
    const { visits, impact } = await planned('configure', { vars, limit: ['w1', 'w2'] });
    expect([visits, impact]).toEqual([[], [expect.stringContaining('Pauses for 5m')]]);
  });

  const pools = {
    hosts: ['cp1', 'cp2', 'cp3', 'w1', 'w2', 'w3', 'w4', 'w5', 'w6'],
    groups: 'db: {hosts: {w1: }}\nweb: {hosts: {w2: , w3: , w4: , w5: }}\nspare: {hosts: {}}',
  };

  it('lists the groups in their order, and the guard allows the largest batch', async () => {
    const worker_groups = [{ group: 'web', batch: '50%' }, { group: 'spare' }, { group: 'workers' }, { group: 'db' }];
    const scene = { ...pools, vars: { worker_groups } };
    expect(await pacingOf(scene)).toEqual([
      'Order of the workers: web (w2, w3, w4, w5; up to 2 at a time), then the other workers (w6), then db (w1)',
    ]);
    expect((await requestOf(scene)).cluster).toMatchObject({ worker_batch: 1, largest_worker_batch: 2 });
  });

  it.each([
    [{ worker_groups: [{ group: 'wbe' }] }, 'found "wbe"'],
    [{ worker_groups: [{ group: 'db', batch: 0 }] }, 'a number of workers'],
    [{ worker_groups: [{ group: 'db' }, { group: 'db' }] }, 'only once'],
    [{ rollout_pause: 'soon' }, '"confirm", or a time'],
  ])('is not made with %j', async (vars, message) => {
    await expect(requestOf({ ...pools, vars })).rejects.toThrow(message);
  });
});
