import { createHash } from 'node:crypto';
import { createReadStream, existsSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { addonsOf, isLocal } from '../../cluster/addons/addon.ts';
import { authoritiesOf } from '../../cluster/containerd/registries.ts';
import { getOrAdd } from '../../core/memo.ts';
import { tried } from '../../core/result.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import type { Controller, RunOptions } from '../../engine/options.ts';
import { gatherTask } from '../../engine/play/gathering.ts';
import { openPlay } from '../../engine/play/open-play.ts';
import { predictDisruption } from '../../engine/rollout/predict-disruption.ts';
import { findOwnModules } from '../../project/own-modules/find.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { globTest } from '../../language/python/glob.ts';
import { localFiles } from '../../system/files.ts';
import { surveyedHosts } from '../gate/survey.ts';
import type { Input } from '../input/load.ts';
import type { InputOptions } from '../option-values.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { inputDigests } from '../runs/inputs.ts';
import { isShipped, shippedFolder } from '../shipped-playbooks.ts';

/** Collects everything on the controller that decides what the pending playbooks do. */
export interface PlanInputs {
  /** The options of a run whose lookups and files are collected. */
  readonly options: RunOptions;
  /**
   * Evaluates what the preview of the pending plays has left out, and returns the content of each input. The names are the
   * same in every checkout of the project, and contain no secret.
   */
  readonly complete: (pending: readonly Play[]) => Promise<ReadonlyMap<string, string>>;
}

export function collectPlanInputs(
  usual: RunOptions,
  input: Input,
  given: InputOptions & { readonly limit?: string },
  planFile: string,
): PlanInputs {
  const contents = new Map<string, Set<string>>();
  const add = (name: string, content: unknown): void => {
    getOrAdd(contents, input.redactor.text(name), () => new Set()).add(JSON.stringify([name, content]));
  };
  const cwd = usual.controller.workingDirectory;
  const addFile = (path: string, content: unknown): void =>
    isShipped(path)
      ? add('the playbooks of hlb', [relative(shippedFolder, path), content])
      : add(relative(cwd, path) || '.', content);
  const paths = new Set<string>();
  const onSearch = (candidates: readonly string[]): void => {
    for (const path of candidates.map(matchesOf).find((found) => found.length > 0) ?? []) paths.add(resolve(cwd, path));
  };
  const options = { ...usual, controller: recording(usual.controller, add, paths), onSearch, onInput: add };
  return {
    options,
    complete: async (pending) => {
      const hosts = await clusterHosts(options, pending);
      const own = pending.filter(({ at }) => !isShipped(at.source.path));
      await evaluate([...own, ...hookPlays(hosts, input)], options);
      // "hlb apply" reads these beside its playbooks, where the run that finds the pending work does not look.
      const folders = [...new Set(['.', ...own.map(({ baseDir }) => baseDir)])];
      const variables = folders.flatMap((folder) => [join(folder, 'group_vars'), join(folder, 'host_vars')]);
      const modules = findOwnModules(folders, localFiles.list).map(({ path }) => dirname(path));
      for (const path of [...filesInSettings(hosts), ...variables, ...modules]) paths.add(resolve(cwd, path));
      for (const path of paths)
        if (existsSync(path)) addFile(path, await contentBelow(path, new Set([resolve(cwd, planFile)])));
      for (const [name, text] of Object.entries(inputDigests(input, given, cwd, (whole) => whole)))
        if (name.startsWith(sep)) addFile(name, text);
        else add(name, text);
      if (given.allow !== undefined) add('--allow', given.allow);
      // Hosts evaluate in any order.
      return new Map([...contents].map(([name, all]) => [name, [...all].sort().join('\n')]));
    },
  };
}

/** A command or a URL may contain a secret, so it is part of the content, and not of the name. */
function recording(
  controller: Controller,
  add: (name: string, content: unknown) => void,
  paths: Set<string>,
): Controller {
  return {
    ...controller,
    env: (name) => {
      add(`the environment variable ${name}`, controller.env(name) ?? null);
      return controller.env(name);
    },
    pipe: async (command) => {
      const ran = await controller.pipe(command);
      add('the output of a pipe lookup', [command.replaceAll(controller.workingDirectory, '.'), ran.code, ran.stdout]);
      return ran;
    },
    fetchUrl: async (request) => {
      const body = await controller.fetchUrl(request);
      add('the answer to a url lookup', [request.url, body.ok ? body.value : null]);
      return body;
    },
    // A password that has no file yet is random in each run.
    password: (request) => {
      paths.add(request.path);
      return controller.password(request);
    },
  };
}

/** Returns a path if it exists, or else the files that it matches as the pattern of `fileglob`. */
function matchesOf(path: string): readonly string[] {
  if (existsSync(path)) return [path];
  if (!/[*?[]/.test(basename(path))) return [];
  const fits = globTest(basename(path));
  const names = tried(() => localFiles.list(dirname(path))) ?? [];
  return names.filter((name) => fits(name)).map((name) => join(dirname(path), name));
}

async function clusterHosts(options: RunOptions, pending: readonly Play[]): Promise<readonly DescribedHost[]> {
  const play = [...options.playbooks.flatMap(({ plays }) => plays), ...pending].find(({ operation }) => operation);
  const hosts = play && (await surveyedHosts(createRunContext(options), play));
  return hosts?.ok === true ? hosts.value : [];
}

/** Lists the paths that settings name. The built-in playbooks read no other files of the project. */
function filesInSettings(hosts: readonly DescribedHost[]): readonly string[] {
  const cluster = hosts[0]?.cluster;
  if (cluster === undefined) return [];
  return [
    ...cluster.control_plane_files,
    ...cluster.network_plugin_images,
    cluster.kubeadm_patches,
    cluster.network_plugin,
    cluster.offline_folder,
    ...addonsOf(cluster).flatMap(({ source }) => (isLocal(source) ? source.location : [])),
    ...hosts.flatMap(({ node }) => [node.kube_vip_manifest, ...authoritiesOf(node).values()]),
  ]
    .filter((path) => path !== '')
    .map((path) => resolve(cluster.inventory_dir, path));
}

/** Returns plays with the tasks of `before_node` and `after_node`, which the built-in playbooks include. */
function hookPlays(hosts: readonly DescribedHost[], input: Input): readonly Play[] {
  const plays = (['before_node', 'after_node'] as const).flatMap((hook) => {
    const names = hosts.filter(({ node }) => node[hook] !== '').map(({ node }) => node.name);
    const tasks = [{ include_tasks: `{{ hlb_node.${hook} }}` }];
    return names.length === 0 ? [] : [{ hosts: names, gather_facts: false, tasks }];
  });
  if (plays.length === 0) return [];
  return withOwnPlay(input, 'hlb plan', JSON.stringify(plays)).playbooks.flatMap((playbook) => playbook.plays);
}

/** Evaluates the tasks and handlers of plays as a prediction does, which changes nothing on any host. */
async function evaluate(plays: readonly Play[], options: RunOptions): Promise<void> {
  const run = createRunContext({ ...options, emit: () => undefined });
  try {
    for (const play of plays) {
      const opened = await openPlay(run, play);
      const context = opened.ok ? opened.value?.context : undefined;
      if (context === undefined) continue;
      const { hosts } = context;
      const entries = [gatherTask(context) ?? [], ...play.sections.map((section) => section.entries)].flat();
      await predictDisruption(entries, hosts, { play: context, hosts, size: hosts.length });
    }
  } finally {
    await run.pool.close();
  }
}

/** Returns the hash of a file, or the names and hashes below a folder. `skipped` grows, since links may form a cycle. */
async function contentBelow(path: string, skipped: Set<string>): Promise<unknown> {
  const info = tried(() => statSync(path));
  if (info?.isFile() === true) {
    const hash = createHash('sha256');
    for await (const piece of createReadStream(path)) hash.update(piece);
    return hash.digest('hex');
  }
  if (info?.isDirectory() !== true || skipped.has(realpathSync(path))) return null;
  skipped.add(realpathSync(path));
  const below: unknown[] = [];
  for (const name of localFiles.list(path))
    if (!skipped.has(join(path, name))) below.push(name, await contentBelow(join(path, name), skipped));
  return below;
}
