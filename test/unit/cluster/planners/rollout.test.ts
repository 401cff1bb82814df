import { describe, expect, it } from 'vitest';
import { obstacle } from '../../../../src/cluster/model/finding.ts';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { everywhere, having } from '../rules/judged.ts';
import { components } from '../rules/states.ts';
import { saying } from '../saying.ts';
import { pod } from '../workloads/fixtures.ts';
import { hostsOf, planned, refusalsOf, renewed, type Scene, textsOf, warningsOf } from './rig.ts';

// What all planners share, shown with one of them.

const [one, two] = [
  ['cp1', 'w1'],
  ['cp1', 'cp2', 'w1'],
];
const restarted = (scene: Scene = {}) => planned('restart', { flags: ['restart_all'], ...scene });
const rebooted = (scene: Scene) => planned('reboot', { flags: ['reboot_all'], ...scene });
const upgraded = (scene: Scene) =>
  planned('upgrade', { ...scene, vars: { kubernetes_version: 'v1.35.1', ...scene.vars } });

describe('before a rollout', () => {
  it.each([{ hosts: one }, { hosts: two }])(
    'the downtime of $hosts is refused, and announced once it is accepted',
    async ({ hosts }) => {
      expect(textsOf(await restarted({ hosts }))).toEqual(saying('--allow api/downtime'));
      const accepted = await restarted({ hosts, vars: { allow: ['api/downtime'] } });
      expect([refusalsOf(accepted), warningsOf(accepted)]).toEqual([[], saying('The API will be down')]);
      expect(accepted.report).toContainEqual(expect.stringContaining('The API will be down'));
    },
  );

  it('work that stops one of two API servers, or only a worker, has no downtime', async () => {
    expect(await planned('restart', { hosts: two, states: { cp1: renewed } })).toMatchObject({
      findings: [],
      report: saying('one at a time: cp1', 'Users of kubectl will notice'),
    });
    expect(await rebooted({ hosts: one, limit: ['w1'] })).toMatchObject({
      findings: [],
      report: ['Nodes that are drained: w1'],
    });
  });

  it('each thing that clients can notice has a line where it applies', async () => {
    expect((await restarted()).report).toEqual(
      saying('one at a time', 'changes its leader', 'names one control plane'),
    );
    const { report, work } = await restarted({
      vars: { lb_placement: 'kube_vip', vip_address: '192.0.2.100' },
      states: everywhere(() => ({ kube_vip: true })),
      facts: { abrupt: ['cp2'] },
    });
    expect(report).toEqual(
      saying('one at a time', 'changes its leader', 'shared address moves', 'on cp2 has no flags'),
    );
    expect(work.abrupt).toEqual(['cp2']);
  });

  it('the failed checks of all hosts are listed together, and an unreachable host only once', async () => {
    const lacking = [obstacle('packages/unavailable', 'no package', 'set a version')];
    const plan = await upgraded({
      states: { w1: having({}), w2: 'unreachable' },
      read: { packageObstacles: ({ name }) => answered(['cp1', 'w1', 'w2'].includes(name) ? lacking : []) },
    });
    expect(textsOf(plan)).toEqual(
      saying('cp1, w1: no package\n  set a version', 'w1: its balancer', '"--allow host/unreachable=w2"'),
    );
  });

  it('a balancer that does not answer is no obstacle if nothing stops', async () => {
    expect(refusalsOf(await planned('reboot', { states: { w1: having({}) } }))).toEqual([]);
  });

  it('a host on which kubeadm has not finished is an obstacle', async () => {
    const plan = await planned('reboot', { states: { w1: { joined: false, unfinished: 'join' } } });
    expect(textsOf(plan)).toEqual(saying('w1: "kubeadm join" has not finished'));
  });

  it('an API is an obstacle if one server has seen it and any step removes it', async () => {
    const used = [
      { name: 'old', removedIn: 35 },
      { name: 'later', removedIn: 37 },
    ];
    const allowing = async (name: string) =>
      textsOf(
        await upgraded({
          vars: { kubernetes_version: 'v1.36.1', allow: [`unsupported/${name}`] },
          facts: { requested: new Map([['cp3', answered(used)]]) },
        }),
      );
    expect(await allowing('etcd')).toEqual(saying('removes: old (removed in v1.35)\n'));
    expect(await allowing('etcd')).toEqual(saying('"--allow unsupported/apis"'));
    expect(await allowing('apis')).toEqual([]);
  });

  it('an API server that is down is an obstacle, unless the rollout comes to it first', async () => {
    const down = async (name: string) =>
      textsOf(await upgraded({ facts: { requested: new Map([[name, unanswered('refused')]]) } }));
    expect(await down('cp1')).toEqual([]);
    expect(await down('cp2')).toEqual(saying('cp2: its API server is not ready'));
  });

  it('components that an earlier run left stopped come first, unless the rollout can start them', async () => {
    const states = { cp1: { components: components({ manifest: 'stopped' }) } };
    expect(textsOf(await planned('reboot', { states }))).toEqual([]);
    expect(textsOf(await planned('reboot', { states, hosts: two }))).toEqual(saying('return-to-service.yml'));
    expect(textsOf(await planned('reboot', { states: { ...states, w1: 'unreachable' } }))).toEqual(
      saying('left kube-apiserver stopped', 'w1: it cannot be reached'),
    );
  });

  it('nodes that are not ready are an obstacle if they would fill every batch of workers', async () => {
    const refused = async (vars: object) => textsOf(await upgraded({ kubeNodes: { w2: { ready: false } }, vars }));
    expect(await refused({ worker_batch: 1 })).toEqual(saying('not ready: w2\n'));
    expect(await refused({ worker_batch: 2 })).toEqual([]);
    expect(await refused({ worker_batch: 1, allow: ['host/unreachable=w2'] })).toEqual([]);
  });

  it('the credentials of kubelet are checked only where it restarts', async () => {
    const read = { kubeletObstacles: () => answered([obstacle('kubelet/cannot-restart', 'status 401')]) };
    const states = { w2: { reboot_required: true } };
    expect(refusalsOf(await planned('reboot', { states, read }))).toEqual(['w2 kubelet/cannot-restart']);
  });
});

