import { describe, expect, it } from 'vitest';
import { said } from './harness.ts';
import { gatherInventory } from './inventory.ts';

const inventory = gatherInventory(['web'], { all: 'users: [{name: ada, home: {path: /a}}]' });

/** Returns the diagnostics of a role that registers the members of etcd and then runs these tasks. */
function inRole(tasks: string, others: Readonly<Record<string, string>> = {}): readonly string[] {
  const files = { 'roles/r/tasks/main.yml': `- etcd_member: {}\n  register: etcd\n${tasks}`, ...others };
  return said('- hosts: web\n  roles: [r]\n', { inventory, files })
    .filter((line) => !line.includes('playbook/unread'))
    .map((line) => line.replace(/^\S+ /, ''));
}

const printing = (template: string): string => `- debug:\n    msg: |-\n      ${template}\n`;
const lerner = expect.stringMatching(/^playbook\/unknown-field: .* no field "lerner" \(Did you mean "learner"\?\)$/);

describe('A misspelled field of the elements of a list', () => {
  it("is an error in selectattr('lerner') in a role", () => {
    const task = "- assert:\n    that: others | selectattr('lerner') | length == 0\n";
    const files = { 'roles/r/vars/main.yml': `others: "{{ etcd.members | rejectattr('name', 'eq', 'cp1') }}"\n` };
    expect(inRole(task, files)).toEqual([
      'playbook/unknown-field: Elements of this list have no field "lerner" (Did you mean "learner"?)',
    ]);
  });

  it.each([
    "etcd.members | rejectattr('lerner')",
    "etcd.members | map(attribute='lerner')",
    "etcd.members | sort(attribute='name,lerner')",
    "etcd.members | groupby('lerner')",
    ...['sum', 'unique', 'min', 'max', 'join'].map((filter) => `etcd.members | ${filter}(attribute='lerner')`),
    "etcd is success and etcd.members | selectattr('lerner')",
    "etcd.members | selectattr('lerner') | first | default(1)",
    "etcd.members | selectattr('healthy') | list | reverse | difference([]) | selectattr('lerner')",
    "etcd.members | union(etcd.members) | selectattr('lerner')",
    "(etcd.members if etcd.voting else etcd.members[1:]) | unique | selectattr('lerner')",
    "(etcd.members | selectattr('healthy') | first).lerner",
    "(etcd.members | last)['lerner']",
  ])('is an error in %s', (expression) => {
    expect(inRole(printing(`{{ ${expression} }}`))).toEqual([lerner]);
  });

  it('is an error in a dotted path', () => {
    expect(inRole(printing("{{ users | map(attribute='home.pth') }}"))).toEqual([
      expect.stringContaining('no field "pth" (Did you mean "path"?)'),
    ]);
  });

  it('is an error in the loop of a task and of a template', () => {
    const loop = `  loop: "{{ etcd.members | selectattr('healthy') }}"\n`;
    expect(inRole(printing('{{ item.lerner }}') + loop)).toEqual([lerner]);
    expect(inRole(printing('{% for one in etcd.members %}{{ one.lerner }}{% endfor %}'))).toEqual([lerner]);
  });

  it('is an error in a list that set_fact has set', () => {
    const set = `- set_fact:\n    voters: "{{ etcd.members | selectattr('healthy') }}"\n`;
    expect(inRole(set + printing("{{ voters | selectattr('lerner') }}"))).toEqual([lerner]);
  });
});

describe('A field that no element has', () => {
  it.each([
    "{{ users | selectattr('shell', 'defined') | map(attribute='shell') }}",
    "{{ users | rejectattr('shell', 'undefined') | selectattr('shell') }}",
    "{{ users | map(attribute='shell', default='sh') }}",
    "{{ users | map(attribute='shell') | select('defined') }}",
    "{{ users | map(attribute='shell') | map('default', 'sh') }}",
    "{{ users | groupby('shell', 'sh') }}",
    "{{ (users | first).shell | default('sh') }}",
    '{% for one in users %}{% if one.shell is defined %}{{ one.shell }}{% endif %}{% endfor %}',
    "{% for one in users if 'shell' in one %}{{ one.shell }}{% endfor %}",
    "{% for one in users if one.get('shell') %}{{ one.shell }}{% endfor %}",
  ])('is accepted where the template expects that: %s', (template) => {
    expect(inRole(printing(template))).toEqual([]);
  });

  it.each([
    "{{ hostvars.values() | selectattr('shell') }}",
    "{{ users | map('combine', {'shell': 'sh'}) | selectattr('shell') }}",
    "{{ users | union(ansible_local.users) | selectattr('shell') }}",
    "{% for one in users %}{% set one = {'shell': 'sh'} %}{{ one.shell }}{% endfor %}",
    '{% for one in users %}{% for key, one in ansible_local.items() %}{{ one.shell }}{% endfor %}{% endfor %}',
  ])('is accepted where the elements are not known: %s', (template) => {
    expect(inRole(printing(template))).toEqual([]);
  });
});
