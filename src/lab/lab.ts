import type { Diagnostic } from '../core/diagnostic.ts';
import type { Result } from '../core/result.ts';
import { runningLeader } from './host.ts';
import { runInside } from './nsenter.ts';
import { type LabStatus, type LabUpDone, nspawnDown, nspawnStatus, nspawnUp } from './nspawn.ts';
import type { LabIo, LabName, LabUpOptions } from './options.ts';
import { labFiles, labPlaces } from './places.ts';
import { caught, problem } from './problem.ts';
import { ensureRequirements } from './requirements.ts';
import { type Ran, run, type RunOptions } from './run.ts';
import { type LabHost, labHosts, largestShape } from './shape.ts';
import { labNames, readState } from './state.ts';
import { readVagrant, vagrantDown, vagrantNames, vagrantSsh, vagrantStatus, vagrantUp } from './vagrant.ts';

/** Starts a lab. Creates missing hosts, starts stopped ones and leaves the others unchanged. */
export function labUp(options: LabUpOptions, io: LabIo): Promise<Result<LabUpDone, Diagnostic>> {
  return caught(async () => {
    checkName(options.name);
    checkShape(options);
    checkOptions(options);
    const normal = { ...options, k8sVersions: (options.k8sVersions ?? []).map(fullVersion) };
    if (options.provider === 'vagrant') return vagrantUp(normal, io);
    // The files of hosts, images and packages are for other users too, and dpkg-deb refuses a private folder.
    const umask = process.umask(0o022);
    try {
      await ensureRequirements(io, options.rhelLike);
      return await nspawnUp(normal, io);
    } finally {
      process.umask(umask);
    }
  });
}

async function statusOf(name: string, io: LabIo): Promise<LabStatus | undefined> {
  const machines = readVagrant(name, io);
  return machines === undefined ? nspawnStatus(name, io) : vagrantStatus(machines, io);
}

/** Returns the status of one lab, or of all labs on this machine. */
export function labStatus(name: string | undefined, io: LabIo): Promise<Result<readonly LabStatus[], Diagnostic>> {
  return caught(async () => {
    const names = name === undefined ? [...labNames(labPlaces(io.env)), ...vagrantNames(io)] : [name];
    const all = await Promise.all(names.map((one) => statusOf(one, io)));
    const found = all.filter((one) => one !== undefined);
    if (name !== undefined && found.length === 0) throw unknownLab(name);
    return found;
  });
}

/** Removes a lab, even an incomplete one. Returns true if there was one. */
export function labDown(options: LabName, io: LabIo): Promise<Result<boolean, Diagnostic>> {
  return caught(async () => {
    checkName(options.name);
    const machines = readVagrant(options.name, io);
    if (machines !== undefined) {
      await vagrantDown(machines, io);
      return true;
    }
    await ensureRequirements(io);
    return nspawnDown(options, io);
  });
}

/** Runs a command on a host as root, without a terminal. Returns the exit code of the command. */
export function labExec(
  options: Pick<LabName, 'name'>,
  host: string,
  argv: readonly string[],
  io: LabIo,
  how: RunOptions = {},
): Promise<Result<Ran, Diagnostic>> {
  return caught(async () => {
    findHost(options.name, host, io);
    const machines = readVagrant(options.name, io);
    if (machines === undefined) return runInside(runningLeader(options, host, io), argv, how);
    const [command = 'env', ...args] = vagrantSsh(machines, host, argv, io);
    return run(command, args, how);
  });
}

/**
 * Returns the command line that opens a shell on a host over SSH, or runs `argv` there. The caller runs it in its own
 * terminal.
 */
export function labSsh(
  options: Pick<LabName, 'name'>,
  host: string,
  argv: readonly string[],
  io: LabIo,
): Promise<Result<readonly string[], Diagnostic>> {
  return caught(async () => {
    const { address } = findHost(options.name, host, io);
    const machines = readVagrant(options.name, io);
    if (machines !== undefined) return vagrantSsh(machines, host, argv, io);
    const files = labFiles(labPlaces(io.env), options.name);
    const settings = [
      'StrictHostKeyChecking=yes',
      `UserKnownHostsFile=${files.knownHosts}`,
      'IdentitiesOnly=yes',
      'LogLevel=ERROR',
    ];
    return ['ssh', '-i', files.key, ...settings.flatMap((one) => ['-o', one]), `root@${address}`, ...argv];
  });
}

function findHost(name: string, host: string, io: LabIo): LabHost {
  const lab = readVagrant(name, io) ?? readState(labPlaces(io.env), name);
  if (lab === undefined) throw unknownLab(name);
  const hosts = 'hosts' in lab ? lab.hosts : labHosts(lab.shape, lab.index);
  const found = hosts.find((one) => one.name === host);
  if (found !== undefined) return found;
  const names = hosts.map((one) => `"${one.name}"`).join(', ');
  throw problem('lab/unknown-host', `Expected one of the hosts ${names} of the lab "${name}", found "${host}"`);
}

function unknownLab(name: string): Error {
  return problem(
    'lab/unknown-lab',
    `Expected a lab named "${name}", but there is none`,
    `Run "hlb lab up --name ${name}" first`,
  );
}

function checkName(name: string): void {
  if (/^[a-z][a-z0-9-]{0,19}$/.test(name)) return;
  throw problem(
    'lab/bad-name',
    `Expected a name of at most 20 lower-case letters, digits and dashes that begins with a letter, found "${name}"`,
  );
}

function checkShape({ shape }: LabUpOptions): void {
  const counts = [
    { what: 'control planes', count: shape.controlPlanes, most: largestShape.controlPlanes },
    { what: 'workers', count: shape.workers, most: largestShape.workers },
    { what: 'balancers', count: shape.balancers, most: largestShape.balancers },
  ];
  for (const { what, count, most } of counts) {
    if (Number.isInteger(count) && count >= 0 && count <= most) continue;
    throw problem('lab/bad-shape', `Expected between 0 and ${most} ${what}, found ${count}`);
  }
  if (counts.every((one) => one.count === 0)) throw problem('lab/bad-shape', 'Expected at least one host, found none');
}

/** Returns a version with its "v", as Kubernetes writes it. */
function fullVersion(version: string): string {
  if (/^v?\d+\.\d+\.\d+$/.test(version)) return version.replace(/^v?/, 'v');
  throw problem('lab/bad-options', `Expected a version of Kubernetes such as 1.34.3, found "${version}"`);
}

/** Refuses options that would have no effect. */
function checkOptions(options: LabUpOptions): void {
  const given = {
    '--doubles': options.doubles === true,
    '--k8s-version': (options.k8sVersions ?? []).length > 0,
    '--k8s-dir': (options.k8sDirs ?? []).length > 0,
    '--debian': options.debian !== undefined,
    '--rhel-like': options.rhelLike === true,
    '--second-interface': options.secondInterface === true,
    '--proxy': options.proxy === true,
  };
  const refuse = (other: string, excluded: readonly (keyof typeof given)[]): void => {
    const found = excluded.filter((name) => given[name]);
    if (found.length > 0)
      throw problem('lab/bad-options', `${found.join(' and ')} cannot be used with ${other}`, 'Leave one of them out');
  };
  if (options.provider === 'vagrant')
    refuse('--provider vagrant', ['--doubles', '--debian', '--rhel-like', '--second-interface', '--proxy']);
  if (given['--rhel-like']) refuse('--rhel-like', ['--doubles', '--debian']);
  if (given['--doubles']) refuse('--doubles', ['--k8s-version', '--k8s-dir', '--proxy']);
}
