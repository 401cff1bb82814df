import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type HlbRig, lines } from './hlb.ts';
import { selection } from './selection.ts';

/** Every kind of task that a resumed run treats in its own way. Works on each host below the folder `place`. */
export const resumable = lines(
  '- hosts: all',
  '  gather_facts: false',
  '  vars: {mine: "{{ place }}/{{ inventory_hostname }}"}',
  '  tasks:',
  '    - file: {path: "{{ mine }}", state: directory}',
  '    - copy: {dest: "{{ mine }}/conf", content: new}',
  '      register: conf',
  '      notify: restart',
  '    - shell: echo once >> {{ mine }}/log; echo seen',
  '      register: once',
  '    - shell: echo {{ item }} >> {{ mine }}/log',
  '      loop: [a, b]',
  '    - copy: {dest: "{{ mine }}/out", content: "{{ once.stdout }}"}',
  '      notify: reload',
  '    - meta: flush_handlers',
  '    - shell: echo changed >> {{ mine }}/log',
  '      when: conf is changed',
  '  handlers:',
  '    - name: restart',
  '      shell: echo restart >> {{ mine }}/handled',
  '    - name: reload',
  '      shell: echo reload >> {{ mine }}/handled',
);

/** The results of the playbook on a host. */
export interface Left {
  readonly files: readonly string[];
  /** A line for each run of a command. */
  readonly log: readonly string[];
  /** The handlers that ran, each once: after an interruption one may run twice. */
  readonly handled: readonly string[];
}

export function leftIn(place: string, hosts: readonly string[]): readonly Left[] {
  const read = (host: string, name: string): string => readFileSync(join(place, host, name), 'utf8');
  return hosts.map((host) => ({
    files: [read(host, 'conf'), read(host, 'out')],
    log: read(host, 'log').trim().split('\n').sort(),
    handled: [...new Set(read(host, 'handled').trim().split('\n'))].sort(),
  }));
}

/** Continues an interrupted run, and expects the same result as without the interruption. */
export async function expectResumed(
  rig: HlbRig,
  args: readonly string[],
  left: () => readonly Left[],
  whole: readonly Left[],
  interruption: string,
): Promise<void> {
  let resumed = await rig.hlb([...args, '--resume']);
  const isUncertain = resumed.stderr.includes('cli/resume-uncertain');
  if (isUncertain) resumed = await rig.hlb([...args, '--resume-anyway']);
  if (resumed.stderr.includes('cli/nothing-to-resume')) resumed = { ...resumed, code: 0 };
  const at = `${interruption}: ${resumed.stdout}${resumed.stderr}`;
  expect(resumed.code, at).toBe(0);
  // Only a command that hlb had asked about may have run twice.
  const once = left().map((one) => ({ ...one, log: isUncertain ? [...new Set(one.log)] : one.log }));
  expect(once, at).toEqual(whole);
}

/** Chooses all interruptions for `npm run test:all`, otherwise a tenth of them by a seed. */
export function chosenOf(count: number): readonly number[] {
  const all = Array.from({ length: count }, (_, index) => index + 1);
  const seed = Number(process.env['HLB_SEED'] ?? 4);
  const chosen = selection.tier === 'all' ? all : all.filter((one) => one % 10 === seed % 10);
  expect(chosen, 'the interruptions').not.toEqual([]);
  return chosen;
}
