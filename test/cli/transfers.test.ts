import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { hashOf } from '../../src/host/content.ts';
import { lines, setupHlb } from '../rig/hlb.ts';
import { requires } from '../rig/selection.ts';

/** Files that are too large for a script or a variable. `npm run bench:transfers` measures the time of each path. */

const large = randomBytes(20_000_000);
const sha1 = hashOf('sha1', large);

async function serve(): Promise<string> {
  const server = createServer((request, response) => {
    if (request.method !== 'GET')
      void buffer(request).then((body) => response.end(`${request.url} ${hashOf('sha1', body)}`));
    else if (request.url === '/moved') response.writeHead(302, { location: '/json' }).end();
    else if (request.url === '/json') response.writeHead(200, { 'content-type': 'application/json' }).end('{"a": 1}');
    else if (request.url === '/cut')
      response.writeHead(200, { 'content-length': 9 }).write('a', () => response.destroy());
    else if (request.url === '/archive.bin') response.end(large);
    else response.writeHead(404).end('no such page');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = server.address();
  return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
}

const holds = (...conditions: readonly string[]): string => `assert: {that: ${JSON.stringify(conditions)}}`;

/** Runs tasks beside the file `large`. Returns the memory that hlb took, in MiB. */
async function play(tasks: readonly string[], tools?: readonly string[]) {
  const site = lines('- hosts: all', '  gather_facts: false', '  tasks:', ...tasks.map((task) => `    - ${task}`));
  const { dir, hlb } = await setupHlb({
    inventory: 'a ansible_connection=local\n',
    'site.yml': site,
    'parts/z': 'last',
  });
  for (const path of ['large', 'parts/a']) writeFileSync(join(dir, path), large);
  writeFileSync(join(dir, 'kept'), 'old', { mode: 0o750 });
  mkdirSync(join(dir, 'tools'));
  for (const tool of tools ?? []) symlinkSync(`/usr/bin/${tool}`, join(dir, 'tools', tool));
  const { code, stdout, stderr } = await hlb(['play', 'site.yml', '-i', 'inventory', '-e', `server=${await serve()}`], {
    NODE_OPTIONS: `--require ${join(import.meta.dirname, '../../bench/usage.cjs')}`,
    HLB_USAGE: join(dir, 'usage'),
    ...(tools === undefined ? {} : { PATH: join(dir, 'tools') }),
  });
  expect(code, (stdout + stderr).slice(0, 5000)).toBe(0);
  const used: NodeJS.ResourceUsage = JSON.parse(readFileSync(join(dir, 'usage'), 'utf8'));
  const isLarge = (path: string): boolean => readFileSync(join(dir, path)).equals(large);
  return { dir, stdout, memory: used.maxRSS / 1024, isLarge };
}

describe('uri with dest', () => {
  const withoutCurl = readdirSync('/usr/bin').filter((name) => name !== 'curl');
  it.for([
    ['curl', undefined],
    ['wget', withoutCurl],
  ] as const)('keeps the body on the host, with %s', async ([tool, tools], { skip }) => {
    skip(!existsSync(`/usr/bin/${tool}`), `${tool} is not installed`);
    const { memory, isLarge } = await play(
      [
        '{uri: {url: "{{ server }}/archive.bin", dest: fetched.bin}, register: first}',
        '{uri: {url: "{{ server }}/archive.bin", dest: fetched.bin}, register: second}',
        '{uri: {url: "{{ server }}/missing", dest: fetched.bin}, register: missing, ignore_errors: true}',
        '{uri: {url: "{{ server }}/cut", dest: fetched.bin}, register: cut, ignore_errors: true}',
        '{uri: {url: "{{ server }}/moved", dest: parts}, register: moved}',
        holds('first is changed and first.size == 20000000', 'second is not changed and second.status == 200'),
        holds("missing is failed and missing.status == 404 and missing.content == 'no such page'", 'cut is failed'),
        holds("moved.json.a == 1 and moved.redirected and moved.path == 'parts/moved'"),
      ],
      tools,
    );
    expect(isLarge('fetched.bin')).toBe(true);
    expect(memory).toBeLessThan(200);
  });
});

describe('a large file', () => {
  it('arrives whole on every path, with its checksum if the task registers it', requires('curl'), async () => {
    const { dir, isLarge } = await play([
      '{copy: {src: large, dest: copied}, register: copied}',
      '{copy: {src: large, dest: "{{ item }}"}, loop: [kept, new]}',
      '{copy: {src: large, dest: copied}, register: again}',
      '{get_url: {url: "{{ server }}/archive.bin", dest: got}, register: got}',
      '{fetch: {src: copied, dest: fetched, flat: true}, register: fetched}',
      '{uri: {url: "{{ server }}/", method: PUT, src: large, return_content: true}, register: slash}',
      '{uri: {url: "{{ server }}/x", method: POST, src: copied, remote_src: true, return_content: true}, register: sent}',
      'assemble: {src: parts, dest: joined, delimiter: "--", remote_src: false}',
      '{assemble: {src: parts, dest: joined, delimiter: "--"}, register: joined}',
      "{command: {cmd: sha1sum, stdin: \"{{ lookup('file', 'large', rstrip=false) }}\", stdin_add_newline: false}, register: piped}",
      holds(
        `copied.checksum == '${sha1}' == fetched.checksum == got.checksum_src == piped.stdout[:40]`,
        'again is not changed',
      ),
      holds(`slash.content == '/ ${sha1}'`, `sent.content == '/x ${sha1}'`, 'joined is not changed'),
    ]);
    expect(['copied', 'fetched', 'kept', 'new'].filter((path) => !isLarge(path))).toEqual([]);
    const modeOf = (path: string): number => statSync(join(dir, path)).mode & 0o777;
    expect([modeOf('kept'), modeOf('new')]).toEqual([0o750, modeOf('large')]);
    const between = large.at(-1) === 0x0a ? '--\nlast' : '\n--\nlast';
    expect(readFileSync(join(dir, 'joined')).equals(Buffer.concat([large, Buffer.from(between)]))).toBe(true);
  });
});

describe('the output of a command', () => {
  it('takes bounded memory if nothing registers it', async () => {
    const { memory } = await play(['command: head -c 400000000 /dev/zero']);
    expect(memory).toBeLessThan(300);
  });

  it('fails a task that registers more than a variable holds', async () => {
    const { stdout } = await play(['{command: head -c 140000000 /dev/zero, register: all, ignore_errors: true}']);
    expect(stdout).toContain('"register" holds at most 128 MiB of output');
  });
});
