import { z } from 'zod';
import { filledText, required } from '../../../modules/contract/params.ts';
import { clusterParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { type Addon, AddonCluster, addonsOf } from '../addon.ts';
import { allowingParam, installingStep } from '../step.ts';

const params = z
  .strictObject({
    cluster: clusterParam(AddonCluster),
    node: allowingParam(),
    name: required(filledText(), 'Its key in `addons`'),
  })
  .refine(({ cluster, name }) => Object.hasOwn(cluster.addons, name), {
    error: 'Expected a key of "addons"',
    path: ['name'],
  });

function addonOf({ cluster, name }: z.output<typeof params>): Addon {
  const addon = addonsOf(cluster).find((one) => one.name === name);
  if (addon === undefined) throw new Error(`The inventory has no add-on ${name}`);
  return addon;
}

/** Runs on a control plane. */
export default defineStep({
  name: 'addon',
  summary: 'Installs or upgrades an add-on of the inventory, and waits until it is ready',
  params,
  ...installingStep(addonOf, { waits: true }),
});
