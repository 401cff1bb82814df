import { spawn } from 'node:child_process';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { quote } from '../host/quote.ts';
import { startClusterClients } from '../lab/clients/cluster.ts';
import { reportTable, totalsByKind } from '../lab/clients/report.ts';
import { startClients } from '../lab/clients/steady.ts';
import { deployWorkload } from '../lab/clients/workload.ts';
import { labDown, labUp } from '../lab/lab.ts';
import type { LabIo } from '../lab/options.ts';
import { labFiles, labPlaces } from '../lab/places.ts';
import { caught, LabProblem, problem } from '../lab/problem.ts';
import { labRequirements } from '../lab/requirements.ts';
import { must } from '../lab/run.ts';

/**
 * The program of `npm run demo`, a story in five steps: a cluster of four Linux hosts, whose balancers change while
 * clients use the API and a workload. `--keep` leaves the hosts running.
 */
const project = join(import.meta.dirname, '..', '..');
const name = 'demo';
const shape = { controlPlanes: 3, workers: 1, balancers: 0 };
const io: LabIo = { say: (line) => detail(line), env: process.env };
const { keep } = parseArgs({ options: { keep: { type: 'boolean', default: false } } }).values;
const began = Date.now();

/** Stops the clients and prints what they saw. Returns whether they lost nothing. */
type Verdict = () => Promise<boolean>;

function print(...lines: readonly string[]): void {
  process.stdout.write(lines.map((line) => `${line}\n`).join(''));
}

function detail(...lines: readonly string[]): void {
  print(...lines.map((line) => `     ${line}`));
}

/** Returns a command line as a user would type it, with quotes only where a shell needs them. */
function typed(words: readonly string[]): string {
  return words.map((word) => (/^[\w./-]+$/.test(word) ? word : quote(word))).join(' ');
}

function seconds(): number {
  return Math.round((Date.now() - began) / 1000);
}

function step(number: number, title: string, explanation: string): void {
  print('', `${number}/5  ${title} (at ${seconds()} s)`);
  detail(explanation);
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
  let code = 1;
  try {
    const shown = await caught(show);
    if (shown.ok) code = shown.value;
    else process.stderr.write(`${shown.error.message}\n${shown.error.help ?? ''}\n`);
  } finally {
    if (!keep || code !== 0) await labDown({ name, project }, io);
  }
  return code;
}

async function show(): Promise<number> {
  print('hlb keeps one promise: none of its playbooks leaves a node without a live API backend.');
  step(1, 'Start three control planes and a worker', 'Debian in containers; their image is built once.');
  const removed = await labDown({ name, project }, io);
  if (!removed.ok) throw new LabProblem(removed.error);
  if (removed.value) detail('Removed the hosts that an earlier demo had kept.');
  const up = await labUp({ provider: 'nspawn', name, project, shape }, io);
  if (!up.ok) throw new LabProblem(up.error);
  const { hosts, doubles, kubectl } = up.value;
  const inventory = relative(project, dirname(up.value.inventory));
  if (doubles) detail('The lab has no real Kubernetes, so this demo runs on test doubles, without pods or a workload.');

  step(2, 'Make them a cluster', 'Every node gets its own haproxy, which forwards to all API servers.');
  if ((await hlb('play', 'playbooks/bootstrap.yml', '-i', inventory, '--quiet')) !== 0) return 1;

  const nodes = hosts.map((host) => host.name);
  const verdict = doubles ? clientsOfDoubles(nodes) : await clientsOfCluster(nodes);

  step(4, 'Take one of the three API servers away from every node', 'The clients go on, and repeat no request.');
  const kept = hosts.filter((host) => host.group === 'control_plane').slice(0, 2);
  const two = JSON.stringify({ control_plane_names: kept.map((host) => host.name) });
  const code = await hlb('play', 'playbooks/update-backends.yml', '-i', inventory, '-e', two, '--quiet');

  step(5, 'See what the clients saw', 'A request is lost if it is refused or cut, or if it fails.');
  if (!(await verdict()) || code !== 0) return 1;
  print(
    '',
    'Proven: the balancers of four nodes got another list of API servers, and no request was lost.',
    doubles
      ? 'Real were systemd, sshd, containerd, haproxy and etcd. kubeadm, kubelet and the API servers were test doubles.'
      : 'The workload answered throughout, on real Kubernetes.',
  );
  const pods = keep && kubectl !== undefined ? await podsCommand(kubectl, inventory) : undefined;
  printNext(inventory, pods);
  return 0;
}

