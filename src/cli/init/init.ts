import { existsSync } from 'node:fs';
import { basename, join, relative, resolve } from 'node:path';
import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import type { JsonObject } from '../../core/value.ts';
import { loadInventory } from '../../project/inventory/load.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { inventoryText, loginAs, type NewHost, type NewProject } from '../../project/inventory/new-inventory.ts';
import { limitHosts } from '../../project/inventory/patterns.ts';
import { hostJson } from '../../project/inventory/print.ts';
import { localFiles } from '../../system/files.ts';
import { type Ask, createAsk } from '../../system/prompt.ts';
import { runProgram } from '../../system/run-program.ts';
import type { System } from '../../system/system.ts';
import { backupKey } from '../backup-key.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import { projectFile } from '../settings/project-file.ts';
import { hostProblems } from './host-problems.ts';
import { writeNewFiles } from '../write-files.ts';
import { firstPlaybook, gitignoreText, readHosts, settingsText } from './project-text.ts';

/** Names of these groups in Kubespray and other collections of playbooks, the newest first. */
const controlPlaneGroups = ['kube_control_plane', 'kube-master', 'kube_master', 'masters', 'master'];
const workerGroups = ['kube_node', 'kube-node', 'workers', 'nodes', 'node'];

/** Connection variables that the new inventory keeps. */
const connectionNames = ['ansible_user', 'ansible_port', 'ansible_ssh_private_key_file', 'ansible_become'];

/**
 * Converts an inventory with the groups of Kubespray. Returns undefined if it needs no conversion, because hlb reads
 * other Ansible inventories as they are.
 * https://github.com/kubernetes-sigs/kubespray/blob/master/docs/ansible/inventory.md
 */
export function convertInventory(inventory: Inventory): NewProject | undefined {
  const hostsOf = (names: readonly string[]): readonly string[] => {
    const group = names.find((name) => inventory.groups.has(name));
    return group === undefined ? [] : limitHosts(group, inventory).hosts;
  };
  const controlPlanes = hostsOf(controlPlaneGroups);
  const [first] = controlPlanes;
  if (inventory.groups.has('control_plane') || first === undefined) return undefined;
  const workers = hostsOf(workerGroups).filter((name) => !controlPlanes.includes(name));
  const variables = hostJson(inventory, first);
  const connection = connectionNames.flatMap((name) => {
    const value = variables[name];
    return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? [[name, value]] : [];
  });
  const hostOf = (name: string): NewHost => newHost(name, hostJson(inventory, name));
  return {
    controlPlanes: controlPlanes.map(hostOf),
    workers: workers.map(hostOf),
    connection: Object.fromEntries(connection),
  };
}

/** Kubespray's `ip` is the address that the other nodes use. */
function newHost(name: string, { ansible_host: address, ip }: JsonObject): NewHost {
  return {
    name,
    ...(typeof address === 'string' ? { address } : {}),
    ...(typeof ip === 'string' && ip !== address ? { nodeAddress: ip } : {}),
  };
}

export interface InitOptions {
  /** Hosts as `name=address`, separated by commas. */
  readonly controlPlane?: string;
  readonly workers?: string;
  readonly user?: string;
  /** An inventory of Ansible or Kubespray. */
  readonly from?: string;
}

const inventoryFile = 'inventory.yml';

/** Runs `hlb init`, which writes the files of a new project. Never overwrites a file, but adds lines to a .gitignore. */
export async function init(folder: string, options: InitOptions, system: System): Promise<number> {
  const taken = [projectFile, inventoryFile, 'first.yml'].find((name) => existsSync(join(folder, name)));
  if (taken !== undefined) {
    const message = `"${join(folder, taken)}" already exists, and nothing was written`;
    return refuse([problem('cli/unwritable-file', message, 'Choose another folder: hlb init FOLDER')], system);
  }
  const project =
    options.from === undefined ? await askForHosts(options, createAsk(system)) : await convert(options.from);
  if ('diagnostics' in project) return refuse(project.diagnostics, system);
  const key = 'inventory' in project ? undefined : await backupKey(system);
  if (key?.ok === false) return refuse([key.error], system);
  const files: Record<string, string> =
    'inventory' in project
      ? { [projectFile]: settingsText(relative(resolve(folder), resolve(project.inventory)) || '.') }
      : {
          [projectFile]: settingsText(inventoryFile),
          [inventoryFile]: inventoryText(basename(resolve(folder)), project, key?.value.recipient),
        };
  files['first.yml'] = firstPlaybook;
  const gitignore = join(folder, '.gitignore');
  files['.gitignore'] = gitignoreText(localFiles.readFile(gitignore) ?? '');
  const failed = writeNewFiles(
    folder,
    Object.entries(files).map(([path, content]) => ({ path, content })),
  );
  if (failed !== undefined) return refuse([failed], system);
  const into = folder === '.' ? [] : [`  cd ${folder}`];
  system.out.write(
    [
      `Wrote ${Object.keys(files).join(', ')}`,
      ...(key?.value.lines ?? []),
      '',
      'Next:',
      ...into,
      '  hlb ping                              do the hosts answer?',
      '  hlb doctor                            what is missing on them for a cluster?',
      '  hlb apply                             make the hosts a cluster',
      '  hlb play first.yml --check --diff     what would a playbook of your own change?',
      '',
    ].join('\n'),
  );
  return exitCodes.ok;
}

interface Refused {
  readonly diagnostics: readonly Diagnostic[];
}

/** Takes the hosts from the options, or asks for them on a terminal. */
async function askForHosts(options: InitOptions, ask: Ask): Promise<NewProject | Refused> {
  const asked = options.controlPlane === undefined;
  const controlPlane =
    options.controlPlane ?? (await ask('Control planes, such as cp1=192.0.2.11,cp2=192.0.2.12:', true));
  if (controlPlane === undefined) {
    const help = 'Give the hosts with --control-plane and --workers, or an inventory with --from';
    return { diagnostics: [problem('cli/no-terminal', 'hlb init asks for the hosts, and there is no terminal', help)] };
  }
  const workers =
    options.workers ?? (asked ? await ask('Workers, in the same form, or nothing:', true) : undefined) ?? '';
  const user = options.user ?? (asked ? await ask('Log in as which user [root]:', true) : undefined) ?? '';
  const controlPlanes = readHosts(controlPlane);
  if (typeof controlPlanes === 'string') return badHost(controlPlanes);
  const others = readHosts(workers);
  if (typeof others === 'string') return badHost(others);
  if (controlPlanes.length === 0) return badHost('');
  const diagnostics = hostProblems([...controlPlanes, ...others]);
  if (diagnostics.length > 0) return { diagnostics };
  return { controlPlanes, workers: others, connection: loginAs(user.trim() === '' ? 'root' : user.trim()) };
}

function badHost(found: string): Refused {
  const message = `Expected hosts as "name" or "name=address", separated by commas, found "${found}"`;
  return { diagnostics: [problem('cli/host-list', message, 'Such as --control-plane cp1=192.0.2.11,cp2=192.0.2.12')] };
}

async function convert(path: string): Promise<NewProject | Refused | { readonly inventory: string }> {
  const { inventory, diagnostics } = await loadInventory({ sources: [path], playbookDirs: [], runProgram });
  if (hasErrors(diagnostics)) return { diagnostics };
  return convertInventory(inventory) ?? { inventory: path };
}
