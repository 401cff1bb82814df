import { describe, expect, it } from 'vitest';
import guard from '../../../../src/cluster/guards/api_backends.ts';
import { ask, askBackends, type Used, type Work, type World } from './world.ts';

const servers = ['cp1', 'cp2', 'cp3'];
const nodes = [...servers, 'w1'];
const onAll = <T>(value: T): Readonly<Record<string, T>> => Object.fromEntries(nodes.map((node) => [node, value]));
const ready = { cp1: 200, cp2: 200, cp3: 200 };

/** A cluster without balancers of hlb, all of whose nodes use `used`, unless `own` says otherwise. */
const using = (used: Used, own: Readonly<Record<string, Partial<Used>>> = {}, settings: object = {}): World => ({
  ready,
  loaded: onAll('none' as const),
  used: Object.fromEntries(nodes.map((node) => [node, { ...used, ...own[node] }])),
  settings: { lb_placement: 'none', control_plane_endpoint: 'api.example.org:6443', ...settings },
});

const restart = (host: string): Readonly<Record<string, Work>> => ({ [host]: { disrupts: ['api_server'] } });
const reboot = (host: string): Readonly<Record<string, Work>> => ({ [host]: { disrupts: ['node'] } });
const verdictOn = (world: World, work: Readonly<Record<string, Work>>) => ask(guard, {}, world, work).verdict;

const ofFirst: Used = { endpoint: 'api.example.org:6443', address: '10.0.0.11', answers: ['cp1'] };
const ofCloud: Used = { endpoint: 'api.example.org:6443', address: '10.9.9.9', answers: servers };

describe('api_backends, with an endpoint that is none of the balancers of hlb', () => {
  it.each([
    ['static_pod', {}],
    ['kube_vip', { vip_address: '10.0.0.250', vip_name: 'api.example.org' }],
    ['none', { control_plane_endpoint: 'api.example.org:6443' }],
  ])('does not let cp1 stop if a name of it is the endpoint, whatever runs for %s', (lb_placement, more) => {
    const loaded = onAll(lb_placement === 'static_pod' ? servers : ('none' as const));
    const settings = { lb_placement, endpoint_fails_over: true, ...more };
    const world = { ready, loaded, announcers: servers, used: onAll(ofFirst), settings };
    const refused = ask(guard, { accept_downtime: true }, world, restart('cp1'));
    expect(refused.message).toContain('the endpoint api.example.org:6443 leads only to cp1');
    expect(refused).toMatchObject({ verdict: 'refuse', help: expect.stringContaining('move-endpoint.yml') });
    expect(verdictOn(world, restart('cp2'))).toBe('pass');
    expect(askBackends(guard, world)).toMatchObject(onAll(1));
  });

  it('finds the one node whose name still leads to cp1', () => {
    expect(ask(guard, {}, using(ofCloud, { w1: ofFirst }), restart('cp1')).message).toBe(
      'Without cp1, nodes would have too few API servers: on w1, the endpoint api.example.org:6443 leads only to cp1',
    );
  });

  it.each(['kube-proxy', 'kubelet'])('does not let cp1 stop while only %s still uses it', (client) => {
    const world = { ready, loaded: onAll(servers), used: { cp2: { ...ofFirst, client } } };
    expect(ask(guard, {}, world, restart('cp1'))).toMatchObject({
      message: expect.stringContaining(`on cp2, the endpoint api.example.org:6443 of ${client} leads only to cp1`),
      help: expect.stringMatching(/^Run "hlb play move-endpoint.yml"/),
    });
    expect(verdictOn(world, restart('cp3'))).toBe('pass');
    expect(askBackends(guard, world)).toMatchObject({ cp1: 3, cp2: 1 });
  });

  it('counts the servers that any node has reached at an address, as a balancer may keep each node on one', () => {
    const sticky = { ...ofCloud, answers: ['cp1'] };
    expect(verdictOn(using(sticky), restart('cp1'))).toBe('refuse');
    expect(verdictOn(using(sticky, { w1: { answers: ['cp2'] } }), restart('cp1'))).toBe('pass');
    expect(verdictOn(using(sticky, {}, { endpoint_fails_over: true }), restart('cp1'))).toBe('pass');
  });

  it('does not take the address of an API server that the inventory no longer lists for one that fails over', () => {
    const ofLeaving = { ...ofFirst, address: '10.0.0.14', answers: ['cp4'] };
    expect(ask(guard, {}, using(ofLeaving, {}, { endpoint_fails_over: true })).message).toContain(
      'leads only to 10.0.0.14:6443',
    );
  });

  it('does not count what other nodes reach at their own loopback address', () => {
    const local = { endpoint: '127.0.0.1:8443', address: '127.0.0.1', answers: servers };
    expect(verdictOn(using(local), restart('cp1'))).toBe('pass');
    expect(verdictOn(using(local, { w1: { answers: ['cp1'] } }), restart('cp1'))).toBe('refuse');
  });

  it('refuses while a node gets no answer there, or cannot be asked', () => {
    expect(ask(guard, {}, using(ofCloud, { w1: { answers: [] } }), restart('cp2')).message).toContain(
      'on w1, no API server answers at api.example.org:6443 (no connection)',
    );
    const world = { ...using(ofCloud), unreachable: ['w1'] };
    expect(verdictOn(world, restart('cp2'))).toBe('refuse');
    expect(ask(guard, { allow_unknown: ['w1'] }, world, restart('cp2')).verdict).toBe('pass');
  });

  it('does not let the host of the address go down, unless keepalived has another one', () => {
    const fixed = using(ofCloud, { cp2: { also: ['holds'] } });
    expect(verdictOn(fixed, restart('cp2'))).toBe('pass');
    expect(ask(guard, {}, fixed, reboot('cp2')).message).toContain('is an address of cp2');
    const floating = using(ofCloud, { cp2: { also: ['holds', 'standby'] }, cp3: { also: ['standby'] } });
    expect(verdictOn(floating, reboot('cp2'))).toBe('pass');
  });

  it('trusts a keepalived without a balancer only if it has a check', () => {
    const withHolder = (...also: readonly string[]): World =>
      using({ ...ofCloud, answers: ['cp1'] }, { cp1: { also }, cp2: { also: ['standby'] } });
    expect(verdictOn(withHolder('holds', 'standby'), restart('cp1'))).toBe('refuse');
    expect(verdictOn(withHolder('holds', 'standby', 'tracks'), restart('cp1'))).toBe('pass');
  });

  it('lets a single control plane without an endpoint restart only with accepted downtime', () => {
    const used = { ...ofFirst, endpoint: '10.0.0.11:6443' };
    const world: World = {
      ready: { cp1: 200 },
      loaded: { cp1: 'none', w1: 'none' },
      used: { cp1: used, w1: used },
      settings: { lb_placement: 'none' },
    };
    expect(ask(guard, {}, world, reboot('cp1')).help).toContain('accept_downtime');
    expect(ask(guard, { accept_downtime: true }, world, reboot('cp1'))).toMatchObject({ downtime: true });
  });
});
