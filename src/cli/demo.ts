import { spawn } from 'node:child_process';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { type Saw, startClients } from '../lab/clients/steady.ts';
import { labDown, labUp } from '../lab/lab.ts';
import type { LabIo } from '../lab/options.ts';
import { labRequirements } from '../lab/requirements.ts';
import { defaultShape } from '../lab/shape.ts';

/**
 * The program of `npm run demo`, a story in five steps: a cluster of five Linux hosts, whose balancers change while a client
 * on each node sends requests to the API. `--keep` leaves the hosts running.
 */
const project = join(import.meta.dirname, '..', '..');
const name = 'demo';
const io: LabIo = { say: (line) => print(`     ${line}`), env: process.env };
/** The requests per second of each client. */
const perSecond = 20;
/** One of so many requests uses TLS, which takes five times the processor time. The others are answered with 400. */
const tlsEvery = 10;
const { keep } = parseArgs({ options: { keep: { type: 'boolean', default: false } } }).values;

function print(...lines: readonly string[]): void {
  process.stdout.write(lines.map((line) => `${line}\n`).join(''));
}

function step(number: number, title: string, explanation: string): void {
  print('', `${number}/5  ${title}`, `     ${explanation}`);
}

async function demo(): Promise<number> {
  const { linux, root } = labRequirements(io);
  if (!linux || !root) {
    process.stderr.write(
      `The demo makes its hosts with systemd-nspawn and needs ${linux ? 'root' : 'Linux and root'} for it.\n` +
        'Without that, make the hosts with Vagrant and run the same playbooks:\n' +
        '  hlb lab up --provider vagrant\n  hlb play playbooks/bootstrap.yml -i inventory/lab\n',
    );
    return 1;
  }
  // The first Ctrl-C ends the step and removes the hosts; the second one ends the demo immediately.
  process.once('SIGINT', () => {});
  const began = Date.now();
  let code = 1;
  try {
    code = await show();
  } finally {
    if (!keep || code !== 0) await labDown({ name, project }, io);
    print('', `The demo took ${Math.round((Date.now() - began) / 1000)} s.`);
  }
  return code;
}

async function show(): Promise<number> {
  print('hlb keeps one promise: none of its playbooks leaves a node without a live API backend.');
  step(1, 'Start three control planes and two workers', 'Debian in containers; their image is built once.');
  const up = await labUp({ provider: 'nspawn', name, project, shape: defaultShape }, io);
  if (!up.ok) {
    process.stderr.write(`${up.error.message}\n${up.error.help ?? ''}\n`);
    return 1;
  }
  const { hosts } = up.value;
  const inventory = relative(project, up.value.inventory);

  step(2, 'Make them a cluster', 'Every node gets its own haproxy, which forwards to all API servers.');
  if ((await hlb('play', 'playbooks/bootstrap.yml', '-i', inventory)) !== 0) return 1;

  step(3, 'Run the same again', 'Each step looks at what is there, so nothing changes.');
  if ((await hlb('play', 'playbooks/bootstrap.yml', '-i', inventory)) !== 0) return 1;

  step(
    4,
    'Take one of the three API servers away from every node',
    `Meanwhile a client on each node asks the API ${perSecond} times a second, through its own haproxy.`,
  );
  const clients = startClients(
    { name },
    hosts.map((host) => host.name),
    { url: 'https://127.0.0.1:16443/readyz', perSecond, tlsEvery },
    io,
  );
  const kept = hosts.filter((host) => host.group === 'control_plane').slice(0, 2);
  const two = JSON.stringify({ control_plane_names: kept.map((host) => host.name) });
  const code = await hlb('play', 'playbooks/update-backends.yml', '-i', inventory, '-e', two);
  const saw = await clients.stop();

  step(5, 'See what the clients saw', 'A request is lost if it is refused, cut, or answered by no API server.');
  const lost = report(saw);
  if (code !== 0 || lost !== 0) return 1;
  end(inventory);
  return 0;
}

/** Prints the results of the clients. Returns the total number of lost requests. */
function report(saw: readonly Saw[]): number {
  for (const { host, asked, lost, longestGapMs } of saw) {
    print(`     ${host}: ${asked} requests, ${lost.length} lost, at most ${longestGapMs} ms without an answer`);
    for (const why of new Set(lost.map((one) => one.why)))
      print(`       ${lost.filter((one) => one.why === why).length} of them: ${why}`);
  }
  const lost = saw.reduce((sum, one) => sum + one.lost.length, 0);
  print(`     lost in all: ${lost}`);
  return lost;
}

function end(inventory: string): void {
  const command = 'node bin/hlb.js';
  print(
    '',
    'Proven: the balancers of five nodes got another list of API servers, and no request was lost.',
    'Real were systemd, sshd, containerd, haproxy and etcd. kubeadm, kubelet and the API servers were test doubles.',
    '',
    'Next:',
    ...(keep
      ? [
          `  ${command} status -i ${inventory}   what is behind each haproxy`,
          `  ${command} apply -i ${inventory}    give the API server back`,
          `  ${command} lab ssh cp1 --name ${name}              a shell on a host`,
          `  ${command} lab down --name ${name}                 remove the hosts`,
        ]
      : ['  npm run demo -- --keep           the same, but the hosts keep running']),
    '  see docs/guide/first-cluster.md  a cluster of your own hosts',
  );
}

/** Runs hlb in the project, which prints only the recap, and live lines on a terminal. */
function hlb(...args: readonly string[]): Promise<number> {
  print(`     $ hlb ${args.join(' ')}`, '');
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [join(project, 'bin', 'hlb.js'), ...args, '--quiet'], {
      cwd: project,
      stdio: 'inherit',
    });
    child.on('error', () => resolve(1));
    child.on('close', (code) => resolve(code ?? 1));
  });
}

process.exitCode = await demo();
