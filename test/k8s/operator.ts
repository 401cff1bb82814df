import { spawn } from 'node:child_process';
import { appendFileSync, copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { withHome } from '../../src/core/with-home.ts';
import { backupFolders } from '../../src/cluster/model/backup-places.ts';
import { createRunStore } from '../../src/engine/runs/run-store.ts';
import type { LabIo } from '../../src/lab/options.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { bin, pathWithOnlySsh, type Ran } from '../rig/hlb.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { journalIn, type Records } from '../rig/journals.ts';
import type { TestLab } from '../rig/lab.ts';
import { play, type Recap, shipped } from '../rig/shipped.ts';

export const labName = 'stories';
export const clusterName = 'stories';

/** The operator's project. It lies in the lab's folder, so that it lasts exactly as long as the cluster. */
export const projectFolder = join(labFiles(labPlaces(process.env), labName).home, 'project');
export const inventory = join(projectFolder, 'inventory.yml');
export const snapshotFolder = withHome(projectFolder, backupFolders(undefined, clusterName, projectFolder)[0]);
const settingsFile = join(projectFolder, 'group_vars', 'all', 'settings.yml');

/** The journals and events of the operator's runs. */
export const runs = createRunStore(join(projectFolder, '.local/state/hlb'));

export const journalOf = (runId: string): Records => journalIn(dirname(runs.eventsOf(runId)));

/** Returns the ids of the runs that the work has made, in their order. */
export async function runsOf(work: () => Promise<unknown>): Promise<readonly string[]> {
  const before = runs.list();
  await work();
  return runs
    .list()
    .filter((id) => !before.includes(id))
    .toReversed();
}

/** Has every line that hlb has printed, with its time. It outlasts the lab. */
export const logFile = join(labPlaces(process.env).labs, `${labName}.log`);

export function log(line: string): void {
  mkdirSync(labPlaces(process.env).labs, { recursive: true });
  appendFileSync(logFile, `${new Date().toISOString().slice(11, 21)} ${line}\n`);
}

export const io: LabIo = { say: log, env: process.env };

/** No playbook takes this long, even on a slow machine. */
const hangsAfterMs = 40 * 60_000;

/** A moment of a run: some time after the start of the task with this text in its name. */
interface Phase {
  readonly task: string;
  readonly afterMs?: number;
  /** What hlb must have printed before the task. */
  readonly once?: RegExp;
}

/** Runs the built hlb in the project, on a controller that has no other program than ssh. */
export const hlb = (args: readonly string[]): Promise<Ran> => runHlb(args);

/** What Node runs as hlb, with its first arguments. */
let program: readonly string[] = [bin];

/** Runs another program in place of the built hlb during the work. */
export async function withProgram(other: readonly string[], work: () => Promise<unknown>): Promise<void> {
  program = other;
  await work().finally(() => (program = [bin]));
}

/** Returns the milliseconds after a line of output at which hlb is killed; undefined to let it go on. */
type Kill = (line: string, stdout: string) => number | undefined;

const killIn =
  ({ task, once, afterMs = 400 }: Phase): Kill =>
  (line, stdout) =>
    line.startsWith('TASK [') && line.includes(task) && (once?.test(stdout) ?? true) ? afterMs : undefined;

export function runHlb(args: readonly string[], kill?: Kill): Promise<Ran> {
  log(`$ hlb ${args.join(' ')}`);
  const child = spawn(process.execPath, [...program, ...args], {
    cwd: projectFolder,
    // With a home of its own, hlb finds no journal of an earlier cluster.
    env: { PATH: pathWithOnlySsh(projectFolder), HOME: projectFolder, LANG: 'C.UTF-8' },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: hangsAfterMs,
  });
  const printed = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) {
    createInterface({ input: child[stream] }).on('line', (line) => {
      printed[stream] += `${line}\n`;
      log(`  ${line}`);
      const afterMs = kill?.(line, printed.stdout);
      if (afterMs !== undefined) setTimeout(() => child.kill('SIGKILL'), afterMs);
    });
  }
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => {
      log(`exit code ${code}`);
      resolve({ code, ...printed });
    });
  });
}

