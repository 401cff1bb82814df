import { randomUUID } from 'node:crypto';
import { appendFileSync, chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { filledLines } from '../host/observe/sections.ts';
import { bridgeName } from './bridge.ts';
import { machineCgroups } from './cgroups.ts';
import { runtimeDir } from './double-names.ts';
import { put } from './files.ts';
import { installDoubles } from './kubernetes/preinstalled.ts';
import { mirrorAuthority } from './mirror/certificates.ts';
import { proxyPort } from './mirror/settings.ts';
import { mountRoot } from './mounts.ts';
import type { LabIo, LabName } from './options.ts';
import { type HostFiles, type LabFiles, labFiles, labPlaces } from './places.ts';
import { problem } from './problem.ts';
import { childrenOf, commandLine, type ProcessId } from './processes.ts';
import { must } from './run.ts';
import { type LabHost, labHosts, labNetwork, natNetwork } from './shape.ts';
import type { LabState } from './state.ts';
import { supervise } from './supervise.ts';

/**
 * Creates the files of a host. Does nothing if the host already exists.
 *
 * @param store the container store of a host with test doubles; other hosts pull their images from the mirror
 */
export async function makeHost(state: LabState, files: LabFiles, host: LabHost, store?: string): Promise<void> {
  const place = files.host(host.name);
  const made = join(place.home, 'made');
  if (!existsSync(made)) {
    rmSync(place.upper, { recursive: true, force: true });
    rmSync(place.containerd, { recursive: true, force: true });
    for (const dir of [place.home, place.kubelet, place.etcd]) mkdirSync(dir, { recursive: true, mode: 0o755 });
    if (store === undefined) mkdirSync(place.containerd, { mode: 0o711 });
    else await copyStore(store, place.containerd);
  }
  await mountRoot(state.image, place);
  if (!existsSync(made)) {
    await writeIdentity(state, files, host, place);
    if (store === undefined) await useMirror(state, files, place);
    else installDoubles(place.root);
    if (!mayProtectFromOomKiller()) put(place.root, 'usr/local/sbin/runc', runcWithoutProtection, 0o755);
    if (machineCgroups().version === 1) put(place.root, 'etc/systemd/system/ssh.service.d/lab.conf', oneShareForSsh);
    writeFileSync(made, '');
  }
  nameHosts(place.root, labHosts(state.shape, state.index));
}

/** Makes a host ask the mirror for names and trust its certificates, or send its requests to the proxy. */
async function useMirror(state: LabState, files: LabFiles, { root }: HostFiles): Promise<void> {
  const { mirror } = labNetwork(state.index);
  const authority = readFileSync(await mirrorAuthority(files), 'utf8');
  put(root, 'etc/resolv.conf', `nameserver ${mirror}\n`);
  put(root, 'usr/local/share/ca-certificates/hlb-lab.crt', authority);
  appendFileSync(join(root, 'etc/ssl/certs/ca-certificates.crt'), authority);
  if (!state.proxy) return;
  const proxy = `http://${mirror}:${proxyPort}`;
  put(root, 'etc/environment', `http_proxy=${proxy}\nhttps_proxy=${proxy}\nno_proxy=localhost,127.0.0.1\n`);
  put(root, 'etc/apt/apt.conf.d/90proxy', `Acquire::http::Proxy "${proxy}";\nAcquire::https::Proxy "${proxy}";\n`);
}

/** Returns true if this process has CAP_SYS_RESOURCE (bit 24), which a negative `oom_score_adj` needs. */
function mayProtectFromOomKiller(): boolean {
  const [, capabilities = '0'] = /^CapEff:\s*(\w+)/m.exec(readFileSync('/proc/self/status', 'utf8')) ?? [];
  return ((BigInt(`0x${capabilities}`) >> 24n) & 1n) === 1n;
}

/**
 * Without that capability, runc cannot start a pod. containerd has a setting for such machines, but its configuration belongs
 * to the playbooks, so this script comes before runc in PATH.
 */
const runcWithoutProtection = `#!/bin/sh
for word; do
  [ "$before" != --bundle ] || sed -i 's/"oomScoreAdj":-[0-9]*/"oomScoreAdj":0/' "$word/config.json"
  before=$word
done
PATH=/usr/local/bin:/usr/sbin:/usr/bin:$PATH exec runc "$@"
`;

/**
 * On cgroup v1, the systemd of a host cannot use the cpu controller, so each thread of an SSH command would weigh half as much
 * as all pods together, and starve the API server. This gives all sessions one share, as their slice does on a real machine.
 */
const oneShareForSsh = `[Service]
ExecStartPost=-/bin/sh -c 'mkdir -p /sys/fs/cgroup/cpu/ssh && echo $MAINPID > /sys/fs/cgroup/cpu/ssh/cgroup.procs'
`;

/**
 * Copies a container store. Content and snapshots are never modified in place, so they are shared by hard links.
 * Databases are copied.
 */
async function copyStore(store: string, to: string): Promise<void> {
  await must('cp', ['-a', '--link', store, to]);
  for (const file of filledLines(await must('find', [to, '-type', 'f', '-name', '*.db']))) {
    const bytes = readFileSync(file);
    rmSync(file);
    writeFileSync(file, bytes, { mode: 0o644 });
  }
}

async function writeIdentity(state: LabState, files: LabFiles, host: LabHost, { root }: HostFiles): Promise<void> {
  const route = state.secondInterface
    ? `NAT_ADDRESS=${natNetwork.address}\nGATEWAY=${natNetwork.gateway}`
    : `GATEWAY=${labNetwork(state.index).gateway}`;
  writeFileSync(join(root, 'etc/hostname'), `${host.name}\n`);
  writeFileSync(join(root, 'etc/machine-id'), `${randomUUID().replaceAll('-', '')}\n`, { mode: 0o444 });
  writeFileSync(join(root, 'etc/resolv.conf'), '# hlb lab: no DNS\n');
  writeFileSync(join(root, 'etc/hosts'), '127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n');
  writeFileSync(join(root, 'etc/hlb-lab/network'), `ADDRESS=${host.address}/24\n${route}\n`);
  const login = await ensureKey(files.key, `hlb-lab-${state.name}`);
  for (const [home, owner] of [
    ['root', 0],
    ['home/ops', 1000],
  ] as const) {
    mkdirSync(join(root, home, '.ssh'), { mode: 0o700, recursive: true });
    writeFileSync(join(root, home, '.ssh/authorized_keys'), `${login}\n`, { mode: 0o600 });
    await must('chown', ['-R', `${owner}:${owner}`, join(root, home, '.ssh')]);
  }
  await ensureKey(join(root, 'etc/ssh/ssh_host_ed25519_key'), host.name);
}

/**
 * Creates an ed25519 key without a passphrase and with mode 0600, unless it exists. Returns the public key as one line.
 */
async function ensureKey(path: string, comment: string): Promise<string> {
  if (!existsSync(`${path}.pub`)) {
    mkdirSync(dirname(path), { recursive: true });
    rmSync(path, { force: true });
    await must('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', comment, '-f', path]);
    chmodSync(path, 0o600);
  }
  return readFileSync(`${path}.pub`, 'utf8').trim();
}

