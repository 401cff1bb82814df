import { describe, expect, it } from 'vitest';
import guard from '../../../../src/cluster/guards/etcd_quorum.ts';
import type { Disrupts } from '../../../../src/modules/contract/define.ts';
import type { Situation } from '../../../../src/modules/contract/guard.ts';
import { ask, type World } from './world.ts';

function worldOf(etcd: NonNullable<World['etcd']>): World {
  const names = Object.keys(etcd).map((name) => name.replace('?', ''));
  return {
    ready: Object.fromEntries(names.map((name) => [name, 200])),
    loaded: Object.fromEntries([...names, 'w1'].map((name) => [name, names])),
    etcd,
  };
}

function said(
  etcd: NonNullable<World['etcd']>,
  disruptions: readonly string[],
  args: Readonly<Record<string, unknown>> = {},
  what: Disrupts = 'node',
  moment: Situation['moment'] = 'batch',
): string {
  const work = Object.fromEntries(disruptions.map((name) => [name, { disrupts: [what] }]));
  const { verdict, message } = ask(guard, args, worldOf(etcd), work, moment);
  return `${verdict}: ${message}`;
}

describe('etcd_quorum', () => {
  const three = { cp1: true, cp2: true, cp3: true };

  it('allows the disruption of one of three healthy members, and never of two', () => {
    expect(said(three, ['cp1'])).toBe('pass: etcd keeps 2 of 3 voting members, quorum is 2 without cp1');
    expect(said(three, ['cp1', 'cp2'])).toContain('refuse: etcd keeps 1 of 3 voting members, quorum is 2');
  });

  it('allows no disruption while a member is unhealthy, with two members, or while one joins', () => {
    expect(said({ ...three, cp3: false }, ['cp1'])).toBe(
      'refuse: etcd keeps 1 of 3 voting members, quorum is 2 without cp1 (cp3 no answer)',
    );
    expect(said({ cp1: true, cp2: true }, ['cp1'])).toContain('refuse');
    expect(said({ ...three, 'cp4?': false }, ['cp1'])).toContain('refuse: etcd is taking a member in (cp4): not now');
  });

  it('counts members with the alarm NOSPACE only for work that accepts it, and never those that are silent', () => {
    const full = {
      cp1: 'Active Alarm(s): NOSPACE ',
      cp2: 'Active Alarm(s): NOSPACE NOSPACE ',
      cp3: 'Active Alarm(s): NOSPACE ',
    };
    const accepting = { accept_no_space: true };
    expect(said(full, ['cp1'])).toContain('refuse');
    expect(said(full, ['cp1'], accepting)).toContain('pass');
    expect(said({ ...full, cp3: false }, ['cp1'], accepting)).toContain('refuse');
    expect(said({ ...full, cp3: 'Active Alarm(s): NOSPACE CORRUPT ' }, ['cp1'], accepting)).toContain('refuse');
  });

  it('disrupts the only member only if that is explicitly allowed', () => {
    expect(said({ cp1: true }, ['cp1'])).toContain('refuse');
    expect(said({ cp1: true }, ['cp1'], { accept_downtime: true })).toContain('pass');
  });

  it('accepts downtime for one of two members, but never because another member is down', () => {
    const accepted = { accept_downtime: true };
    expect(said({ cp1: true, cp2: true }, ['cp1'], accepted)).toContain('pass: the API is down meanwhile');
    expect(said({ cp1: true, cp2: true }, ['cp1', 'cp2'], accepted)).toContain('refuse');
    expect(said({ cp1: true, cp2: false }, ['cp1'], accepted)).toContain('refuse');
    expect(said({ ...three, cp3: false }, ['cp1'], accepted)).toContain('refuse');
  });

  it('announces downtime only for a batch that needs it', () => {
    const downtimeOf = (etcd: Parameters<typeof worldOf>[0]): true | undefined =>
      ask(guard, { accept_downtime: true }, worldOf(etcd), { cp1: { disrupts: ['etcd'] } }).downtime;
    expect(downtimeOf({ cp1: true, cp2: true })).toBe(true);
    expect(downtimeOf(three)).toBeUndefined();
  });

  it('counts members alone: neither an API server nor a worker costs etcd anything', () => {
    expect(said(three, ['cp1', 'cp2'], {}, 'api_server')).toContain('pass');
    expect(said(three, ['w1'])).toContain('pass');
  });

  it('refuses to go on after a batch that cost etcd its quorum', () => {
    const sick = { cp1: false, cp2: false, cp3: true };
    expect(said(sick, [], {}, 'node', 'after')).toContain('refuse: etcd keeps 1 of 3 voting members');
    expect(said(three, [], {}, 'node', 'after')).toContain('pass');
  });

  it('refuses to start if etcd has no quorum', () => {
    const dead = { cp1: false, cp2: false, cp3: false };
    for (const moment of ['rollout', 'batch'] as const) {
      expect(said(dead, [], {}, 'node', moment)).toContain('refuse: etcd keeps 0 of 3 voting members, quorum is 2');
      expect(said(dead, ['w1'], {}, 'node', moment)).toContain('refuse: etcd keeps 0 of 3 voting members');
    }
    expect(said({ cp1: false }, ['cp1'], { accept_downtime: true })).toContain('pass');
  });

  it('counts the member of a host that is to leave, and of one that etcd calls by another name', () => {
    const etcd = { cp1: true, cp2: true, cp3: false };
    const lb_servers = [
      { name: 'cp2', address: '10.0.0.12' },
      { name: 'cp3', address: '10.0.0.13' },
    ];
    const world: World = { ...worldOf(etcd), settings: { lb_servers } };
    expect(ask(guard, {}, world, { cp1: { disrupts: ['node'] } })).toMatchObject({
      verdict: 'refuse',
      numbers: { left: 1, away: ['cp1'] },
    });
  });

  it('refuses where no host reports the members', () => {
    const world = { ...worldOf(three), etcd: {} };
    expect(ask(guard, {}, world).message).toContain('No control plane says which members etcd has');
  });
});
