import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { folder, localHosts, type PlayRun, runPlay } from '../../rig/run-play.ts';
import { requires } from '../../rig/selection.ts';

/** Modules on this machine, with files, programs and surroundings that are not as they usually are. */

const folders: { readonly remove: () => void }[] = [];
afterAll(() => {
  for (const one of folders) one.remove();
});

const me = userInfo().username;

/** Runs tasks in an empty folder that `prepare` fills; `{{ root }}` is its path. */
async function play(
  tasks: readonly Readonly<Record<string, unknown>>[],
  prepare: (root: string) => void,
): Promise<PlayRun & { readonly root: string }> {
  const made = folder({ 'site.yml': stringify([{ hosts: 'all', gather_facts: false, tasks }]) });
  folders.push(made);
  writeFileSync(join(made.dir, 'inventory'), localHosts(1, made.dir));
  const root = join(made.dir, 'hosts', 'h1');
  prepare(root);
  return { ...(await runPlay(made.dir)), root };
}

/** Puts a program into a folder of the PATH; `$d` is the folder. */
function install(at: string, name: string, text: string): void {
  writeFileSync(join(at, name), `#!/bin/sh\nd='${at}'\n${text}\n`);
  chmodSync(join(at, name), 0o755);
}

async function listen(answer: RequestListener): Promise<{ readonly url: string; readonly close: () => void }> {
  const server = createServer(answer);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  return { url: `http://127.0.0.1:${port}`, close: () => void server.close() };
}

const withOwnPrograms = { PATH: '{{ root }}:/usr/bin:/bin:/usr/sbin:/sbin' };

const latin1 = Buffer.from('# M\u00e4rz\n* * * * * root true\n', 'latin1');

describe('What a module edits', () => {
  it('keeps its bytes that are not UTF-8', async () => {
    const job = { name: 'backup', cron_file: '{{ root }}/jobs', user: 'root', job: 'echo' };
    const { root, story } = await play([{ cron: job }], (at) => writeFileSync(join(at, 'jobs'), latin1));
    expect(story).toEqual(['cron: h1 changed']);
    expect(readFileSync(join(root, 'jobs')).subarray(0, latin1.length)).toEqual(latin1);
  });

  it('keeps the bytes of a crontab that are not UTF-8', async () => {
    const task = { cron: { name: 'backup', job: 'echo' }, environment: withOwnPrograms };
    const { root, story } = await play([task], (at) => {
      writeFileSync(join(at, 'table'), latin1);
      install(at, 'crontab', 'case $1 in -l) cat "$d/table";; -) cat >"$d/table";; esac');
    });
    expect(story).toEqual(['cron: h1 changed']);
    expect(readFileSync(join(root, 'table')).subarray(0, latin1.length)).toEqual(latin1);
  });

  it('is made where a link leads to nothing yet', async () => {
    const line = { path: '{{ root }}/link', line: 'new', create: true };
    const { root, story } = await play([{ lineinfile: line }, { lineinfile: line }], (at) =>
      symlinkSync('target', join(at, 'link')),
    );
    expect(story).toEqual(['lineinfile: h1 changed', 'lineinfile: h1 ok']);
    expect([lstatSync(join(root, 'link')).isSymbolicLink(), readFileSync(join(root, 'target'), 'utf8')]).toEqual([
      true,
      'new\n',
    ]);
  });

  it('keeps the keys behind a link that a file replaces', async () => {
    const key = { user: me, path: '{{ root }}/keys', key: 'ssh-ed25519 AAAAnew', manage_dir: false };
    const { root, story } = await play([{ authorized_key: key }, { authorized_key: key }], (at) => {
      writeFileSync(join(at, 'shared'), 'ssh-ed25519 AAAAold\n');
      symlinkSync('shared', join(at, 'keys'));
    });
    expect(story).toEqual(['authorized_key: h1 changed', 'authorized_key: h1 ok']);
    expect(readFileSync(join(root, 'keys'), 'utf8')).toBe('ssh-ed25519 AAAAold\nssh-ed25519 AAAAnew\n');
    expect(readFileSync(join(root, 'shared'), 'utf8')).toBe('ssh-ed25519 AAAAold\n');
  });
});

