import { describe, expect, it } from 'vitest';
import { variablesOfNode } from '../../../../src/language/vars/variables.ts';
import { parseYaml } from '../../../../src/language/yaml/parse.ts';
import { type Given, indent, load } from './harness.ts';
import { gatherInventory } from './inventory.ts';

const inventory = gatherInventory(['web', 'db'], {
  all: '{is_on: true, is_off: false, empty: [], some: [a], text: ""}',
  web2: '{is_second: true}',
});

/** The severity and the code of each finding. */
function found(play: string, given: Given = {}): readonly string[] {
  return load(play, { inventory, ...given }).diagnostics.map(({ severity, code }) => `${severity} ${code}`);
}

const ofTasks = (tasks: string, given?: Given): readonly string[] =>
  found(`- hosts: web\n  tasks:\n${indent(tasks)}`, given);

const byFact = "ansible_os_family == 'Suse'";

const files = { 'templates/gap.j2': '{{ 1 | acme.tools.total }}' };
const failures: readonly (readonly [task: string, code: string])[] = [
  ['zypper: {name: a}', 'playbook/unknown-module'],
  ['find: {paths: /a, follow: true}', 'args/unknown-parameter'],
  ['file: {path: /a, mode: rw}', 'args/bad-value'],
  ['file: {state: directory}', 'args/missing-parameter'],
  ['debug: {msg: "{{ 1 | acme.tools.total }}"}', 'expr/unknown-filter'],
  [`debug: {msg: "{{ text | password_hash('md5', text) }}"}`, 'expr/arguments'],
  ['debug: {msg: "{{ ansible_lvm }}"}', 'playbook/ungathered-fact'],
  ['template: {src: gap.j2, dest: /a}', 'expr/unknown-filter'],
  ['copy: {src: absent.txt, dest: /a}', 'playbook/file-not-found'],
  ['template: {src: gapp.j2, dest: /a}', 'playbook/file-not-found'],
  ['ping: {}\n  connection: winrm', 'playbook/unknown-value'],
  [`assert: {that: '{{ text }} == 1'}`, 'playbook/template-in-condition'],
  ['include_tasks: absent.yml', 'playbook/file-not-found'],
  ['include_role: {name: absent}', 'playbook/unknown-role'],
  ['ping: {}\n  notify: Nobody', 'playbook/unknown-handler'],
];

describe.each(failures)('The task %j', (task, code) => {
  it('is an error if a host certainly runs it', () => {
    for (const keyword of ['when: is_on', 'when: is_second is defined', 'loop: "{{ some }}"'])
      expect(ofTasks(`- ${task}\n  ${keyword}`, { files }), keyword).toEqual([`error ${code}`]);
  });

  it('is a warning if a host may run it', () => {
    for (const keyword of [`when: ${byFact}`, 'loop: "{{ ansible_interfaces }}"', 'tags: never'])
      expect(ofTasks(`- ${task}\n  ${keyword}`, { files }), keyword).toEqual([`warning ${code}`]);
  });

  it('is no error if no host runs it', () => {
    for (const keyword of ['when: is_off', 'loop: "{{ empty }}"', 'with_items: ["{{ empty }}"]'])
      expect(ofTasks(`- ${task}\n  ${keyword}`, { files }), keyword).not.toContain(`error ${code}`);
  });
});

describe('A host that a group does not have', () => {
  const task = (flag: string): string =>
    `- debug: {msg: "{{ groups.web }}{% if ${flag} %}{{ groups.web[7] }}{% endif %}"}`;

  it('is an error only in a branch that is taken, although the template reads another host', () => {
    expect(ofTasks(task('is_on'))).toEqual(['error playbook/unknown-host']);
    expect(ofTasks(task('is_off'))).toEqual([]);
  });
});

