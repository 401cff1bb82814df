import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createSshConfigReader } from '../../../src/transport/ssh-config.ts';

const dir = mkdtempSync(join(tmpdir(), 'hlb-ssh-config-'));
afterAll(() => rmSync(dir, { recursive: true }));

/** Reads the configuration of hosts. ssh rejects it for the host "bad". Returns what was read, and the hosts that a program named ssh was asked about. */
async function read(text: string | Buffer, addresses = ['web1', 'web2', 'db1'], hasTicket = false) {
  const [config, asked] = [join(dir, 'config'), join(dir, 'asked')];
  writeFileSync(config, text);
  writeFileSync(asked, '');
  const program = `#!/bin/sh\nfor name; do :; done\necho "$name" >>${asked}\n[ "$name" != bad ] || { echo no >&2; exit 255; }\nprintf 'hostname %s\\nuser ops\\n' "$name"\n`;
  writeFileSync(join(dir, 'ssh'), program, { mode: 0o755 });
  const reader = createSshConfigReader(
    { PATH: `${dir}:/bin:/usr/bin` },
    () => undefined,
    () => hasTicket,
    [config],
  );
  const answers = await Promise.all(
    addresses.map(async (address) => {
      const found = await reader.read({ name: address, connection: 'ssh', address, connectTimeoutMs: 1000 });
      return found.ok ? found.value && Object.fromEntries(found.value) : found.error;
    }),
  );
  return { answers, asked: readFileSync(asked, 'utf8').split('\n').filter(Boolean).toSorted() };
}

const ofEach = ['web1', 'web2', 'db1'].map((name) => ({ hostname: [name], user: ['ops'] }));

describe('ssh is asked for the configuration', () => {
  it.each([
    ['Host *\n  SendEnv LANG\n  ControlMaster auto\n  ControlPersist 60\n'],
    ['KexAlgorithms -diffie-hellman-*\nMatch host web1\n  Compression yes\n'],
    ['GSSAPIAuthentication yes\n'],
  ])('not at all where the file says nothing that matters: %j', async (text) => {
    expect(await read(text)).toEqual({ answers: [undefined, undefined, undefined], asked: [] });
  });

  it('of a user with a Kerberos ticket, for whom GSSAPI matters', async () => {
    const { answers, asked } = await read('GSSAPIAuthentication yes\n', undefined, true);
    expect(answers).toEqual(ofEach);
    expect(asked).toHaveLength(1);
  });

  it('once where it says the same for all hosts', async () => {
    const { answers, asked } = await read('User ops\nHost *\n  IdentityFile ~/.ssh/ops\n');
    expect(answers).toEqual(ofEach);
    expect(asked).toHaveLength(1);
  });

  it.each([
    ['Host web*\n  User ops\n'],
    ['Match host web1\n  "User" ops\n'],
    ['Hostname %h.example.com\n'],
    ['ProxyCommand nc %h %p\n'],
    ['Host db1\nInclude own\n'],
    ['ControlMaster auto\nControlPath ~/.ssh/%C\n'],
  ])('for each host where that may differ: %j', async (text) => {
    writeFileSync(join(dir, 'own'), 'User ops\n');
    expect(await read(text)).toEqual({ answers: ofEach, asked: ['db1', 'web1', 'web2'] });
  });

  it('by a user with a Kerberos ticket, for each host where GSSAPI may differ', async () => {
    const { asked } = await read('User ops\nHost web1\n  GSSAPIAuthentication yes\n', undefined, true);
    expect(asked).toEqual(['db1', 'web1', 'web2']);
  });

  it.each([[`~/${relative(homedir(), join(dir, 'own'))}`], ['"own"'], ['o?n'], ['f*/next'], ['folder/*']])(
    'where a file that is included says something: %s',
    async (pattern) => {
      mkdirSync(join(dir, 'folder'), { recursive: true });
      // As ssh does, it is looked for beside the first file.
      writeFileSync(join(dir, 'folder', 'next'), 'Include own\n');
      writeFileSync(join(dir, 'own'), 'Host web1\n  User ops\n');
      expect((await read(`Include ${pattern}\n`)).asked).toEqual(['db1', 'web1', 'web2']);
    },
  );

  it('where a file includes itself, which only ssh can explain', async () => {
    expect((await read('Include config\n')).asked).toEqual(['db1', 'web1', 'web2']);
  });

  it('and a wrong address leaves the other hosts what the file says for all', async () => {
    const { answers } = await read('User ops\n', ['bad', 'web1']);
    expect(answers).toEqual(['bad', 'web1'].map((name) => ({ hostname: [name], user: ['ops'] })));
  });

  it('and an error for one host leaves the others', async () => {
    const { answers } = await read('Host web*\n  User ops\n', ['web1', 'bad', "it's"]);
    expect(answers).toEqual([
      { hostname: ['web1'], user: ['ops'] },
      'ssh -G failed: no',
      { hostname: ["it's"], user: ['ops'] },
    ]);
  });
});

describe('A configuration in UTF-16', () => {
  it('is refused instead of ignored', async () => {
    const { answers } = await read(Buffer.from('\uFEFFUser ops\n', 'utf16le'), ['web1']);
    expect(answers).toEqual([expect.stringContaining('config" is not UTF-8')]);
  });
});
