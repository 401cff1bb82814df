import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseTarget, targetOf, type TargetSystem } from '../../cluster/offline/system.ts';
import { collect } from '../../cluster/collect/collect.ts';
import { obstacles, type Target } from '../../cluster/collect/job.ts';
import { problem } from '../../cluster/collect/problem.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { observe } from '../../engine/task/observe.ts';
import { seenIn } from '../../modules/contract/seen.ts';
import { facts as systemQuery, identityOf } from '../../cluster/machine/steps/machine_info/system.ts';
import type { System } from '../../system/system.ts';
import { loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import { problem as cliProblem } from '../problem.ts';
import type { ReachOptions } from '../reach-options.ts';
import { type DescribedHost, describedHosts, describingPlay } from '../read-only/described-hosts.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { readOnlyRun } from '../read-only/run.ts';

export interface CollectOptions extends InputOptions, OutputOptions, Omit<ReachOptions, 'forks'> {
  readonly output?: string;
  readonly system?: readonly string[];
  readonly kubernetes?: readonly string[];
  /** Each as SYSTEM=FILE. */
  readonly sources?: readonly string[];
  readonly package?: readonly string[];
  readonly image?: readonly string[];
}

const example = 'such as debian-12-amd64, ubuntu-24.04-arm64 or rocky-9-amd64';

export function namedSystems(names: readonly string[]): Result<readonly TargetSystem[], Diagnostic> {
  const wrong = names.find((name) => parseTarget(name) === undefined);
  if (wrong === undefined) return ok(names.flatMap((name) => parseTarget(name) ?? []));
  const help = 'Write the distribution, its version and the architecture, amd64 or arm64';
  return err(problem('collect/system', `Expected a system ${example}, found "${wrong}"`, help));
}

export async function askedSystems(
  hosts: readonly DescribedHost[],
): Promise<Result<readonly TargetSystem[], Diagnostic>> {
  const answers = await Promise.all(
    hosts
      .filter(({ node }) => !node.skipped)
      .map(async ({ node, shell }): Promise<TargetSystem | string> => {
        const asked = await observe([systemQuery], shell);
        if (!asked.ok) return `${node.name}: ${asked.error.message}`;
        const facts = seenIn(asked.value.facts).maybe(systemQuery);
        return facts === undefined ? `${node.name}: it did not report its system` : targetOf(identityOf(facts));
      }),
  );
  const silent = answers.filter((one) => typeof one === 'string');
  if (silent.length === 0) return ok(answers.filter((one) => typeof one !== 'string'));
  const message = ['Cannot ask these hosts for their system:', ...silent].join('\n  ');
  return err(
    problem(
      'collect/system',
      message,
      `If this machine does not reach them, name each system with --system, ${example}`,
    ),
  );
}

/** Gives each system its file of `--sources`. For a distribution that hlb does not know, the file says whether it has apt or dnf. */
export function withSources(
  systems: readonly TargetSystem[],
  given: readonly string[],
  cwd: string,
): Result<readonly Target[], Diagnostic> {
  const files = new Map<string, string>();
  for (const one of given) {
    const [, name = '', file = ''] = /^([^=]*)=(.*\.(?:list|sources|repo))$/.exec(one) ?? [];
    const system = systems.find((known) => known.name === parseTarget(name)?.name);
    const help = `Write SYSTEM=FILE with one of ${[...new Set(systems.map((known) => known.name))].join(', ')}. The file ends in .list or .sources for apt, and in .repo for dnf`;
    if (system === undefined || system.family === (file.endsWith('.repo') ? 'debian' : 'rhel'))
      return err(
        problem('collect/system', `Expected a system and its repositories after --sources, found "${one}"`, help),
      );
    if (!existsSync(resolve(cwd, file)))
      return err(problem('collect/system', `Cannot find the file "${file}" of --sources`, help));
    files.set(system.name, resolve(cwd, file));
  }
  return ok(
    [...new Map(systems.map((system) => [system.name, system])).values()].map((system): Target => {
      const sources = files.get(system.name);
      if (sources === undefined) return { system, sources };
      return { system: { ...system, family: sources.endsWith('.repo') ? 'rhel' : 'debian' }, sources };
    }),
  );
}

/** Runs `hlb collect`. It connects to hosts only to ask for their systems. */
export async function collectFolder(options: CollectOptions, system: System): Promise<number> {
  const text = describingPlay('{{ hlb_cluster.patterns.nodes_and_balancers }}');
  const input = withOwnPlay(await loadInput([], options, system), 'hlb collect', text);
  const named = options.system === undefined ? undefined : namedSystems(options.system);
  const diagnostics = named?.ok === false ? [named.error] : [];
  const say = (line: string): void => system.out.write(input.redactor.text(`${line}\n`));
  return readOnlyRun(
    { input, diagnostics, options: { ...options, forks: 1 }, system },
    async ({ run, signal, refuse }) => {
      const [play] = input.playbooks.flatMap((playbook) => playbook.plays);
      if (play === undefined) throw new Error('The play of hlb collect was not read');
      const hosts = await describedHosts(run, play);
      if (!hosts.ok) return refuse([cliProblem('cli/nothing-to-ask', hosts.error)]);
      const cluster = hosts.value[0]?.cluster;
      if (cluster === undefined) throw new Error('The play of hlb collect has no host');
      const folder = options.output ?? cluster.offline_folder;
      if (folder === '')
        return refuse([
          problem(
            'collect/no-folder',
            'Expected a folder to fill, but none is named',
            'Set "offline_folder" in the inventory, or give --output',
          ),
        ]);
      const systems = named ?? (await askedSystems(hosts.value));
      if (!systems.ok) {
        refuse([systems.error]);
        return exitCodes.unreachable;
      }
      await run.pool.close();
      const targets = withSources(systems.value, options.sources ?? [], system.cwd);
      if (!targets.ok) return refuse([targets.error]);
      const job = {
        folder: resolve(system.cwd, folder),
        cluster,
        nodes: hosts.value.map(({ node }) => node),
        targets: targets.value,
        versions: options.kubernetes ?? [cluster.kubernetes_version],
        packages: options.package ?? [],
        images: options.image ?? [],
      };
      const found = obstacles(job, system.env);
      if (found.length > 0) return refuse(found);
      const failure = await collect(job, { env: system.env, now: system.clock.now(), signal, say });
      if (failure === undefined) return exitCodes.ok;
      refuse([failure]);
      return exitCodes.failed;
    },
  );
}
