import { describe, expect, it } from 'vitest';
import { AddonCluster, addonsOf } from '../../../../src/cluster/addons/addon.ts';
import { addonWork, compare } from '../../../../src/cluster/addons/compare.ts';
import { trackedOf } from '../../../../src/cluster/addons/hand-edits.ts';
import { idOf } from '../../../../src/cluster/addons/ids.ts';
import { pendingObstacles } from '../../../../src/cluster/addons/obstacles.ts';
import { podProblem, unreadiness } from '../../../../src/cluster/addons/readiness.ts';
import { recordIn, secretOf } from '../../../../src/cluster/addons/record.ts';
import { saying } from '../saying.ts';

const entry = { chart: 'oci://example.org/charts/shop', version: '1.0.0', values: { size: 1 } };
const release = { chart: 'shop', version: '1.0.0', revision: 3, stamp: 'a', status: 'deployed', values: { size: 1 } };
const record = { origin: 'shop', values: { size: 1 }, releaseIn: 'shop', release, objects: [] };

function planned(given: object, state: object = {}): readonly string[] {
  const [addon] = addonsOf(AddonCluster.parse({ inventory_dir: '/', addons: { shop: { ...entry, ...given } } }));
  const installed = { record, release, objects: [], live: () => undefined, ...state };
  return addonWork(addon, installed, compare(addon, installed, 'shop')).map(
    ({ kind = 'due', reason }) => `${kind}: ${reason}`,
  );
}

describe('the release of an add-on', () => {
  it('distinguishes a changed inventory from a hand edit, and shows no secret', () => {
    const edited = { release: { ...release, values: { size: 1, debug: true, apiToken: 'abc' } } };
    expect(planned({ values: { size: 2 } }, edited)).toEqual([
      'due: shop size: 1 -> 2',
      'drift: shop debug is true in the cluster, and unset in the inventory',
      'drift: shop apiToken is (hidden) in the cluster, and unset in the inventory',
    ]);
  });

  it('is not downgraded after an upgrade by hand', () => {
    expect(planned({ version: '1.1.0' })).toEqual(['due: shop version: 1.0.0 -> 1.1.0']);
    expect(planned({}, { release: { ...release, version: '2.0.0' } })).toEqual(saying('drift: shop version is 2.0.0'));
  });

  it('has no hand edit in what an unfinished installation has set', () => {
    const attempt = { revision: 4, version: '2.0.0', values: { size: 5 } };
    const state = { record: { ...record, attempt }, release: { ...release, ...attempt } };
    expect(planned({}, state)).toEqual(
      saying('due: the last installation', 'due: shop version', 'due: shop size: 5 -> 1'),
    );
  });

  it.each([
    ['cp1', 4, 100, []],
    ['cp2', 4, 100, ['may still be at work on cp1']],
    ['cp2', 4, 901, []],
    ['cp1', 3, 901, ['hlb has not begun that']],
  ])('that is pending is resumed on %s, with revision %i at second %i, despite %j', (host, revision, now, reasons) => {
    const attempt = { revision: 4, version: '1.0.0', values: { size: 1 }, host: 'cp1', until: 900 };
    const installed = { record: { ...record, attempt }, newest: { ...release, revision, status: 'pending-upgrade' } };
    expect(pendingObstacles('shop', installed, { host, now }).map(({ reason }) => reason)).toEqual(saying(...reasons));
  });
});

describe('a field of an object', () => {
  const deployment = (container: object, manager?: string) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: {
      name: 'shop',
      namespace: 'shop',
      managedFields: [
        { manager, fieldsV1: { 'f:spec': { 'f:containers': { 'k:{"name":"shop"}': { 'f:cpu': {} } } } } },
      ],
    },
    spec: { containers: [{ name: 'shop', ...container }] },
  });
  const wanted = deployment({ cpu: 0.5 });
  const objects = [trackedOf(idOf(wanted), wanted, deployment({ cpu: '500m', policy: 'default' }))];

  it.each([
    [{ cpu: '500m' }, 'kubectl-edit', []],
    [
      { cpu: '2' },
      'kubectl-edit',
      ['drift: shop: Deployment shop/shop spec.containers[shop].cpu is 2 in the cluster, and 500m'],
    ],
    [{ cpu: '2' }, 'some-operator', []],
  ])('that is %j by %s gives %j', (container, manager, expected) => {
    expect(planned({}, { objects, live: () => deployment(container, manager) })).toEqual(saying(...expected));
  });
});

it('The record of a network plugin of 0.1.0 opens, and so does a new one', () => {
  const former = { origin: '', values: { mtu: 1400 } };
  expect(recordIn({ data: { record: btoa(JSON.stringify(former)) } })).toEqual({ ...former, objects: [] });
  const objects = [{ apiVersion: 'v1', kind: 'ConfigMap', namespace: 'a', name: 'b', fields: { '["data","a"]': 'ä' } }];
  expect(recordIn(secretOf('name', 'shop', { ...former, objects }))).toEqual({ ...former, objects });
});

describe('readiness', () => {
  const all = { replicas: 2, availableReplicas: 2, updatedReplicas: 2, observedGeneration: 2 };

  it.each([
    ['Deployment', {}, {}, undefined],
    ['Deployment', {}, { observedGeneration: 1 }, 'has not begun its rollout'],
    ['Deployment', {}, { replicas: 3 }, 'still has old pods'],
    ['StatefulSet', {}, { availableReplicas: 1 }, 'has 1 of 2 pods ready'],
    ['StatefulSet', { updateStrategy: { type: 'OnDelete' } }, { updatedReplicas: 0 }, undefined],
  ])('of a %s with %j and %j', (kind, spec, status, expected) => {
    const live = {
      apiVersion: 'apps/v1',
      kind,
      metadata: { generation: 2 },
      spec: { replicas: 2, ...spec },
      status: { ...all, ...status },
    };
    expect(unreadiness(idOf(live), live)).toBe(expected);
  });

  it.each([
    [
      { conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: 'no cpu' }] },
      'Unschedulable: no cpu',
    ],
    [
      { containerStatuses: [{ name: 'a', state: { waiting: { reason: 'ErrImagePull' } } }] },
      'container a: ErrImagePull',
    ],
    [
      { containerStatuses: [{ name: 'a', state: { running: {} } }] },
      'container a: it runs, but its probe has not passed',
    ],
    [{ phase: 'Succeeded' }, undefined],
  ])('of a pod with %j', (status, expected) => {
    expect(podProblem({ status })).toBe(expected);
  });
});
