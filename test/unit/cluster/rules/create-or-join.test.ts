import { describe, expect, it } from 'vitest';
import { type MemberState, membershipOf } from '../../../../src/cluster/membership/create-or-join.ts';

const fresh: MemberState = {
  belongs: false,
  joined: false,
  unfinished: '',
  api_ready: false,
  problem: 'it runs no API server',
  ca: [],
  endpoint_answers: false,
};
const living = (ca = 'a'): MemberState => ({ ...fresh, belongs: true, api_ready: true, problem: '', ca: [ca] });
const dead = (ca = 'a'): MemberState => ({ ...living(ca), api_ready: false, problem: 'no answer: connection refused' });

const controlPlanes = ['cp1', 'cp2', 'cp3'];
const among = (hosts: Readonly<Record<string, MemberState>>) =>
  membershipOf({ controlPlanes, hosts: new Map(Object.entries(hosts)), endpoint: '127.0.0.1:16443' });

describe('whether a cluster is created or joined', () => {
  it('creates one on the first control plane where every host is new', () => {
    expect(among({ cp1: fresh, cp2: fresh, cp3: fresh, w1: fresh })).toEqual({ kind: 'new', contact: 'cp1' });
  });

  it('joins the running cluster, though the first control plane is new', () => {
    expect(among({ cp1: fresh, cp2: living(), cp3: living() })).toEqual({
      kind: 'existing',
    });
  });

  it('joins through a live control plane where others cannot be asked, or do not answer', () => {
    expect(among({ cp2: dead(), cp3: living(), w1: fresh })).toMatchObject({ kind: 'existing' });
  });

  it('creates none where a host belongs to a cluster that does not answer', () => {
    expect(among({ cp1: fresh, cp2: dead() })).toMatchObject({
      kind: 'refused',
      message:
        'cp2 belongs to a cluster, and no API server of the inventory is ready (cp2: no answer: connection refused; cp3: not asked)',
    });
    expect(among({ cp1: fresh, cp2: fresh, cp3: fresh, w1: dead() })).toMatchObject({ kind: 'refused' });
  });

  it('creates none where a control plane that could not be asked may belong to one', () => {
    expect(among({ cp1: fresh, w1: fresh })).toMatchObject({
      kind: 'refused',
      message: 'No host that answered belongs to a cluster, but cp2, cp3 could not be asked and may belong to one',
    });
  });

  it('creates none where something answers at its endpoint', () => {
    const answers = { ...fresh, endpoint_answers: true };
    expect(among({ cp1: fresh, cp2: answers, cp3: fresh })).toMatchObject({
      kind: 'refused',
      message:
        'No host of the inventory belongs to a cluster, but an API server answers at 127.0.0.1:16443, asked from cp2',
    });
  });

  it('names two clusters in one inventory, and knows one whose CA is being replaced', () => {
    expect(among({ cp1: living('b'), cp2: living(), cp3: living() })).toMatchObject({
      kind: 'refused',
      message: 'cp1 and cp2, cp3 belong to different clusters: their certificate authorities differ',
    });
    const both = { ...living(), ca: ['a', 'b'] };
    expect(among({ cp1: both, cp2: living('a'), cp3: living('b') })).toMatchObject({ kind: 'existing' });
  });
});

describe('a host on which kubeadm has not finished', () => {
  const begun: MemberState = { ...living(), unfinished: 'init' };

  it('completes its init, although it is not the first control plane or its API server is down', () => {
    expect(among({ cp1: fresh, cp2: begun, cp3: fresh })).toEqual({ kind: 'new', contact: 'cp2' });
    expect(among({ cp1: { ...dead(), unfinished: 'init' }, cp2: fresh, cp3: fresh }).kind).toBe('new');
  });

  it('is left alone if another node has joined its cluster, or may have one', () => {
    expect(among({ cp1: begun, cp2: fresh, cp3: fresh, w1: { ...dead(), joined: true } })).toMatchObject({
      message: expect.stringContaining('w1 joined its cluster, which may be in use'),
    });
    expect(among({ cp1: begun, cp2: fresh }).kind).toBe('refused');
  });

  it('joins the cluster of the others if its init has left nothing', () => {
    expect(among({ cp1: { ...fresh, unfinished: 'init' }, cp2: living(), cp3: fresh })).toMatchObject({
      kind: 'existing',
    });
  });

  it('is not the control plane through which others join', () => {
    expect(among({ cp1: { ...living(), unfinished: 'join' }, cp2: fresh, cp3: fresh })).toMatchObject({
      kind: 'refused',
    });
  });
});