describe('A module that hlb lacks', () => {
  const lacking = '- zypper: {name: a}';
  const warning = ['warning playbook/unknown-module'];
  const error = ['error playbook/unknown-module'];

  it('has the condition of its block, its import and its role', () => {
    const own = { 'more.yml': lacking, 'roles/suse/tasks/main.yml': lacking };
    expect(ofTasks(`- when: is_off\n  block:\n${indent(lacking)}`)).toEqual(warning);
    expect(ofTasks('- import_tasks: more.yml\n  when: is_off', { files: own })).toEqual(warning);
    expect(found('- hosts: web\n  roles: [{role: suse, when: is_off}]', { files: own })).toEqual(warning);
    expect(found('- hosts: web\n  roles: [suse]', { files: own })).toEqual(error);
  });

  it('is a warning in a rescue, and after a task that may end the host', () => {
    expect(ofTasks(`- block: [{ping: {}}]\n  rescue:\n${indent(lacking)}`)).toEqual(warning);
    expect(ofTasks(`- meta: end_host\n  when: ${byFact}\n${lacking}`)).toEqual(warning);
    expect(ofTasks(`- meta: end_host\n  when: is_off\n${lacking}`)).toEqual(error);
  });

  it('is a warning behind a fail or an assert that stops every host', () => {
    for (const task of ['{fail: {}, when: is_on}', 'assert: {that: [is_on, is_off]}'])
      expect(ofTasks(`- ${task}\n${lacking}`), task).toEqual(warning);
  });

  it.each([
    '{fail: {}, when: is_second is defined}',
    `{fail: {}, when: "${byFact}"}`,
    '{fail: {}, when: is_on, ignore_errors: true}',
    '{block: [{fail: {}}], rescue: [{ping: {}}]}',
    '{assert: {that: is_off}, failed_when: false}',
    'assert: {that: is_on}',
  ])('is an error behind %s, which a host may pass', (task) => {
    expect(ofTasks(`- ${task}\n${lacking}`)).toEqual(error);
  });

  it('is an error in a handler only if a task that certainly runs notifies it', () => {
    const play = (when: string): string =>
      `- hosts: web\n  tasks: [{command: a, notify: Install, when: ${when}}]\n  handlers: [{name: Install, zypper: {name: a}}]`;
    expect(found(play('is_on'))).toEqual(error);
    expect(found(play('is_off'))).toEqual(warning);
  });

  it('is an error if -e or a file of variables switches it on', () => {
    const { root } = parseYaml({ path: 'extra.yml', text: 'is_off: true' });
    const extraVars = variablesOfNode(root, 'extra', 'extra').variables;
    expect(ofTasks(`${lacking}\n  when: is_off`, { extraVars, extraVarNames: ['is_off'] })).toEqual(error);
    const play = `- hosts: web\n  vars_files: [on.yml]\n  tasks:\n${indent(`${lacking}\n  when: is_off`)}`;
    expect(found(play, { files: { 'on.yml': 'is_off: true' } })).toEqual(error);
  });

  it('is an error in a play for a group that a task certainly adds', () => {
    const first = (more: string): string => `- hosts: web\n  tasks: [{add_host: {name: a, groups: fresh}${more}}]\n`;
    const second = `- hosts: fresh\n  tasks:\n${indent(lacking)}`;
    expect(found(first('') + second)).toEqual(error);
    expect(found(first(`, when: "${byFact}"`) + second)).toEqual(warning);
  });

  it('is a warning in a play without hosts', () => {
    expect(found(`- hosts: hypervisors\n  tasks:\n${indent(lacking)}`).toSorted()).toEqual([
      'warning playbook/unknown-host-pattern',
      ...warning,
    ]);
  });
});

describe('A typo', () => {
  it.each([
    ['cpoy: {content: a, dest: /a}', 'playbook/unknown-module'],
    ['ansible.posix.sysclt: {name: a, value: "1"}', 'playbook/unknown-module'],
    ['file: {path: /a, mod: "0644"}', 'args/unknown-parameter'],
    ['file: {path: /a, state: absnet}', 'args/bad-value'],
    ['debug: {msg: "{{ text | uper }}"}', 'expr/unknown-filter'],
    ['debug: {msg: "{{ text | }}"}', 'expr/unexpected-token'],
    ['debug: {msg: "{{ is_secnd }}"}', 'playbook/undefined-variable'],
  ])('such as %j stays an error where a host may get', (task, code) => {
    expect(ofTasks(`- ${task}\n  when: ${byFact}`, { files })).toContain(`error ${code}`);
  });

  it('is not assumed in a name with another number', () => {
    const task = `- debug: {msg: "{{ server2 }}"}\n  vars: {server1: a}\n  when: ${byFact}`;
    expect(ofTasks(task)).toEqual(['warning playbook/undefined-variable']);
  });

  it.each(['webs', 'wbe', 'WEB'])('in the group %s stays an error', (group) => {
    expect(found(`- hosts: ${group}\n  tasks: [{ping: {}}]`)).toEqual(['error playbook/unknown-host-pattern']);
  });
});

