import { assert, constantFrom, dictionary, integer, property, record, subarray, tuple } from 'fast-check';
import { describe, expect, it } from 'vitest';
import guard from '../../../../src/cluster/guards/api_backends.ts';
import { renderConfig } from '../../../../src/cluster/balancer/haproxy/config.ts';
import { ask, askBackends, askUndo, serverOf, type Work, type World } from './world.ts';

const all = ['cp1', 'cp2', 'cp3'];
const healthy: World = {
  ready: { cp1: 200, cp2: 200, cp3: 200 },
  loaded: { cp1: all, cp2: all, cp3: all, w1: all, w2: all },
};
const said = (
  world: World,
  work: Readonly<Record<string, Work>> = {},
  args: Readonly<Record<string, unknown>> = {},
) => {
  const { verdict, message } = ask(guard, args, world, work);
  return `${verdict}: ${message}`;
};

describe('api_backends', () => {
  it('passes where every node keeps enough, and says how much the weakest keeps', () => {
    const world = { ...healthy, loaded: { ...healthy.loaded, w2: ['cp1', 'cp2', 'cp3-'] } };
    expect(said(world)).toBe('pass: weakest node w2 keeps 2 of 3 backends (cp1, cp2), needs 1');
    expect(said(world, { cp1: { disrupts: ['api_server'] } })).toBe(
      'pass: while cp1 is unavailable: weakest node w2 keeps 1 of 3 backends (cp2), needs 1',
    );
  });

  it('lets the only API server restart if downtime is accepted, and if every node will find it again', () => {
    const single: World = { ready: { cp1: 200 }, loaded: { cp1: ['cp1'], w1: ['cp1'] } };
    const work = { cp1: { disrupts: ['api_server'] } } as const;
    const accepted = { accept_downtime: true };
    expect(ask(guard, {}, single, work).help).toContain('"--allow api/downtime"');
    expect(said(single, work, accepted)).toBe('pass: while cp1 is unavailable: the API is down, as accepted');
    expect(ask(guard, accepted, single, work).downtime).toBe(true);
    expect(ask(guard, accepted, healthy, work).downtime).toBeUndefined();
    expect(said({ ...single, unreachable: ['w1'] }, work, accepted)).toContain('refuse: node w1 cannot be asked');
    expect(said({ ...healthy, ready: { cp1: 200, cp2: 0, cp3: 0 } }, work, accepted)).toContain('refuse');
  });

  it('counts the live API servers behind every balancer; a node that cannot be asked has no number', () => {
    const loaded = { ...healthy.loaded, w1: ['cp1', 'cp2-', 'cp3'] };
    const world = { ready: { cp1: 200, cp2: 200, cp3: 0 }, loaded, unreachable: ['w2'] };
    expect(askBackends(guard, world)).toEqual({ cp1: 2, cp2: 2, cp3: 2, w1: 1, w2: 'unknown' });
  });

  it('counts all nodes of the cluster, not only those of the batch', () => {
    const world = { ...healthy, loaded: { ...healthy.loaded, w2: ['cp1', 'cp2'] } };
    expect(said(world, { cp1: { disrupts: ['node'] }, cp2: { disrupts: ['etcd'] } })).toBe(
      'refuse: while cp1, cp2 are unavailable: node w2 keeps 0 of 2 backends (cp1 would be unavailable, cp2 would be unavailable); needs 1',
    );
  });

  it('counts an API server as live only if it answers 200, since a half-joined one answers 403', () => {
    const world = { ...healthy, ready: { cp1: 200, cp2: 403, cp3: 0 } };
    expect(said(world, { cp1: { disrupts: ['api_server'] } })).toContain(
      'node w1 keeps 0 of 3 backends (cp1 would be unavailable, cp2 answers 403, cp3 does not answer (Connection refused))',
    );
  });

  it('has a margin of zero on a node that cannot be asked, unless it is named', () => {
    const world = { ...healthy, unreachable: ['w1'] };
    expect(said(world)).toBe(
      'refuse: node w1 cannot be asked (Connection refused) and counts as having no live backend; needs 1',
    );
    expect(ask(guard, {}, world).help).toContain('"--allow host/unreachable=w1"');
    expect(ask(guard, { servers: [{ name: 'cp1', address: '10.0.0.1' }] }, world).help).toContain('remove the node');
    expect(said(world, {}, { allow_unknown: ['w1'] })).toBe(
      'pass: weakest node cp1 keeps 3 of 3 backends (cp1, cp2, cp3), needs 1; left out by name: w1',
    );
    expect(said({ ...healthy, unreachable: ['cp3'] }, {}, { allow_unknown: ['w1'] })).toContain('refuse: node cp3');
  });

  it('asks other hosts for an API server whose own host cannot be asked', () => {
    const world = { ...healthy, unreachable: ['cp3'] };
    expect(
      said(world, { cp1: { disrupts: ['node'] }, cp2: { disrupts: ['node'] } }, { allow_unknown: ['cp3'] }),
    ).toContain('pass: while cp1, cp2 are unavailable: weakest node cp1 keeps 1 of 3 backends (cp3)');
  });

  it('counts a node without a running balancer as empty, unless it has not joined', () => {
    const world: World = { ...healthy, loaded: { ...healthy.loaded, w2: 'none' } };
    expect(said(world)).toBe('refuse: node w2 keeps 0 of 0 backends; needs 1');
    expect(said({ ...world, apart: ['w2'] })).toContain('needs 1; not joined yet: w2');
  });

  it('refuses to stop the balancer of a node, unless the gap is accepted, one node at a time', () => {
    expect(said(healthy, { w1: { disrupts: ['balancer'] } })).toContain('refuse: w1 would be without a balancer');
    expect(said(healthy, { w1: { disrupts: ['balancer'] } }, { allow_gap: true })).toContain('pass');
    const both = { w1: { disrupts: ['balancer'] }, w2: { disrupts: ['balancer'] } } as const;
    expect(said(healthy, both, { allow_gap: true })).toBe(
      'refuse: 2 nodes would be without a balancer at once: w1, w2',
    );
  });

  it('checks the margin of the other nodes, and not of one that goes down entirely', () => {
    const world = { ...healthy, loaded: { ...healthy.loaded, w1: [] } };
    expect(said(world, { w1: { disrupts: ['node'] } })).toContain('pass');
    expect(said(world)).toContain('refuse: node w1 keeps 0 of 0 backends');
  });

  it('never lets all API servers go at once, also where every node goes with them', () => {
    const node = { disrupts: ['node'] } as const;
    const everything = { cp1: node, cp2: node, cp3: node, w1: node, w2: node };
    expect(said(healthy, everything)).toContain(
      'refuse: while cp1, cp2, cp3 are unavailable: node cp1 keeps 0 of 3 backends (cp1 would be unavailable',
    );
    const alone: World = { ready: { cp1: 200 }, loaded: { cp1: ['cp1'] } };
    expect(said(alone, { cp1: node })).toBe(
      'refuse: while cp1 is unavailable: the cluster keeps 0 of 1 live API servers; needs 1',
    );
  });

  it('counts a node whose API servers are in its own batch, since it may return before them', () => {
    const world = { ...healthy, loaded: { ...healthy.loaded, w1: ['cp1'] } };
    const node = { disrupts: ['node'] } as const;
    expect(said(world, { w1: node })).toContain('pass');
    expect(said(world, { w1: node, cp1: node })).toBe(
      'refuse: while cp1 is unavailable: node w1 keeps 0 of 1 backends (cp1 would be unavailable); needs 1',
    );
  });

  it('counts the API server of a host that is to leave, which the new list does not name any more', () => {
    const lb_servers = ['cp2', 'cp3'].map((name) => ({ ...serverOf(name) }));
    const world: World = {
      ...healthy,
      sockets: true,
      loaded: { ...healthy.loaded, w1: ['cp1'] },
      settings: { lb_servers },
    };
    expect(said(world)).toContain('pass: weakest node w1 keeps 1 of 1 backends (cp1)');
    expect(said(world, { cp1: { disrupts: ['api_server'] } })).toBe(
      'refuse: while cp1 is unavailable: node w1 keeps 0 of 1 backends (cp1 would be unavailable); needs 1',
    );
  });

  it('treats an external balancer as what all nodes go through', () => {
    const external = { lb_placement: 'external' };
    const world: World = {
      ready: { cp1: 200 },
      loaded: { cp1: 'none', lb1: ['cp1'], w1: 'none' },
      settings: external,
    };
    expect(said(world)).toBe('pass: weakest node lb1 keeps 1 of 1 backends (cp1), needs 1');
    expect(said(world, { lb1: { disrupts: ['node'] } })).toContain('refuse: lb1 would be without a balancer');
  });

  it('does not let a service read a configuration that cannot be predicted', () => {
    const service = { lb_placement: 'service' };
    const world: World = { ...healthy, settings: service };
    expect(said(world, { w1: { lists: ['changed-file'] } })).toBe(
      'refuse: Which API servers w1 would list cannot be known in advance: a service of haproxy would read a configuration that a task of the rollout may have changed',
    );
    expect(said(world, { w1: { lists: ['file'] } })).toContain('that it does not serve now');
    const text = renderConfig({
      servers: all.map(serverOf),
      bind: '127.0.0.1',
      port: 16443,
      healthPort: 16444,
      socket: '/run/admin.sock',
      stateFile: '/run/state',
      maxConnections: 100,
      aliveStatuses: [200],
    });
    const written: World = { ...world, configs: { w1: text } };
    expect(said(written, { w1: { lists: ['file'] } })).toContain('pass');
    expect(said(written, { w1: { lists: ['changed-file'] } })).toContain('refuse');
    // A pod is the balancer there, whatever the service is for.
    expect(said(healthy, { w2: { lists: ['changed-file'] } })).toContain('pass');
  });

  it('lets a node have its former list back only where that leaves it live servers', () => {
    const ready = { cp1: 200, cp2: 200, cp3: 200 };
    const before: World = { ready, loaded: { ...healthy.loaded, w1: ['cp1', 'cp2'] } };
    const now: World = { ready, loaded: { ...healthy.loaded, w1: ['cp1', 'cp2', 'cp3'] } };
    const undo = (world: World) => askUndo(guard, before, world, 'w1');
    expect(undo(now)).toMatchObject({ verdict: 'pass' });
    const died = { ...now, ready: { cp1: 0, cp2: 403, cp3: 200 } };
    expect(undo(died)).toMatchObject({
      verdict: 'refuse',
      message:
        'Node w1 would list cp1, cp2 instead of cp1, cp2, cp3 and keep 0 of 2 live backends, needs 1: cp1 does not answer (Connection refused), cp2 answers 403',
    });
    // Another node's list is not this one's to lose, and a list that did not change brings nothing back.
    expect(askUndo(guard, before, died, 'w2')).toMatchObject({ verdict: 'pass' });
    // A node that has lost everything has nothing more to lose.
    expect(undo({ ...died, ready: { ...died.ready, cp3: 0 } })).toMatchObject({ verdict: 'pass' });
  });

  it('judges the list of a node that need not be waited for, too', () => {
    const world: World = { ...healthy, ready: { ...healthy.ready, cp4: 403 }, unreachable: ['w1'] };
    const left = { allow_unknown: ['w1'] };
    expect(said(world, { w1: { lists: [['cp4']] } }, left)).toBe(
      'refuse: Node w1 would list cp4 and keep 0 of 1 live backends, needs 1: cp4 not asked',
    );
    expect(said(world, { w1: { lists: [['cp1', 'cp4']] } }, left)).toContain('pass');
    expect(said(healthy, { w2: { lists: [['cp4']] } }, { nodes: 'w1' })).toContain('refuse: Node w2 would list cp4');
    expect(said(healthy, { w2: { lists: [['cp1']] } }, { nodes: 'w1' })).toContain('pass');
  });

  it('refuses a list that would be empty of live servers, naming node, servers and numbers', () => {
    const world = { ...healthy, ready: { ...healthy.ready, cp4: 403, cp5: 0 } };
    expect(said(world, { w1: { lists: [['cp4', 'cp5']] } })).toBe(
      'refuse: Node w1 would list cp4, cp5 instead of cp1, cp2, cp3 and keep 0 of 2 live backends, needs 1: cp4 not asked, cp5 not asked',
    );
    expect(said(world, { w1: { lists: [[]] } })).toContain('Node w1 would list no server instead of cp1, cp2, cp3');
    expect(said(world, { w1: { lists: ['unknown'] } })).toContain(
      'Which API servers w1 would list cannot be known in advance',
    );
    expect(said(world, { w1: { lists: ['unknown'], problem: 'no space left on device' } })).toBe(
      'refuse: Which API servers w1 would list cannot be known in advance: no space left on device',
    );
  });

  it('removes no server before every node has all new servers up', () => {
    const loaded = {
      ...healthy.loaded,
      cp4: ['cp4'],
      cp1: [...all, 'cp4'],
      cp2: [...all, 'cp4'],
      cp3: [...all, 'cp4'],
      w1: [...all, 'cp4'],
    };
    const world: World = { ready: { ...healthy.ready, cp4: 200 }, loaded };
    const servers = ['cp2', 'cp3', 'cp4'].map(serverOf);
    const contract = { w1: { lists: [['cp2', 'cp3', 'cp4']] } };
    expect(said(world, contract, { servers })).toBe(
      'refuse: Node cp4 does not list cp2, cp3 yet, and no server may be removed before every balancer lists all new ones',
    );
    const everywhere = {
      ...world,
      loaded: { ...loaded, cp4: ['cp2', 'cp3', 'cp4'], w2: ['cp1', 'cp2-', 'cp3-', 'cp4-'] },
    };
    expect(said(everywhere, contract, { servers })).toBe(
      'refuse: Node w2 would list cp2, cp3, cp4 and keep 0 of 3 live backends, needs 1: cp2 not up on this node, cp3 not up on this node, cp4 not up on this node',
    );
    const up = { ...everywhere, loaded: { ...everywhere.loaded, w2: [...all, 'cp4'] } };
    expect(said(up, contract, { servers })).toContain('pass');
    expect(said(world, { w2: { lists: [[...all, 'cp4']] } }, { servers })).toContain('pass');
  });

  it('refuses before the first change a list that is not live in the end', () => {
    const world: World = { ready: { ...healthy.ready, cp4: 403 }, loaded: { ...healthy.loaded, cp4: ['cp1'] } };
    const verdict = ask(guard, { servers: [serverOf('cp4')] }, world, { w1: { lists: [[...all, 'cp4']] } }, 'rollout');
    expect(verdict).toMatchObject({
      verdict: 'refuse',
      message: 'The new list keeps 0 of 1 live backends on cp1, cp2, cp3, cp4, w1, w2, needs 1: cp4 answers 403',
    });
  });

  it('says what is wrong with an inventory that describes no cluster', () => {
    expect(said({ ready: {}, loaded: { w1: all } })).toContain(
      "refuse: Cannot determine the cluster's topology from the inventory",
    );
  });

  it('never turns a refusal into a pass when more becomes unavailable', () => {
    const names = ['cp1', 'cp2', 'cp3', 'cp4', 'cp5'];
    const lists = subarray(names);
    const work = constantFrom<Work[]>({}, { disrupts: ['api_server'] }, { disrupts: ['etcd'] });
    assert(
      property(
        record({ cp1: lists, cp2: lists, cp3: lists, cp4: lists, cp5: lists, w1: lists }),
        dictionary(constantFrom(...names), constantFrom(200, 403, 0)),
        tuple(work, work, work, work, work),
        integer({ min: 1, max: 3 }),
        subarray(names),
        (loaded, ready, works, min, some) => {
          const whole = Object.fromEntries(names.map((name, index) => [name, works[index] ?? {}]));
          const part = Object.fromEntries(Object.entries(whole).filter(([name]) => some.includes(name)));
          const world: World = { ready, loaded };
          if (ask(guard, { min }, world, whole).verdict === 'pass')
            expect(ask(guard, { min }, world, part).verdict).toBe('pass');
        },
      ),
    );
  });

  it('gives a stopped external balancer a margin of zero', () => {
    const placed = { lb_placement: 'external' };
    const text = renderConfig({
      servers: [serverOf('cp1')],
      bind: '0.0.0.0',
      port: 16443,
      healthPort: 16444,
      socket: '/run/haproxy-apiserver-lb/admin.sock',
      stateFile: '/etc/haproxy-apiserver-lb/servers.state',
      maxConnections: 100,
      aliveStatuses: [200],
    });
    const world: World = {
      ready: { cp1: 200, cp2: 200 },
      configs: { lb1: text },
      loaded: { cp1: 'none', cp2: 'none', lb1: 'none', lb2: ['cp1', 'cp2'], w1: 'none' },
      apart: ['lb1', 'lb2'],
      settings: placed,
    };
    const { verdict, message } = ask(guard, {}, world, {}, 'after');
    expect([verdict, message.includes('node lb1 keeps 0 of 0')]).toEqual(['refuse', true]);
    // One that was never made is not counted yet.
    expect(ask(guard, {}, { ...world, configs: {} }, {}, 'after').verdict).toBe('pass');
  });

  it('keeps the shared address on some host while kube-vip is replaced', () => {
    const placed = { lb_placement: 'kube_vip', vip_address: '10.0.0.200' };
    const world: World = {
      ready: { cp1: 200, cp2: 200, cp3: 200 },
      loaded: { cp1: 'none', cp2: 'none', cp3: 'none', w1: 'none' },
      announcers: all,
      settings: placed,
    };
    const pod = { disrupts: ['balancer'] } as const;
    expect(ask(guard, {}, world, { cp1: pod, cp2: pod }).verdict).toBe('pass');
    expect(ask(guard, { nodes: 'w1' }, world).verdict).toBe('pass');
    expect(ask(guard, {}, world, { cp1: pod, cp2: pod, cp3: pod }).verdict).toBe('refuse');
  });

  it('checks the servers of a node whose balancer is being replaced, since it may return while a server is down', () => {
    const all = ['cp1', 'cp2', 'cp3'];
    const world: World = {
      ready: { cp1: 200, cp2: 200, cp3: 200 },
      loaded: { cp1: all, cp2: all, cp3: all, w1: ['cp1', 'cp2-', 'cp3-'], w2: all },
    };
    const gap = { w1: { disrupts: ['balancer'] } } as const;
    const verdictOf = (work: Parameters<typeof ask>[3]) => ask(guard, { allow_gap: true }, world, work).verdict;
    expect(verdictOf(gap)).toBe('pass');
    expect(verdictOf({ ...gap, cp1: { disrupts: ['api_server'] } })).toBe('refuse');
  });
});
