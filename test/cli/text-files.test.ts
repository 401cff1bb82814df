import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sealVault } from '../../src/language/vault/cipher.ts';
import { lines, setupHlb } from '../rig/hlb.ts';

const bom = '\uFEFF';
const windows1252 = (text: string): Buffer => Buffer.from(text, 'latin1');
/** As `>` of Windows PowerShell writes it. */
const utf16 = (text: string): Buffer => Buffer.from(bom + text.replaceAll('\n', '\r\n'), 'utf16le');
const sealed = (content: string | Buffer, password = 'sesame'): string =>
  sealVault(Buffer.from(content), { password, id: 'default', salt: Buffer.alloc(32, 1) });

const play = (...tasks: readonly string[]): string =>
  lines('- hosts: all', '  gather_facts: false', '  tasks:', ...tasks.map((task) => `    - ${task}`));
const put = (text: string): string => `copy: {content: "${text}", dest: "{{ playbook_dir }}/out"}`;
const withRole = lines('- hosts: all', '  gather_facts: false', '  roles: [web]');

type Files = Readonly<Record<string, string | Buffer>>;

/** Runs site.yml on a local host. */
async function run(files: Files, args: readonly string[] = []) {
  const rig = await setupHlb({ hosts: 'h1 ansible_connection=local\n', pw: 'sesame\n', 'site.yml': play(put('x')) });
  for (const [path, content] of Object.entries(files)) await rig.write(path, content);
  const ran = await rig.hlb(['play', 'site.yml', '-i', 'hosts', '--vault-password-file', 'pw', ...args]);
  return { ...rig, code: ran.code, output: ran.stdout + ran.stderr };
}

describe('A text file that is not UTF-8', () => {
  const city = windows1252('city: Zürich\n');

  const includingLate = (module: string): string =>
    play('{command: echo late.yml, register: said}', `${module}: "{{ said.stdout }}"`);

  it.each<[string, number, Files, (readonly string[])?]>([
    ['hosts', 5, { hosts: utf16('h1 ansible_connection=local\n') }],
    ['group_vars/all.yml', 5, { 'group_vars/all.yml': city }],
    ['group_vars/all/vault.yml', 5, { 'group_vars/all/vault.yml': utf16(sealed('a: 1')) }],
    ['host_vars/h1.yml', 5, { 'host_vars/h1.yml': sealed(city) }],
    ['site.yml', 5, { 'site.yml': utf16(play(put('x'))) }],
    ['roles/web/vars/main.yml', 5, { 'site.yml': withRole, 'roles/web/vars/main.yml': sealed(city) }],
    ['hlb.yml', 5, { 'hlb.yml': utf16('forks: 3\n') }],
    ['ansible.cfg', 5, { 'ansible.cfg': utf16('[defaults]\nforks = 3\n') }],
    ['extra.yml', 5, { 'extra.yml': city }, ['-e', '@extra.yml']],
    ['some', 5, { some: utf16('h1\n') }, ['--limit', '@some']],
    ['sudo', 5, { sudo: windows1252('Zürich\n') }, ['--become-password-file', 'sudo']],
    ['motd.j2', 5, { 'motd.j2': city, 'site.yml': play('template: {src: motd.j2, dest: "{{ playbook_dir }}/out"}') }],
    ['h1.j2', 2, { 'h1.j2': city, 'site.yml': play(put("{{ lookup('template', inventory_hostname ~ '.j2') }}")) }],
    ['late.yml', 2, { 'late.yml': city, 'site.yml': includingLate('include_vars') }],
    ['late.yml', 2, { 'late.yml': utf16('- ping:\n'), 'site.yml': includingLate('include_tasks') }],
    ['a.csv', 2, { 'a.csv': city, 'site.yml': play(put("{{ lookup('csvfile', 'city file=a.csv delimiter=:') }}")) }],
    ['key', 2, { key: utf16(sealed('k')), 'site.yml': play('copy: {src: key, dest: "{{ playbook_dir }}/out"}') }],
  ])('is one error that names it: %s', async (path, exit, files, args) => {
    const { code, output } = await run(files, args);
    expect(output).toContain(`${path}" is not UTF-8`);
    expect(output).toContain('iconv');
    expect(output).not.toMatch(/\d errors/);
    expect(code).toBe(exit);
  });

  it('is a diagnostic of hlb check', async () => {
    const { hlb, write } = await setupHlb();
    await write('site.yml', utf16(play('ping:')));
    const { stdout } = await hlb(['check', 'site.yml', '--format', 'json']);
    expect(JSON.parse(stdout)).toMatchObject([{ code: 'cli/not-utf8' }]);
  });

  it('may be one of control_plane_files', async () => {
    const { hlb, write } = await setupHlb({
      hosts: '[control_plane]\ncp1\n',
      'group_vars/all.yml': 'control_plane_files: [a/keytab]',
    });
    await write('a/keytab', city);
    expect(await hlb(['check', '-i', 'hosts'])).toMatchObject({ code: 0 });
  });

  it('is copied as it is, also from a vault', async () => {
    const copy = (name: string): string => `copy: {src: ${name}, dest: "{{ playbook_dir }}/${name}.out"}`;
    const { code, dir } = await run({ a: city, b: sealed(city), 'site.yml': play(copy('a'), copy('b')) });
    expect(code).toBe(0);
    expect(['a.out', 'b.out'].map((name) => readFileSync(join(dir, name)))).toEqual([city, city]);
  });
});

