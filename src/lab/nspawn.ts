import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { releaseOf } from '../cluster/model/versions.ts';
import { tried } from '../core/result.ts';
import { bridgesOf, ensureBridge, removeBridges } from './bridge.ts';
import { labProcesses, machineCgroups, removeCgroups } from './cgroups.ts';
import { imageVersions } from './double-names.ts';
import { knownHost, makeHost, startHost } from './host.ts';
import { inventoryPath, removeInventory, varsPath, writeInventory } from './inventory.ts';
import { containerdVariables } from './kubernetes/containerd.ts';
import { withLock } from './lock.ts';
import { mirrorName, startMirror, waitForMirror } from './mirror/mirror.ts';
import { proxyPort } from './mirror/settings.ts';
import { signingFingerprint } from './mirror/repository.ts';
import { mountsBelow, unmountBelow } from './mounts.ts';
import type { LabIo, LabName, LabUpOptions } from './options.ts';
import { addParts, gatherParts, type Parts } from './parts.ts';
import { type LabFiles, type LabPlaces, labFiles, labPlaces } from './places.ts';
import { problem } from './problem.ts';
import { isAlive, type ProcessId } from './processes.ts';
import { sshAnswers, systemState, waitForHost } from './ready.ts';
import { type LabHost, labHosts, labNetwork, labSubnets, unionShape } from './shape.ts';
import { freeIndex, hasDoubles, type LabState, readState, writeState } from './state.ts';

/** The result of `up`. */
export interface LabUpDone {
  /** The path of the inventory, as `hlb init` writes it. */
  readonly inventory: string;
  /** The path of the file with the variables that only a lab needs. */
  readonly vars: string;
  readonly hosts: readonly LabHost[];
  /** The hosts that were created or started. */
  readonly started: readonly string[];
  /** The path of a kubectl for this machine, if the lab has one. */
  readonly kubectl?: string;
}

/**
 * Inotify limits of the machine. Ten kubelets exceed Linux's default of 128 instances and then fail with "too many open
 * files".
 */
const inotify: Readonly<Record<string, number>> = { max_user_instances: 2048, max_user_watches: 524_288 };

function raiseInotifyLimits(): void {
  for (const [name, wanted] of Object.entries(inotify)) {
    const path = `/proc/sys/fs/inotify/${name}`;
    if (Number(readFileSync(path, 'utf8')) < wanted) writeFileSync(path, String(wanted));
  }
}

/** Brings a lab to the requested state. Creates missing hosts, starts stopped ones and leaves the others unchanged. */
export function nspawnUp(options: LabUpOptions, io: LabIo): Promise<LabUpDone> {
  const places = labPlaces(io.env);
  const files = labFiles(places, options.name);
  return withLock(join(places.labs, `${options.name}.lock`), async () => {
    const before = readState(places, options.name);
    // The variables that an earlier lab of this name has left would name its version and its addresses.
    if (before === undefined) removeInventory(inventoryPath(options.project, options.name), options.name);
    else checkUnchanged(before, options);
    const parts = await gatherParts(options, before, io);
    const state = await withLock(join(places.labs, '.lock'), async () => claim(places, options, parts));
    await addParts(files, parts);
    // The mirror reads its list of images when it starts.
    if (parts.releases.length > 0) await removeCgroups(machineCgroups(), state.name, mirrorName);
    const versions = [...new Set([...state.versions, ...parts.releases.map(({ version }) => version)])];
    const hosts = labHosts(state.shape, state.index);
    raiseInotifyLimits();
    await ensureBridge(state.name, state.index);
    const started = await startMissing({ ...state, versions }, files, parts, places);
    if (started.length > 0) io.say(`Started ${started.join(', ')}`);
    if (before === undefined && !hasDoubles(state))
      io.say('kubelet evicts no pods for lack of memory or disk here, since the hosts share those of this machine');
    writeAccess(state, files, hosts);
    const { inventory } = state;
    return {
      inventory,
      vars: varsPath(inventory),
      hosts,
      started,
      ...(hasDoubles(state) ? {} : { kubectl: files.kubectl }),
    };
  });
}