describe('A play that reads the settings of the cluster', () => {
  const play = (task: string): string => `- hosts: all\n  tasks:\n    - ${task}\n      when: hlb_node.name == 'a'`;

  it('is refused for a mistake that a host may get to', () => {
    const severities = (task: string) => load(play(task)).diagnostics.map((one) => one.severity);
    expect(severities('file: {path: /a, mode: 644}')).toEqual(['error']);
    expect(severities('file: {path: /a, path: /b}')).toEqual(['error']);
    expect(severities('zypper: {name: a}')).toEqual(['error']);
  });
});

describe('A parameter that fetch does not have', () => {
  it('is ignored with a warning, unless it is misspelt or a keyword', () => {
    const withKey = (key: string) => ofTasks(`- fetch: {src: /a, dest: a, ${key}: true}`);
    expect(withKey('mode')).toEqual(['warning args/unknown-parameter']);
    for (const key of ['flatt', 'become']) expect(withKey(key), key).toEqual(['error args/unknown-parameter']);
  });
});

describe('A missing file of vars_files', () => {
  const play = (file: string, task: string): string => `- hosts: web\n  vars_files: [${file}]\n  tasks:\n    - ${task}`;
  const missing = 'warning playbook/file-not-found';

  it('is a warning, and what it would have defined is undefined', () => {
    expect(found(play('local.yml', 'ping: {}'))).toEqual([missing]);
    expect(found(play('local.yml', 'debug: {msg: "{{ port }}"}'))).toEqual([
      missing,
      'error playbook/undefined-variable',
    ]);
  });

  it('may be written by an earlier play', () => {
    const writing = '- hosts: localhost\n  tasks: [{command: ./generate}]\n';
    expect(found(writing + play('local.yml', 'debug: {msg: "{{ port }}"}'))).toEqual([missing]);
  });

  it('is an error if it is misspelt, or if the play works on the cluster', () => {
    const error = ['error playbook/file-not-found'];
    expect(found(play('comon.yml', 'ping: {}'), { files: { 'common.yml': '{}' } })).toEqual(error);
    const { diagnostics } = load(play('local.yml', 'debug: {msg: "{{ hlb_node.name }}"}'));
    expect(diagnostics.map(({ severity, code }) => `${severity} ${code}`)).toEqual(error);
  });
});

describe.each([
  ['debug: {msg: "{{ port }}"}', 'playbook/undefined-variable'],
  ['copy: {src: absent.txt, dest: /a}', 'playbook/file-not-found'],
])('The failing task %j', (task, code) => {
  it('is a warning if the playbook catches its failure', () => {
    expect(ofTasks(`- ${task}\n  ignore_errors: true`)).toEqual([`warning ${code}`]);
    expect(ofTasks(`- block: [{${task}}]\n  rescue: [{ping: {}}]`)).toEqual([`warning ${code}`]);
    expect(ofTasks(`- ${task}\n  ignore_errors: false`)).toEqual([`error ${code}`]);
    expect(ofTasks(`- block: [{${task}}]\n  always: [{ping: {}}]`)).toEqual([`error ${code}`]);
  });
});

describe('A variable', () => {
  it('with a filter that hlb lacks is an error only if a host reads it', () => {
    const play = (task: string): string =>
      `- hosts: web\n  vars: {sum: "{{ 1 | acme.tools.total }}"}\n  tasks: [${task}]`;
    expect(found(play('{ping: {}}'))).toEqual(['warning expr/unknown-filter']);
    expect(found(play('{debug: {msg: "{{ sum }}"}}'))).toEqual(['error expr/unknown-filter']);
  });

  it('with such a filter is an error if that definition wins', () => {
    const play = '- hosts: web\n  vars: {text: "{{ 1 | acme.tools.total }}"}\n  tasks: [{debug: {msg: "{{ text }}"}}]';
    expect(found(play)).toEqual(['error expr/unknown-filter']);
  });

  it('that the playbook demands with its own message is a warning', () => {
    const tasks = '- fail: {msg: Pass -e disk=}\n  when: disk is undefined\n- command: wipe {{ disk }}';
    expect(ofTasks(tasks)).toEqual(['warning playbook/undefined-variable']);
  });
});

