import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createReadStream, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { startSshd } from '../test/rig/sshd.ts';
import { measured } from './measure.ts';

/**
 * Moves a large file on every path that carries bytes, to a sshd on this machine, and compares each with the plain tool.
 * Prints the table of docs/benchmarks-transfers.md, and exits with 1 if a path is too slow or takes too much memory.
 */

const { values } = parseArgs({
  options: {
    megabytes: { type: 'string', default: '500' },
    only: { type: 'string', default: '' },
    rounds: { type: 'string', default: '3' },
  },
});
const size = Number(values.megabytes) * 1e6;
const mostMiB = 300;

async function sh(script: string, cwd: string): Promise<number> {
  const began = performance.now();
  const [code] = await once(spawn('sh', ['-ec', script], { cwd, stdio: ['ignore', 'ignore', 'inherit'] }), 'close');
  if (code !== 0) throw new Error(`Exit code ${String(code)}: ${script}`);
  return performance.now() - began;
}

const dir = mkdtempSync(join(tmpdir(), 'hlb-transfers-'));
const [file, out] = [join(dir, 'parts/file'), join(dir, 'out')];
const server = createServer((request, response) => {
  if (request.method === 'GET') {
    response.setHeader('content-length', size);
    createReadStream(file, { highWaterMark: 1 << 20 }).pipe(response);
  } else {
    let received = 0;
    request.on('data', (piece: Buffer) => (received += piece.length));
    request.on('end', () => response.writeHead(received === size ? 200 : 400).end());
  }
}).listen(0, '127.0.0.1');
await once(server, 'listening');
const address = server.address();
const url = `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}/file`;
const sshd = await startSshd({ config: ['Subsystem sftp internal-sftp'] });
const login = `-q -i ${sshd.keyFile} -o UserKnownHostsFile=${sshd.knownHosts} -o Port=${sshd.port}`;
const host = `${sshd.user}@127.0.0.1`;
const [ssh, scp] = [`ssh ${login} ${host}`, `scp ${login}`];
// hlb flushes what it writes on a host.
const flush = `sync ${out}/file`;
const curl = `${ssh} 'curl -sf -o ${out}/file ${url}; ${flush}'`;
const up = `${scp} ${file} ${host}:${out}/file; ${flush}`;

/** A name, a task, the plain tools for the same work, and whether the work ends with a copy of the file. */
const paths: readonly (readonly [string, string, string, boolean])[] = [
  ['`uri` with `dest`', `uri: {url: "${url}", dest: ${out}/file}`, curl, true],
  ['`get_url`', `get_url: {url: "${url}", dest: ${out}/file}`, curl, true],
  [
    '`uri` with `src` of the host',
    `uri: {url: "${url}", method: PUT, src: ${file}, remote_src: true}`,
    `${ssh} curl -sf -T ${file} ${url}`,
    false,
  ],
  [
    '`uri` with `src`',
    `uri: {url: "${url}", method: PUT, src: ${file}}`,
    `${up}; ${ssh} curl -sf -T ${out}/file ${url}`,
    false,
  ],
  ['`copy`', `copy: {src: ${file}, dest: ${out}/file}`, up, true],
  ['`copy`, registered', `{copy: {src: ${file}, dest: ${out}/file}, register: sums}`, up, true],
  ['`copy` with `remote_src`', `copy: {src: ${file}, dest: ${out}/file, remote_src: true}`, up, true],
  ['`synchronize`', `synchronize: {src: ${dir}/parts/, dest: ${out}, archive: false, recursive: true}`, up, true],
  ['`fetch`', `fetch: {src: ${file}, dest: ${out}/file, flat: true}`, `${scp} ${host}:${file} ${out}/file`, true],
  [
    '`unarchive`',
    `unarchive: {src: ${dir}/file.tar, dest: ${out}}`,
    `${scp} file.tar ${host}:${out}; ${ssh} 'cd ${out}; sync file.tar; tar -xf file.tar'`,
    true,
  ],
  ['`script`', `script: ${dir}/large.sh`, up, false],
  ['`assemble`', `assemble: {src: ${dir}/parts, dest: ${out}/file, remote_src: false}`, up, true],
  ['`assemble` on the host', `assemble: {src: ${dir}/parts, dest: ${out}/file}`, up, true],
  ['output of `command`', `command: cat ${file}`, `${ssh} cat ${file}`, false],
];

try {
  mkdirSync(join(dir, 'parts'));
  await sh(
    `head -c ${size} /dev/urandom >${file}; tar -C parts -cf file.tar file
{ printf '#!/bin/sh\\nexit\\n'; cat ${file}; } >large.sh; chmod -R a+rX .; sync file.tar large.sh ${file}`,
    dir,
  );
  const variables = `ansible_port=${sshd.port} ansible_user=${sshd.user} ansible_private_key_file=${sshd.keyFile}`;
  writeFileSync(
    join(dir, 'inventory'),
    `127.0.0.1 ansible_connection=ssh ${variables} hlb_known_hosts_file=${sshd.knownHosts}\n`,
  );
  const empty = (): Promise<number> => sh(`rm -rf ${out}; mkdir -m 777 ${out}`, dir);
  const play = async (task: string) => {
    writeFileSync(join(dir, 'play.yml'), `- hosts: all\n  gather_facts: false\n  tasks:\n    - ${task}\n`);
    const args = ['bin/hlb.js', 'play', join(dir, 'play.yml'), '-i', join(dir, 'inventory')];
    return measured(args, dir, { env: { XDG_STATE_HOME: join(dir, 'state') } });
  };
  await play('command: "true"');
  process.stdout.write('| path | hlb | plain tools | ratio | memory of hlb |\n| --- | --- | --- | --- | --- |\n');
  for (const [name, task, plain, copies] of paths.filter(([one]) => new RegExp(values.only).test(one))) {
    // The best of several rounds, in turns: other work on the machine only ever adds time.
    let [own, other, memory] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, 0];
    for (let round = 0; round < Number(values.rounds); round += 1) {
      await empty();
      other = Math.min(other, await sh(plain, dir));
      await empty();
      const { wallMs, memoryMiB } = await play(task);
      [own, memory] = [Math.min(own, wallMs), Math.max(memory, memoryMiB)];
      if (copies && statSync(join(out, 'file')).size !== size) throw new Error(`${name} has not moved the file`);
    }
    if (own > 2 * other || memory > mostMiB) process.exitCode = 1;
    const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
    const cells = [name, seconds(own), seconds(other), (own / other).toFixed(1), `${Math.round(memory)} MiB`];
    process.stdout.write(`| ${cells.join(' | ')} |\n`);
  }
} finally {
  server.close();
  await sshd[Symbol.asyncDispose]();
  rmSync(dir, { recursive: true });
}
