import { afterEach, describe, expect, it } from 'vitest';
import { createPlays, tasks } from '../../rig/plays.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

describe('a command that failed', () => {
  it('is reported with the meaning of its code, from the program or from the system', async () => {
    const yaml = tasks(
      '- name: missing\n  command: /no/such\n  ignore_errors: true\n- name: said\n  command: sh -c "exit 2"\n  ignore_errors: true',
    );
    const { results } = await play(yaml);
    const [missing, said] = ['missing', 'said'].map((name) => results(name)[0]?.failure);
    expect(missing).toMatchObject({ exitCode: 2, exitMeaning: 'no such program' });
    expect(said).toMatchObject({ exitCode: 2, exitMeaning: 'misuse or wrong arguments' });
  });

  it('is reported with the reason if the host could not start it', async () => {
    const { results } = await play(
      tasks('- name: full\n  shell: \'echo "hlb: nothing was run: no room" >&2; exit 125\''),
    );
    expect(results('full')[0]?.failure?.message).toMatch(/^Nothing was run: no room \(run /);
  });

  it('in a directory that is missing is not known ahead, whatever is there already', async () => {
    const yaml = tasks('- name: ls\n  command: {cmd: ls, chdir: "{{ root }}/none", creates: "{{ root }}"}');
    const { story, results } = await play(yaml, { check: true });
    expect(story).toEqual(['ls: h1 unknown']);
    expect(results('ls')[0]?.note).toMatch(/^the directory ".*\/none" is not there$/);
  });
});

describe('a rescue', () => {
  it('can print the task that failed, though its arguments read a loop variable that is gone', async () => {
    const yaml = tasks(
      '- block:\n    - name: broken\n      debug: {msg: "{{ item }}"}\n      failed_when: true\n      loop: [1]\n  rescue:\n    - name: log\n      debug: {msg: "{{ ansible_failed_task }}"}',
    );
    const { story, results } = await play(yaml);
    expect(story).toEqual(['broken: h1 failed', 'log: h1 ok']);
    expect(results('log')[0]?.result).toMatchObject({ msg: { name: 'broken', action: 'debug' } });
  });
});

describe('what ends a run and is not a fault of a host', () => {
  it.each(['order: "{{ word }}"', 'strategy: "{{ word }}"', 'serial: "{{ word }}"'])(
    'is an error: %s',
    async (line) => {
      const { events, outcome } = await play(
        `- hosts: all\n  vars: {word: backwards}\n  ${line}\n  tasks: [{ping: {}}]\n`,
      );
      expect(events.filter((event) => event.type === 'warning')).toMatchObject([{ severity: 'error' }]);
      expect(outcome.exitCode).toBe(2);
    },
  );
});