describe('Literal arguments', () => {
  it.each([
    "text | hash('crc32')",
    "text | b64encode('ebcdic')",
    "text | password_hash('bcrypt', 'short')",
    "text | ansible.utils.ipaddr('no-such-query')",
    "some | json_query('a[')",
    "{} | combine({}, list_merge='sideways')",
    "text is version(text, 'newer')",
    "some | map('hash', 'crc32') | list",
  ])('are tried before the run: %s', (expression) => {
    expect(ofTasks(`- debug: {msg: "{{ ${expression} }}"}`)).toEqual(['error expr/arguments']);
  });

  it.each([
    "text | password_hash(text, 'abcdefghijklmnopqrstuu', rounds=5)",
    "text | password_hash('bcrypt')",
    "some | json_query('length(@)')",
    "text is version('1.0a', '>=')",
  ])('pass if they are right, or depend on a computed one: %s', (expression) => {
    expect(ofTasks(`- debug: {msg: "{{ ${expression} }}"}`)).toEqual([]);
  });
});

describe('A file with a computed name', () => {
  it.each([
    'include_tasks: "{{ ansible_distribution }}/a.yml"',
    'include_vars: "{{ ansible_distribution }}/a.yml"',
    'template: {src: "{{ ansible_distribution }}/a.j2", dest: /a}',
  ])('is named if the check cannot find it: %s', (task) => {
    expect(ofTasks(`- ${task}`)).toEqual(['warning playbook/unchecked-file']);
    expect(ofTasks(`- ${task}\n  when: is_off`)).toEqual([]);
  });

  it('is read if the name leaves only some files, and so are its templates', () => {
    const own = { ...files, 'os-Suse.yml': '- template: {src: gap.j2, dest: /a}' };
    const warning = ['warning expr/unknown-filter'];
    expect(ofTasks('- include_tasks: "os-{{ ansible_os_family }}.yml"', { files: own })).toEqual(warning);
    expect(ofTasks('- template: {src: "{{ ansible_os_family }}.j2", dest: /a}', { files })).toEqual(warning);
  });
});

describe('A file that a run reads', () => {
  const own = {
    ...files,
    'templates/outer.j2': '{% include ansible_os_family ~ ".j2" %}',
    'templates/prefixed.j2': '{% include "os/" ~ ansible_os_family %}',
    'settings/a.yml': 'sum: "{{ 1 | acme.tools.total }}"',
  };

  it.each([
    'include_vars: {dir: "{{ ansible_os_family }}"}',
    'template: {src: outer.j2, dest: /a}',
    'template: {src: prefixed.j2, dest: /a}',
    'template: {src: settings, dest: /a}',
    `debug: {msg: "{{ lookup('template', ansible_os_family ~ '.j2') }}"}`,
    `debug: {msg: "{{ lookup('template', 'gap.j2', variable_start_string='[[') }}"}`,
  ])('is named if the check has not read it: %s', (task) => {
    expect(ofTasks(`- ${task}`, { files: own })).toEqual(['warning playbook/unchecked-file']);
  });

  it.each([
    'include_vars: {dir: settings}',
    'include_vars: {file: settings/a.yml, name: all}',
    `debug: {msg: "{{ lookup('template', 'gap.j2', template_vars={}) }}"}`,
  ])('is checked for what hlb lacks: %s', (task) => {
    expect(ofTasks(`- ${task}`, { files: own })).toEqual(['warning expr/unknown-filter']);
  });
});

describe('A fact that hlb does not gather', () => {
  it('is reported behind get too', () => {
    expect(ofTasks(`- debug: {msg: "{{ ansible_facts.get('lvm', {}) }}"}`)).toEqual([
      'warning playbook/ungathered-fact',
    ]);
  });
});

describe('A file that an earlier task may write', () => {
  it('is a warning, although another file has a similar name', () => {
    const play = '- hosts: localhost\n  tasks: [{command: ./sign}, {copy: {src: server.pem, dest: /a}}]';
    expect(found(play, { files: { 'server.pem.j2': '' } })).toEqual(['warning playbook/file-not-found']);
  });
});

describe('A parameter without an effect', () => {
  it.each(['find: {paths: /a, follow: false}', 'user: {name: a, append: true}'])('is accepted in %s', (task) => {
    expect(ofTasks(`- ${task}`)).toEqual([]);
  });
});
