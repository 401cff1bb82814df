import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { manyHosts } from './many-tasks.ts';
import { measured, type Usage } from './measure.ts';
import { numbers } from './play.ts';

/** A file of 500 variables. */
export const manyVariables = numbers(500)
  .map((index) => `name${index}: {id: ${index}, tags: [a, b]}\n`)
  .join('');

/** A task that reads only its own host: the baseline of the others. */
export const ownHostTask = { set_fact: { address: '{{ ansible_host }}' } };

/** Tasks that involve the whole inventory or a large file on every host, by what they do. None of them connects to a host. */
export const fleetTasks: Readonly<Record<string, object>> = {
  'a loop over `hostvars` of all hosts': {
    set_fact: {
      lines: '{% for host in groups.all %}{{ hostvars[host].ip | default(hostvars[host].ansible_host) }} {% endfor %}',
    },
  },
  'a variable with the addresses of `ansible_play_hosts`': {
    set_fact: { peers: '{{ addresses | unique | join(",") }}' },
    vars: { addresses: '{{ ansible_play_hosts | map("extract", hostvars, "ansible_host") }}' },
  },
  '`include_vars` of 500 variables': { include_vars: 'variables.yml' },
  'the same file with `lookup` and `from_yaml`': {
    set_fact: { one: '{{ read.name1 }}' },
    vars: { read: '{{ lookup("file", "variables.yml") | from_yaml }}' },
  },
  '`group_by`': { group_by: { key: 'in_{{ zone }}' } },
  '`add_host` of as many hosts again': {
    add_host: { name: 'new-{{ item }}', groups: 'new' },
    loop: '{{ groups.all }}',
  },
};

/** Measures a play of one task on `count` hosts. `dir` is a folder for its files; `flags` are options of Node. */
export function playOnFleet(task: object, count: number, dir: string, flags: readonly string[] = []): Promise<Usage> {
  const [playbook, inventory] = [join(dir, 'fleet.yml'), join(dir, 'fleet-hosts.yml')];
  writeFileSync(playbook, JSON.stringify([{ hosts: 'all', connection: 'local', gather_facts: false, tasks: [task] }]));
  writeFileSync(inventory, manyHosts(count));
  writeFileSync(join(dir, 'variables.yml'), manyVariables);
  return measured([...flags, 'bin/hlb.js', 'play', playbook, '-i', inventory], dir);
}
