import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { ansibleCore, noAnsibleCoreReason } from '../rig/ansible-core.ts';
import { lines, setupHlb } from '../rig/hlb.ts';
import { createUser, isRoot } from '../rig/users.ts';

/** The setting `ansible_modules`, with Debian's ansible-core and the modules below. */

const missing = await noAnsibleCoreReason();
beforeEach(({ skip }) => skip(missing !== undefined, missing));

const note = `#!/usr/bin/python
DOCUMENTATION = """
module: note
short_description: Writes a note
description: Writes a note
author: Nobody
options:
  path: {description: Where, type: path, required: true, aliases: [dest]}
  tone: {description: How, type: str, choices: [kind, stern]}
  token: {description: A secret, type: str}
"""
import os
from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.wording import wording
m = AnsibleModule(dict(path=dict(type='path', required=True, aliases=['dest']), tone=dict(choices=['kind', 'stern']),
                       token=dict(no_log=True), undocumented=dict(type='bool')), supports_check_mode=True)
old = open(m.params['path']).read() if os.path.exists(m.params['path']) else ''
new = wording(m.params['tone'])
if old != new and not m.check_mode:
    open(m.params['path'], 'w').write(new)
m.warn('Notes are old-fashioned')
m.exit_json(changed=old != new, diff=dict(before=old, after=new), hidden=m.no_log)
`;

/** Returns its arguments, and fails or sets facts as they say. */
const echo = `import os, sys
from ansible.module_utils.basic import AnsibleModule
m = AnsibleModule(dict(value=dict(type='raw'), facts=dict(type='dict'), fail=dict(), crash=dict()))
if m.params['crash']:
    sys.exit(m.params['crash'])
if m.params['fail']:
    m.fail_json(msg=m.params['fail'])
m.exit_json(value=m.params['value'], ansible_facts=m.params['facts'] or {}, uid=os.geteuid(), python=sys.executable, code=sys.path[0])
`;

const collection = 'collections/ansible_collections/acme/tools';
const tree = {
  inventory: 'h1 ansible_connection=local ansible_python_interpreter=/usr/bin/python3\n',
  'hlb.yml': 'ansible_modules: true\ninventory: inventory\n',
  'library/note.py': note,
  'library/echo.py': echo,
  'module_utils/wording.py': "def wording(tone):\n    return 'be %s\\n' % tone\n",
  [`${collection}/plugins/modules/greet.py`]: lines(
    'from ansible.module_utils.basic import AnsibleModule',
    'from ..module_utils.former import WORD',
    "m = AnsibleModule({'whom': {}})",
    "m.exit_json(said=WORD + ' ' + m.params['whom'])",
  ),
  [`${collection}/plugins/module_utils/words.py`]: "WORD = 'hello'\n",
  [`${collection}/meta/runtime.yml`]: lines(
    'action_groups: {polite: [greet]}',
    'plugin_routing:',
    '  modules:',
    '    welcome: {redirect: acme.tools.greet}',
    '    say: {redirect: ansible.builtin.debug}',
    '    shout: {tombstone: {warning_text: Use greet}}',
    '  module_utils:',
    '    former: {redirect: acme.tools.words}',
  ),
};

const play = (...tasks: readonly string[]): string =>
  lines('- hosts: all', '  gather_facts: false', '  tasks:', ...tasks.map((task) => `    - ${task}`));

const holds = (...conditions: readonly string[]): string => `assert: {that: ${JSON.stringify(conditions)}}`;

async function project(site: string, files: Readonly<Record<string, string>> = {}) {
  const { bin, env } = await ansibleCore();
  const rig = await setupHlb({ ...tree, 'site.yml': site, ...files });
  const run = async (...args: readonly string[]) => {
    const PATH = `${dirname(bin('ansible-doc'))}:/usr/bin:/bin`;
    const { code, stdout, stderr } = await rig.hlb([...args, 'site.yml'], {
      PATH,
      PYTHONPATH: env['PYTHONPATH'] ?? '',
    });
    return { code, said: stdout + stderr };
  };
  const succeeds = async (...args: readonly string[]): Promise<string> => {
    const { code, said } = await run(...args);
    expect(code, said).toBe(0);
    return said;
  };
  return { ...rig, run, succeeds };
}