describe('a rollout', () => {
  it('visits a host that an interrupted run has left out of service, and does no work there', async () => {
    const scene = { states: { w2: having({ drained: ['cp2'] }) }, kubeNodes: { w1: { cordoned_by_hlb: true } } };
    expect((await planned('reboot', scene)).visits).toMatchObject(
      ['cp2', 'w1'].map((host) => ({ host, due: false, evicts: false, stops_api: false })),
    );
    expect(hostsOf(await planned('reboot', { ...scene, limit: ['w1', 'w2'] }))).toEqual(['w1']);
  });

  it('leaves out a host that is skipped', async () => {
    const plan = await rebooted({ states: { w1: 'unreachable' }, vars: { allow: ['host/unreachable=w1'] } });
    expect([refusalsOf(plan), hostsOf(plan)]).toEqual([[], ['cp1', 'cp2', 'cp3', 'w2']]);
  });

  it('keeps the zones of the nodes, except that a node with replicas that cannot move is alone', async () => {
    const scene = { limit: ['w1', 'w2'], vars: { node_labels: { 'topology.kubernetes.io/zone': 'a' } } };
    const pods = ['w1', 'w2'].map((node) => pod({ node, name: node, nodeSelector: { only: node } }));
    const zonesOf = async (more: Scene) => (await rebooted({ ...scene, ...more })).visits.map(({ zone }) => zone);
    expect(await zonesOf({})).toEqual(['a', 'a']);
    expect(await zonesOf({ workload: { pods } })).toEqual(['node w1', 'node w2']);
  });
});

describe('an allowance', () => {
  const pods = ['w1', 'w2'].flatMap((node) => [
    pod({ node, name: `tmp-${node}`, hasEmptyDir: true }),
    pod({ node, name: `bare-${node}`, owner: undefined }),
  ]);

  it('lifts only its own finding on its own host, which becomes a warning', async () => {
    const plan = await rebooted({ workload: { pods }, vars: { allow: ['drain/emptydir-data=w1'] } });
    expect(refusalsOf(plan)).toEqual(['w1 drain/unmanaged-pods', 'w2 drain/unmanaged-pods', 'w2 drain/emptydir-data']);
    expect(warningsOf(plan)).toEqual(saying('w1: drain/emptydir-data is allowed'));
  });

  it('of the fault host/unreadable lifts no obstacle, of a host or of the cluster', async () => {
    const silent = unanswered('timed out');
    const plan = await rebooted({
      limit: ['w1'],
      vars: { allow: ['host/unreadable'] },
      read: { machine: () => silent },
      facts: { workload: silent },
    });
    expect(refusalsOf(plan)).toEqual(['w1 host/unreadable', 'host/unreadable']);
  });

  it('for an obstacle of the whole cluster counts on a control plane, and not on a worker', async () => {
    const allowedOn = async (host: string) =>
      refusalsOf(await restarted({ hosts: two, vars: { allow: [`api/downtime=${host}`] } }));
    expect([await allowedOn('cp2'), await allowedOn('w1')]).toEqual([[], ['api/downtime']]);
  });
});
