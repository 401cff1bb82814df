import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';

const hosts = lines('[control_plane]', 'cp1', 'cp2', '[workers]', 'w1', '[all:vars]', 'ansible_connection=local');
const says = (template: string): string => `    - debug: {msg: "<{{ ${template} }}>"}`;

/** Runs a play, and returns what its tasks say. */
async function said(play: readonly string[], args: readonly string[] = [], files = {}): Promise<readonly string[]> {
  const { hlb } = await setupHlb({ hosts, 'site.yml': lines(...play, '  gather_facts: false'), ...files });
  const { code, stdout, stderr } = await hlb(['play', 'site.yml', '-i', 'hosts', ...args]);
  expect({ code, stderr }, stdout).toEqual({ code: 0, stderr: '' });
  return [...stdout.matchAll(/<(.*)>/g)].map(([, text = '']) => text);
}

describe('hlb_cluster and hlb_node', () => {
  it('ignore --limit, and follow the groups that a run changes', async () => {
    const servers = says("hlb_cluster.api_servers | map(attribute='name') | join(' ')");
    const play = [
      '- hosts: "{{ hlb_cluster.patterns.nodes }}"',
      '  tasks:',
      servers,
      '    - add_host: {name: cp2, groups: retiring}',
      servers,
      says('hostvars.cp2.hlb_node.retiring'),
    ];
    expect(await said(play, ['--limit', 'w1'])).toEqual(['cp1 cp2', 'cp1', 'True']);
  });

  it('answer a lookup in a setting once for the whole run', async () => {
    const files = { 'group_vars/all.yml': `cluster_name: "n{{ lookup('pipe', 'echo >> calls; wc -l < calls') }}"` };
    const name = says('hlb_cluster.cluster_name');
    const play = ['- hosts: w1', '  tasks:', name, '    - group_by: {key: other}', name];
    expect(await said(play, [], files)).toEqual(['n1', 'n1']);
  });

  it('fail the task with the place of a value that only the run can look up', async () => {
    const { hlb } = await setupHlb({
      hosts,
      'group_vars/all.yml': `lb_port: "{{ lookup('pipe', 'echo high') }}"`,
      'site.yml': lines('- hosts: w1', '  gather_facts: false', '  tasks:', says('hlb_cluster.lb_port | default(1)')),
    });
    const { code, stdout } = await hlb(['play', 'site.yml', '-i', 'hosts']);
    expect(stdout).toContain('Expected an integer from 1 to 65535 in "lb_port", found "high"');
    expect(stdout).toContain('group_vars/all.yml:1:10');
    expect(code).toBe(2);
  });

  it('are shown by hlb vars', async () => {
    const { hlb } = await setupHlb({ hosts });
    const { stdout } = await hlb([
      'vars',
      'w1',
      'hlb_node',
      '-i',
      'hosts',
      '--json',
      '-e',
      'node_name={{ inventory_hostname }}-other',
    ]);
    expect(JSON.parse(stdout)).toMatchObject({ hlb_node: { value: { name: 'w1', node_name: 'w1-other' } } });
  });
});

describe('A number or boolean that -e gives as text', () => {
  it('is converted for a setting', async () => {
    const play = ['- hosts: w1', '  tasks:', says('[hlb_cluster.return_seconds // 5, hlb_cluster.kube_proxy]')];
    expect(await said(play, ['-e', 'return_seconds=600 kube_proxy=false'])).toEqual(['[120, False]']);
  });

  it('is converted for a variable that vars_schema declares, and for no other', async () => {
    const play = [
      '- hosts: w1',
      '  vars_schema: {count: {type: int}}',
      '  roles: [own]',
      '  tasks:',
      says('[count // 5, force, other]'),
    ];
    const files = {
      'roles/own/meta/vars_schema.yml': 'force: {type: bool}\n',
      'roles/own/tasks/main.yml': '- ping:\n',
    };
    expect(await said(play, ['-e', 'count=600 force=false other=1'], files)).toEqual(["[120, False, '1']"]);
  });
});