describe('A home directory', () => {
  const environment = { HOME: '{{ root }}' };

  it('is meant by $HOME at the start of a path', async () => {
    const task = { copy: { dest: '$HOME/.kube/config', content: 'x' }, environment };
    const { root, story } = await play([task], (at) => mkdirSync(join(at, '.kube')));
    expect(story).toEqual(['copy: h1 changed']);
    expect(readFileSync(join(root, '.kube', 'config'), 'utf8')).toBe('x');
  });

  it('is found by the programs that a module asks', async () => {
    const task = { unarchive: { src: '~/a.tar', dest: '~/into', remote_src: true }, environment };
    const pack = { command: { cmd: 'tar -cf a.tar f', chdir: '{{ root }}' } };
    const { story } = await play([pack, task, task], (at) => {
      mkdirSync(join(at, 'into'));
      writeFileSync(join(at, 'f'), 'x');
    });
    expect(story).toEqual(['command: h1 changed', 'unarchive: h1 changed', 'unarchive: h1 ok']);
  });

  it('holds the file that a request sends', requires('curl'), async () => {
    const bodies: string[] = [];
    const { url, close } = await listen((request, response) => {
      request.setEncoding('utf8').on('data', (text: string) => bodies.push(text));
      request.on('end', () => response.end());
    });
    const { story } = await play(
      [{ uri: { url, method: 'POST', src: '~/body', remote_src: true }, environment }],
      (at) => writeFileSync(join(at, 'body'), 'sent'),
    );
    close();
    expect(story).toEqual(['uri: h1 ok']);
    expect(bodies).toEqual(['sent']);
  });

  it.each(['GET', 'POST'])('holds the certificates for a %s request', async (method) => {
    const files = { ca_path: '~/ca', client_cert: '~/cert', client_key: '~/key' };
    const task = {
      uri: { url: 'https://127.0.0.1:1/', method, ...files },
      environment: { ...environment, ...withOwnPrograms },
    };
    const { root } = await play([{ ...task, ignore_errors: true }], (at) =>
      install(at, 'curl', `printf '%s\\n' "$@" >"$d/words"; cat >>"$d/words"; exit 7`),
    );
    const words = readFileSync(join(root, 'words'), 'utf8');
    for (const name of ['ca', 'cert', 'key']) expect(words).toContain(join(root, name));
  });
});

describe('A program that a module asks', () => {
  it('has the environment of the task, such as a proxy', requires('curl'), async () => {
    const asked: (string | undefined)[] = [];
    const { url, close } = await listen((request, response) => {
      asked.push(request.url);
      response.end('answer');
    });
    const task = { uri: { url: 'http://nowhere.invalid/x' }, environment: { http_proxy: url } };
    const { story } = await play([task], () => undefined);
    close();
    expect(story).toEqual(['uri: h1 ok']);
    expect(asked).toEqual(['http://nowhere.invalid/x']);
  });

  it('may be an iptables that calls a missing chain incompatible', async () => {
    const rule = { chain: 'NEW', chain_management: true };
    const task = { iptables: rule, environment: withOwnPrograms };
    const { root, story } = await play([task, task], (at) =>
      install(
        at,
        'iptables',
        `case "$*" in *-N*) : >"$d/made"; exit;; esac
[ ! -e "$d/made" ] || { echo '-N NEW'; exit; }
echo "iptables v1.8.9 (nf_tables): chain NEW in table filter is incompatible, use 'nft' tool." >&2; exit 1`,
      ),
    );
    expect(story).toEqual(['iptables: h1 changed', 'iptables: h1 ok']);
    expect(existsSync(join(root, 'made'))).toBe(true);
  });
});

