import { stringify } from 'yaml';
import type { NewHost } from '../../project/inventory/new-inventory.ts';

/** Parses `cp1=192.0.2.11, cp2` into hosts. Returns the first word that is not a host name. */
export function readHosts(text: string): readonly NewHost[] | string {
  const hosts: NewHost[] = [];
  for (const word of text.split(/[\s,]+/).filter((one) => one !== '')) {
    const [, name, address] = /^([A-Za-z0-9][\w.-]*)(?:=([\w.:-]+|\[[\w:]+\]))?$/.exec(word) ?? [];
    if (name === undefined) return word;
    // As in a URL, an IPv6 address may have brackets.
    hosts.push({ name, ...(address === undefined ? {} : { address: address.replace(/[[\]]/g, '') }) });
  }
  return hosts;
}

/** Returns the text of `hlb.yml`, which saves `-i` on every command. */
export const settingsText = (inventory: string): string =>
  `# Applies to every hlb command in this folder and below it.\n${stringify({ inventory })}`;

/** Returns a .gitignore with the lines that it lacks for the snapshots, keys, kubeconfigs and reports of the guides. */
export function gitignoreText(before: string): string {
  const present = before.split(/\r?\n/);
  const secrets = ['snapshots/', 'kubeconfig', '*.kubeconfig', '*admin.conf', '*key.txt', '*.age'];
  const missing = [...secrets, '/run*.html', '/plan.json'].filter((line) => !present.includes(line));
  if (missing.length === 0) return before;
  const reason = "# Snapshots of etcd, which contain the cluster's Secrets; private keys; reports and saved plans.";
  return [...(before === '' ? [] : [before.replace(/\n?$/, '\n')]), reason, ...missing, ''].join('\n');
}

/** The first playbook of a project: harmless, and changed only once. */
export const firstPlaybook = `- name: Greet whoever logs in
  hosts: all
  gather_facts: false
  tasks:
    - name: Write the greeting
      copy:
        dest: /etc/motd
        content: "This is {{ inventory_hostname }}\\n"
        mode: "0644"
`;
