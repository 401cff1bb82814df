import { afterEach, describe, expect, it } from 'vitest';
import { err, ok } from '../../../src/core/result.ts';
import { createPlays, tasks } from '../../rig/plays.ts';
import type { PlayOptions } from '../../rig/run-play.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

/** A play whose last task prints what became of a value on the way. */
async function shown(way: string, message: string): Promise<unknown> {
  const yaml = `- hosts: all
  gather_facts: false
  vars: {version: 2.0, ports: {6443: api}, id: 12345678901234567890}
  tasks:
${way.replace(/^/gm, '    ')}
    - name: show
      debug: {msg: "${message}"}
`;
  const ran = await play(yaml, { files: { 'vv.yml': 'cv: 2.0\nflag: yes\nbits: 02770\n' } });
  expect(ran.outcome.exitCode).toBe(0);
  return ran.results('show')[0]?.result['msg'];
}

describe('a value is the same', () => {
  it.each([
    ['set_fact', '- set_fact: {kept: "{{ version }}"}', 'v{{ kept }}', 'v2.0'],
    ['set_fact, with keys that are numbers', '- set_fact: {kept: "{{ ports }}"}', '{{ kept[6443] }}', 'api'],
    ['set_fact, beyond 2^53', '- set_fact: {kept: "{{ id }}"}', '{{ kept + 1 }} is it', '12345678901234567891 is it'],
    [
      'include_vars',
      '- include_vars: {file: vv.yml, name: ns}\n- include_vars: vv.yml',
      'v{{ cv }} {{ ns.cv }}',
      'v2.0 2.0',
    ],
    [
      'include_vars, by YAML 1.1',
      '- include_vars: {file: vv.yml, name: ns}',
      '{{ ns.bits }} {{ ns.flag }}',
      '1528 True',
    ],
    ['add_host', '- add_host: {name: new, kept: "{{ version }}"}', 'v{{ hostvars.new.kept }}', 'v2.0'],
    ['register', '- debug: {msg: "{{ version }}"}\n  register: r', 'v{{ r.msg }}', 'v2.0'],
    ['a loop', '- debug: {msg: x}\n  loop: [2.0]\n  register: r', 'v{{ r.results[0].item }}', 'v2.0'],
    [
      'an argument that is text',
      '- command: {argv: [echo, "{{ version }}"]}\n  register: r',
      '{{ r.stdout }}|',
      '2.0|',
    ],
  ])('after %s', async (_name, way, message, expected) => {
    expect(await shown(way, message)).toBe(expected);
  });
});

it('A mode without quotes has the same bits in a variable as in the task', async () => {
  const yaml = `- hosts: all
  gather_facts: false
  vars: {bits: 0640}
  tasks:
    - name: write
      copy: {dest: "{{ root }}/f", content: x, mode: "{{ bits }}"}
    - name: wrong
      file: {path: "{{ root }}/f", mode: "{{ 644 }}"}
`;
  const run = await play(yaml);
  expect(run.story).toEqual(['write: h1 changed', 'wrong: h1 failed']);
  expect(JSON.stringify(run.results('wrong')[0])).toContain('0644');
  expect(run.results('write')[0]?.result).toMatchObject({ mode: '0640' });
});

it('A value that include_vars decrypts, or that is marked as unsafe, is not evaluated', async () => {
  const yaml = tasks(
    '- include_vars: v.yml\n- name: show\n  debug: {msg: ["{{ secret }}", "{{ raw }}", "{{ deep[0] }}"]}\n- name: bad\n  include_vars: "{{ \'bad\' }}.yml"',
  );
  const vault = (text: string): string => `!vault |\n    $ANSIBLE_VAULT;1.1;AES256\n    ${text}\n`;
  const files = {
    'v.yml': `secret: ${vault('31')}raw: !unsafe 'a "{{ 1 + 1 }}" {% endraw %}'\ndeep:\n  - ${vault('31')}`,
    'bad.yml': `secret: ${vault('32')}`,
  };
  const decrypt: PlayOptions['decrypt'] = (text) =>
    text.trimEnd().endsWith('31') ? ok('the {{ 1 + 1 }}\nsecret') : err('None of the passwords opens it');
  const run = await play(yaml, { files, decrypt });
  const secret = 'the {{ 1 + 1 }}\nsecret';
  expect(run.results('show')[0]?.result['msg']).toEqual([secret, 'a "{{ 1 + 1 }}" {% endraw %}', secret]);
  expect(run.results('bad')[0]?.failure?.message).toContain('None of the passwords opens it');
});

it('A folder with the name of a template is not taken for it', async () => {
  const files = { 'templates/motd/x': '', motd: 'Hello {{ inventory_hostname }}' };
  const run = await play(tasks(`- name: show\n  debug: {msg: "{{ lookup('template', 'motd') }}"}`), { files });
  expect(run.results('show')[0]?.result['msg']).toBe('Hello h1');
});

describe('tasks that travel together', () => {
  it('are split where a keyword of the second reads what the first registers', async () => {
    const yaml = tasks(
      '- name: first\n  copy: {dest: "{{ root }}/a", content: x}\n  register: c\n- name: second\n  copy: {dest: "{{ root }}/b", content: x}\n  delegate_facts: "{{ c.changed }}"',
    );
    expect((await play(yaml)).story).toEqual(['first: h1 changed', 'second: h1 changed']);
  });
});