it('A swap file gets its line in fstab, though "none" and "swap" are no paths', async () => {
  const fstab = '{{ root }}/fstab';
  const swap = { path: 'none', src: '/swapfile', fstype: 'swap', opts: 'sw', state: 'present', fstab };
  const old = { path: 'swap', fstype: 'swap', state: 'absent', fstab };
  const { root, story } = await play([{ mount: swap }, { mount: swap }, { mount: old }], (at) =>
    writeFileSync(join(at, 'fstab'), 'UUID=1 swap swap sw 0 0\n'),
  );
  expect(story).toEqual(['mount: h1 changed', 'mount: h1 ok', 'mount: h1 changed']);
  expect(readFileSync(join(root, 'fstab'), 'utf8')).toBe('/swapfile none swap sw 0 0\n');
});

it('A copy on the host reports where it keeps the old file', async () => {
  const copy = { src: '{{ root }}/new', dest: '{{ root }}/f', remote_src: true, backup: true };
  const back = { src: '{{ made.backup_file }}', dest: '{{ root }}/f', remote_src: true };
  const { root, story } = await play([{ copy, register: 'made' }, { copy: back }], (at) => {
    writeFileSync(join(at, 'f'), 'old');
    writeFileSync(join(at, 'new'), 'new');
  });
  expect(story).toEqual(['copy: h1 changed', 'copy: h1 changed']);
  expect(readFileSync(join(root, 'f'), 'utf8')).toBe('old');
});

it('A link leads to the home directory where its source begins with ~', async () => {
  const link = { file: { src: '~/to', path: '{{ root }}/link', state: 'link' }, environment: { HOME: '{{ root }}' } };
  const { root, story } = await play([link, link], (at) => writeFileSync(join(at, 'to'), 'x'));
  expect(story).toEqual(['file: h1 changed', 'file: h1 ok']);
  expect(readlinkSync(join(root, 'link'))).toBe(join(root, 'to'));
});

it('A directory is made where a link leads to nothing yet', async () => {
  const task = { file: { path: '{{ root }}/link', state: 'directory', mode: '0750' } };
  const { root, story } = await play([task, task], (at) => symlinkSync('data', join(at, 'link')));
  expect(story).toEqual(['file: h1 changed', 'file: h1 ok']);
  expect(statSync(join(root, 'data')).mode & 0o777).toBe(0o750);
});

it('A download that finds the same file gives it the mode that was asked for', requires('curl'), async () => {
  const { url, close } = await listen((_, response) => response.end('program'));
  const task = { get_url: { url, dest: '{{ root }}/f', mode: '0755' } };
  const { root, story } = await play([task, task], (at) => writeFileSync(join(at, 'f'), 'program', { mode: 0o600 }));
  close();
  expect(story).toEqual(['get_url: h1 changed', 'get_url: h1 ok']);
  expect(statSync(join(root, 'f')).mode & 0o777).toBe(0o755);
});

it('A working copy that was cloned for one tag can follow a branch', async () => {
  const git = { repo: 'file://{{ root }}/up', dest: '{{ root }}/copy' };
  const commit = 'git -c user.name=a -c user.email=a commit -q --allow-empty -m';
  const make = `git init -q -b main up && cd up && ${commit} 1 && git tag v1 && ${commit} 2`;
  const { story } = await play(
    [
      { shell: { cmd: make, chdir: '{{ root }}' } },
      { git: { ...git, version: 'v1', depth: 1 } },
      { git: { ...git, version: 'main' } },
      { git: { ...git, version: 'main' } },
    ],
    () => undefined,
  );
  expect(story).toEqual(['shell: h1 changed', 'git: h1 changed', 'git: h1 changed', 'git: h1 ok']);
});

it('No directory is made where a link of a user leads, which could be anywhere', async () => {
  const key = `ssh-ed25519 ${Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20'.padEnd(51, 'k')).toString('base64')}`;
  const authorized = { user: me, key, path: '{{ root }}/.ssh/authorized_keys' };
  const below = { path: '{{ root }}/.ssh/below', state: 'directory' };
  const { root, story } = await play([{ file: below, ignore_errors: true }, { authorized_key: authorized }], (at) =>
    symlinkSync('elsewhere', join(at, '.ssh')),
  );
  expect(story).toEqual(['file: h1 failed', 'authorized_key: h1 failed']);
  expect(existsSync(join(root, 'elsewhere'))).toBe(false);
});

