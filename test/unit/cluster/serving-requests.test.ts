import { describe, expect, it } from 'vitest';
import {
  type PendingRequest,
  type RequestContent,
  requestProblem,
} from '../../../src/cluster/certificates/serving-requests.ts';

const kubelet_config = { serverTLSBootstrap: true };
const nodes = [
  { node_name: 'w1', node_address: '192.0.2.21', node_ips: '192.0.2.21,fd00::21', kubelet_config },
  { node_name: 'w2', node_address: '192.0.2.22', node_ips: '', kubelet_config: {} },
].map((node) => ({ ...node, is_control_plane: false }));
const api = { endpoint: '192.0.2.10:6443', vip_address: '', service_subnet: '10.96.0.0/12' };
const content: RequestContent = {
  subject: ['O=system:nodes', 'CN=system:node:w1'],
  dnsNames: ['w1'],
  addresses: ['192.0.2.21', 'FD00:0:0:0:0:0:0:21'],
};
const request: PendingRequest = {
  signer: 'kubernetes.io/kubelet-serving',
  user: 'system:node:w1',
  groups: ['system:nodes', 'system:authenticated'],
  usages: ['digital signature', 'server auth'],
  content,
};
const holding = (given: Partial<RequestContent>) => ({ content: { ...content, ...given } });

describe('a request for a serving certificate', () => {
  it('matches if it names only its own node, with an ECDSA or an RSA key', () => {
    expect(requestProblem(request, nodes, api)).toBeUndefined();
    expect(requestProblem({ ...request, usages: [...request.usages, 'key encipherment'] }, nodes, api)).toBeUndefined();
  });

  it.each(['192.0.2.22', '192.0.2.10', '10.96.0.1', '127.0.0.1'])(
    'stays pending with %s, even if a worker has brought that address into the inventory',
    (address) => {
      const lying = nodes.map((node, at) => (at === 0 ? { ...node, node_ips: address } : node));
      expect(requestProblem({ ...request, ...holding({ addresses: [address] }) }, lying, api)).toContain(
        'belongs to the API or to a different node',
      );
    },
  );

  it.each<[string, Partial<PendingRequest>, string]>([
    ['another signer', { signer: 'kubernetes.io/kube-apiserver-client' }, 'its signer is'],
    ['a node outside the inventory', { user: 'system:node:w9' }, 'is not a node of the inventory'],
    ['a user outside the group of nodes', { groups: ['system:authenticated'] }, 'not in the group'],
    ['a node without the setting', { user: 'system:node:w2' }, 'does not set serverTLSBootstrap'],
    ['a further usage', { usages: [...request.usages, 'client auth'] }, 'its usages are'],
    ['a missing usage', { usages: ['digital signature'] }, 'its usages are'],
    ['content that hlb does not know', { content: undefined }, 'does not consist of'],
    ['the subject of another node', holding({ subject: ['CN=system:node:w2', 'O=system:nodes'] }), 'its subject is'],
    ['a further organization', holding({ subject: [...content.subject, 'O=system:masters'] }), 'its subject is'],
    ['the name of the API', holding({ dnsNames: ['w1', 'kubernetes.default'] }), 'it names kubernetes.default,'],
    ['the address of another node', holding({ addresses: ['192.0.2.22'] }), 'it names 192.0.2.22,'],
    ['an address as a DNS name', holding({ dnsNames: ['192.0.2.21'] }), 'it names 192.0.2.21,'],
  ])('stays pending with %s', (_, given, reason) => {
    expect(requestProblem({ ...request, ...given }, nodes, api)).toContain(reason);
  });
});
