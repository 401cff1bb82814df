import { expect, it } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';

const hosts = '[control_plane]\ncp1 ansible_connection=local\n';
const playbook = (condition: string): string => `- hosts: all
  gather_facts: false
  tasks:
    - upgrade_step: {version: v1.35.1}
      when: ${condition}
- hosts: all
  gather_facts: false
  tasks:
    - debug: {msg: "at {{ hlb_cluster.kubernetes_version }}"}
    - set_fact: {stepped: true}
`;

async function played(condition: string) {
  const { hlb } = await setupHlb({ hosts, 'p.yml': playbook(condition) });
  const { code, stdout } = await hlb(['play', 'p.yml', '-i', 'hosts', '-e', 'kubernetes_version=v1.36.1']);
  return { code, versions: stdout.match(/at v1\.\d+\.\d+/g) };
}

it('a step replaces the version of -e until the playbook ends, which then runs again', async () => {
  expect(await played('stepped is not defined')).toEqual({ code: 0, versions: ['at v1.35.1', 'at v1.36.1'] });
});

it('a step that is still due after it has ended stops the run', async () => {
  expect(await played('true')).toEqual({ code: 2, versions: ['at v1.35.1'] });
});
