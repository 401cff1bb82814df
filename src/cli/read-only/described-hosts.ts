import { stringify } from 'yaml';
import { z } from 'zod';
import { ClusterModel, NodeModel } from '../../cluster/model/settings/model.ts';
import { clusterGroups } from '../../cluster/model/settings/topology.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { type Json, toJson } from '../../core/value.ts';
import { hostShell } from '../../engine/connection/open-shell.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import type { RunContext } from '../../engine/context.ts';
import { settle } from '../../engine/controller/ask.ts';
import type { Controller } from '../../engine/options.ts';
import { openPlay } from '../../engine/play/open-play.ts';
import { scopeOfPlay } from '../../engine/variables/variables.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { valueOf } from '../../language/vars/value-of.ts';

/** A host of the cluster with its settings. Its shell connects when it is first used. */
export interface DescribedHost {
  readonly cluster: ClusterModel;
  readonly node: NodeModel;
  readonly reachedAt: string;
  readonly shell: Shell;
  readonly controller: Pick<Controller, 'home' | 'env'>;
}

/** Returns a play that gives hosts their variables. Its task never runs; an empty play would get a warning. */
export const describingPlay = (hosts: string): string =>
  stringify([{ hosts, gather_facts: false, tasks: [{ ping: null }] }]);

/** Lists the hosts of a play, without connecting. */
export async function describedHosts(run: RunContext, play: Play): Promise<Result<readonly DescribedHost[], string>> {
  const opened = await openPlay(run, play);
  if (!opened.ok) return err(opened.error.message);
  const context = opened.value?.context;
  if (context === undefined) return err(`The inventory has no host in the group "${clusterGroups.controlPlane}"`);
  const batch = { play: context, hosts: context.hosts, size: context.hosts.length };
  const found: DescribedHost[] = [];
  for (const host of context.hosts) {
    const { env, answers } = scopeOfPlay(batch, host);
    const values: Json[] = [];
    // The size of the cluster grows with the hosts, so only the first one reads it.
    for (const name of ['hlb_node', 'ansible_host', ...(found.length === 0 ? ['hlb_cluster'] : [])]) {
      const read = await settle(() => valueOf(name, env) ?? { kind: 'value', value: null }, answers);
      if (read.kind === 'failed') return err(`${host.name}: ${read.error.message}`);
      values.push(toJson(read.value));
    }
    const [node, address, cluster] = values;
    found.push({
      cluster: found[0]?.cluster ?? ClusterModel.parse(cluster),
      node: NodeModel.parse(node),
      reachedAt: z.coerce.string().parse(address ?? host.name),
      shell: hostShell(host, batch),
      controller: run.options.controller,
    });
  }
  return ok(found);
}