/** Makes the project for a new lab, with the lab's one file. */
export function makeProject(lab: TestLab, version: string): void {
  mkdirSync(join(projectFolder, 'group_vars/all'), { recursive: true });
  copyFileSync(lab.vars, join(projectFolder, 'group_vars', 'all', 'lab.yml'));
  // A timer would have a pending backup after each rotation of the CA. The suite "defaults" has one.
  writeFileSync(settingsFile, stringify({ cluster_name: clusterName, kubernetes_version: version, backup_hours: 0 }));
}

export const hasProject = (): boolean => existsSync(settingsFile);

/** Lets `hlb init` write an inventory with these hosts. */
export async function listHosts(lab: TestLab, { control, workers }: Hosts): Promise<void> {
  for (const file of ['hlb.yml', 'inventory.yml', 'first.yml']) rmSync(join(projectFolder, file), { force: true });
  const list = (names: readonly string[]): string =>
    names.map((name) => `${name}=${lab.hosts.find((host) => host.name === name)?.address}`).join(',');
  const ofWorkers = workers.length === 0 ? [] : ['--workers', list(workers)];
  const ran = await hlb(['init', '.', '--control-plane', list(control), ...ofWorkers, '-u', 'ops']);
  expect(ran.code, ran.stdout + ran.stderr).toBe(0);
}

const Settings = z.looseObject({ kubernetes_version: z.string(), lb_image: z.string().optional() });
type Settings = z.infer<typeof Settings>;

/** Returns the variables that the stories have set in the inventory. */
export const settings = (): Settings => Settings.parse(parse(readFileSync(settingsFile, 'utf8')));

export function set(changed: Partial<Settings>): void {
  writeFileSync(settingsFile, stringify({ ...settings(), ...changed }));
}

const endOf = ({ text }: Recap): string => `${text.split('\n').slice(-300).join('\n')}\nAll lines: ${logFile}`;

/** Runs a shipped playbook, and expects that it succeeds. */
export async function succeeds(playbook: string, ...args: readonly string[]): Promise<Recap> {
  const ran = await play(shipped(playbook), inventory, ['--verbose', ...args], { hlb });
  expect(ran.code, endOf(ran)).toBe(0);
  return ran;
}

/** Runs a shipped playbook, and kills hlb in this phase. */
export async function killedAt(phase: Phase, playbook: string, ...args: readonly string[]): Promise<void> {
  const ran = await play(shipped(playbook), inventory, ['--verbose', ...args], {
    hlb: (all) => runHlb(all, killIn(phase)),
  });
  expect(ran.code, endOf(ran)).toBeNull();
}

/** Runs a shipped playbook, and expects that it stops with this text. */
export async function refuses(text: string, playbook: string, ...args: readonly string[]): Promise<Recap> {
  const ran = await play(shipped(playbook), inventory, args, { hlb });
  expect({ code: ran.code, text: ran.text }).toEqual({
    code: ran.changed > 0 ? 2 : expect.toBeOneOf([2, 3]),
    text: expect.stringContaining(text),
  });
  return ran;
}

export async function changes(playbook: string, ...args: readonly string[]): Promise<Recap> {
  const ran = await succeeds(playbook, ...args);
  expect(ran.changed, endOf(ran)).toBeGreaterThan(0);
  return ran;
}

export async function changesNothing(playbook: string, ...args: readonly string[]): Promise<void> {
  const ran = await succeeds(playbook, ...args);
  expect(ran.changed, endOf(ran)).toBe(0);
}

/** Runs a command of hlb, confirms it, and expects its exit code. Returns all that it has printed. */
export async function exits(code: number, words: string): Promise<string> {
  const ran = await hlb([...words.split(' '), ...(/^(plan|status)/.test(words) ? [] : ['--yes'])]);
  expect(ran.code, `hlb ${words}\n${(ran.stdout + ran.stderr).slice(-6000)}`).toBe(code);
  return ran.stdout + ran.stderr;
}