describe('A byte order mark', () => {
  it('changes nothing in a vault, a template or ansible.cfg', async () => {
    const { code, read, output } = await run({
      'ansible.cfg': `${bom}[defaults]\r\nroles_path = shared\r\n`,
      'site.yml': withRole,
      'shared/web/files/key': bom + sealed('the key'),
      'shared/web/vars/main.yml': bom + sealed(`${bom}city: Zürich`),
      'shared/web/templates/motd.j2': `${bom}in {{ city }}\n`,
      'shared/web/tasks/main.yml': lines(
        '- copy: {src: key, dest: "{{ playbook_dir }}/key"}',
        '- template: {src: motd.j2, dest: "{{ playbook_dir }}/motd"}',
      ),
    });
    expect(code, output).toBe(0);
    expect([await read('key'), await read('motd')]).toEqual(['the key', 'in Zürich\n']);
  });

  it('hides no vault from hlb vault', async () => {
    const { hlb } = await setupHlb({ pw: `${bom}sesame\r\n`, vault: bom + sealed('the key') });
    expect((await hlb(['vault', 'view', 'vault', '--vault-password-file', 'pw'])).stdout).toBe('the key');
    expect((await hlb(['vault', 'encrypt', 'vault', '--vault-password-file', 'pw'])).stderr).toContain('already');
  });
});

describe('ansible.cfg', () => {
  it.each(['vault_password_file = pw\r\n', 'VAULT_PASSWORD_FILE = pw \n', 'vault_password_file\u00a0= "pw"\n'])(
    'is read as people type it: %j',
    async (text) => {
      const { hlb } = await setupHlb({ pw: 'sesame', vault: sealed('x'), 'ansible.cfg': `[defaults]\n${text}` });
      expect((await hlb(['vault', 'view', 'vault'])).stdout).toBe('x');
    },
  );
});

