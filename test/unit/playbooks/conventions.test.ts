import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findings } from './conventions.ts';

const folder = join(import.meta.dirname, '../../../playbooks');
const shipped = findings(
  Object.fromEntries(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(folder, path)).isFile())
      .map((path) => [path, readFileSync(join(folder, path), 'utf8')]),
  ),
);

describe('The files in playbooks/', () => {
  it('load without an error', () => expect(shipped.errors).toEqual([]));
  it('have no line over 160 characters', () => expect(shipped.longLines).toEqual([]));
  it('have no {% for %} or {% set %} outside templates', () => expect(shipped.programs).toEqual([]));
  it('have no default that reads a registered result', () => expect(shipped.defaultsThatReadResults).toEqual([]));
  it('define no name that is also registered', () => expect(shipped.registeredAndDefined).toEqual([]));
  it("begin a role's own names with the name of the role", () => expect(shipped.withoutPrefix).toEqual([]));
  it('define no variable with the name of a setting', () => expect(shipped.hiddenSettings).toEqual([]));
  it('declare what each command disrupts', () => expect(shipped.undeclaredCommands).toEqual([]));
  it('check only with what "hlb plan" finds too', () => expect(shipped.missingInPreview).toEqual([]));
  it("decide nothing by a result's message", () => expect(shipped.messagesThatDecide).toEqual([]));

  it('have no play with "check_mode: true" where the planner makes all checks', () => {
    const planned = [
      'drain-node.yml',
      'patch-nodes.yml',
      'reboot-nodes.yml',
      'renew-certificates.yml',
      'restart-control-plane.yml',
      'reversible-upgrade.yml',
      'upgrade.yml',
    ];
    expect(readdirSync(folder)).toEqual(expect.arrayContaining(planned));
    expect(shipped.withCheckingPlays).toContain('remove-worker.yml');
    expect(shipped.withCheckingPlays.filter((name) => planned.includes(name))).toEqual([]);
  });

  it('have at most 5 tasks that run a shell', () => {
    expect(shipped.shellTasks.length, shipped.shellTasks.join('\n')).toBeLessThanOrEqual(5);
  });
});

describe('The search for broken conventions', () => {
  it('finds each of them, also in a file that no playbook imports', () => {
    const found = findings({
      'site.yml': '- hosts: all\n  vars: {web_page: 1}\n  vars_schema: {force: {type: bool}}\n  roles: [web]\n',
      'late.yml':
        '- {hosts: all, tasks: [{ping: {}, register: pong}]}\n- {import_playbook: check.yml, when: pong.ping}\n',
      'check.yml': '- {hosts: all, check_mode: true, tasks: [{ping: {}}]}\n',
      'roles/db/tasks/main.yml': [
        '- {ping: {}, register: db_pong}',
        '- {debug: {msg: "{{ db_pong.msg }}"}}',
        '- {ping: {}, when: db_pong.msg is defined}',
        '- {ping: {}, vars: {db_obstacle: "{{ db_pong.msg }}"}}',
      ].join('\n'),
      'roles/web/defaults/main.yml': 'web_size: "{{ web_body | length }}"\nforce: false\nlb_port: 1\n',
      'roles/web/vars/main.yml': 'web_body: "{{ web_page.stdout }}"\nhelper: 1\n',
      'roles/web/templates/page.j2': '{% for one in [1] %}{% endfor %}\n',
      'roles/web/tasks/main.yml': '- shell: curl localhost\n  register: web_page\n',
      'roles/web/tasks/other.yml': [
        '- command: {argv: [/bin/sh, -ec, ls]}',
        '  register: listing',
        '- command: bash -c "ls {{ force }}"',
        '- {command: ls -c, disrupts: nothing}',
        '- set_fact: {count: "{% set one = 1 %}{{ one }}"}',
        '- import_role: {name: db}',
        '  vars: {db_name: a, ansible_become: false}',
        `# ${'x'.repeat(159)}`,
      ].join('\n'),
    });
    const other = 'roles/web/tasks/other.yml';
    expect(found).toEqual({
      errors: [],
      longLines: [`${other}:8`],
      programs: [`${other}:5:22 {% set %}`],
      defaultsThatReadResults: ['roles/web/defaults/main.yml:1:11 web_size'],
      registeredAndDefined: ['site.yml:2:20 web_page'],
      withoutPrefix: [
        'roles/web/defaults/main.yml:3:10 lb_port',
        `${other}:1:3 listing`,
        `${other}:5:21 count`,
        'roles/web/vars/main.yml:2:9 helper',
      ],
      hiddenSettings: ['roles/web/defaults/main.yml:3:10 lb_port'],
      undeclaredCommands: ['roles/web/tasks/main.yml:1:3', `${other}:1:3`, `${other}:3:3`],
      missingInPreview: ['check.yml:1:3 pong'],
      withCheckingPlays: ['check.yml'],
      messagesThatDecide: ['roles/db/tasks/main.yml:3:20 db_pong', 'roles/db/tasks/main.yml:4:38 db_pong'],
      shellTasks: ['roles/web/tasks/main.yml:1:3', `${other}:1:3`, `${other}:3:3`],
    });
  });
});
