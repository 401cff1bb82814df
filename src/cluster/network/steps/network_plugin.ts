import { z } from 'zod';
import { perObject } from '../../../core/memo.ts';
import { optional, text } from '../../../modules/contract/params.ts';
import type { Addon } from '../../addons/addon.ts';
import { allowingParam, installingStep } from '../../addons/step.ts';
import { clusterParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { NetworkCluster, pluginAddon } from '../source.ts';

const params = z
  .strictObject({
    cluster: clusterParam(NetworkCluster),
    node: allowingParam(),
    running_version: optional(
      text(),
      'The version that `pod_network` has found; it stays unless the inventory names one',
    ),
  })
  .refine(({ cluster }) => pluginAddon(cluster) !== undefined, {
    error: 'Expected a chart or a manifest in "network_plugin"',
    path: ['cluster'],
  });

const addonOf = perObject(({ cluster, running_version: version }: z.output<typeof params>): Addon => {
  const addon = pluginAddon(cluster, version || undefined);
  if (addon === undefined) throw new Error('The network plugin is neither a chart nor a manifest');
  return addon;
});

/** Runs on a control plane. It does not wait, because the pods of a new cluster may need nodes that join later. */
export default defineStep({
  name: 'network_plugin',
  summary: 'Installs or upgrades the chart or the manifest of the network plugin, as every add-on',
  params,
  ...installingStep(addonOf, { waits: false }),
});
