import { describe, expect, it } from 'vitest';
import { checkStart } from '../../../../src/project/playbook/check/start.ts';
import { lines, load, optionsOf } from './harness.ts';
import { gatherInventory } from './inventory.ts';

const inventory = gatherInventory(['web'], {});

const roles = {
  'roles/work/defaults/main.yml': 'work_due: true\n',
  'roles/work/tasks/main.yml': '- name: Work\n  command: "true"\n  when: work_due\n',
};
const site = `- hosts: web
  gather_facts: false
  tasks:
    - name: Look
      command: /bin/look
      register: found
    - name: Decide
      set_fact: {wanted: true}
    - name: Read a file
      include_tasks: more.yml
- hosts: web
  gather_facts: false
  tasks:
    - name: Go on
      command: "true"
    - name: Use it
      command: "echo {{ found.stdout }}"
      when: wanted
    - name: Use it again
      command: "echo {{ found.stderr }} {{ inside.stdout }}"
    - name: Need nothing
      command: "echo {{ found.stdout | default('') }}"
- hosts: web
  gather_facts: false
  roles:
    - {role: work, work_due: "{{ found.rc == 0 }}"}
`;
const files = { ...roles, 'more.yml': '- {name: Look inside, command: /bin/look, register: inside}\n' };

function startingAt(task: string, { text = site, only = [] as readonly string[] } = {}): readonly string[] {
  const { playbooks, diagnostics } = load(text, { inventory, files });
  expect(lines(diagnostics)).toEqual([]);
  const options = optionsOf({ inventory, files: { ...files, 'site.yml': text } });
  const found = checkStart(playbooks, task, options, { only, skip: [] });
  return lines(found).map((line) => line.replace(/, and --start-at-task skips it \(.*\)$/, ''));
}

describe('A variable that a task before --start-at-task sets', () => {
  it('is named once, with its task, wherever a later task reads it', () => {
    expect(startingAt('Go on')).toEqual([
      'site.yml:18:13 playbook/skipped-variable: The task "Decide" sets "wanted"',
      'site.yml:20:25 playbook/skipped-variable: The task "Look" sets "found"',
      'site.yml:20:44 playbook/skipped-variable: The task "Look inside" sets "inside"',
    ]);
  });

  it('is found behind the parameter of a role that has a default', () => {
    expect(startingAt('Need nothing')).toEqual([
      'site.yml:26:34 playbook/skipped-variable: The task "Look" sets "found"',
    ]);
  });

  it('is no problem in a handler that the skipped task notifies, or in a task that the tags leave out', () => {
    const text = `- hosts: web
  gather_facts: false
  tasks:
    - {name: Look, command: /bin/look, register: found, notify: Show}
    - {name: Go on, command: "true", tags: [some]}
    - {name: Use it, command: "echo {{ found.stdout }}", tags: [others]}
  handlers:
    - {name: Show, command: "echo {{ found.stdout }}"}
`;
    const used = 'site.yml:6:40 playbook/skipped-variable: The task "Look" sets "found"';
    expect(startingAt('Go on', { text })).toEqual([used]);
    expect(startingAt('Go on', { text, only: ['some'] })).toEqual([]);
  });

  it('is only a warning if tags are given, which may leave out tasks of an include', () => {
    const { playbooks } = load(site, { inventory, files });
    const options = optionsOf({ inventory, files: { ...files, 'site.yml': site } });
    const severities = (only: readonly string[]): ReadonlySet<string> =>
      new Set(checkStart(playbooks, 'Use it again', options, { only, skip: [] }).map(({ severity }) => severity));
    expect(severities([])).toContain('error');
    expect(severities(['untagged'])).toEqual(new Set(['warning']));
  });

  it('is no problem if its task still runs', () => {
    expect(startingAt('Look')).toEqual([]);
  });
});