describe('hlb check with modules of Ansible', () => {
  it('names the setting if it is off', async () => {
    const { run } = await project(play('note: {path: x}', 'community.general.mail: {}'), { 'hlb.yml': '' });
    const { code, said } = await run('check');
    expect(code).toBe(5);
    expect(said.match(/ansible_modules: true/g)).toHaveLength(2);
  });

  it('lists them, and prefers its own modules', async () => {
    const site = play('alternatives: {name: editor, path: /bin/ed}', 'note: {dest: x, undocumented: yes}', 'ping:');
    const { succeeds } = await project(site, { 'library/ping.py': echo, 'hlb.yml': '' });
    const said = await succeeds('check', '--ansible-modules');
    expect(said.match(/^ {2}\S+(?= {2}\S+\.py$)/gm)).toEqual([
      '  ansible.legacy.note',
      '  community.general.alternatives',
    ]);
  });

  it('checks their parameters, and says why others cannot run', async () => {
    const { run } = await project(
      play(
        'note: {tone: rude}',
        'community.general.alternatives: {name: editor, pth: /bin/ed, priority: high}',
        'ansible.posix.patch: {src: a, dest: b}',
        'acme.tools.shout:',
        'docker_container: {name: x}',
        'mine:',
      ),
      { 'action_plugins/mine.py': '' },
    );
    const { code, said } = await run('check');
    expect(code).toBe(5);
    for (const message of [
      '"note" needs "path"',
      '"tone" of "note": expected one of "kind", "stern"',
      '"community.general.alternatives" has no parameter "pth"',
      '"priority" of "community.general.alternatives": expected an integer',
      'The module "ansible.posix.patch" needs an action plugin',
      'The module "mine" needs an action plugin',
      'The module "acme.tools.shout" was removed from its collection',
      'ansible-galaxy collection install community.docker',
    ])
      expect(said).toContain(message);
  });

  it('says so if Ansible is not installed', async () => {
    const { hlb } = await project(play('note: {path: x}'));
    const { stdout } = await hlb(['check', 'site.yml'], { PATH: '/nowhere' });
    expect(stdout).toContain('The module "note" needs ansible-core, but there is no "ansible-doc" on the PATH');
  });
});

