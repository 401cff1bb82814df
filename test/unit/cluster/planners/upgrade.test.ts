import { describe, expect, it } from 'vitest';
import { obstacle } from '../../../../src/cluster/model/finding.ts';
import { answered, notAsked } from '../../../../src/cluster/model/snapshot.ts';
import type { Reader } from '../../../../src/cluster/operations/readings.ts';
import { versions } from '../rules/states.ts';
import { saying } from '../saying.ts';
import { allHosts, blocked, hostsOf, planned, refusalsOf, type Scene, textsOf, unchangedSettings } from './rig.ts';

const wanted = 'v1.35.1';
const upgraded = (scene: Scene = {}) =>
  planned('upgrade', { ...scene, vars: { kubernetes_version: wanted, ...scene.vars } });

describe('an upgrade', () => {
  it('visits no node that has the version', async () => {
    const plan = await planned('upgrade');
    expect([refusalsOf(plan), plan.visits]).toEqual([[], []]);
    expect(plan.report).toEqual(['No node of this run needs an upgrade to v1.34.9']);
  });

  it('drains all nodes, the control planes first, and gives each its images', async () => {
    const plan = await upgraded();
    expect(refusalsOf(plan)).toEqual([]);
    expect(plan.visits).toMatchObject(allHosts.map((host) => ({ host, due: true, evicts: true })));
    expect(plan.visits[0]?.upgrade?.images).toContain(`registry.k8s.io/kube-apiserver:${wanted}`);
    expect(plan.visits[3]?.upgrade?.images).toEqual([`registry.k8s.io/kube-proxy:${wanted}`]);
    expect(plan.work.upgrade).toMatchObject({ steps: [wanted], etcd_image: '', stores_settings: false });
    expect(plan.report[0]).toBe(`Upgrade from v1.34.9 to ${wanted}`);
  });

  it('continues with the nodes that lack the version, and with one that is still cordoned', async () => {
    const plan = await upgraded({
      running: wanted,
      states: { w2: { versions: versions('v1.34.9', null) } },
      kubeNodes: { w1: { cordoned_by_hlb: true }, w2: { version: 'v1.34.9' } },
    });
    expect(plan.visits).toMatchObject([
      { host: 'w1', due: false, evicts: false, upgrade: { was_out_of_service: true } },
      { host: 'w2', due: true, upgrade: { was_out_of_service: false } },
    ]);
  });

  it('of an adopted cluster first records its settings, and writes its patches', async () => {
    const { visits, work } = await upgraded({
      read: {
        storedSettings: () => answered({ obstacles: [], offered: [] }),
        settings: () => answered({ ...unchangedSettings, outdated: true, offered: [] }),
      },
    });
    expect(visits[0]?.upgrade).toMatchObject({ records_settings: true, writes_patches: true });
    expect(work.upgrade?.stores_settings).toBe(true);
  });

  it('needs a backup, unless the cluster stores the new version already', async () => {
    const project = { backupObstacle: 'there is no key' };
    expect(refusalsOf(await upgraded({ project }))).toEqual(['backup/impossible']);
    expect(refusalsOf(await upgraded({ project, running: wanted }))).toEqual([]);
  });

  it('names the releases that exclude the version or use an API that it removes, and a dead conversion webhook', async () => {
    const release = (name: string, kubeVersion: string, manifest = '') => ({
      name,
      namespace: 'a',
      chart: name,
      version: '1.0.0',
      kubeVersion,
      manifest,
    });
    const releases = [
      release('open', '>=1.22.0-0', 'apiVersion: storage.k8s.io/v1\n'),
      release('bounded', '>= 1.30.0-0, < 1.35.0-0'),
      release('skipping', '>=1.30.0-0, != 1.35.x'),
      release('either', '!=1.35.x || >=1.35.0, !=1.30.0'),
      release('alpha', '', 'kind: A\napiVersion: storage.k8s.io/v1alpha1\n'),
    ];
    const deadConversions = [{ definition: 'gadgets.example.org', namespace: 'a', name: 'convert' }];
    const read = { addons: () => answered({ ok: true, value: { releases, deadConversions } }) };
    const { findings } = await upgraded({ read });
    expect(findings.filter(({ kind }) => kind === 'refused').map(({ reason }) => reason)).toEqual(
      saying(
        'a/bounded',
        'a/skipping',
        'a/alpha (alpha 1.0.0) uses storage.k8s.io/v1alpha1, which v1.35 removes',
        'a/convert',
      ),
    );
    expect(refusalsOf(await upgraded({ read, running: wanted }))).toEqual([]);
  });

  it('is refused if --limit puts a worker before a control plane', async () => {
    expect(refusalsOf(await upgraded({ limit: ['cp1', 'w1'] }))).toEqual(['upgrade/left-out']);
  });

  it('to an earlier patch release needs an allowance', async () => {
    const back = (...allow: string[]) => upgraded({ limit: ['cp1'], vars: { kubernetes_version: 'v1.34.8', allow } });
    expect(refusalsOf(await back())).toEqual(['cp1 upgrade/downgrade']);
    expect(refusalsOf(await back('upgrade/downgrade'))).toEqual([]);
  });
});

