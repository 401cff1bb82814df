import { spawn } from 'node:child_process';
import { dirname } from 'node:path';
import { exitCodes } from '../../core/exit-codes.ts';
import { labDown, labExec, labSsh, labStatus, labUp } from '../../lab/lab.ts';
import type { LabIo, LabUpOptions } from '../../lab/options.ts';
import type { DebianRelease } from '../../lab/recipe.ts';
import type { LabShape } from '../../lab/shape.ts';
import { refuse } from '../diagnostics.ts';
import type { System } from '../../system/system.ts';

export interface LabUpArguments
  extends LabShape,
    Omit<LabUpOptions, 'project' | 'shape' | 'k8sVersions' | 'k8sDirs' | 'debian'> {
  readonly k8sVersion?: readonly string[];
  readonly k8sDir?: readonly string[];
  readonly debian?: `${DebianRelease}`;
}

export async function up(given: LabUpArguments, system: System): Promise<number> {
  const { controlPlanes, workers, balancers, k8sVersion = [], k8sDir = [], debian, ...rest } = given;
  const options: LabUpOptions = {
    ...rest,
    project: system.cwd,
    shape: { controlPlanes, workers, balancers },
    k8sVersions: k8sVersion,
    k8sDirs: k8sDir,
    ...(debian === undefined ? {} : { debian: debian === '13' ? 13 : 12 }),
  };
  const done = await labUp(options, ioOf(system));
  if (!done.ok) return refuse([done.error], system);
  const { hosts, started, inventory, vars, kubectl } = done.value;
  for (const host of hosts) system.out.write(`${host.name.padEnd(6)} ${host.address.padEnd(15)} ${host.group}\n`);
  if (started.length === 0) system.out.write('No change\n');
  system.out.write(`Inventory: ${dirname(inventory)}\nVariables of the lab: ${vars}\n`);
  if (kubectl !== undefined) system.out.write(`kubectl: ${kubectl}\n`);
  return exitCodes.ok;
}

export async function status(name: string | undefined, system: System): Promise<number> {
  const labs = await labStatus(name, ioOf(system));
  if (!labs.ok) return refuse([labs.error], system);
  if (labs.value.length === 0) system.out.write('No lab\n');
  for (const lab of labs.value) {
    system.out.write(`${lab.name} (${lab.provider}, ${lab.kubernetes}), inventory ${dirname(lab.inventory)}\n`);
    for (const host of lab.hosts) {
      const ssh = host.ssh ? 'ssh answers' : 'no ssh';
      system.out.write(
        `  ${host.name.padEnd(6)} ${host.address.padEnd(15)} ${host.group.padEnd(13)} ${host.system}, ${ssh}\n`,
      );
    }
  }
  return exitCodes.ok;
}

/** Connects the terminal to a shell or command on a lab host and returns its exit code. */
export async function ssh(lab: string, host: string, words: readonly string[], system: System): Promise<number> {
  const { name, argv } = inLab(lab, words);
  const program = await labSsh({ name }, host, argv, ioOf(system));
  if (!program.ok) return refuse([program.error], system);
  const [command = 'ssh', ...args] = program.value;
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { stdio: 'inherit' });
    child.on('error', reject);
    child.on('close', (code) => resolve(code ?? exitCodes.interrupted));
  });
}

export async function exec(lab: string, host: string, words: readonly string[], system: System): Promise<number> {
  const { name, argv } = inLab(lab, words);
  const ran = await labExec({ name }, host, argv, ioOf(system));
  if (!ran.ok) return refuse([ran.error], system);
  system.out.write(Buffer.from(ran.value.stdout));
  system.err.write(Buffer.from(ran.value.stderr));
  return ran.value.code;
}

export async function down(name: string, system: System): Promise<number> {
  const done = await labDown({ name, project: system.cwd }, ioOf(system));
  if (!done.ok) return refuse([done.error], system);
  system.out.write(done.value ? `Removed the lab "${name}"\n` : `No change: there is no lab "${name}"\n`);
  return exitCodes.ok;
}

interface InLab {
  readonly name: string;
  readonly argv: readonly string[];
}

/**
 * Separates the options of hlb from the command. `--` before the command is optional, and `--name` is also accepted
 * after the host.
 */
function inLab(name: string, argv: readonly string[]): InLab {
  const [first = '', ...rest] = argv;
  if (first === '--') return { name, argv: rest };
  if (first === '--name' && rest[0] !== undefined) return inLab(rest[0], rest.slice(1));
  return first.startsWith('--name=') ? inLab(first.slice('--name='.length), rest) : { name, argv };
}

function ioOf({ err, env }: System): LabIo {
  return { say: (line) => err.write(`${line}\n`), env };
}
