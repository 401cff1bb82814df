import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { setupHlb } from '../rig/hlb.ts';
import { requires } from '../rig/selection.ts';

const secret = 's3cretTok3n-Swordfish';
const leak = /s3cretTok3n|Swordfish/i;

/** Returns a project whose vault has `token` and `word`, and whose folder `bin` comes first in `PATH`. */
async function project() {
  const rig = await setupHlb({
    hosts: 'w1 ansible_connection=local\n',
    pass: 'open sesame\n',
    'sec.yml': `token: ${secret}\nword: calico\n`,
  });
  await rig.hlb(['vault', 'encrypt', 'sec.yml', '--vault-password-file', 'pass']);
  const play = async (tasks: readonly object[], ...args: readonly string[]) => {
    const site = [{ hosts: 'w1', gather_facts: false, vars_files: ['sec.yml'], tasks }];
    await rig.write('site.yml', JSON.stringify(site, null, 1));
    const env = { PATH: `${join(rig.dir, 'bin')}:${process.env['PATH']}` };
    const ran = await rig.hlb(['play', 'site.yml', '-i', 'hosts', '--vault-password-file', 'pass', ...args], env);
    return { code: ran.code, said: ran.stdout + ran.stderr };
  };
  /** Installs a program that appends its own arguments, and those of its parent, to the file `arguments`. */
  const install = (name: string, script: string) =>
    rig.write(
      `bin/${name}`,
      `#!/bin/sh\ncd ${rig.dir}; { echo "$*"; cat /proc/$PPID/cmdline; } >>arguments; cd - >/dev/null\n${script}\n`,
      0o755,
    );
  return { ...rig, play, install };
}

