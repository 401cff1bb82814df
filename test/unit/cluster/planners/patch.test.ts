import { describe, expect, it } from 'vitest';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { hostsOf, planned, refusalsOf, type Scene } from './rig.ts';

const updates = (...names: string[]) => answered({ names, findings: [] });

describe('a patch', () => {
  it('drains the nodes that have updates, or that need a reboot for earlier ones', async () => {
    expect(await planned('patch')).toMatchObject({ findings: [], visits: [] });
    const { visits } = await planned('patch', {
      states: { w2: { reboot_required: true } },
      read: { updates: ({ name }) => (name === 'cp1' ? updates('openssl') : updates()) },
    });
    expect(visits).toMatchObject([
      { host: 'cp1', due: true, evicts: true, stops_etcd: true },
      { host: 'w2', due: true, evicts: true },
    ]);
  });

  it('fetches the index, except in a dry run', async () => {
    const scene: Scene = {
      limit: ['w1'],
      read: { updates: (_, refreshes) => (refreshes ? updates('new') : updates()) },
    };
    expect(hostsOf(await planned('patch', scene))).toEqual(['w1']);
    expect(hostsOf(await planned('patch', { ...scene, isDryRun: true }))).toEqual([]);
  });

  it('is refused if the updates or the machine of a node cannot be read', async () => {
    const silent = () => unanswered('timed out');
    for (const read of [{ updates: silent }, { machine: silent }])
      expect(refusalsOf(await planned('patch', { limit: ['w1'], read }))).toEqual(['w1 host/unreadable']);
  });
});
