import { describe, expect, it } from 'vitest';
import { type RotatingHost, rotationOf } from '../../../../src/cluster/certificates/rotation.ts';

type Changes = Partial<RotatingHost['state'] & RotatingHost['found']>;

function host(name: string, changes: Changes = {}): RotatingHost {
  const [isControlPlane, isNode] = [name.startsWith('cp'), name !== 'lb'];
  const {
    next = '',
    done = [],
    has_key = isControlPlane,
    used_files = ['--client-ca-file=/etc/kubernetes/pki/ca.crt', '--etcd-cafile=/etc/etcd/ca.crt'],
    ...state
  } = changes;
  return {
    node: { name, node_name: name, is_node: isNode, is_control_plane: isControlPlane, runs_balancer: true },
    state: { joined: isNode, ca: isNode ? ['old'] : [], moving: false, ...state },
    found: { next, done, has_key, used_files },
  };
}

const names = ['cp1', 'cp2', 'w1', 'lb'];
const decide = (changes: Readonly<Record<string, Changes>> = {}, asked = names) =>
  rotationOf({ hosts: asked.map((name) => host(name, changes[name])), nodes: ['cp1', 'cp2', 'w1'], balancers: ['lb'] });

describe('A rotation of the CA', () => {
  it('begins on the first control plane, without a host that has not joined', () => {
    expect(decide({ w2: { joined: false, ca: [] } }, [...names, 'w2'])).toEqual({
      begins: true,
      holder: 'cp1',
      hosts: names,
    });
  });

  it('continues with the CA of any control plane, although ca.crt has two certificates', () => {
    expect(decide({ cp2: { next: 'new', ca: ['old', 'new'] } })).toEqual({
      begins: false,
      holder: 'cp2',
      hosts: names,
    });
  });

  it('does not give the old CA back to hosts that have ended it', () => {
    const cp2 = { next: 'new', ca: ['new'], done: ['node-3'] };
    expect(decide({ cp1: { ca: ['new'] }, cp2, w1: { ca: ['new'] } })).toMatchObject({ hosts: ['cp2'] });
  });

  it.each(['w1', 'lb'])('is refused if it would leave out %s', (missing) => {
    const asked = names.filter((name) => name !== missing);
    expect(decide({}, asked)).toMatchObject({ message: expect.stringContaining(`leave out ${missing},`) });
  });

  it.each<[string, Changes, string]>([
    ['an external CA', { has_key: false }, 'ca.key'],
    ['a bundle of somebody else', { ca: ['old', 'other'] }, 'single certificate'],
    ['another file for clients', { used_files: ['--client-ca-file=/etc/ssl/clients.pem'] }, '--client-ca-file'],
    ['another CA for pods', { used_files: ['--root-ca-file=/etc/ssl/pods.pem'] }, '--root-ca-file'],
    ['another signer', { used_files: ['--cluster-signing-kubelet-client-key-file=/k'] }, '--cluster-signing'],
    ['a kubelet with another folder', { used_files: ['client-certificate: /srv/kubelet.pem'] }, '/srv/kubelet.pem'],
    ['an etcd that the CA has signed', { used_files: ['--etcd-cafile=/etc/kubernetes/pki/ca.crt'] }, '--etcd-cafile'],
    ['the marks of an earlier one, by which the host would skip rounds', { done: ['node-2'] }, 'earlier rotation'],
    ['a move of the endpoint', { moving: true }, 'move of the endpoint'],
    ['a foreign balancer', { foreign_balancer: true }, 'does not manage'],
  ])('is refused for %s', (_, cp2, text) => {
    expect(decide({ cp2 })).toMatchObject({ message: expect.stringMatching(new RegExp(`${text}.* cp2$`)) });
  });

  it('is refused if a worker has the folder of another rotation', () => {
    expect(decide({ w1: { next: 'earlier' } })).toMatchObject({ help: expect.stringContaining('another rotation') });
  });
});
