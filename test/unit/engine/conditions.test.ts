import { afterEach, describe, expect, it } from 'vitest';
import { createPlays, tasks } from '../../rig/plays.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

describe('a condition that is not a boolean', () => {
  const values =
    '- set_fact: {flag: "{{ \'fal\' ~ \'se\' }}", count: "{{ 1 + 1 }}", names: "{{ hostvars[inventory_hostname].group_names }}"}\n';

  it.each([
    ['flag', 'a text', 'flag | bool'],
    ['count', 'a number', 'count != 0'],
    ['names', 'a list', 'names | length > 0'],
  ])('fails a task with when: %s', async (condition, found, advice) => {
    const { results, outcome } = await play(tasks(`${values}- name: x\n  command: "true"\n  when: ${condition}`));
    expect(results('x')[0]?.failure?.message).toContain(found);
    expect(results('x')[0]?.failure?.help).toContain(advice);
    expect(outcome.exitCode).toBe(2);
  });

  it.each(['failed_when: flag', 'changed_when: flag', 'until: flag\n  retries: 1\n  delay: 0'])(
    'fails a task with %s',
    async (keyword) => {
      const { story } = await play(tasks(`${values}- name: x\n  command: "true"\n  ${keyword}`));
      expect(story.at(-1)).toBe('x: h1 failed');
    },
  );

  it('fails an include, an assertion and a meta task', async () => {
    for (const one of ['include_tasks: more.yml\n  when: flag', 'assert: {that: flag}']) {
      const { outcome } = await play(tasks(`${values}- name: x\n  ${one}`), {
        files: { 'more.yml': '- command: "true"\n' },
      });
      expect(outcome.exitCode).toBe(2);
    }
    const { story } = await play(tasks(`${values}- meta: end_play\n  when: flag\n- name: after\n  command: "true"`));
    expect(story).toContain('meta: h1 failed');
  });
});

describe('variables with the name of a template function', () => {
  it('win over the function, however they were set', async () => {
    const yaml = tasks(
      '- command: echo 5\n  register: now\n- set_fact: {namespace: kube-system}\n- name: x\n  debug: {msg: "{{ now.stdout }} {{ namespace }} {{ range }} {{ lookup }}"}',
      '  vars: {range: 1-2, lookup: up}\n',
    );
    expect((await play(yaml)).results('x')[0]?.result['msg']).toBe('5 kube-system 1-2 up');
  });

  it('do not affect functions with other names', async () => {
    const yaml = tasks('- name: x\n  debug: {msg: "{{ range(2) | list }} {{ now().year > 2000 }}"}');
    expect((await play(yaml)).results('x')[0]?.result['msg']).toBe('[0, 1] True');
  });
});

describe('clear_host_errors in an always section', () => {
  const failing = '- block:\n    - fail:\n  rescue:\n    - fail:\n  always:\n';

  it('lets the host continue, however deeply the section is nested', async () => {
    const { story, outcome } = await play(
      tasks(`${failing}    - meta: clear_host_errors\n- name: on\n  command: "true"`),
    );
    expect(story.at(-1)).toBe('on: h1 changed');
    expect(outcome.exitCode).toBe(0);
    const nested = `- block:\n    - fail:\n  always:\n    - block:\n        - fail:\n      always:\n        - meta: clear_host_errors\n- name: on\n  command: "true"`;
    expect((await play(tasks(nested))).story.at(-1)).toBe('on: h1 changed');
  });

  it('does not clear later failures', async () => {
    const { outcome } = await play(tasks(`${failing}    - meta: clear_host_errors\n    - fail:\n- command: "true"`));
    expect(outcome.exitCode).toBe(2);
  });
});

describe('a run that matches no host', () => {
  const nobody = '- hosts: all:!all\n  tasks: [{ping: }]\n';

  it('is bad input, unless that is allowed', async () => {
    const { outcome, events } = await play(nobody, { files: {} });
    expect(outcome.exitCode).toBe(5);
    expect(events.flatMap((event) => (event.type === 'warning' ? [event.message] : [])).at(-1)).toContain(
      '--allow-no-hosts',
    );
    expect((await play(nobody, { allowNoHosts: true })).outcome.exitCode).toBe(0);
  });

  it('is none where another play has a host', async () => {
    expect((await play(`${nobody}${tasks('- ping:')}`)).outcome.exitCode).toBe(0);
  });
});

describe('--force-handlers', () => {
  const failing = '- name: a\n  command: "true"\n  notify: h\n- fail:';
  const handlers = '  handlers: [{name: h, command: "true"}]\n';

  it('runs the handlers of hosts that failed, unless the play says otherwise', async () => {
    expect((await play(tasks(failing, handlers), { forceHandlers: true })).story).toContain('h: h1 changed');
    expect((await play(tasks(failing, handlers))).story).not.toContain('h: h1 changed');
    const own = `  force_handlers: false\n${handlers}`;
    expect((await play(tasks(failing, own), { forceHandlers: true })).story).not.toContain('h: h1 changed');
  });
});