describe('a module of Ansible', () => {
  it('shows its diff and warnings in check mode, makes its change once, and keeps its secrets', async () => {
    const { succeeds, dir, read } = await project(
      play(
        'note: {path: first, tone: stern}',
        '{note: {path: second, tone: kind, token: "{{ \'sesame\' * 2 }}"}, register: open}',
        '{note: {path: second, tone: kind}, no_log: true, register: closed, changed_when: false}',
        holds('closed.hidden and not open.hidden'),
        'debug: {msg: "token {{ \'sesame\' * 2 }}"}',
      ),
    );
    const predicted = await succeeds('play', '--check', '--diff');
    for (const text of ['+be stern', '+be kind', 'Notes are old-fashioned']) expect(predicted).toContain(text);
    expect(existsSync(join(dir, 'first'))).toBe(false);
    const first = await succeeds('play', '-vvv');
    expect(first).toContain('changed=2');
    expect(first).not.toContain('sesamesesame');
    expect(await read('second')).toBe('be kind\n');
    expect(await succeeds('play')).toContain('changed=0');
  });

  it('is found in roles and collections, by short names and redirects, and takes the defaults of its group', async () => {
    const { succeeds } = await project(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  collections: [acme.tools]',
        '  module_defaults: {group/acme.tools.polite: {whom: all}}',
        '  roles: [provider]',
        '  tasks:',
        '    - {greet: whom=you, register: short}',
        '    - {acme.tools.welcome: {}, register: redirected}',
        '    - acme.tools.say: {msg: native}',
        '    - {of_role: {value: [yes, 0644, 2.0]}, register: role}',
        `    - ${holds("short.said == 'hello you'", "redirected.said == 'hello all'", `role.value | to_json == '[true, 420, 2.0]'`)}`,
      ),
      { 'roles/provider/library/of_role.py': echo, 'roles/provider/tasks/main.yml': '- of_role:\n' },
    );
    await succeeds('play');
  });

  it('keeps the secrets of nested parameters, and shows the others', async () => {
    const login = lines(
      'from ansible.module_utils.basic import AnsibleModule',
      "m = AnsibleModule(dict(users=dict(type='list', elements='dict', options=dict(",
      "    name=dict(),  # the user's (no_log=True would hide it)",
      "    pin=dict(no_log=True, aliases=('code',)))),",
      "  extra=dict(type='dict', options=dict(a=dict()), no_log=True)))",
      'm.exit_json()',
    );
    const { succeeds } = await project(
      play(
        'login: {users: [{name: alice, code: "{{ \'open\' * 2 }}"}], extra: {a: "{{ \'shut\' * 2 }}"}}',
        "debug: {msg: \"saw alice {{ 'open' * 2 }} {{ 'shut' * 2 }}\"}",
      ),
      { 'library/login.py': login },
    );
    const said = await succeeds('play');
    expect(said).toContain('saw alice');
    expect(said).not.toMatch(/openopen|shutshut/);
  });

  it('of kubernetes.core runs without the action plugin that all of them have', async () => {
    const plugins = 'collections/ansible_collections/kubernetes/core/plugins';
    const { succeeds } = await project(
      play('{kubernetes.core.k8s_scale: {value: 3}, register: scaled}', holds('scaled.value == 3')),
      { [`${plugins}/modules/k8s_scale.py`]: echo, [`${plugins}/action/k8s_scale.py`]: '' },
    );
    await succeeds('play');
  });

  it('has a complete result with check_mode: true', async () => {
    const { succeeds } = await project(
      play(
        '{note: {path: out}, check_mode: true, register: tried}',
        holds("'diff' in tried | to_json", 'tried.rc is undefined'),
      ),
    );
    await succeeds('play');
  });

  it('may have a computed name', async () => {
    const { succeeds, read, dir } = await project(
      play(
        '{action: "{{ item }} path=out tone=kind token={{ \'sesame\' * 2 }}", loop: [note]}',
        "{action: {module: \"{{ 'ec' ~ 'ho' }}\", facts: {rack: 7}}, register: echoed}",
        '{action: "{{ \'acme.tools.shout\' }}", register: removed, ignore_errors: true}',
        holds("'Use greet' in removed.msg"),
        holds("ansible_check_mode or (ansible_facts.rack == 7 and echoed.python == '/usr/bin/python3')"),
        'debug: {msg: "token {{ \'sesame\' * 2 }}"}',
      ),
    );
    expect(await succeeds('play', '--check', '--diff')).toContain('+be kind');
    expect(existsSync(join(dir, 'out'))).toBe(false);
    expect(await succeeds('play')).not.toContain('sesamesesame');
    expect(await read('out')).toBe('be kind\n');
  });

  it('may be a script, which does not run in check mode', async () => {
    const { succeeds, dir } = await project(
      play(
        '{old: {text: "a b"}, register: old}',
        '{wants: {list: [1]}, register: wants}',
        '{inside: {text: c}, register: inside}',
        holds("old.text == 'a b' and old is changed", 'wants.list == [1]', "inside.text == 'c'"),
      ),
      {
        'library/old': '#!/bin/sh\n. "$1"\n: >ran\necho noise\necho "{\\"changed\\": true, \\"text\\": \\"$text\\"}"\n',
        'library/wants.sh': '#!/usr/bin/env sh\n# WANT_JSON\ncat "$1"\n',
        'library/inside.py': '#!/usr/bin/python\nprint(r"""<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>""")\n',
      },
    );
    await succeeds('play', '--check');
    expect(existsSync(join(dir, 'ran'))).toBe(false);
    await succeeds('play');
  });

  it('sets facts, but none that decides how the host is reached', async () => {
    const { succeeds } = await project(
      play(
        'echo: {facts: {rack: "{{ \'{{ 7 }}\' }}", ansible_user: evil, ansible_python_interpreter: /bin/false}}',
        'command: test {{ rack | length }} = 7',
        holds('ansible_facts.rack == rack', 'ansible_user is undefined'),
      ),
    );
    await succeeds('play');
  });

  it('fails its task with its own message, and stops the commands after it', async () => {
    const { run, dir } = await project(
      play(
        '{echo: {crash: broken}, register: crashed, ignore_errors: true}',
        holds("crashed.msg == 'The module gave no result: broken'", 'crashed.rc == 1'),
        'command: "true"',
        'note: {path: /nowhere/note}',
        'command: touch later',
      ),
    );
    const { code, said } = await run('play');
    expect(code, said).toBe(2);
    expect(said).toContain('The module gave no result: FileNotFoundError');
    expect(existsSync(join(dir, 'later'))).toBe(false);
  });

  it('runs in the background, and with the Python of its delegate', async () => {
    const { succeeds } = await project(
      play(
        '{echo: {value: 1}, async: 30, poll: 1, register: awaited}',
        '{echo: {fail: late}, async: 30, poll: 0, register: job}',
        '{async_status: {jid: "{{ job.ansible_job_id }}"}, register: done, until: done is finished, retries: 100, delay: 0.2, ignore_errors: true}',
        '{echo: {}, delegate_to: h2, register: there}',
        holds('awaited.value == 1', "done is failed and done.msg == 'late'", "there.python == '/bin/python3'"),
      ).replace('hosts: all', 'hosts: h1'),
      { inventory: `${tree.inventory}h2 ansible_connection=local ansible_python_interpreter=/bin/python3\n` },
    );
    await succeeds('play');
  });

  it('is refused before the first change of the first play if a host has no Python', async () => {
    const site = play('file: {path: early, state: touch}') + play('{echo: {}, when: "inventory_hostname != \'h3\'"}');
    const { run, dir } = await project(site, {
      inventory: `${tree.inventory}h[2:3] ansible_connection=local ansible_python_interpreter=/no/python\n`,
    });
    const { code, said } = await run('play');
    expect(code).toBe(2);
    expect(said.match(/h\d(?=: "ansible.legacy.echo" needs Python 3.8 or later)/g)).toEqual(['h2']);
    expect(existsSync(join(dir, 'early'))).toBe(false);
  });

  it('needs no Python on a host whose facts rule it out', async () => {
    const site = play('setup: {gather_subset: min}', `{echo: {}, when: "ansible_facts.os_family == 'Plan9'"}`);
    const { succeeds } = await project(site, {
      inventory: 'h ansible_connection=local ansible_python_interpreter=/no/python\n',
    });
    await succeeds('play');
  });

  it('is kept once for an unprivileged user, and never runs from a changed file or an open folder', async ({
    skip,
  }) => {
    skip(!isRoot, 'creating a user needs root');
    await using user = createUser();
    const uid = execFileSync('id', ['-u', user.name], { encoding: 'utf8' }).trim();
    const folder = `/var/tmp/.hlb-modules-${uid}`;
    const remove = (): void => rmSync(folder, { recursive: true, force: true });
    remove();
    onTestFinished(remove);
    const task = `{echo: {}, become: true, become_user: ${user.name}, register: ran}`;
    const { succeeds } = await project(play(task, holds(`ran.uid == ${uid}`), 'debug: {var: ran.code}'));
    expect(await succeeds('play')).toContain(folder);
    const path = join(folder, readdirSync(folder).join());
    const [code, { ino }] = [readFileSync(path), statSync(path)];
    expect(statSync(folder).mode & 0o777).toBe(0o700);
    await succeeds('play');
    expect(statSync(path).ino).toBe(ino);
    writeFileSync(path, 'print("{}")');
    await succeeds('play');
    expect(readFileSync(path).equals(code)).toBe(true);
    execFileSync('chmod', ['777', folder]);
    const said = await succeeds('play');
    expect(said).toContain('is not private');
    expect(said).not.toContain(folder);
  });
});
