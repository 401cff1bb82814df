import { measured, type Usage } from './measure.ts';
import { numbers } from './play.ts';

const taskTemplates = [
  (index: number) => `file: {path: "{{ root }}/${index}", state: directory, mode: "0755"}`,
  (index: number) =>
    `copy:\n        dest: /opt/app/${index}.conf\n        content: |\n          listen={{ listen }}\n          host={{ inventory_hostname }}\n        mode: "0644"\n      notify: Restart`,
  (index: number) => `command: cat /etc/hostname\n      register: read_${index}\n      changed_when: false`,
  (index: number) =>
    `debug:\n        msg: "{{ read_${index - 1}.stdout | default('none') | upper }}"\n      when: read_${index - 1}.rc == 0 and listen > 1024`,
  () => `lineinfile:\n        path: /etc/hosts\n        line: "192.0.2.1 {{ item }}"\n      loop: "{{ names }}"`,
];

/** Returns a typical playbook with `count` tasks: templates, conditions, registered results, loops and a handler. */
export function manyTasks(count: number): string {
  const tasks = numbers(count).map(
    (index) => `    - name: Task ${index}\n      ${taskTemplates[index % taskTemplates.length]?.(index)}\n`,
  );
  return `- name: Many tasks
  hosts: all
  gather_facts: false
  vars:
    root: /opt/app
    listen: 8080
    names: [a, b, c]
  tasks:
${tasks.join('')}  handlers:
    - name: Restart
      service: {name: app, state: restarted}
`;
}

/** Returns an inventory in YAML with `count` hosts in ten groups. */
export function manyHosts(count: number): string {
  const groups = numbers(10).map((group) => {
    const hosts = numbers(count / 10).map(
      (index) => `        host-${group}-${index}: {ansible_host: 192.0.2.${index % 250}}\n`,
    );
    return `    zone${group}:\n      hosts:\n${hosts.join('')}      vars: {zone: z${group}}\n`;
  });
  return `all:\n  children:\n${groups.join('')}`;
}

/** Returns a playbook whose `count` tasks all register and read the same variable. */
export function oneRegister(count: number): string {
  const task = '    - {command: "echo {{ result.rc | default(0) }}", register: result, until: result.rc == 0}\n';
  return `- hosts: all\n  gather_facts: false\n  tasks:\n${task.repeat(count)}`;
}

/** Measures a Node process that only parses the file, with the YAML parser that hlb uses. `dir` is a folder for the result. */
export function parserAlone(file: string, dir: string): Promise<Usage> {
  const parse = `require('yaml').parseAllDocuments(require('fs').readFileSync(${JSON.stringify(file)}, 'utf8'))`;
  return measured(['--eval', parse], dir);
}
