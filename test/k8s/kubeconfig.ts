import { execFile, execFileSync, spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { bin, lines, pathWithOnlySsh, type Ran } from '../rig/hlb.ts';
import type { TestLab } from '../rig/lab.ts';

/** An operator with an empty home, who runs programs behind the words of `prefix`. */
export function operatorOf(lab: TestLab, prefix: readonly string[] = []) {
  const home = mkdtempSync(join(tmpdir(), 'hlb-operator-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const options = { cwd: home, env: { PATH: process.env['PATH'], HOME: home } };
  const run = (words: readonly string[]): Promise<Ran> =>
    new Promise((resolve) => {
      const child = execFile('env', [...prefix, ...words], options, (_, stdout, stderr) =>
        resolve({ code: child.exitCode, stdout, stderr }),
      );
    });
  // The first control plane of the inventory is dead. Its file is beside the files that the settings name.
  const dead = join(dirname(lab.inventory), 'dead.yml');
  onTestFinished(() => rmSync(dead, { force: true }));
  writeFileSync(dead, 'control_plane: {hosts: {cp0: {ansible_host: 127.0.0.9, ansible_port: 1}}}\n');
  const command = [
    'env',
    `PATH=${pathWithOnlySsh(home)}`,
    process.execPath,
    bin,
    'kubeconfig',
    '-i',
    dead,
    '-i',
    lab.inventory,
  ];
  return {
    home,
    hlb: (...args: readonly string[]) => run([...command, ...args]),
    start: (...args: readonly string[]) => spawn('env', [...prefix, ...command, ...args], options),
    kubectl: (args: string) => run([labFiles(labPlaces(process.env), lab.name).kubectl, ...args.split(' ')]),
  };
}

/** Checks `hlb kubeconfig` with a real kubectl on a running cluster that has a worker. Leaves no binding behind. */
export async function expectKubeconfigWorks(lab: TestLab): Promise<void> {
  await expectDirectAccess(lab);
  await expectAccessThroughJumpHost(lab);
}

async function expectDirectAccess(lab: TestLab): Promise<void> {
  const { home, hlb, kubectl } = operatorOf(lab);
  const merged = await hlb('--name', 'alice', '--merge');
  expect(merged, merged.stderr).toMatchObject({ code: 0, stdout: '' });
  expect(statSync(join(home, '.kube/config')).mode & 0o777).toBe(0o600);
  expect((await kubectl('auth whoami')).stdout).toMatch(
    /Username +alice\n.*\[hlb:admin:alice:\w+ system:authenticated\]/s,
  );
  expect((await kubectl('get nodes --output=name')).stdout).toContain('node/cp1');

  // kubectl rewrites the file here, and hlb must still know its own entries.
  await kubectl('config set-context --current --namespace=kube-system');
  expect((await hlb('--name', 'alice', '--merge')).code).toBe(0);
  expect((await kubectl('config get-contexts --no-headers')).stdout).toMatch(
    /^\* +alice@\S+ .* kube-system\n( +alice@\S+-cp\d .* kube-system\n)+$/,
  );

  const printed = await hlb('--name', 'bob', '--group', 'viewers', '--valid-for', '10m');
  writeFileSync(join(home, 'bob.conf'), printed.stdout);
  expect((await kubectl('--kubeconfig=bob.conf get nodes')).stderr).toContain('User "bob" cannot list');
  const { validFrom, validTo } = new X509Certificate(
    Buffer.from(parse(printed.stdout).users[0].user['client-certificate-data'], 'base64'),
  );
  // Kubernetes dates a certificate back by five minutes.
  expect(Date.parse(validTo) - Date.parse(validFrom)).toBe(15 * 60_000);

  expect((await kubectl('delete clusterrolebinding hlb:admin:alice --wait=false')).code).toBe(0);
  await expect.poll(async () => (await kubectl('get nodes')).stderr, { timeout: 10_000 }).toContain('Forbidden');

  // A new kubeconfig of that name works, and the revoked one stays without rights.
  expect((await hlb('--name', 'alice', '--output', 'new.conf')).code).toBe(0);
  expect((await kubectl('--kubeconfig=new.conf get nodes --output=name')).stdout).toContain('node/cp1');
  expect((await kubectl('get nodes')).stderr).toContain('Forbidden');
  expect((await kubectl('--kubeconfig=new.conf delete clusterrolebinding hlb:admin:alice --wait=false')).code).toBe(0);
}

async function expectAccessThroughJumpHost(lab: TestLab): Promise<void> {
  const jumpHost = z.string().parse(lab.hosts.find(({ group }) => group === 'workers')?.address);
  const { home, hlb, start, kubectl } = operatorOf(lab, reachingOnly(jumpHost));
  const { key, knownHosts } = labFiles(labPlaces(process.env), lab.name);
  const config = join(home, 'ssh_config');
  const everywhere = ['Host *', 'User ops', `IdentityFile ${key}`, `UserKnownHostsFile ${knownHosts}`];
  const args = ['--name', 'carol', '--merge', '-e', JSON.stringify({ ansible_ssh_common_args: `-F ${config}` })];

  for (const [way, connection] of [
    [`ProxyJump ${jumpHost}`, 'auto'],
    [`ProxyCommand ssh -F ${config} -W %h:%p ${jumpHost}`, 'openssh'],
  ] as const) {
    writeFileSync(config, lines(`Host * !${jumpHost}`, way, ...everywhere));
    const direct = await hlb(...args, '--connection', connection);
    expect(direct).toMatchObject({ code: 4, stderr: expect.stringContaining('use --tunnel') });

    const tunnel = start(...args, '--connection', connection, '--tunnel');
    onTestFinished(() => void tunnel.kill());
    const ended = once(tunnel, 'close');
    let said = '';
    tunnel.stderr.on('data', (chunk: Buffer) => (said += chunk.toString()));
    await expect.poll(() => said, { timeout: 60_000 }).toContain('The tunnel is open');
    expect(readFileSync(join(home, '.kube/config'), 'utf8')).toContain('server: https://127.0.0.1:');
    expect((await kubectl('get nodes --output=name')).stdout).toContain('node/cp1');
    expect((await kubectl('delete clusterrolebinding hlb:admin:carol --wait=false')).code).toBe(0);
    tunnel.kill('SIGINT');
    expect((await ended)[0], said).toBe(130);
    expect((await kubectl('get nodes')).stderr).toContain('refused');
  }
}

/** Creates a network namespace on the lab's bridge with a route to one host. Returns the words that run a program in it. */
function reachingOnly(address: string): readonly string[] {
  const ip = (words: string): string => execFileSync('ip', words.split(' '), { encoding: 'utf8' });
  const bridge = /dev (\S+)/.exec(ip(`route get ${address}`))?.[1];
  const name = `hlbj${process.pid}`;
  ip(`netns add ${name}`);
  onTestFinished(() => void ip(`netns delete ${name}`));
  ip(`link add ${name} master ${bridge} up type veth peer name eth0 netns ${name}`);
  ip(`-n ${name} address add ${address.replace(/\d+$/, '254')}/32 dev eth0`);
  for (const link of ['lo', 'eth0']) ip(`-n ${name} link set ${link} up`);
  ip(`-n ${name} route add ${address} dev eth0`);
  return ['ip', 'netns', 'exec', name];
}
