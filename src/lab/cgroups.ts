import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { tried } from '../core/result.ts';
import { pidsIn } from './processes.ts';

/** The cgroup mounts of a machine: several hierarchies (version 1 and hybrid), or a single one (version 2). */
export interface Cgroups {
  readonly version: 1 | 2;
  readonly mounts: readonly string[];
}

/** Parses /proc/self/mountinfo. Field 5 is the mount point, and the word after " - " is the file system. */
export function parseCgroups(mountinfo: string): Cgroups {
  const found = mountinfo.split('\n').flatMap((line) => {
    const [before, after] = line.split(' - ');
    const type = after?.split(' ')[0];
    const mount = before?.split(' ')[4];
    return mount !== undefined && (type === 'cgroup' || type === 'cgroup2') ? [{ type, mount }] : [];
  });
  const mounts = [...new Set(found.map((one) => one.mount))];
  return { version: found.some((one) => one.type === 'cgroup') ? 1 : 2, mounts };
}

export function machineCgroups(): Cgroups {
  return parseCgroups(readFileSync('/proc/self/mountinfo', 'utf8'));
}

/**
 * Copies processors and memory nodes from the parent cgroup. A cpuset of version 1 accepts no process until both are
 * set.
 */
function fillCpuset(dir: string): void {
  for (const file of ['cpuset.cpus', 'cpuset.mems']) {
    const path = join(dir, file);
    if (!existsSync(path)) return;
    if (readFileSync(path, 'utf8').trim() === '') writeFileSync(path, readFileSync(join(dirname(dir), file), 'utf8'));
  }
  writeFileSync(join(dir, 'cgroup.clone_children'), '1');
}

/** Returns the cgroups of a lab or of one of its hosts, one path per hierarchy. */
function cgroupPaths(cgroups: Cgroups, lab: string, host = ''): readonly string[] {
  return cgroups.mounts.map((mount) => join(mount, 'hlb-lab', lab, host));
}

/**
 * Creates a host's cgroup in every hierarchy, so that the cgroups of its kubelet are separate from those of other
 * hosts.
 */
export function makeHostCgroups(cgroups: Cgroups, lab: string, host: string): readonly string[] {
  const paths = cgroupPaths(cgroups, lab, host);
  for (const path of paths) {
    const top = dirname(dirname(path));
    for (const dir of [top, dirname(path), path]) {
      mkdirSync(dir, { recursive: true });
      if (dir === top) prefer(top);
      if (cgroups.version === 1) fillCpuset(dir);
      else delegate(dirname(dir));
    }
    if (cgroups.version === 2) delegate(path);
  }
  return paths;
}

/**
 * Gives a cgroup twenty times the default CPU weight. With the default, all labs would share the weight of a single
 * process. On a busy machine a balancer then stalled for 35 s, which would distort test results.
 */
function prefer(dir: string): void {
  for (const [file, weight] of [
    ['cpu.shares', '20480'],
    ['cpu.weight', '2000'],
  ] as const)
    if (existsSync(join(dir, file))) writeFileSync(join(dir, file), weight);
}

/** No lab can have this name. */
const instruments = '_instruments';

/**
 * Gives a process that measures a running lab priority over its hosts. `nice` cannot, since it ranks a process only within
 * its cgroup or session: https://man7.org/linux/man-pages/man7/sched.7.html, "The nice value and group scheduling".
 */
export function prioritize(pid: number | undefined): void {
  if (pid === undefined) return;
  for (const dir of cgroupPaths(machineCgroups(), instruments)) {
    if (!['cpu.shares', 'cpu.weight'].some((file) => existsSync(join(dirname(dir), file)))) continue;
    mkdirSync(dir, { recursive: true });
    prefer(dir);
    writeFileSync(join(dir, 'cgroup.procs'), String(pid));
  }
}

/**
 * Lets child cgroups of version 2 use the controllers of their parent. Controllers that cannot be delegated are
 * skipped.
 */
function delegate(dir: string): void {
  for (const controller of readFileSync(join(dir, 'cgroup.controllers'), 'utf8').trim().split(/\s+/))
    tried(() => writeFileSync(join(dir, 'cgroup.subtree_control'), `+${controller}`));
}

/** A host creates and removes cgroups meanwhile, so each may be gone by the time it is read. */
function subtree(dir: string): readonly string[] {
  const children = tried(() => readdirSync(dir, { withFileTypes: true }))?.filter((entry) => entry.isDirectory());
  return children === undefined ? [] : [...children.flatMap((entry) => subtree(join(dir, entry.name))), dir];
}

/** Returns every process of a lab or of one of its hosts. */
export function labProcesses(cgroups: Cgroups, lab: string, host?: string): readonly number[] {
  const all = cgroupPaths(cgroups, lab, host).flatMap(subtree);
  return [...new Set(all.flatMap((dir) => pidsIn(join(dir, 'cgroup.procs'))))];
}

/**
 * Kills every process of a lab or of one of its hosts and removes the cgroups. This includes processes that a crash
 * left without a parent. Returns true if everything is gone.
 */
export async function removeCgroups(cgroups: Cgroups, lab: string, host?: string): Promise<boolean> {
  for (let round = 0; round < 100; round++) {
    const pids = labProcesses(cgroups, lab, host);
    for (const pid of pids) tried(() => process.kill(pid, 'SIGKILL'));
    if (pids.length === 0 && removeDirs(cgroupPaths(cgroups, lab, host).flatMap(subtree))) {
      removeDirs([...cgroupPaths(cgroups, instruments), ...cgroupPaths(cgroups, '')]);
      return true;
    }
    await sleep(50);
  }
  return false;
}

/** Removes directories. Returns true if none of them is left. */
function removeDirs(dirs: readonly string[]): boolean {
  for (const dir of dirs) tried(() => rmdirSync(dir));
  return !dirs.some((dir) => existsSync(dir));
}