describe('A vault password', () => {
  /** "пароль" and "секрет" in Windows-1251. */
  const [right, wrong] = [Buffer.from('efe0f0eeebfc0a', 'hex'), Buffer.from('f1e5eaf0e5f20a', 'hex')];

  it('is the bytes of its file, or of the output of its program', async () => {
    const { hlb, write } = await setupHlb({ vault: 'the key' });
    await Promise.all([
      write('right', right),
      write('wrong', wrong),
      write('program', '#!/bin/sh\ncat right\n', 0o755),
    ]);
    await hlb(['vault', 'encrypt', 'vault', '--vault-password-file', 'right']);
    const view = (file: string) => hlb(['vault', 'view', 'vault', '--vault-password-file', file]);
    expect((await view('program')).stdout).toBe('the key');
    expect(await view('wrong')).toMatchObject({ code: 5, stderr: expect.stringContaining('"wrong" is not UTF-8') });
  });

  it('in which an earlier hlb has replaced bytes is restored by the step of the changelog', async () => {
    const { hlb, write, dir } = await setupHlb({ vault: sealed('the key', '\uFFFD'.repeat(6)) });
    await write('pw', right);
    const view = () => hlb(['vault', 'view', 'vault', '--vault-password-file', 'pw']);
    expect((await view()).code).toBe(5);
    spawnSync('sh', ['-c', `node -p 'fs.readFileSync(0, "utf8")' < pw > old-password`], { cwd: dir });
    await hlb(['vault', 'rekey', 'vault', '--vault-password-file', 'old-password', '--new-vault-password-file', 'pw']);
    expect((await view()).stdout).toBe('the key');
  });
});

describe('The name of a file', () => {
  it('may have its extension in capitals', async () => {
    const { code, read, output } = await run(
      {
        'inventory.YML': 'all: {vars: {a: 1}}',
        'group_vars/all.YML': 'b: 2',
        'host_vars/h1/main.Yaml': 'c: 3',
        'roles/web/defaults/main.YML': 'd: 4',
        'roles/web/meta/main.YML': 'dependencies: [base]',
        'roles/base/defaults/main/e.YML': 'e: 5',
        'roles/web/tasks/main.YML': `- ${put('{{ a }}{{ b }}{{ c }}{{ d }}{{ e }}')}`,
        'site.yml': withRole,
      },
      ['-i', 'inventory.YML'],
    );
    expect(code, output).toBe(0);
    expect(await read('out')).toBe('12345');
  });

  it('gets a warning if Notepad has added .txt', async () => {
    const names = ['group_vars/all.yml', 'host_vars/h1/a.yml', 'more/b.ini', 'roles/web/tasks/main.yml', 'hlb.yml'];
    const files = Object.fromEntries(names.map((name) => [`${name}.txt`, '']));
    const { output } = await run({ ...files, 'site.yml': withRole }, ['-i', 'more']);
    expect(output).toContain('cli/misnamed-file');
    for (const name of names) expect(output).toContain(`mv ${name}.txt ${name}`);
  });
});

describe('An empty file of hosts for --limit', () => {
  it('is refused, and does not stand for all hosts', async () => {
    const { code, output } = await run({ some: '\n' }, ['--limit', '@some']);
    expect([code, output]).toEqual([5, expect.stringContaining('Expected hosts in "some", found none')]);
  });
});

describe('A comment after a value below [group:vars]', () => {
  it('gets a warning if it becomes a part of the value', async () => {
    const { output } = await run({
      hosts: lines('h1 ansible_connection=local', '[all:vars]', 'a=x # one', 'b=2 # two'),
    });
    expect(output.match(/This comment is a part of the value of "\w"/g)).toEqual([expect.stringContaining('"a"')]);
  });
});

describe('A script from Windows', () => {
  it('runs on the host', async () => {
    const { code, read, output } = await run({
      'a.sh': `${bom}#!/bin/sh\r\necho done > "$1"\r\n`,
      'site.yml': play('script: a.sh {{ playbook_dir }}/out'),
    });
    expect(code, output).toBe(0);
    expect(await read('out')).toBe('done\n');
  });

  it('is refused with its cause on the controller', async () => {
    const { hlb, write } = await setupHlb({ vault: sealed('x') });
    await write('program', '#!/bin/sh\r\necho sesame\r\n', 0o755);
    expect((await hlb(['inventory', '--list', '-i', 'program'])).stderr).toContain('CRLF');
    expect((await hlb(['vault', 'view', 'vault', '--vault-password-file', 'program'])).stderr).toContain('CRLF');
  });
});