describe('an upgrade with a hand edit, a blocking budget, a missing package and a missing image', () => {
  const refused = async (...allow: string[]) =>
    refusalsOf(
      await upgraded({
        vars: { allow },
        edited: ['cp2'],
        workload: blocked,
        read: {
          packageObstacles: ({ name }) => answered(name === 'w1' ? [obstacle('packages/unavailable', 'no')] : []),
          imageObstacles: ({ name }) => answered(name === 'w2' ? [obstacle('images/unavailable', 'no')] : []),
        },
      }),
    );
  const [edit, budget] = ['cp2 drift/settings', 'drain/disruption-budget'];
  const all = [edit, 'w1 packages/unavailable', 'w2 images/unavailable', budget];

  it('has four findings with four codes', async () => {
    expect(await refused()).toEqual(all);
  });

  it.each([
    ['drift/settings', edit],
    ['drain/disruption-budget:shop/web', budget],
  ])('has three left with --allow %s', async (allow, lifted) => {
    expect(await refused(allow)).toEqual(all.filter((one) => one !== lifted));
  });

  it.each(['drift/settings=cp1', 'drain/disruption-budget:shop/db', 'host/unreadable'])(
    'keeps all four with --allow %s',
    async (allow) => {
      expect(await refused(allow)).toEqual(all);
    },
  );
});

describe('an upgrade over several minor versions', () => {
  /** Also returns the packages and images that the planner has asked w1 for. */
  async function asking(offeredVersions: Reader['offeredVersions'], vars: object = {}) {
    const asked: string[] = [];
    const record = (host: string, names: readonly string[]) => {
      if (host === 'w1') asked.push(...names);
      return answered([]);
    };
    const plan = await upgraded({
      vars: { kubernetes_version: 'v1.36.1', ...vars },
      read: {
        offeredVersions,
        packageObstacles: ({ name }, version) => record(name, [version]),
        imageObstacles: ({ name }, images) => record(name, images),
      },
    });
    return { plan, asked };
  }
  const steps = ['v1.35.77', 'v1.36.1'];
  const images = steps.map((version) => `registry.k8s.io/kube-proxy:${version}`);

  it('asks for no package or image before it has the route', async () => {
    const { plan, asked } = await asking(() => notAsked);
    expect([asked, hostsOf(plan), refusalsOf(plan)]).toEqual([[], [], ['cp1 host/unreadable']]);
  });

  it('takes the route from the repository, and then asks for the packages and images of all steps', async () => {
    const { plan, asked } = await asking((_, minors) => answered([minors.map((minor) => `1.${minor}.77-1.1`)]));
    expect([refusalsOf(plan), plan.work.upgrade?.steps]).toEqual([[], steps]);
    expect(plan.work.upgrade?.image_config).toContain('v1.35.77');
    expect(asked).toEqual([...images, ...steps]);
  });

  it('asks no repository if the operator installs the programs', async () => {
    const { plan, asked } = await asking(() => notAsked, { kubernetes_packages: false });
    expect([refusalsOf(plan), asked]).toEqual([[], saying('kube-proxy:v1.35.', 'kube-proxy:v1.36.1')]);
  });

  it('asks neither a repository nor a registry in an air-gapped cluster, and is refused there', async () => {
    const { plan, asked } = await asking(() => notAsked, { offline_folder: '/srv/offline' });
    expect([textsOf(plan), asked]).toEqual([saying('An offline folder has one version'), []]);
  });

  it('waits in a later step for a budget that its own drains have used up', async () => {
    expect(refusalsOf(await upgraded({ workload: blocked, follows: 'step' }))).toEqual([]);
  });
});
