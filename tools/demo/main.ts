import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { configName, podLayout, socketName } from '../../src/cluster/model/balancer-layout.ts';
import { parseServersState } from '../../src/cluster/balancer/haproxy/servers-state.ts';
import { quote } from '../../src/host/quote.ts';
import { measure } from '../../test/clients/cluster.ts';
import { deployWorkload } from '../../test/clients/workload.ts';
import { packageRoot } from '../../src/lab/files.ts';
import { labDown, labExec, labUp } from '../../src/lab/lab.ts';
import type { LabIo } from '../../src/lab/options.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { caught, LabProblem, problem } from '../../src/lab/problem.ts';
import { labRequirements } from '../../src/lab/requirements.ts';
import { must } from '../../src/lab/run.ts';
import { type Backends, backendsTable, type Half, lossesTable, missingDifference, missingWork } from './comparison.ts';

/**
 * The program of `npm run demo`: on real Kubernetes, every balancer changes twice while clients use the API and a workload,
 * once with hlb and once the usual way. `--keep` leaves the hosts running.
 */
const project = packageRoot();
const name = 'demo';
const shape = { controlPlanes: 3, workers: 1, balancers: 0 };
const hosts = ['cp1', 'cp2', 'cp3', 'w1'];
const io: LabIo = { say: (line) => detail(line), env: process.env };
/** The lab's own folder, which is outside the project and is removed with the lab. */
const { home } = labFiles(labPlaces(io.env), name);
const { keep } = parseArgs({ options: { keep: { type: 'boolean', default: false } } }).values;
const began = Date.now();

const config = `${podLayout.directory}/${configName}`;

/** The usual way. It restarts the static pod as https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/ shows. */
const usualScript = `cp /root/three-servers.cfg ${config}
mv /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml /root
while pgrep -x haproxy; do sleep 0.2; done
mv /root/haproxy-apiserver-lb.yaml /etc/kubernetes/manifests
until curl -sf http://127.0.0.1:16444/healthz; do sleep 0.2; done`;

function print(...lines: readonly string[]): void {
  process.stdout.write(lines.map((line) => `${line}\n`).join(''));
}

function detail(...lines: readonly string[]): void {
  print(...lines.map((line) => `     ${line}`.trimEnd()));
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
    if (shown.ok) code = 0;
    else process.stderr.write(`\nThe demo failed.\n${shown.error.message}\n${shown.error.help ?? ''}\n`);
  } finally {
    if (!keep || code !== 0) await labDown({ name, project }, io);
  }
  return code;
}

async function show(): Promise<void> {
  print('hlb keeps one promise: none of its playbooks leaves a node without a live API backend.');
  step(1, 'Start three control planes and a worker', 'Debian in containers; their image is built once.');
  const removed = await labDown({ name, project }, io);
  if (!removed.ok) throw new LabProblem(removed.error);
  if (removed.value) detail('Removed the hosts that an earlier demo had kept.');
  const up = await labUp({ provider: 'nspawn', name, project, shape }, io);
  if (!up.ok) throw new LabProblem(up.error);
  const inventory = relative(project, dirname(up.value.inventory));

  step(2, 'Create a cluster with a workload', 'Every node gets its own haproxy, which forwards to all API servers.');
  await hlb('play', 'bootstrap.yml', '-i', inventory, '--quiet');
  await deployWorkload({ name }, io);
  for (const host of hosts) await shell(host, `cp ${config} /root/three-servers.cfg`);

  step(3, 'With hlb: remove cp1 from every balancer', 'Clients run on every node and in pods, and retry no request.');
  const retiring = join(home, 'retiring.yml');
  writeFileSync(retiring, 'retiring: {hosts: {cp1: null}}\n');
  const withHlb = await change('cp2 cp3', () =>
    hlb('play', 'update-backends.yml', '-i', inventory, '-i', retiring, '--quiet'),
  );

  step(4, 'The usual way: add cp1 again', 'On one node at a time, a script writes the file and recreates the pod:');
  detail(...usualScript.split('\n').map((line) => `$ ${line}`));
  const usual = await change('cp1 cp2 cp3', async () => {
    for (const host of hosts) await shell(host, usualScript);
  });

  step(5, 'Compare what the clients saw', 'A request is lost if it is refused, cut off or answered with an error.');
  detail('', ...lossesTable({ usual, hlb: withHlb }));
  failOn(missingDifference({ usual, hlb: withHlb }));
  print('', 'Both ways changed the backends of all four balancers. The usual way lost requests, and hlb lost none.');
  const { kubectl } = up.value;
  printNext(inventory, keep && kubectl !== undefined ? await podsCommand(kubectl, inventory) : undefined);
}

