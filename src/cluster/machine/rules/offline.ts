import { advised } from '../../judge/advised.ts';
import { targetOf } from '../../offline/system.ts';
import type { MachineRule } from './rule.ts';

/** The command needs no connection to the hosts, so it also works on the machine that has the internet. */
export const unusableFolder: MachineRule = ({ cluster, state: { offline, system } }) => {
  if (offline.problems.length === 0) return undefined;
  const options = [
    advised`--output ${cluster.offline_folder}`,
    advised`--system ${targetOf(system).name}`,
    `--kubernetes ${cluster.kubernetes_version}`,
    ...system.packages.map((name) => advised`--package ${name}`),
  ];
  return {
    refuses: true,
    reason: `the offline folder cannot be used: ${offline.problems.join('; ')}`,
    command: `hlb collect ${options.join(' ')}`,
  };
};
