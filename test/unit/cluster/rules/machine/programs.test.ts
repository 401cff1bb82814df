import { describe, expect, it } from 'vitest';
import type { Occasion } from '../../../../../src/cluster/model/machine/inputs.ts';
import { system } from '../../../../../src/cluster/machine/steps/machine_info/system.ts';
import type { Known } from '../../../../../src/host/facts.ts';
import { keyOf } from '../../../../../src/host/key.ts';
import { seenIn } from '../../../../../src/modules/contract/seen.ts';
import { answer } from '../../../../../src/modules/testing/facts.ts';
import { inventory } from '../states.ts';
import { debian, judged } from './machines.ts';

const service = { lb_placement: 'service' };
const withHaproxy = (version: string, features = '+EPOLL +OPENSSL -OPENSSL_WOLFSSL +LUA +SYSTEMD') => ({
  programs: { haproxy: `HAProxy version ${version}\nFeature list : ${features}\n`, age_unavailable: false },
});

describe('The haproxy of a host', () => {
  it.each(['2.4.30-0ubuntu0.22.04.2', '2.4.22-f8e3218', '3.0.11-1'])('is accepted as %s', async (version) => {
    expect(await judged({ w1: withHaproxy(version) }, service, 'join')).toEqual([]);
  });

  it.each([
    [withHaproxy('2.2.9-2+deb11u6'), 'haproxy 2.2 is too old: 2.4 or later is needed'],
    [withHaproxy('2.8.14', '+OPENSSL -LUA +SYSTEMD'), 'its haproxy is built without LUA'],
  ])('is refused before a join, and listed by the plan of a node that has joined: %#', async (w1, reason) => {
    expect(await judged({ w1 }, service, 'join')).toMatchObject([{ host: 'w1', refuses: true, reason }]);
    expect(await judged({ w1: { ...w1, joined: true } }, service, 'plan')).toMatchObject([{ host: 'w1', reason }]);
  });
});

describe('A new node', () => {
  it('needs the programs of Kubernetes only if hlb does not install them, and a worker needs no kubectl', async () => {
    const lacking = { system: { ...debian, missing_programs: ['kubectl', 'crictl'] } };
    const changes = { cp1: lacking, cp2: { ...lacking, joined: true }, w1: lacking };
    expect(await judged(changes, {}, 'join')).toEqual([]);
    expect(await judged(changes, { kubernetes_packages: false }, 'join')).toMatchObject([
      { host: 'cp1', refuses: true, reason: expect.stringContaining('lacks kubectl, crictl,') },
      { host: 'w1', refuses: true, reason: expect.stringContaining('lacks crictl,') },
    ]);
  });

  it('is refused without a cgroup controller, unless kubeadm ignores that', async () => {
    const w1 = { system: { ...debian, missing_controllers: ['memory'] } };
    expect(await judged({ w1 }, {}, 'join')).toMatchObject([
      { refuses: true, advice: expect.stringContaining('cgroup_enable=memory') },
    ]);
    expect(await judged({ w1 }, { ignore_preflight_errors: ['SystemVerification'] }, 'join')).toEqual([]);
  });
});

describe('machine_info on a minimal Debian', () => {
  const host = [
    { ask: { kind: 'system' }, fact: { os_family: 'Debian' } },
    { ask: { kind: 'file' }, fact: { exists: true } },
    { ask: { argv: ['cat', '/sys/fs/cgroup/cgroup.controllers'] }, fact: { stdout: 'cpuset cpu io pids\n' } },
    { ask: {}, fact: { stdout: 'curl\nps\nkubeadm\n' } },
  ];

  async function read(before: Occasion, vars: object = {}) {
    const { cluster, node } = await inventory(vars);
    const params = { cluster, node: node('w1'), before };
    const facts = new Map<string, Known>();
    for (const observation of system.observe(params, seenIn(new Map())))
      facts.set(keyOf(observation), { observation, fact: answer(observation, host) });
    return system.read(params, seenIn(facts), { host: 'w1', check: false, diff: false, verbosity: 0, now: 0 });
  }

  it('finds the missing packages and cgroup controllers in one round trip', async () => {
    expect(await read('join')).toMatchObject({ packages: ['curl', 'procps'], missing_controllers: ['memory'] });
  });

  it('adds no package in maintenance, or to an image that has its own', async () => {
    expect((await read('maintenance')).packages).toEqual([]);
    expect((await read('join', { node_packages: [] })).packages).toEqual([]);
  });
});
