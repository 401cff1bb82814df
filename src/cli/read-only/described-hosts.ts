import { stringify } from 'yaml';
import { z } from 'zod';
import { ClusterModel, NodeModel } from '../../cluster/model.ts';
import { clusterGroups } from '../../cluster/topology.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { toJson } from '../../core/value.ts';
import { hostShell } from '../../engine/connection/open-shell.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import type { RunContext } from '../../engine/context.ts';
import { answererFor } from '../../engine/controller/answerer.ts';
import { createAnswers, settle } from '../../engine/controller/ask.ts';
import { openPlay } from '../../engine/play/open-play.ts';
import { environmentOf } from '../../engine/variables/variables.ts';
import type { Play } from '../../playbook/tree.ts';
import { valueOf } from '../../vars/value-of.ts';

const Settings = z.object({ cluster: ClusterModel, node: NodeModel, reachedAt: z.coerce.string() });

/** A host of the cluster with its settings. Its shell connects when it is first used. */
export type DescribedHost = z.output<typeof Settings> & { readonly shell: Shell };

/** Returns a play that gives hosts their variables. Its task never runs; an empty play would get a warning. */
export const describingPlay = (hosts: string): string =>
  stringify([
    {
      hosts,
      gather_facts: false,
      tasks: [{ ping: null }],
      vars: {
        hlb_described: {
          cluster: '{{ hlb_cluster }}',
          node: '{{ hlb_node }}',
          reachedAt: '{{ ansible_host | default(inventory_hostname) }}',
        },
      },
    },
  ]);

/** Lists the hosts of a `describingPlay`, without connecting. */
export async function describedHosts(run: RunContext, play: Play): Promise<Result<readonly DescribedHost[], string>> {
  const opened = await openPlay(run, play);
  if (!opened.ok) return err(opened.error.message);
  const context = opened.value?.context;
  if (context === undefined) return err(`The inventory has no host in the group "${clusterGroups.controlPlane}"`);
  const batch = { play: context, hosts: context.hosts, size: context.hosts.length };
  const found: DescribedHost[] = [];
  for (const host of context.hosts) {
    const answers = createAnswers(answererFor(context, { file: play.at.source.path }));
    const env = environmentOf(batch, host, {}, answers);
    const read = await settle(() => valueOf('hlb_described', env) ?? { kind: 'value', value: null }, answers);
    if (read.kind === 'failed') return err(`${host.name}: ${read.error.message}`);
    found.push({ ...Settings.parse(toJson(read.value)), shell: hostShell(host, batch) });
  }
  return ok(found);
}
