import { describe, expect, it } from 'vitest';
import { type RotatingHost, rotationOf } from '../../../../src/cluster/ca/rotation.ts';

type Changes = Partial<RotatingHost['state'] & RotatingHost['found']>;

function host(name: string, changes: Changes = {}): RotatingHost {
  const [isControlPlane, isNode] = [name.startsWith('cp'), name !== 'lb'];
  const {
    next = '',
    done = [],
    has_key = isControlPlane,
    client_ca = '/etc/kubernetes/pki/ca.crt',
    ...state
  } = changes;
  return {
    node: { name, node_name: name, is_node: isNode, is_control_plane: isControlPlane, runs_balancer: true },
    state: { joined: isNode, ca: isNode ? ['old'] : [], moving: false, ...state },
    found: { next, done, has_key, client_ca },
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
    ['another file for clients', { client_ca: '/etc/ssl/clients.pem' }, '--client-ca-file'],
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
