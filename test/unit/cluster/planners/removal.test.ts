import { describe, expect, it } from 'vitest';
import { down } from '../rules/judged.ts';
import { saying } from '../saying.ts';
import { pod } from '../workloads/fixtures.ts';
import { blocked, hostsOf, planned, refusalsOf, type Scene, textsOf } from './rig.ts';

/** The gate surveys the hosts of --limit as retiring. */
const removed = (name: string, scene: Scene = {}) =>
  planned('removal', { limit: [name], groups: `retiring: {hosts: {${name}: {}}}`, ...scene });

describe('a removal', () => {
  it.each(['cp1', 'w1'])('drains %s', async (host) => {
    expect(await removed(host)).toMatchObject({ findings: [], visits: [{ host, evicts: true }] });
  });

  it('is refused for a budget, and only announces the loss of an emptyDir', async () => {
    expect(refusalsOf(await removed('w1', { workload: blocked }))).toEqual(['drain/disruption-budget']);
    const plan = await removed('w1', { workload: { pods: [pod({ node: 'w1', hasEmptyDir: true })] } });
    expect([refusalsOf(plan), plan.impact.at(-1)]).toEqual([[], expect.stringContaining('deletes the emptyDir data')]);
  });

  it.each<[string, Scene]>([
    ['it takes the only control plane', { hosts: ['cp1', 'w1'] }],
    ['it takes the only ready API server', { states: { cp2: down, cp3: down } }],
    ['no API server is ready', { states: { cp1: down, cp2: down, cp3: down } }],
  ])('is refused if %s', async (_, scene) => {
    const plan = await removed('cp1', scene);
    expect([refusalsOf(plan), plan.visits]).toEqual([['api/unavailable'], []]);
  });

  it('of a host that does not answer needs the word that it is lost, and then drains nothing', async () => {
    const states = { w1: 'unreachable' } as const;
    expect(textsOf(await removed('w1', { states }))).toEqual(saying('"--allow host/lost=w1"'));
    const lost = await removed('w1', { states, workload: blocked, vars: { allow: ['host/lost=w1'] } });
    expect([refusalsOf(lost), hostsOf(lost)]).toEqual([[], []]);
  });
});