/** Runs the clients during a change of every balancer, and prints the backends. Throws unless the change has happened. */
async function change(wanted: string, work: () => Promise<void>): Promise<Half> {
  const before = await backends();
  // The client `write` needs this long for its 50 requests if some of them are lost.
  const measurement = await measure({ name }, { hosts, leastSeconds: 38 }, io, work);
  const half = { ...measurement, before, after: await backends(), wanted };
  detail('', ...backendsTable(half));
  failOn(missingWork(half));
  return half;
}

function failOn(reasons: readonly string[]): void {
  if (reasons.length > 0) throw problem('lab/command-failed', reasons.join('\n'));
}

/** Queries the running haproxy of each node. */
async function backends(): Promise<Backends> {
  const query = `echo 'show servers state' | socat -t 10 - ${podLayout.socketDirectory}/${socketName}`;
  const found = new Map<string, string>();
  for (const host of hosts) {
    const servers = parseServersState(await shell(host, query));
    found.set(host, servers.map(({ server }) => server).join(' '));
  }
  return found;
}

async function shell(host: string, script: string): Promise<string> {
  const ran = await labExec({ name }, host, ['sh', '-ec', script], io, { timeoutMs: 180_000 });
  if (!ran.ok) throw new LabProblem(ran.error);
  const { code, stdout, stderr } = ran.value;
  if (code !== 0) failOn([`Expected this script to succeed on ${host}, found exit code ${code}:`, script, stderr]);
  return stdout;
}

/** Writes a kubeconfig and returns a command that lists the pods with it, after trying that command. */
async function podsCommand(kubectl: string, inventory: string): Promise<string> {
  const kubeconfig = join(home, 'kubeconfig');
  print('');
  await hlb('kubeconfig', '-i', inventory, '--output', kubeconfig);
  const args = ['--kubeconfig', kubeconfig, 'get', 'pods', '--all-namespaces'];
  await must(kubectl, args);
  return typed([kubectl, ...args]);
}

function printNext(inventory: string, pods: string | undefined): void {
  const command = 'node bin/hlb.js';
  const choices = keep
    ? [
        [`${command} status -i ${inventory}`, 'what is behind each haproxy'],
        [`${command} plan -i ${inventory}`, 'what differs from the inventory'],
        [`${command} lab ssh cp1 --name ${name}`, 'a shell on a host'],
        [`${command} lab down --name ${name}`, 'remove the hosts'],
      ]
    : [['npm run demo -- --keep', 'the same, but the hosts keep running']];
  const all = [...choices, [`${command} init prod`, 'a cluster of your own hosts']];
  print('', `The demo took ${seconds()} s. Next:`, ...all.map(([what = '', why]) => `  ${what.padEnd(48)}${why}`));
  if (pods !== undefined) print('', 'The cluster keeps running. Paste this to see its pods:', `  ${pods}`);
}

/** Runs hlb in the project, with the demo's terminal. Throws if it fails. */
async function hlb(...args: readonly string[]): Promise<void> {
  print(`     $ hlb ${typed(args)}`, '');
  const code = await new Promise<number>((resolve) => {
    const child = spawn(process.execPath, [join(project, 'bin', 'hlb.js'), ...args], {
      cwd: project,
      stdio: 'inherit',
    });
    child.on('error', () => resolve(1));
    child.on('close', (status) => resolve(status ?? 1));
  });
  if (code !== 0) failOn([`Expected "hlb ${typed(args)}" to succeed, found exit code ${code}`]);
}

process.exitCode = await demo();
