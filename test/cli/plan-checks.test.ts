import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type HlbRig, lines, setupHlb } from '../rig/hlb.ts';
import { requires } from '../rig/selection.ts';

/** Without a cluster, only a balancer outside the nodes gets as far as the operator's checks. */
async function project(...checks: readonly string[]): Promise<HlbRig> {
  const rig = await setupHlb({
    'hlb.yml': 'inventory: hosts\n',
    hosts: lines(
      '[control_plane]',
      'cp1 ansible_connection=local node_address=127.0.0.1',
      '[balancers]',
      'lb1 ansible_connection=local node_address=127.0.0.2',
    ),
    'group_vars/all.yml': lines('lb_placement: external', 'plan_checks: "{{ inventory_dir }}/checks.yml"'),
    'checks.yml': lines(...checks),
    'agent.yml': '- {hosts: all, gather_facts: false, tasks: [ping: {}]}\n',
  });
  const unit = 'Id=%s\\nLoadState=not-found\\nActiveState=inactive\\nNeedDaemonReload=no\\n\\n';
  await rig.write(
    'bin/systemctl',
    `#!/bin/sh\nfor word; do case $word in *.service) printf '${unit}' "$word"; esac; done\n`,
    0o755,
  );
  return { ...rig, hlb: (args) => rig.hlb(args, { PATH: `${join(rig.dir, 'bin')}:${process.env['PATH']}` }) };
}

const writing = 'copy: {dest: "{{ inventory_dir }}/agent", content: x}';
const agentCheck = [
  `- {${writing}, register: agent}`,
  '- {due: {playbook: agent.yml, reason: it has no agent}, when: agent is changed}',
];

describe('the tasks of plan_checks', () => {
  it("are listed after hlb's own findings, and change nothing", requires('root'), async () => {
    const { hlb, dir } = await project(...agentCheck);
    const { code, stdout, stderr } = await hlb(['plan']);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(/1\. bootstrap\.yml.*\d\. agent\.yml: lb1: it has no agent/s);
    expect(existsSync(join(dir, 'agent'))).toBe(false);
  });

  it('may run a command that leaves check mode', requires('root'), async () => {
    const { hlb } = await project(
      '- {command: echo degraded, check_mode: false, changed_when: false, register: health}',
      '- due: {kind: optional, reason: "its storage is {{ health.stdout }}"}',
    );
    expect((await hlb(['plan'])).stdout).toContain('lb1: its storage is degraded');
  });

  it('give a warning if their result is unknown', requires('root'), async () => {
    const { hlb } = await project(
      '- {wait_for: {path: "{{ inventory_dir }}/agent"}, register: agent}',
      '- {due: {reason: it has no agent}, when: agent is changed}',
    );
    expect((await hlb(['plan'])).stderr).toContain('lb1: the check at checks.yml:2:3 depends on a result');
  });

  it('are inputs of a saved plan, with the files that they read', requires('root'), async () => {
    const checks = ["- due: {kind: optional, reason: \"{{ lookup('file', inventory_dir ~ '/note') }}\"}"];
    const { hlb, write } = await project(...checks);
    await write('note', 'one');
    expect(await hlb(['plan', '--out', 'plan.json'])).toMatchObject({ code: 0 });
    await write('note', 'two');
    await write('checks.yml', lines(...checks, '# edited'));
    // Without --yes and a terminal, bootstrap.yml does not run here even if the plan is accepted.
    const { code, stderr } = await hlb(['apply', '--plan', 'plan.json']);
    expect([code, stderr]).toEqual([3, expect.stringContaining('checks.yml, note')]);
  });

  it.each([
    ['playbook/undefined-variable', '- due: {reason: "{{ nowhere }}"}'],
    ['playbook/unknown-module', '- stats: {path: /etc}'],
    ['cluster/skipped-check', '- command: "true"'],
  ])('are refused with %s before any connection: %s', async (code, task) => {
    const { hlb } = await project(task);
    expect(await hlb(['check'])).toMatchObject({ code: 5, stdout: expect.stringContaining(code) });
    expect(await hlb(['plan'])).toMatchObject({ code: 5, stderr: expect.stringContaining(code) });
    expect(await hlb(['play', 'configure.yml', '--list-hosts'])).toMatchObject({ code: 0 });
  });

  it('may read facts, the settings and the survey', async () => {
    const { hlb } = await project(
      '- due: {reason: "{{ ansible_facts.kernel }} {{ hlb_node.node_name }} {{ hlb_survey.contact }}"}',
    );
    for (const args of [['check'], ['check', 'due.yml']])
      expect(await hlb(args)).toMatchObject({ code: 0, stdout: expect.stringMatching(/^No mistakes/) });
  });

  it('must exist', async () => {
    const { hlb } = await project();
    const { stdout } = await hlb(['check', '-e', 'plan_checks=/nowhere.yml']);
    expect(stdout).toContain('"plan_checks" names "/nowhere.yml"');
  });
});

describe('a copy of due.yml', () => {
  it('is refused with the upgrade step', async () => {
    const { hlb, write } = await project(...agentCheck);
    await write('due.yml', lines('- operation:', '    danger: read-only', '- hosts: all', '  roles:', '    - due'));
    for (const command of ['plan', 'apply', 'check']) {
      const { code, stdout, stderr } = await hlb([command]);
      expect([code, stdout + stderr]).toEqual([5, expect.stringContaining('cli/copied-playbook')]);
    }
  });

  it('is not made', async () => {
    const { hlb, dir } = await setupHlb();
    const { code, stderr } = await hlb(['playbooks', 'copy', 'due.yml']);
    expect([code, stderr]).toEqual([5, expect.stringContaining('plan_checks')]);
    expect(existsSync(join(dir, 'due.yml'))).toBe(false);
  });
});