it('A mode in letters for a whole tree also takes the set-group-id bit from its directories, once', async () => {
  const task = { file: { path: '{{ root }}/d', state: 'directory', recurse: true, mode: 'u=rwX,g=rX,o=' } };
  const { root, story } = await play([task, task], (at) => {
    mkdirSync(join(at, 'd'));
    chmodSync(join(at, 'd'), 0o2755);
  });
  expect(story).toEqual(['file: h1 changed', 'file: h1 ok']);
  expect(statSync(join(root, 'd')).mode & 0o7777).toBe(0o750);
});

it('A repository whose path has a blank is cloned below the home directory, and found there', async () => {
  const make = `git init -q -b main 'my repo' && cd 'my repo' && git -c user.name=a -c user.email=a commit -qm 1 --allow-empty`;
  const git = { git: { repo: '{{ root }}/my repo', dest: '~/copy' }, environment: { HOME: '{{ root }}' } };
  const { story } = await play([{ shell: { cmd: make, chdir: '{{ root }}' } }, git, git], () => undefined);
  expect(story).toEqual(['shell: h1 changed', 'git: h1 changed', 'git: h1 ok']);
});

it('The passphrase of a new SSH key is in the arguments of no program', requires('ssh-keygen'), async () => {
  const key = { generate_ssh_key: true, ssh_key_type: 'ed25519', ssh_key_file: '{{ root }}/key' };
  const task = {
    user: { name: me, create_home: false, ...key, ssh_key_passphrase: 'correct horse' },
    environment: withOwnPrograms,
  };
  const { root, story } = await play([task], (at) => {
    install(at, 'ssh-keygen', `printf '%s\\n' "$@" >"$d/arguments"; exec /usr/bin/ssh-keygen "$@"`);
  });
  expect(story).toEqual(['user: h1 changed']);
  expect(readFileSync(join(root, 'arguments'), 'utf8')).not.toContain('horse');
  expect(readFileSync(join(root, 'key'), 'utf8')).toContain('PRIVATE KEY');
});

describe('URLs', () => {
  it('may have a percent sign that encodes nothing', async () => {
    const url = 'http://127.0.0.1:1/100%-%41.txt';
    const { root, results } = await play([{ get_url: { url, dest: '{{ root }}/', timeout: 1 } }], () => undefined);
    expect(results('get_url')[0]).toMatchObject({ outcome: 'failed', result: { dest: `${root}/100%-A.txt` } });
  });

  it('fail their task alone if they are none, such as an IPv6 address without brackets', async () => {
    const url = "http://{{ 'fd00::1' }}/a.tgz";
    const { results } = await play(
      [
        { get_url: { url, dest: '{{ root }}/' }, ignore_errors: true },
        { unarchive: { src: url, dest: '{{ root }}', remote_src: true }, ignore_errors: true },
      ],
      () => undefined,
    );
    for (const module of ['get_url', 'unarchive'])
      expect(results(module)[0]?.failure?.message).toContain(`Invalid arguments of "${module}"`);
  });
});

it('A fetched file that changes at every read fails the task, unless that is accepted', async () => {
  const fetch = { src: '/proc/sys/kernel/random/uuid', dest: '{{ root }}/id', flat: true };
  const { results, root } = await play(
    [
      { name: 'strict', fetch, ignore_errors: true },
      { name: 'lenient', fetch: { ...fetch, validate_checksum: false } },
    ],
    () => undefined,
  );
  expect(results('strict')[0]?.failure?.message).toBe(`"${fetch.src}" changed while it was fetched`);
  expect(results('lenient')[0]?.outcome).toBe('changed');
  expect(readFileSync(join(root, 'id'), 'utf8')).toHaveLength(37);
});
