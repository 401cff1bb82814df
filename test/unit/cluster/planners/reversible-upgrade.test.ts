import { describe, expect, it } from 'vitest';
import { obstacle } from '../../../../src/cluster/model/finding.ts';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { down } from '../rules/judged.ts';
import { nodes, versions } from '../rules/states.ts';
import { blocked, hostsOf, planned, refusalsOf, type Scene } from './rig.ts';

const [old, wanted] = ['v1.34.9', 'v1.35.1'];
const vars = { kubernetes_version: wanted };
const emulating = {
  versions: answered({ kubeadm: wanted, kubelet: old, pods: { 'kube-apiserver': wanted }, emulated: '1.34' }),
};
const open = { cp1: emulating, cp2: emulating, cp3: emulating };
const read = { emulationObstacles: () => answered([obstacle('upgrade/alpha-features', 'a gate is on')]) };

describe('a reversible upgrade', () => {
  it('restarts the API servers, and neither stops etcd nor drains a node', async () => {
    const plan = await planned('reversible-upgrade', { vars, workload: blocked });
    expect(refusalsOf(plan)).toEqual([]);
    expect(plan.visits).toMatchObject(
      ['cp1', 'cp2', 'cp3'].map((host) => ({ host, due: true, stops_api: true, stops_etcd: false, evicts: false })),
    );
  });

  it('continues with the control planes that lack the version', async () => {
    expect(hostsOf(await planned('reversible-upgrade', { vars, states: { cp1: emulating } }))).toEqual(['cp2', 'cp3']);
  });

  it('is refused for alpha features, and for more than one minor version', async () => {
    const plan = await planned('reversible-upgrade', { vars, read, states: { cp1: emulating, cp2: emulating } });
    expect(refusalsOf(plan)).toEqual(['cp3 upgrade/alpha-features']);
    const far = await planned('reversible-upgrade', { vars: { kubernetes_version: 'v1.36.1' } });
    expect(refusalsOf(far)).toEqual(['upgrade/version']);
  });

  it.each<[string, NonNullable<Scene['api']>, string]>([
    ['a Node is missing', { nodes: nodes({ cp2: null }) }, 'cp2 node/deleted'],
    ['the Nodes cannot be listed', { nodes: unanswered('timed out') }, 'cp2 host/unreadable'],
    ['the version of the cluster is unknown', { version: unanswered('timed out') }, 'cp2 host/unreadable'],
  ])('is refused if %s', async (_, api, refusal) => {
    expect(refusalsOf(await planned('reversible-upgrade', { vars, api }))).toContain(refusal);
  });

  it('needs every control plane, also one that is skipped', async () => {
    const skipping = { ...vars, allow: ['host/unreachable=cp3'] };
    const plan = await planned('reversible-upgrade', { vars: skipping, states: { cp3: 'unreachable' } });
    expect(refusalsOf(plan)).toEqual(['cp3 host/unreachable']);
  });

  it('that is open lets a usual upgrade run only to finish it', async () => {
    expect(refusalsOf(await planned('upgrade', { vars, states: open }))).toEqual(['upgrade/open']);
    const finish = await planned('upgrade', { vars, states: open, flags: ['finish'] });
    expect([refusalsOf(finish), finish.visits.length]).toEqual([[], 5]);
  });
});

describe('an undo', () => {
  const flags = ['undo'];

  it('begins with the API server that is unavailable, whatever its feature gates', async () => {
    const states = { ...open, cp3: { ...emulating, ...down } };
    const plan = await planned('reversible-upgrade', { flags, states, read });
    expect([refusalsOf(plan), hostsOf(plan)]).toEqual([[], ['cp3', 'cp1', 'cp2']]);
  });

  it('restarts nothing on a control plane that only has the new kubeadm', async () => {
    const { visits } = await planned('reversible-upgrade', {
      flags,
      states: { cp2: { versions: versions(wanted, old) } },
    });
    expect(visits).toMatchObject([{ host: 'cp2', due: true, stops_api: false }]);
  });

  it('returns only to the version that the cluster stores', async () => {
    expect(refusalsOf(await planned('reversible-upgrade', { flags, vars, states: open }))).toEqual(['upgrade/version']);
  });
});
