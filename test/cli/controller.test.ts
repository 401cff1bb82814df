import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { pathWithOnlySsh, setupHlb } from '../rig/hlb.ts';

const playbooks = join(import.meta.dirname, '../../playbooks');

describe('A controller with no other program than ssh', () => {
  it.each([[[]], [['-e', 'snapshots=snapshots/hosts']], [['-e', 'snapshots=~/snapshots/hosts']]])(
    'finds the newest complete backup, with %j',
    async (args) => {
      const names = ['20240101T000000Z.tar.gz.age', '20240102T000000Z.tar.gz.age', '20240103T000000Z.db', 'notes.age'];
      const { hlb, dir } = await setupHlb({
        hosts: '[control_plane]\ncp1 ansible_host=127.0.0.1 ansible_port=1\n',
        'plays/play.yml':
          '- operation: {danger: read-only}\n- hosts: all\n  tasks: [import_role: {name: backup, tasks_from: newest}]\n',
        ...Object.fromEntries(names.map((name) => [`snapshots/hosts/etcd-${name}`, ''])),
      });
      const env = { PATH: pathWithOnlySsh(dir), ANSIBLE_ROLES_PATH: join(playbooks, 'roles') };
      const { code, stdout, stderr } = await hlb(['play', 'plays/play.yml', '-i', 'hosts', ...args], env);
      expect(code, stdout + stderr).toBe(0);
      expect(stdout).toContain('snapshots/hosts/etcd-20240102T000000Z.tar.gz.age');
    },
  );
});
