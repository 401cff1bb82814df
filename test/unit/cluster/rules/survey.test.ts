import { describe, expect, it } from 'vitest';
import { type NodeService, type SurveyView, surveyOf } from '../../../../src/cluster/rules/survey.ts';
import { answered, type KubeNode, unaskedCluster } from '../../../../src/cluster/state.ts';

const zone = 'topology.kubernetes.io/zone';
const serving: NodeService = { kubelet_healthy: true, api_ready: true, stopped: [], kube_vip: false, drained: [] };
const gone = { unreachable: true, msg: '' } as const;
const kubeNode: KubeNode = {
  ready: true,
  version: '',
  addresses: [],
  cordoned_by_hlb: false,
  labels: {},
  annotations: {},
  taints: [],
};

type Host = SurveyView['hosts'][number];

function host(name: string, state: Host['state'] = serving, labels: Record<string, string> = {}): Host {
  const isControlPlane = name.startsWith('cp');
  const roles = { is_node: true, is_control_plane: isControlPlane, runs_balancer: true, skipped: false };
  const own = {
    name,
    node_name: name,
    node_address: '',
    node_ips: '',
    stated: [],
    allow: [],
    node_labels: labels,
    node_taints: [],
  };
  return { node: { ...roles, ...own, api_server: isControlPlane ? { name } : null }, state };
}

function survey(view: Partial<SurveyView>, w1: Partial<KubeNode> = {}) {
  const nodes = answered({ cp1: kubeNode, cp2: kubeNode, w1: { ...kubeNode, ...w1 } });
  const hosts = ['cp1', 'cp2', 'w1'].map((name) => view.hosts?.find(({ node }) => node.name === name) ?? host(name));
  const common = { cluster: { lb_placement: 'static_pod' }, balancers: [], api: { ...unaskedCluster, nodes } } as const;
  return surveyOf({ ...common, ...view, hosts });
}

describe('the nodes that maintenance visits although nothing is due', () => {
  const cases: readonly (readonly [string, Partial<SurveyView>, string])[] = [
    ['all are in service', {}, ''],
    ['a worker has an API server drained', { hosts: [host('w1', { ...serving, drained: ['cp2'] })] }, 'cp2'],
    ['a balancer outside the play has one drained', { balancers: [{ ...serving, drained: ['cp1'] }] }, 'cp1'],
    ['a balancer does not answer', { hosts: [host('w1', { ...serving, drained: null })] }, 'cp1 cp2'],
    ['a worker cannot be reached', { hosts: [host('w1', gone)] }, 'cp1 cp2 w1'],
    ['a kubelet is down', { hosts: [host('w1', { ...serving, kubelet_healthy: false })] }, 'w1'],
    ['an API server is not ready', { hosts: [host('cp1', { ...serving, api_ready: false })] }, 'cp1'],
    ['a component is stopped', { hosts: [host('cp1', { ...serving, stopped: ['kube-scheduler'] })] }, 'cp1'],
    ['kube-vip is missing', { cluster: { lb_placement: 'kube_vip' } }, 'cp1 cp2'],
    ['the API does not answer', { api: unaskedCluster }, 'cp1 cp2 w1'],
  ];
  it.each(cases)('if %s', (_, view, visited) => {
    expect(Object.keys(survey(view).out_of_service).join(' ')).toBe(visited);
  });

  it('include a node that hlb has cordoned', () => {
    expect(survey({}, { cordoned_by_hlb: true }).out_of_service).toEqual({ w1: 'hlb has left it cordoned' });
  });
});

it('the zone of a node is that of the inventory, or else that of its Node', () => {
  const labels = { [zone]: 'b' };
  expect(survey({}, { labels }).zones).toEqual({ cp1: '', cp2: '', w1: 'b' });
  expect(survey({ hosts: [host('w1', serving, { [zone]: 'a' })] }, { labels }).zones['w1']).toBe('a');
});
