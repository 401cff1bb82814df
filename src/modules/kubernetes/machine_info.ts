import { z } from 'zod';
import { MachineNode } from '../../cluster/machine/inputs.ts';
import { MachineState } from '../../cluster/machine/state.ts';
import { OfflineCluster } from '../../cluster/offline/needs.ts';
import { bool, withDefault } from '../../module/params.ts';
import { clusterParam, nodeParam, occasionParam } from '../lib/cluster-params.ts';
import { defineStep } from '../lib/step.ts';
import { basics } from './machine_info/basics.ts';
import { boot } from './machine_info/boot.ts';
import { occupants } from './machine_info/occupants.ts';
import { containerd } from './machine_info/containerd.ts';
import { network } from './machine_info/network.ts';
import { packages } from './machine_info/packages.ts';
import { folderNeeds, selectionOf } from './machine_info/offline.ts';
import { firewalld } from './machine_info/firewalld.ts';
import { system } from './machine_info/system.ts';

const params = z.strictObject({
  before: occasionParam(),
  installs: withDefault(bool(), false, 'Whether maintenance needs the offline folder, as joins and upgrades always do'),
  cluster: clusterParam(OfflineCluster),
  node: nodeParam(MachineNode),
});

export default defineStep({
  name: 'machine_info',
  summary: 'Reports the properties of a machine that matter to a node, for the rules of `machine_findings`',
  params,
  returns: MachineState,
  needs: (p: z.output<typeof params>) => [...folderNeeds(p), ...occupants.needs(p)],
  observe: (p, seen) =>
    [
      // First, because it reads the clock.
      basics,
      boot,
      occupants,
      containerd,
      network,
      packages,
      system,
      firewalld,
    ].flatMap((part) => part.observe(p, seen)),
  result: (p, seen, _plan, _done, inputs, context): MachineState => ({
    ...basics.read(p, seen, context),
    boot: boot.read(p, seen, context),
    occupants: occupants.read(p, seen, inputs),
    ...containerd.read(p, seen, context),
    network: network.read(p, seen, context),
    packages: packages.read(p, seen, context),
    system: system.read(p, seen, context),
    offline: selectionOf(p, system.read(p, seen, context), inputs),
    firewalld: firewalld.read(p, seen, context),
  }),
});
