import { resolve } from 'node:path';
import { collect } from '../../collect/collect.ts';
import { obstacles } from '../../collect/job.ts';
import { problem } from '../../collect/problem.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { createRedactor } from '../../core/redact.ts';
import type { System } from '../../system/system.ts';
import { loadInput } from '../input/load.ts';
import { problem as cliProblem } from '../problem.ts';
import { describedHosts, describingPlay } from '../read-only/described-hosts.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { readOnlyRun } from '../read-only/run.ts';
import type { CollectOptions } from './options.ts';
import { askedSystems, namedSystems, withSources } from './systems.ts';

/** Runs `hlb collect`. It connects to hosts only to ask for their systems. */
export async function collectFolder(options: CollectOptions, system: System): Promise<number> {
  const redactor = createRedactor();
  const text = describingPlay('{{ hlb_cluster.patterns.nodes_and_balancers }}');
  const input = withOwnPlay(await loadInput([], options, system, redactor), 'hlb collect', text);
  const named = options.system === undefined ? undefined : namedSystems(options.system);
  const diagnostics = named?.ok === false ? [named.error] : [];
  const say = (line: string): void => system.out.write(redactor.text(`${line}\n`));
  return readOnlyRun(
    { input, diagnostics, options: { ...options, forks: 1 }, system, redactor },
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