/** Adds the names of all hosts to /etc/hosts. Existing lines are kept, because a playbook may have written them. */
function nameHosts(root: string, all: readonly LabHost[]): void {
  const path = join(root, 'etc/hosts');
  const text = readFileSync(path, 'utf8');
  const missing = all.map((host) => `${host.address} ${host.name}`).filter((line) => !text.split('\n').includes(line));
  if (missing.length > 0) writeFileSync(path, `${text}${missing.join('\n')}\n`);
}

/** Returns the line for a host in known_hosts. */
export function knownHost(files: LabFiles, host: LabHost): string {
  const key = readFileSync(join(files.host(host.name).root, 'etc/ssh/ssh_host_ed25519_key.pub'), 'utf8');
  return `${host.address},${host.name} ${key.split(' ').slice(0, 2).join(' ')}`;
}

/** Starts the supervisor of a host as a detached process. */
export function startHost(state: LabState, files: LabFiles, host: LabHost): ProcessId {
  const place = files.host(host.name);
  // Unique on the machine, and short enough to be part of the name of the host's network interface.
  const machine = `hlb${state.index}-${host.name}`;
  const bind = (from: string, to: string): string => `--bind=${from}:${to}`;
  return supervise(files, host.name, `vb-${machine}`, [
    'systemd-nspawn',
    `--directory=${place.root}`,
    '--boot',
    '--quiet',
    '--register=no',
    '--keep-unit',
    `--network-bridge=${bridgeName(state.index)}`,
    `--machine=${machine}`,
    `--hostname=${host.name}`,
    '--capability=all',
    '--system-call-filter=@keyring bpf',
    '--resolv-conf=off',
    '--timezone=off',
    '--link-journal=no',
    bind(place.containerd, '/var/lib/containerd'),
    bind(place.kubelet, '/var/lib/kubelet'),
    bind(place.etcd, '/var/lib/etcd'),
    bind('/dev/kmsg', '/dev/kmsg'),
    ...(existsSync(files.doubles) ? [`--bind-ro=${files.doubles}:${runtimeDir}`] : []),
    // systemd 256 and 257 boot on cgroup version 1 only with these arguments.
    ...(machineCgroups().version === 1
      ? ['systemd.unified_cgroup_hierarchy=0', 'SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1']
      : []),
  ]);
}

/**
 * Returns the first process of a running host, with its number on the machine, or `undefined` if it does not run. The
 * recorded number may belong to another process by now, so the command line is checked.
 */
export function leaderOf(files: LabFiles, host: string): number | undefined {
  const { pid } = files.host(host);
  if (!existsSync(pid)) return undefined;
  const nspawn = Number(readFileSync(pid, 'utf8'));
  return commandLine(nspawn).includes(`--directory=${files.host(host).root}`) ? childrenOf(nspawn)[0] : undefined;
}

/** Returns the first process of a host. Throws if the host does not run. */
export function runningLeader(lab: Pick<LabName, 'name'>, host: string, io: LabIo): number {
  const leader = leaderOf(labFiles(labPlaces(io.env), lab.name), host);
  if (leader !== undefined) return leader;
  throw problem(
    'lab/host-stopped',
    `Expected the lab host "${host}" to run, but it does not`,
    `Run "hlb lab up --name ${lab.name}" to start it`,
  );
}