/** Serves a folder to the user "ci" with the secret, and returns its URL with that login. */
async function serve(folder: string): Promise<string> {
  const server = createServer(({ url = '', headers }, response) => {
    const path = join(folder, url.replace(/\?.*/, ''));
    if (headers.authorization !== `Basic ${btoa(`ci:${secret}`)}`)
      response.writeHead(401, { 'www-authenticate': 'Basic realm="test"' }).end();
    else if (existsSync(path)) response.end(readFileSync(path));
    else response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://ci:{{ token }}@127.0.0.1:${z.object({ port: z.int() }).parse(server.address()).port}`;
}

const release = { name: 'a', namespace: 'a', chart_ref: 'a' };

/** Has no release until one is installed, whose value is then that of --set-file. */
const helm = String.raw`cd; case $1 in
version) printf v3.19.0;;
list) if [ -e value ]; then echo '[{"name":"a","namespace":"a","revision":"1","updated":"","status":"deployed","chart":"a-1","app_version":""}]'; else echo '[]'; fi;;
get) echo '{"auth": {"password": "plainword", "key": "r4nd0mK3y"}}';;
upgrade) for one; do case $one in --set-file=auth.password=*) cp "$(echo "$one" | cut -d= -f3)" value;; esac; done;;
repo) if [ $2 = list ]; then echo '[]'; else cat >password; fi;;
esac`;

describe('a secret reaches a program without being an argument', () => {
  it('from set_values and from the URL of a repository of helm', async () => {
    const { play, install, read } = await project();
    await install('helm', helm);
    const { code, said } = await play([
      { helm: { ...release, set_values: [{ value: 'auth.password={{ token }}' }, { value: 'size=3' }] } },
      { helm_repository: { name: 'a', url: 'https://ci:{{ token }}%2F@127.0.0.1:1/charts' } },
    ]);
    expect(code, said).toBe(0);
    expect([await read('value'), await read('password')]).toEqual([secret, `${secret}/`]);
    expect(await read('arguments')).toMatch(/--set=size=3[^]*https:\/\/127.0.0.1:1\/charts --username=ci/);
    expect(await read('arguments')).not.toMatch(leak);
  });

  it('from the URL of git, which the working copy does not store', requires('git'), async () => {
    const { play, dir, read } = await project();
    const commit = 'git -c user.name=a -c user.email=a@b commit -q --allow-empty -m a; git update-server-info';
    const inOrigin = (script: string) => execFileSync('sh', ['-ec', `git init -q o; cd o; ${script}`], { cwd: dir });
    const task = {
      git: { repo: `${await serve(dir)}/o/.git`, dest: join(dir, 'copy') },
      environment: { GIT_TRACE: join(dir, 'trace') },
    };
    for (const _ of ['clone', 'update']) {
      const head = inOrigin(`${commit}; git rev-parse HEAD`);
      const { code, said } = await play([task]);
      expect(code, said).toBe(0);
      expect(execFileSync('git', ['-C', join(dir, 'copy'), 'rev-parse', 'HEAD'])).toEqual(head);
    }
    expect(await read('trace')).toContain('remote-http');
    expect((await read('trace')) + (await read('copy/.git/config'))).not.toMatch(leak);
  });

  it('from the URL of apt_key', requires('curl'), async () => {
    const { play, install, write, dir, read } = await project();
    await write('key.asc', 'the key');
    await install('curl', 'exec /usr/bin/curl "$@"');
    await install('apt-key', `[ "$1" != add ] || cp "$2" ${dir}/added`);
    const { code, said } = await play([{ apt_key: { url: `${await serve(dir)}/key.asc` } }]);
    expect(code, said).toBe(0);
    expect(await read('added')).toBe('the key');
    expect(await read('arguments')).not.toMatch(leak);
  });
});

describe('a secret that a program takes only as an argument', () => {
  it('fails the task before the program starts, also in check mode', async () => {
    const { play, install, dir } = await project();
    for (const name of ['helm', 'git', 'dnf', 'rpm']) await install(name, '');
    const tasks = [
      { helm: { ...release, set_values: [{ value: 'auth={"password": "{{ token }}"}', value_type: 'json' }] } },
      { helm: { ...release, chart_repo_url: 'https://ci:hunter@127.0.0.1:1' } },
      { helm: { ...release, values_files: ['https://127.0.0.1:1/a.yml?key={{ word }}'] } },
      { helm_repository: { name: 'a', url: 'https://127.0.0.1:1/{{ token }}/charts' } },
      { git: { repo: 'https://127.0.0.1:1/{{ token }}/a.git', dest: join(dir, 'copy') } },
      { dnf: { name: 'https://ci:{{ token }}@127.0.0.1:1/a.rpm' } },
      { package: { name: 'https://ci:{{ token }}@127.0.0.1:1/a.rpm', use: 'dnf' } },
    ];
    const { said } = await play(
      tasks.map((task) => ({ ...task, ignore_errors: true })),
      '--check',
    );
    expect(said.match(/\w+(?=" would pass a secret)/g)).toEqual(tasks.flatMap(Object.keys));
    expect(said).not.toMatch(leak);
    expect(existsSync(join(dir, 'arguments'))).toBe(false);
  });

  it('is not an ordinary word of a URL that a vault also has', async () => {
    const { play, install } = await project();
    await install('helm', helm);
    const url = 'https://127.0.0.1:1/calico/charts';
    const { code, said } = await play([{ helm: { ...release, chart_repo_url: url } }], '--check');
    expect(code, said).toBe(0);
  });

  it.each([
    ['kubernetes_repository', 'https://127.0.0.1:1/{{ token }}/deb/'],
    ['network_plugin_repository', 'https://ci:{{ token }}@127.0.0.1:1'],
  ])('is an error in %s, also for hlb collect', async (name, url) => {
    const { hlb, write } = await project();
    const vars = { network_plugin: 'cilium', offline_folder: 'offline', [name]: url };
    const hosts = { cp1: { ansible_host: '127.0.0.1', ansible_port: 1 } };
    await write('hosts.yml', JSON.stringify({ control_plane: { hosts, vars } }));
    for (const command of ['check configure.yml', 'collect']) {
      const { code, stdout, stderr } = await hlb(
        `${command} -i hosts.yml -e @sec.yml --vault-password-file pass`.split(' '),
      );
      expect(stdout + stderr).toContain(`error cluster/exposed-secret: "${name}"`);
      expect(code).toBe(5);
    }
  });
});

describe('the output of a registered result hides', () => {
  it('the data of a Secret, which later tasks still get', async () => {
    const { play, install, read, dir } = await project();
    const data = { password: btoa('plainword'), key: btoa('r4nd0mK3y'), large: btoa('large '.repeat(5000)) };
    const annotations = {
      'kubectl.kubernetes.io/last-applied-configuration': '{"kind":"Secret","stringData":{"password":"plainword"}}',
    };
    const object = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'shop', annotations }, data };
    await install(
      'kubectl',
      `case $* in *api-*) echo v1; echo secrets v1 true Secret;; *) printf %s '${JSON.stringify(object)}';; esac`,
    );
    const { code, said } = await play(
      [
        { k8s_info: { kind: 'Secret', name: 'shop', namespace: 'shop' }, register: 'found' },
        { debug: { msg: '{{ found.resources[0].data.password }} {{ found.resources[0].data.key | b64decode }}' } },
        { copy: { content: '{{ found.resources[0].data.password | b64decode }}', dest: join(dir, 'out') } },
      ],
      '-vv',
    );
    expect(code, said).toBe(0);
    expect(said).toMatch(/password\W+\*{8}/);
    for (const text of ['plainword', 'r4nd0mK3y', data.password, data.large.slice(0, 16)])
      expect(said).not.toContain(text);
    expect(await read('out')).toBe('plainword');
  });

  it('the values of a release of helm', async () => {
    const { play, install } = await project();
    await install('helm', helm);
    const { code, said } = await play(
      [
        { helm: { ...release, set_values: [{ value: 'auth.password=a' }] }, register: 'shop' },
        { debug: { var: 'shop' } },
        { debug: { var: 'shop.status.release_values.auth.key' } },
        { assert: { that: 'shop.status.release_values.auth.password | length == 9' } },
      ],
      '-vv',
    );
    expect(code, said).toBe(0);
    expect(said).toMatch(/password\W+\*{8}/);
    expect(said).not.toMatch(/plainword|r4nd0mK3y/);
  });
});
