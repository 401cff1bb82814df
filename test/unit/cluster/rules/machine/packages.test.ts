import { describe, expect, it } from 'vitest';
import type { Packages } from '../../../../../src/cluster/model/machine/state.ts';
import { found, judged, prepared } from './machines.ts';

const having = (joined: boolean, packages: Partial<Packages>) => ({
  w1: { joined, packages: { ...prepared('w1').packages, ...packages } },
});
const kubernetes = [
  { name: 'kubelet', version: '1.30.2-1.1', held: false },
  { name: 'kubeadm', version: '1.30.2-1.1', held: true },
];

describe('the rules for packages', () => {
  it('make bootstrap.yml due for packages that are not on hold, or give the command if hlb does not install them', async () => {
    const machines = having(true, { kubernetes });
    expect(await judged(machines, {}, 'plan')).toMatchObject([
      { host: 'w1', kind: 'due', playbook: 'bootstrap.yml', reason: expect.stringMatching(/not on hold: kubelet$/) },
    ]);
    expect(await judged(machines, { kubernetes_packages: false }, 'plan')).toMatchObject([
      { kind: 'optional', command: 'apt-mark hold kubelet' },
    ]);
  });

  it('list a key in its last two weeks, and a node that lacks the exceptions from restarts', async () => {
    const inPlan = (packages: Partial<Packages>) => judged(having(true, packages), {}, 'plan');
    expect(await inPlan({ key_days: 15 })).toEqual([]);
    expect(await inPlan({ key_days: 3 })).toMatchObject([{ kind: 'optional', playbook: 'bootstrap.yml' }]);
    expect(await inPlan({ restarts_services: true })).toMatchObject([{ kind: 'due', playbook: 'bootstrap.yml' }]);
  });

  it("make bootstrap.yml due for a damaged file of hlb's repository, unless the operator installs the packages", async () => {
    const machines = having(true, { unusable_file: '/etc/apt/keyrings/hlb-kubernetes.asc' });
    expect(await judged(machines, {}, 'plan')).toMatchObject([
      { kind: 'due', playbook: 'bootstrap.yml', reason: expect.stringContaining('hlb-kubernetes.asc') },
    ]);
    expect(await judged(machines, { kubernetes_packages: false }, 'plan')).toEqual([]);
  });

  it("refuse to replace the operator's packages on a new host, unless each is allowed or hlb has installed it", async () => {
    expect(await found(having(false, { kubernetes }), { allow: ['change:kubeadm'] }, 'join')).toEqual([
      expect.stringContaining('w1: hlb would replace the package kubelet. It has the version 1.30.2'),
    ]);
    expect(await found(having(false, { kubernetes, own_repository: true }), {}, 'join')).toEqual([]);
  });
});
