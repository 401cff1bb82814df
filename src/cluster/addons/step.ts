import { z } from 'zod';
import type { Context, ModuleDefinition } from '../../modules/contract/define.ts';
import type { Inputs } from '../../modules/contract/need.ts';
import { nodeParam } from '../model/params.ts';
import type { Addon } from './addon.ts';
import { fileNeeds } from './files.ts';
import { installation, type Job } from './install.ts';

export const allowingParam = () => nodeParam(z.object({ allow: z.array(z.string()).default([]) }));

/** Returns what the steps share that install an entry of `addons` and the network plugin. */
export function installingStep<Params extends Pick<Job, 'cluster' | 'node'>>(
  addonOf: (p: Params) => Addon,
  { waits }: Pick<Job, 'waits'>,
): Pick<ModuleDefinition<Params>, 'downloads' | 'convergence' | 'needs' | 'observe' | 'plan'> {
  const firstStage = (p: Params, inputs: Inputs, context: Context) =>
    installation({
      addon: addonOf(p),
      cluster: p.cluster,
      node: p.node,
      inputs,
      context,
      waits: waits && !context.check,
    });
  return {
    downloads: true,
    convergence: () => 'converges',
    needs: (p) => fileNeeds(addonOf(p).source, p.cluster.offline_folder),
    observe: (p, seen, inputs, context) => firstStage(p, inputs, context).observe(seen),
    plan: (p, seen, inputs, context) => firstStage(p, inputs, context).plan(seen),
  };
}
