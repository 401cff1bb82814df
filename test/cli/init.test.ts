import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { identityToRecipient } from 'age-encryption';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { lines, setupHlb } from '../rig/hlb.ts';

describe('hlb init', () => {
  it('writes a project that all commands find, also from its subfolders', async () => {
    const { hlb, read, start } = await setupHlb({ 'deep/down/notes': '' });
    const args = ['--control-plane', 'cp1=192.0.2.11,cp2', '--workers', 'w1=192.0.2.21', '-u', 'admin'];
    const { code, stdout, stderr } = await hlb(['init', ...args]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toContain('Wrote hlb.yml, inventory.yml, first.yml');
    expect(await read('inventory.yml')).toContain('cp1:\n      ansible_host: 192.0.2.11\n    cp2: null\n');
    const { ended } = start(['inventory', '--host', 'w1'], {}, 'deep/down');
    expect(JSON.parse((await ended).stdout)).toMatchObject({
      ansible_host: '192.0.2.21',
      ansible_user: 'admin',
      ansible_become: true,
    });
    expect(await hlb(['check', 'first.yml'])).toMatchObject({ code: 0 });
    expect(await hlb(['check', 'bootstrap.yml'])).toMatchObject({ code: 0 });
  });

  it('names the cluster after its folder, and writes examples that hlb check accepts', async () => {
    const { hlb, read, write } = await setupHlb();
    await hlb(['init', 'prod', '--control-plane', 'cp1=192.0.2.11', '--workers', 'w1=192.0.2.21']);
    await write('prod/inventory.yml', (await read('prod/inventory.yml')).replaceAll(/# (\w+: )/g, '$1'));
    const { stdout } = await hlb(['vars', 'w1', 'hlb_cluster', '-i', 'prod/inventory.yml', '--json']);
    expect(JSON.parse(stdout)).toMatchObject({
      hlb_cluster: { value: { cluster_name: 'prod', common_kubelet_config: { maxPods: 200 } } },
    });
    expect(await hlb(['check', 'bootstrap.yml', '-i', 'prod/inventory.yml'])).toMatchObject({ code: 0 });
  });

  it('makes one key for backups outside all projects, says where it is, and puts only its public key into each', async () => {
    const { hlb, dir } = await setupHlb();
    const said = [];
    for (const project of ['one', 'two'])
      said.push((await hlb(['init', project, '--control-plane', 'cp1=192.0.2.11'])).stdout);
    const path = join(dir, '.config/hlb/backup-key.txt');
    expect(said).toEqual([
      expect.stringContaining(`new private key is ${path}`),
      expect.stringContaining(`Their private key is ${path}`),
    ]);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    const recipient = await identityToRecipient(/^AGE-.*/m.exec(readFileSync(path, 'utf8'))?.[0] ?? '');
    for (const project of ['one', 'two'])
      expect(parse(readFileSync(join(dir, project, 'inventory.yml'), 'utf8')).all.vars.backup_recipients).toEqual([
        recipient,
      ]);
  });

  it('keeps snapshots and kubeconfigs out of git, and keeps the lines of an existing .gitignore', async () => {
    const { hlb, read } = await setupHlb({ '.gitignore': '*.log\nkubeconfig' });
    await hlb(['init', '--control-plane', 'cp1']);
    const patterns = (await read('.gitignore')).split('\n').filter((line) => /^[^#]/.test(line));
    expect(patterns.slice(0, 4)).toEqual(['*.log', 'kubeconfig', 'snapshots/', '*.kubeconfig']);
  });

  it('makes git ignore every key, kubeconfig and opened backup of the guides, and nothing of the project', async () => {
    const { hlb, dir } = await setupHlb();
    await hlb(['init', '--control-plane', 'cp1']);
    const guides = join(import.meta.dirname, '../../docs/guide');
    const text = readdirSync(guides)
      .map((name) => readFileSync(join(guides, name), 'utf8'))
      .join('');
    const created =
      text.match(
        /(?<=age-keygen -o |identity=|--report (?=run)|hlb plan --out |^hlb kubeconfig .*(--output|-o|>) |tar -xz -C )[a-z][\w./-]*/gm,
      ) ?? [];
    expect(created).toEqual(expect.arrayContaining(['ci.kubeconfig', 'snapshots/opened']));
    const git = (...words: readonly string[]) => execFileSync('git', words, { cwd: dir, encoding: 'utf8' });
    git('init', '--quiet');
    expect(git('check-ignore', ...created, ...readdirSync(dir), 'certs/ca.pem', 'files/chrony.conf')).toBe(
      lines(...created),
    );
  });

  it('asks for the hosts on a terminal', async () => {
    const { onTerminal, read } = await setupHlb();
    const { child, said, ended } = onTerminal(['init']);
    for (const [question, answer] of [
      ['Control planes', 'cp1=192.0.2.11'],
      ['Workers', ''],
      ['Log in as', ''],
    ] as const) {
      await said(question);
      child.stdin?.write(`${answer}\r`);
    }
    expect(await ended).toMatchObject({ code: 0 });
    expect(await read('inventory.yml')).toContain('ansible_user: root');
  });

  it("converts Kubespray's groups and keeps other inventories as they are", async () => {
    const { hlb, read } = await setupHlb({
      'kubespray.ini': lines(
        '[all]',
        'n1 ansible_host=192.0.2.1 ip=10.0.0.1',
        'n2 ansible_host=192.0.2.2',
        '[all:vars]',
        'ansible_user=ops',
        '[kube_control_plane]',
        'n1',
        '[kube_node]',
        'n1',
        'n2',
      ),
      'own.ini': lines('[web]', 'web1'),
    });
    expect(await hlb(['init', 'prod', '--from', 'kubespray.ini'])).toMatchObject({ code: 0, stderr: '' });
    const text = await read('prod/inventory.yml');
    expect(text).toContain(
      'control_plane:\n  hosts:\n    n1:\n      ansible_host: 192.0.2.1\n      node_address: 10.0.0.1\n',
    );
    expect(text).toContain('workers:\n  hosts:\n    n2:\n');
    expect(text).toContain('ansible_user: ops');
    expect(await hlb(['init', 'web', '--from', 'own.ini'])).toMatchObject({ code: 0 });
    expect(await read('web/hlb.yml')).toContain('inventory: ../own.ini');
  });

  it('never overwrites a file, and reports an invalid host', async () => {
    const { hlb } = await setupHlb({ 'inventory.yml': 'all: {}\n' });
    const again = await hlb(['init', '--control-plane', 'cp1']);
    expect(again).toMatchObject({ code: 5, stderr: expect.stringContaining('"inventory.yml" already exists') });
    const odd = await hlb(['init', 'new', '--control-plane', 'cp1;cp2']);
    expect(odd).toMatchObject({ code: 5, stderr: expect.stringContaining('found "cp1;cp2"') });
  });
});