/** Refuses options that ask for other hosts than the lab has. */
function checkUnchanged(state: LabState, options: LabUpOptions): void {
  const asksForKubernetes = [...(options.k8sVersions ?? []), ...(options.k8sDirs ?? [])].length > 0;
  const found = [
    options.doubles === true && !hasDoubles(state) && 'real Kubernetes',
    asksForKubernetes && hasDoubles(state) && 'test doubles',
    (options.debian ?? state.debian) !== state.debian && `Debian ${state.debian}`,
    options.rhelLike === true && !state.rhelLike && 'apt instead of dnf',
    options.secondInterface === true && !state.secondInterface && 'no second interface',
    options.proxy === true && !state.proxy && 'no proxy',
  ].filter((one) => one !== false);
  if (found.length === 0) return;
  throw problem(
    'lab/other-hosts',
    `Expected the lab "${state.name}" to match the options, but it was created with ${found.join(' and ')}`,
    `Run "hlb lab down --name ${state.name}" first, or create a second lab with another --name`,
  );
}

/** Writes the state of the lab before any part of it is created. */
function claim(places: LabPlaces, options: LabUpOptions, parts: Parts): LabState {
  const before = readState(places, options.name);
  const state: LabState = {
    image: parts.image,
    debian: options.debian ?? 12,
    rhelLike: options.rhelLike ?? false,
    secondInterface: options.secondInterface ?? false,
    proxy: options.proxy ?? false,
    versions: parts.releases.map(({ version }) => version),
    supervisors: {},
    index: before?.index ?? freeIndex(places),
    ...before,
    name: options.name,
    shape: unionShape(before?.shape ?? options.shape, options.shape),
    inventory: inventoryPath(options.project, options.name),
  };
  if (!existsSync(state.image)) {
    throw problem(
      'lab/image-gone',
      `Expected the image of the lab "${state.name}" at "${state.image}", but it is no longer there`,
      `Run "hlb lab down --name ${state.name}", then "hlb lab up" again`,
    );
  }
  writeState(places, state);
  return state;
}

/** Starts the mirror and the hosts that do not run, and waits until all answer. Returns the hosts that it started. */
async function startMissing(
  state: LabState,
  files: LabFiles,
  parts: Parts,
  places: LabPlaces,
): Promise<readonly string[]> {
  const hosts = labHosts(state.shape, state.index);
  const supervisors = { ...state.supervisors };
  const ensureRunning = async (name: string, start: () => ProcessId | Promise<ProcessId>): Promise<ProcessId> => {
    const known = supervisors[name];
    if (known !== undefined && isAlive(known)) return known;
    await removeCgroups(machineCgroups(), state.name, name);
    const supervisor = await start();
    supervisors[name] = supervisor;
    writeState(places, { ...state, supervisors });
    return supervisor;
  };
  const waits: (() => Promise<void>)[] = [];
  if (!hasDoubles(state)) {
    const mirror = await ensureRunning(mirrorName, () => startMirror(state, files));
    waits.push(() => waitForMirror(state, files, mirror));
  }
  for (const host of hosts) {
    await makeHost(state, files, host, parts.store);
    const supervisor = await ensureRunning(host.name, () => startHost(state, files, host));
    waits.push(() => waitForHost(files, host, supervisor));
  }
  await Promise.all(waits.map((wait) => wait()));
  return hosts.map(({ name }) => name).filter((name) => supervisors[name] !== state.supervisors[name]);
}

