import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, cpSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildSync } from 'esbuild';
import { parse } from 'yaml';
import { z } from 'zod';
import { modelWorker } from './recording.ts';
import { addressOf, type Simulation } from './replay.ts';

/** What main.ts is to do. Without `simulated`, it records real hosts. */
export interface Job {
  readonly recording: string;
  readonly outcome: string;
  readonly simulated?: Omit<Simulation, 'recording'>;
}

export interface Outcome {
  readonly roundTrips: number;
  readonly cpuMs: number;
  readonly memoryMiB: number;
}

/** A shipped playbook with its options. */
export type Command = readonly [playbook: string, ...options: string[]];

export interface Runs {
  /** Runs a playbook on the control planes and the first workers of the lab. With one worker, it also records the answers. */
  readonly onLab: (command: Command, nodes: number) => Promise<Outcome>;
  /** Runs it on simulated hosts, which answer as the lab did in the last recorded run of the same command. */
  readonly simulated: (command: Command, nodes: number) => Promise<Outcome>;
}

/** The playbooks that have nothing to do on a healthy cluster that agrees with its inventory. */
export const idlePlaybooks = [
  'add-control-plane.yml',
  'add-worker.yml',
  'configure.yml',
  'doctor.yml',
  'due.yml',
  'migrate-balancers.yml',
  'reboot-nodes.yml',
  'renew-certificates.yml',
  'restart-control-plane.yml',
  'return-to-service.yml',
  'update-backends.yml',
  'upgrade.yml',
] as const;

export const mostRoundTrips = (nodes: number): number => 11 * nodes + 40;

const Group = z.looseObject({ hosts: z.record(z.string(), z.looseObject({ ansible_host: z.string() })) });
const Inventory = z.looseObject({ control_plane: Group, workers: Group });

/** Bundles a program of this folder, and returns its path. The working directory must be the project's. */
export function buildProgram(name: 'main' | 'recorder'): string {
  const outfile = join(process.cwd(), `dist/simulation/${name}.js`);
  const entryPoints = [`test/rig/simulation/${name}.ts`];
  buildSync({ entryPoints, outfile, bundle: true, format: 'esm', platform: 'node', packages: 'external' });
  return outfile;
}

/** `dir` takes the recordings and the output. The working directory must be the project's. `flags` are options of Node. */
export function createRuns(labInventory: string, dir: string, flags: readonly string[] = []): Runs {
  const program = buildProgram('main');
  mkdirSync(dir, { recursive: true });
  cpSync(join(dirname(labInventory), 'group_vars'), join(dir, 'group_vars'), { recursive: true });
  const groups = Inventory.parse(parse(readFileSync(labInventory, 'utf8')));
  const controlPlanes = Object.keys(groups.control_plane.hosts).length;
  const ofLab = Object.entries(groups.workers.hosts);
  const model = groups.workers.hosts[modelWorker] ?? { ansible_host: '' };
  const recordingOf = (command: Command): string => join(dir, `${command.join(' ').replaceAll(/\W/g, '-')}.json`);

  const run = async (command: Command, workers: typeof ofLab, job: Omit<Job, 'outcome'>): Promise<Outcome> => {
    const [inventory, log, outcome] = [join(dir, 'inventory.yml'), join(dir, 'output'), join(dir, 'outcome')] as const;
    writeFileSync(inventory, JSON.stringify({ ...groups, workers: { hosts: Object.fromEntries(workers) } }, null, 1));
    const [playbook, ...options] = command;
    const omitted = ofLab.slice(workers.length).flatMap(([name]) => ['--allow', `node/unknown=${name}`]);
    const args = [
      'play',
      '--yes',
      join('playbooks', playbook),
      '-i',
      inventory,
      '--forks',
      '100',
      ...omitted,
      ...options,
    ];
    const output = openSync(log, 'w');
    const child = spawn(process.execPath, [...flags, program, JSON.stringify({ ...job, outcome }), ...args], {
      env: { ...process.env, XDG_STATE_HOME: join(dir, job.simulated === undefined ? 'lab' : 'simulated') },
      stdio: ['ignore', output, output],
    });
    const [code] = await once(child, 'close');
    closeSync(output);
    if (code !== 0) throw new Error(`${playbook} ended with ${code}:\n${readFileSync(log, 'utf8').slice(-4000)}`);
    return JSON.parse(readFileSync(outcome, 'utf8'));
  };

  return {
    onLab: (command, nodes) => {
      const recording = nodes === controlPlanes + 1 ? recordingOf(command) : join(dir, 'unused.json');
      return run(command, ofLab.slice(0, nodes - controlPlanes), { recording });
    },
    simulated: (command, nodes) => {
      const names = Array.from({ length: nodes - controlPlanes }, (_, at) => `w${at + 1}`);
      const simulated = { recordedAddress: model.ansible_host, workers: names.length };
      const workers: typeof ofLab = names.map((name) => [name, { ...model, ansible_host: addressOf(name) }]);
      return run(command, workers, { recording: recordingOf(command), simulated });
    },
  };
}
