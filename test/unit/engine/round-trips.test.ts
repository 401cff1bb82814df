import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { createPlays, tasks } from '../../rig/plays.ts';
import { runPlay } from '../../rig/run-play.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

/** Ten directories, ten files in them and ten lines of one file. */
const thirty = tasks(
  Array.from({ length: 10 }, (_, index) => [
    `- file: {path: "{{ root }}/d${index}", state: directory, mode: "0755"}`,
    `- copy: {content: "{{ inventory_hostname }} ${index}\\n", dest: "{{ root }}/d${index}/f", mode: "0644"}`,
    `- lineinfile: {path: "{{ root }}/lines", line: "line ${index}", create: true, mode: "0644"}`,
  ])
    .flat()
    .join('\n'),
);

describe('round trips', () => {
  it('are two for thirty file tasks that all change something, and one when nothing is to do', async () => {
    const cold = await play(thirty, { hosts: 2 });
    expect(cold.outcome.hosts['h1']).toMatchObject({ changed: 30, roundTrips: 2 });
    expect(cold.outcome.hosts['h2']).toMatchObject({ changed: 30, roundTrips: 2 });
    const warm = await runPlay(cold.dir);
    expect(warm.outcome.hosts['h1']).toMatchObject({ ok: 30, changed: 0, roundTrips: 1 });
  });

  it('are as many as the tasks need one by one without fusing', async () => {
    const cold = await play(thirty, { fuse: false });
    expect(cold.outcome.hosts['h1']).toMatchObject({ changed: 30, roundTrips: 60 });
  });

  it('are one for commands that nobody reads and files after them that are right', async () => {
    const yaml = tasks(
      '- command: "true"\n  changed_when: false\n- shell: "true"\n  changed_when: false\n- command: "true"',
    );
    expect((await play(yaml)).outcome.hosts['h1']?.roundTrips).toBe(1);
  });

  it('are one for tasks that each say the same of check mode and of the user', async () => {
    const task = '- command: "true"\n  changed_when: false\n  check_mode: false\n  become: false\n';
    expect((await play(tasks(task.repeat(3)))).outcome.hosts['h1']?.roundTrips).toBe(1);
    const other = `${task}  environment: {A: b}\n`;
    expect((await play(tasks(`${task}${other}`))).outcome.hosts['h1']?.roundTrips).toBe(2);
  });

  it('are one for a loop whose list comes from a command, which runs before the loop', async () => {
    const names = `  vars: {names: "{{ lookup('pipe', 'echo a b c').split() }}"}\n`;
    const yaml = tasks('- command: "true"\n  loop: "{{ names }}"\n  changed_when: false', names);
    expect((await play(yaml)).outcome.hosts['h1']).toMatchObject({ ok: 1, roundTrips: 1 });
  });

  it('are two for a loop of edits that all fail', async () => {
    const edit = 'lineinfile: {path: "{{ root }}/{{ item }}", line: x, create: true, validate: "test -d %s"}';
    const { story, outcome } = await play(tasks(`- name: edit\n  ${edit}\n  loop: [1, 2, 3]`));
    expect(story).toEqual(['edit: h1 failed']);
    expect(outcome.hosts['h1']?.roundTrips).toBe(2);
  });

  it('are two where a task reads the time, which is that after the tasks before it', async () => {
    const yaml = tasks(
      "- shell: sleep 2\n- shell: test $(( $(date +%s) - {{ '%s' | strftime }} )) -lt 2\n  changed_when: false",
    );
    expect((await play(yaml)).outcome.hosts['h1']).toMatchObject({ ok: 2, roundTrips: 2 });
  });
});

describe('neighboring tasks that reach one file by two paths', () => {
  const write = (path: string): string => `- copy: {dest: "{{ root }}/${path}", content: new}`;
  const keep = (path: string): string =>
    `- copy: {dest: "{{ root }}/${path}", content: lost, force: false, follow: true}`;
  const run = async (setup: string, ...steps: readonly string[]) => {
    const prepare = `- shell: 'cd {{ root }} && mkdir real && ${setup}'\n- meta: flush_handlers`;
    return play(tasks([prepare, ...steps].join('\n')));
  };

  it.each([
    ['a symlink to its directory', 'ln -s real other', write('real/f'), keep('other/f')],
    ['a symlink to its directory, which is used first', 'ln -s real other', write('other/f'), keep('real/f')],
    ['a dangling symlink', 'ln -s real/f other', write('real/f'), keep('other')],
    ['".."', 'mkdir other', write('real/f'), keep('other/../real/f')],
  ])('do not overwrite what the first has written: %s', async (_, setup, first, second) => {
    const { dir } = await run(setup, first, second);
    expect(readFileSync(join(dir, 'hosts/h1/real/f'), 'utf8')).toBe('new');
  });

  it('see the file that the first has written in a pattern that leads through a symlink', async () => {
    const remove = '- shell: {cmd: "rm {{ root }}/other/f", removes: "{{ root }}/other/f"}';
    const { dir } = await run('ln -s real other', write('real/f'), remove);
    expect(readdirSync(join(dir, 'hosts/h1/real'))).toEqual([]);
  });

  it('see the hard link that the first has created', async () => {
    const link = '- file: {path: "{{ root }}/b", src: "{{ root }}/a", state: hard}';
    const stat = '- {stat: {path: "{{ root }}/a"}, register: a}';
    const { dir } = await run('touch a', link, stat, '- copy: {dest: "{{ root }}/n", content: "n{{ a.stat.nlink }}"}');
    expect(readFileSync(join(dir, 'hosts/h1/n'), 'utf8')).toBe('n2');
  });

  it('see the mode that the first has given to a hard link', async () => {
    const mode = (path: string, bits: string): string => `- file: {path: "{{ root }}/${path}", mode: "${bits}"}`;
    const { dir } = await run('touch a && chmod 600 a && ln a b', mode('a', '0666'), mode('b', '0600'));
    expect(statSync(join(dir, 'hosts/h1/b')).mode & 0o777).toBe(0o600);
  });
});