async function clientsOfCluster(hosts: readonly string[]): Promise<Verdict> {
  step(3, 'Start a workload and clients', 'Two web servers behind a Service; clients on every node and in pods.');
  await deployWorkload({ name }, io);
  const clients = await startClusterClients({ name }, { hosts }, io);
  return async () => {
    const totals = totalsByKind(await clients.stop());
    detail(...reportTable(totals), ...totals.flatMap((one) => one.examples.map((text) => `${one.kind}: ${text}`)));
    return noneLost(totals.map((one) => one.refused + one.cut + one.failed + one.throttled + one.missed));
  };
}

function clientsOfDoubles(hosts: readonly string[]): Verdict {
  // TLS takes five times the processor time of a plain request.
  const options = { url: 'https://127.0.0.1:16443/readyz', perSecond: 20, tlsEvery: 10 };
  step(3, 'Start clients', `Each node asks the API ${options.perSecond} times a second, through its own haproxy.`);
  const clients = startClients({ name }, hosts, options, io);
  return async () => {
    const saw = await clients.stop();
    for (const { host, asked, lost, longestGapMs } of saw) {
      detail(`${host}: ${asked} requests, ${lost.length} lost, at most ${longestGapMs} ms without an answer`);
      for (const why of new Set(lost.map((one) => one.why)))
        detail(`  ${lost.filter((one) => one.why === why).length} of them: ${why}`);
    }
    return noneLost(saw.map((one) => one.lost.length));
  };
}

function noneLost(counts: readonly number[]): boolean {
  const lost = counts.reduce((sum, one) => sum + one, 0);
  detail(`lost in all: ${lost}`);
  return lost === 0;
}

/** Writes a kubeconfig and returns a command that lists the pods with it, after trying that command. */
async function podsCommand(kubectl: string, inventory: string): Promise<string> {
  // The lab's own folder is outside the project and is removed with the lab.
  const kubeconfig = join(labFiles(labPlaces(io.env), name).home, 'kubeconfig');
  print('');
  const code = await hlb('kubeconfig', '-i', inventory, '--output', kubeconfig);
  if (code !== 0) throw problem('lab/command-failed', `Expected "hlb kubeconfig" to succeed, found exit code ${code}`);
  const args = ['--kubeconfig', kubeconfig, 'get', 'pods', '--all-namespaces'];
  await must(kubectl, args);
  return typed([kubectl, ...args]);
}

function printNext(inventory: string, pods: string | undefined): void {
  const command = 'node bin/hlb.js';
  const choices = keep
    ? [
        [`${command} status -i ${inventory}`, 'what is behind each haproxy'],
        [`${command} apply -i ${inventory}`, 'give the API server back'],
        [`${command} lab ssh cp1 --name ${name}`, 'a shell on a host'],
        [`${command} lab down --name ${name}`, 'remove the hosts'],
      ]
    : [['npm run demo -- --keep', 'the same, but the hosts keep running']];
  const all = [...choices, ['see docs/guide/first-cluster.md', 'a cluster of your own hosts']];
  print('', `The demo took ${seconds()} s. Next:`, ...all.map(([what = '', why]) => `  ${what.padEnd(48)}${why}`));
  if (pods !== undefined) print('', 'The cluster keeps running. Paste this to see its pods:', `  ${pods}`);
}

/** Runs hlb in the project, with the demo's terminal. */
function hlb(...args: readonly string[]): Promise<number> {
  print(`     $ hlb ${typed(args)}`, '');
  return new Promise((resolve) => {
    const child = spawn(process.execPath, [join(project, 'bin', 'hlb.js'), ...args], {
      cwd: project,
      stdio: 'inherit',
    });
    child.on('error', () => resolve(1));
    child.on('close', (code) => resolve(code ?? 1));
  });
}

process.exitCode = await demo();