/** Writes the host keys and the inventory. */
function writeAccess(state: LabState, files: LabFiles, hosts: readonly LabHost[]): void {
  writeFileSync(files.knownHosts, `${hosts.map((host) => knownHost(files, host)).join('\n')}\n`);
  const [version] = state.versions;
  const kubernetes =
    version === undefined
      ? // The doubles are installed already, and run no pods.
        {
          kubernetes_version: imageVersions[0],
          kubernetes_packages: false,
          network_plugin: 'none',
          kube_proxy: false,
          kubeadm_config: { dns: { disabled: true } },
        }
      : {
          kubernetes_version: version,
          kubernetes_key_fingerprints: [signingFingerprint(files.mirror)],
          pod_subnet: labSubnets.pods,
          service_subnet: labSubnets.services,
          // nf_conntrack_max belongs to the machine, and kube-proxy ends if it cannot raise it.
          kube_proxy_config: { conntrack: { maxPerCore: 0 } },
        };
  const rejectsCgroups = machineCgroups().version === 1 && state.versions.some((one) => !releaseOf(one).cgroupV1);
  writeInventory(state.inventory, {
    name: state.name,
    hosts,
    user: hasDoubles(state) ? 'root' : 'ops',
    vars: {
      ansible_ssh_private_key_file: files.key,
      ansible_ssh_common_args: `-o UserKnownHostsFile=${files.knownHosts}`,
      ...kubernetes,
      cgroup_driver: machineCgroups().version === 1 ? 'cgroupfs' : 'systemd',
      // The doubles have one etcd under every name, and no roles, Services or APIServices.
      ...(hasDoubles(state) ? { allow: ['unsupported/cgroup', 'unsupported/etcd', 'api/unproven'] } : {}),
      kubelet_config: { localStorageCapacityIsolation: false, ...(rejectsCgroups ? { failCgroupV1: false } : {}) },
      ...(rejectsCgroups ? { ignore_preflight_errors: ['SystemVerification'] } : {}),
      ...containerdVariables(files.containerd),
      // A container cannot load modules, so those of the machine's kernel are used.
      node_kernel_modules: [],
      ...(state.proxy ? { http_proxy: `http://${labNetwork(state.index).mirror}:${proxyPort}` } : {}),
      vip_address: labNetwork(state.index).vip,
    },
  });
}

export interface LabHostStatus extends LabHost {
  /** The state that systemd reports, such as `running`, `degraded`, `starting` or `stopped`. */
  readonly system: string;
  readonly ssh: boolean;
}

export interface LabStatus {
  readonly name: string;
  readonly provider: 'nspawn' | 'vagrant';
  readonly inventory: string;
  /** What the hosts run, in words. */
  readonly kubernetes: string;
  readonly hosts: readonly LabHostStatus[];
}

export async function nspawnStatus(name: string, io: LabIo): Promise<LabStatus | undefined> {
  const places = labPlaces(io.env);
  const state = readState(places, name);
  if (state === undefined) return undefined;
  const files = labFiles(places, name);
  const hosts = await Promise.all(
    labHosts(state.shape, state.index).map(async (host) => ({
      ...host,
      system: await systemState(files, host.name),
      ssh: await sshAnswers(host.address),
    })),
  );
  const { inventory, versions } = state;
  const crictl = existsSync(files.doubles) ? ' with a test double of crictl' : '';
  const kubernetes = hasDoubles(state) ? 'test doubles of Kubernetes' : `Kubernetes ${versions.join(' and ')}${crictl}`;
  return { name, provider: 'nspawn', inventory, kubernetes, hosts };
}

/**
 * Removes a lab in any state. Returns true if there was anything to remove. It does not rely on the state file:
 * processes are found by their cgroup, mounts by their path, the bridge by its alias and the inventory by the first line of
 * its variables.
 */
export async function nspawnDown({ name, project }: LabName, io: LabIo): Promise<boolean> {
  const places = labPlaces(io.env);
  const files = labFiles(places, name);
  return withLock(join(places.labs, `${name}.lock`), async () => {
    const cgroups = machineCgroups();
    const existed = existsSync(files.home) || labProcesses(cgroups, name).length > 0 || bridgesOf(name).length > 0;
    const gone = await removeCgroups(cgroups, name);
    await unmountBelow(files.home);
    if (!gone || mountsBelow(files.home).length > 0) {
      throw problem(
        'lab/not-removed',
        `Expected every process and mount of the lab "${name}" to be gone, but some remain`,
        'Run "hlb lab down" again once what they wait for is there',
      );
    }
    await removeBridges(name);
    const recorded = tried(() => readState(places, name)?.inventory);
    for (const inventory of new Set([inventoryPath(project, name), recorded])) {
      if (inventory !== undefined) removeInventory(inventory, name);
    }
    rmSync(files.home, { recursive: true, force: true });
    return existed;
  });
}
