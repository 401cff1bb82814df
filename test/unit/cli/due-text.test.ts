import { describe, expect, it } from 'vitest';
import type { DueWork } from '../../../src/cluster/rules/work.ts';
import { dueText } from '../../../src/cli/due/text.ts';
import { painter } from '../../../src/core/paint.ts';

const textOf = (...work: readonly DueWork[]) => dueText(work, '-i prod', painter(false));
const changed = (host: string, of: 'control plane' | 'worker' | 'cluster', reason: string, effect: string) => ({
  host,
  reason,
  change: { of, effect },
});

describe('hlb plan', () => {
  it('lists each changed setting once, with its nodes and what it restarts', () => {
    const hosts = [
      ...['cp2', 'cp1'].map((host) => changed(host, 'control plane', 'etcd --a: 1 -> 2', 'restarts etcd')),
      changed('cp1', 'control plane', 'kubelet maxPods: 110 -> 200', 'restarts kubelet'),
      ...['w1', 'w2'].map((host) => changed(host, 'worker', 'kubelet maxPods: 110 -> 200', 'restarts kubelet')),
      changed('cp1', 'cluster', 'kube-proxy mode: (not set) -> ipvs', 'restarts kube-proxy'),
    ];
    expect(textOf({ kind: 'due', playbook: 'configure.yml', vars: {}, hosts }).slice(1, 6)).toEqual([
      '1. configure.yml',
      '   etcd --a: 1 -> 2 on cp1 and cp2; restarts etcd',
      '   kubelet maxPods: 110 -> 200 on 1 control plane and 2 workers; restarts kubelet',
      '   kube-proxy mode: (not set) -> ipvs; restarts kube-proxy',
      '   hlb play configure.yml -i prod',
    ]);
  });

  it('adds the allowances that the playbooks need to the command for all of them', () => {
    const hosts = [{ host: 'cp1', reason: 'it differs' }];
    const work = ['configure.yml', 'renew-certificates.yml'].map(
      (playbook): DueWork => ({ kind: 'due', playbook, vars: {}, allow: 'api/downtime', hosts }),
    );
    for (const given of ['-i prod', '-i prod --allow api/downtime'])
      expect(dueText(work, given, painter(false))).toContain('All of them: hlb apply -i prod --allow api/downtime');
  });

  it('gives each command all the allowances that the obstacles of its playbook need', () => {
    const common = { playbook: 'addons.yml', vars: {}, hosts: [{ host: '', reason: 'shop differs' }] };
    const margin = { refused: 'two obstacles', allowances: ['drift/addon:shop', 'addon/data-loss:shop'] };
    const work = [
      { ...common, kind: 'due', margin },
      { ...common, kind: 'drift', allow: 'drift/addon:shop' },
    ] as const;
    const both = '--allow drift/addon:shop --allow addon/data-loss:shop';
    expect(dueText(work, '', painter(false)).filter((line) => line.includes('--allow'))).toEqual([
      `   hlb play addons.yml ${both}`,
      `All of them, if you accept the obstacles above: hlb apply ${both}`,
      `  To erase the hand edits: hlb play addons.yml ${both}`,
    ]);
  });

  it('advises "hlb upgrade" for an upgrade', () => {
    const hosts = [{ host: 'cp1', reason: 'it is older' }];
    expect(textOf({ kind: 'due', playbook: 'upgrade.yml', vars: {}, hosts })).toContain('   hlb upgrade -i prod');
  });

  it('names a host once if two checks give the same reason', () => {
    const hosts = ['cp1', 'w1', 'cp1'].map((host) => ({ host, reason: 'kubeadm rejects it' }));
    expect(textOf({ kind: 'broken', vars: {}, hosts })[1]).toBe('  cp1, w1: kubeadm rejects it');
  });

  it('lists hand edits with the lines that keep them, and once the command that erases them', () => {
    const edit = (host: string, pods: number): DueWork => ({
      kind: 'drift',
      playbook: 'configure.yml',
      vars: {},
      allow: 'drift/settings',
      keep: ['kubelet_config:', `  maxPods: ${pods}`],
      hosts: [{ host, reason: `kubelet maxPods was set to ${pods} by hand` }],
    });
    const linesOf = (host: string, pods: number) => [
      `  ${host}: kubelet maxPods was set to ${pods} by hand`,
      '    To keep that, merge these lines into the inventory:',
      '      kubelet_config:',
      `        maxPods: ${pods}`,
    ];
    expect(textOf(edit('w1', 5), edit('w2', 6))).toEqual([
      'No playbook is pending, but the cluster differs from the inventory.',
      '',
      'Drift, which "hlb apply" does not erase:',
      ...linesOf('w1', 5),
      ...linesOf('w2', 6),
      expect.stringMatching(/^ {2}To erase the hand edits: hlb play configure.yml -i prod --allow drift\/settings/),
    ]);
  });
});

describe('a listed command', () => {
  const given = '--allow host/lost=cp2 --allow drift/settings --allow upgrade/downgrade --allow host/unreachable=w2';
  const commandsOf = (...work: readonly Partial<DueWork>[]) =>
    dueText(
      work.map((one) => ({ kind: 'due', vars: {}, hosts: [{ host: 'w1', reason: 'why' }], ...one })),
      given,
      painter(false),
    ).flatMap((line) => /hlb \w+( [^"]*)?$/.exec(line)?.[0] ?? []);

  it('has only the one-time allowances that its playbook reads, and "hlb apply" those of all', () => {
    expect(commandsOf({ playbook: 'configure.yml' }, { playbook: 'renew-certificates.yml' })).toEqual([
      'hlb play configure.yml --allow drift/settings --allow host/unreachable=w2',
      'hlb play renew-certificates.yml --allow host/unreachable=w2',
      'hlb apply --allow drift/settings --allow host/unreachable=w2',
    ]);
  });

  it.each<[Partial<DueWork>, string]>([
    [
      { playbook: 'remove-worker.yml', allow: 'host/lost=w1' },
      'hlb play remove-worker.yml --allow host/unreachable=w2 --allow host/lost=w1',
    ],
    [
      { playbook: 'configure.yml', allow: 'drift/settings' },
      'hlb play configure.yml --allow host/unreachable=w2 --allow drift/settings',
    ],
    [{ command: 'hlb doctor' }, 'hlb doctor --allow host/unreachable=w2'],
    [{ command: 'hlb ping w1' }, 'hlb ping w1'],
    [{ command: 'hlb collect --output offline' }, 'hlb collect --output offline'],
  ])('for %o is "%s"', (work, command) => {
    expect(commandsOf({ kind: 'broken', ...work })).toEqual([command]);
  });
});
