import { describe, expect, it } from 'vitest';
import { type RouteView, upgradeRoute } from '../../../../src/cluster/upgrade/route.ts';
import { withRemedy } from '../../../../src/cluster/model/finding-text.ts';
import { releaseOf } from '../../../../src/cluster/model/versions.ts';
import { answered, type KubeNode } from '../../../../src/cluster/model/snapshot.ts';
import { modelsOf } from '../../../../src/cluster/adoption/draft.ts';
import { saying } from '../saying.ts';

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

const { cluster: usual } = modelsOf({ entries: [], hosts: [], files: [] });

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
    const { steps, obstacles } = upgradeRoute(view, offered);
    return { steps, obstacles: obstacles.map(withRemedy) };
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
