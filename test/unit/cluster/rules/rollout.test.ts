import { describe, expect, it } from 'vitest';
import { judgeRollout, RolloutHost, type RolloutView } from '../../../../src/cluster/operations/rollout.ts';
import { type RouteView, upgradeRoute } from '../../../../src/cluster/upgrade/route.ts';
import { releaseOf } from '../../../../src/cluster/model/versions.ts';
import { answered, type KubeNode, notAsked, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { idle } from '../workloads/fixtures.ts';
import { modelsOf } from '../../../../src/cluster/adoption/draft.ts';

const saying = (...texts: readonly string[]) => texts.map((text) => expect.stringContaining(text));
const controlPlanes = (count: number) =>
  ['cp1', 'cp2', 'cp3']
    .slice(0, count)
    .map((name) => ({ name, node_name: name, address: '', port: 1, retiring: false }));

const kubeNode = (version: string): KubeNode => ({
  version,
  ready: true,
  addresses: [],
  cordoned_by_hlb: false,
  labels: {},
  annotations: {},
  taints: [],
});

function host(name: string, work: object, allowed: readonly string[] = []) {
  const node = {
    name,
    node_name: name,
    is_control_plane: name.startsWith('cp'),
    allow: allowed.map((one) => `unsupported/${one}`),
  };
  return RolloutHost.parse({ node, ...work });
}

const { cluster: usual } = modelsOf({ entries: [], hosts: [], files: [] });

function judged(count: number, view: Partial<RolloutView>, cluster: Partial<RolloutView['cluster']> = {}) {
  const servers = controlPlanes(count);
  return judgeRollout({
    cluster: {
      ...usual,
      accept_downtime: false,
      drain_surge: false,
      maintenance_conditions: [],
      endpoint_fails_over: false,
      external_etcd: null,
      lb_placement: 'service',
      api_servers: servers,
      control_planes: servers,
      skipped_nodes: [],
      worker_batch: 1,
      ...cluster,
    },
    hosts: servers.map(({ name }) => host(name, { stops_etcd: true })),
    api: { version: answered('v1.34.9'), nodes: answered({}), etcd: notAsked },
    steps: [],
    hasBegun: false,
    workload: notAsked,
    requested: new Map(),
    abrupt: [],
    ways: [],
    ...view,
  });
}

describe('before a rollout', () => {
  it.each([1, 2])('the downtime of %i control planes is refused, and announced once it is accepted', (count) => {
    expect(judged(count, {}).obstacles).toEqual(saying('--allow api/downtime'));
    expect(judged(count, {}, { accept_downtime: true })).toMatchObject({
      obstacles: [],
      notices: saying('The API will be down'),
    });
  });

  it('work that stops one of two API servers, or only a worker, has no downtime', () => {
    const quiet = { obstacles: [], notices: [] };
    expect(judged(2, { hosts: [host('cp1', { stops_api: true })] })).toMatchObject(quiet);
    expect(judged(1, { hosts: [host('cp1', {}), host('w1', { stops_etcd: true })] })).toMatchObject(quiet);
  });

  it('each thing that clients can notice has a line where it applies', () => {
    expect(judged(3, {}).notices).toEqual(saying('changes its leader'));
    expect(judged(3, { abrupt: ['cp2'] }, { lb_placement: 'kube_vip' }).notices).toEqual(
      saying('changes its leader', 'shared address moves', 'on cp2 has no flags'),
    );
  });

  it('the failed checks of all hosts are listed together, and an unreachable host only once', () => {
    const lacking = { msg: 'no package', help: 'set a version' };
    const hosts = [
      host('cp1', { stops_api: true, results: [{}, lacking] }),
      host('w1', { results: [lacking, { drained: null }] }),
      host('w2', { results: [lacking, { unreachable: true, msg: 'refused' }] }),
    ];
    expect(judged(3, { hosts }).obstacles).toEqual(
      saying('cp1, w1: no package\n  set a version', 'w1: its balancer', '"--allow host/unreachable=w2"'),
    );
  });

  it('an API is an obstacle if one server has seen it and any step removes it', () => {
    const used = [
      { name: 'old', removedIn: 35 },
      { name: 'later', removedIn: 37 },
    ];
    const view = { steps: ['v1.35.1', 'v1.36.1'], requested: new Map([['cp3', answered(used)]]) };
    const allowing = (...names: string[]) => judged(3, { ...view, hosts: [host('cp1', { stops_etcd: true }, names)] });
    expect(allowing('etcd').obstacles).toEqual(saying('removes: old (removed in v1.35)\n'));
    expect(allowing('etcd').obstacles).toEqual(saying('"--allow unsupported/apis"'));
    expect(allowing('apis').obstacles).toEqual([]);
  });

  it('an API server that is down is an obstacle, unless the rollout comes to it first', () => {
    const down = (name: string) => judged(3, { requested: new Map([[name, unanswered('refused')]]) }).obstacles;
    expect(down('cp1')).toEqual([]);
    expect(down('cp2')).toEqual(saying('cp2: its API server is not ready'));
  });

  it('components that an earlier run left stopped come first, unless the rollout can start them', () => {
    const hosts = [host('cp1', { results: [{ stopped: ['etcd'] }] })];
    expect(judged(3, { hosts }).obstacles).toEqual([]);
    expect(judged(2, { hosts }).obstacles).toEqual(saying('return-to-service.yml'));
    const failing = [host('w1', { results: [{ msg: 'not ready' }] }), ...hosts];
    expect(judged(3, { hosts: failing }).obstacles).toEqual(saying('left etcd stopped', 'not ready'));
  });

  it('nodes that are not ready are an obstacle if they would fill every batch of workers', () => {
    const nodes = answered({ w1: kubeNode('v1.34.9'), w2: { ...kubeNode('v1.34.9'), ready: false } });
    const view = {
      hosts: [host('w1', { drains: true })],
      steps: ['v1.35.1'],
      api: { version: answered('v1.34.9'), nodes, etcd: notAsked },
      workload: answered(idle),
    };
    expect(judged(3, view).obstacles).toEqual(saying('not ready: w2\n'));
    expect(judged(3, view, { worker_batch: 2 }).obstacles).toEqual([]);
    expect(judged(3, view, { skipped_nodes: ['w2'] }).obstacles).toEqual([]);
  });

  it('pods that cannot be listed are an obstacle', () => {
    const view = { hosts: [host('w1', { drains: true })], workload: unanswered('forbidden') };
    expect(judged(3, view).obstacles).toEqual(saying('forbidden'));
  });
});

describe('the steps of an upgrade', () => {
  function route(
    wanted: string,
    { worker = 'v1.33.4', limit = ['cp1', 'cp2', 'w1'], offered = [['']], folder = '' } = {},
    direction: RouteView['direction'] = 'upgrade',
  ) {
    const kubelets = { cp1: kubeNode('v1.33.4'), cp2: kubeNode('v1.33.4'), w1: kubeNode(worker) };
    const cluster = { kube_proxy: true, kubeadm_config: {}, kubeadm_skip_phases: [], control_planes: controlPlanes(2) };
    const view: RouteView = {
      direction,
      cluster: { ...usual, ...cluster, kubernetes_version: wanted, offline_folder: folder },
      nodes: limit.map((name) => ({ node_name: name, is_control_plane: name.startsWith('cp') })),
      api: { version: answered('v1.33.4'), nodes: answered(kubelets) },
    };
    return upgradeRoute(view, offered);
  }

  it.each(['v1.32.1', 'v1.33.5', 'v1.34.3', 'nonsense'])('are only the last for %s', (wanted) => {
    expect(route(wanted)).toEqual({ steps: [wanted], obstacles: [] });
  });

  it('take the newest version of the first repository that has one, or else of the table', () => {
    const offered = [['1.34.2-1.1', '1.34.10-1.1', '1.34.11~rc.0-1.1'], ['1.34.12-1.1']];
    expect(route('v1.36.0', { offered }).steps).toEqual(['v1.34.10', releaseOf('v1.35.0').patch, 'v1.36.0']);
  });

  it('end an interrupted step first, but not for a node that the run leaves out', () => {
    expect(route('v1.34.3', { worker: 'v1.32.2' }).steps).toEqual(['v1.33.4', 'v1.34.3']);
    expect(route('v1.34.3', { worker: 'v1.32.2', limit: ['cp1'] }).steps).toEqual(['v1.34.3']);
  });

  it('never take the control planes of a reversible upgrade back for a worker that is behind', () => {
    expect(route('v1.34.3', { worker: 'v1.32.2' }, 'finish').steps).toEqual(['v1.34.3']);
  });

  it('are refused if a version is unknown, or if --limit leaves nodes too far behind', () => {
    expect(route('v1.35.0', { folder: '/srv' }).obstacles).toEqual(saying('An offline folder has one version'));
    expect(route('v1.39.0').obstacles).toEqual(saying('v1.38 comes before v1.39.0'));
    expect(route('v1.36.0', { limit: ['cp1', 'cp2'] }).obstacles).toEqual([]);
    expect(route('v1.37.0', { limit: ['cp1', 'cp2'] }).obstacles).toEqual(saying('w1 (v1.33.4)'));
    expect(route('v1.35.0', { limit: ['cp1', 'w1'] }).obstacles).toEqual(saying('cp2 (v1.33.4)'));
    expect(route('v1.35.0', { limit: ['cp1'] }).obstacles).toEqual(saying('too far behind v1.35.0: cp2'));
    expect(route('v1.34.3', { limit: ['cp1', 'w1'] }).obstacles).toEqual(saying('before any worker'));
    expect(route('v1.34.3', { limit: ['w1'] }).obstacles).toEqual(saying('before any worker'));
  });

  it('are refused in an air-gapped cluster if kube-proxy is upgraded on a node that does not get its image', () => {
    const obstacles = (limit: string[], direction?: RouteView['direction']) =>
      route('v1.34.3', { folder: '/srv', limit }, direction).obstacles;
    expect(obstacles(['cp1', 'cp2'])).toEqual(saying('w1 (v1.33.4)'));
    expect(obstacles(['cp1', 'cp2'], 'finish')).toEqual(saying('w1 (v1.33.4)'));
    expect(obstacles(['cp1', 'cp2'], 'reversible')).toEqual([]);
    expect(obstacles(['cp1', 'cp2', 'w1'])).toEqual([]);
    expect(obstacles(['cp1'])).toEqual([]);
  });
});
