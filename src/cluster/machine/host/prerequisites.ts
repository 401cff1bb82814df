import {
  type BootFile,
  bootFiles,
  bootService,
  cloudInitDirectory,
  type InEffect,
  type PrerequisiteCluster,
  type PrerequisiteNode,
} from '../../model/machine/prerequisites.ts';
import { command, file, kernelModule, swap, sysctl } from '../../../host/ask.ts';
import { hashOf } from '../../../host/content.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';

/** The questions about the prerequisites of a node, which `node_prerequisites` and `machine_info` share. */

interface Inventory {
  readonly cluster: PrerequisiteCluster;
  readonly node: PrerequisiteNode;
}

/** A container sees the swap of its machine, and cannot turn it off. */
const container = command(['systemd-detect-virt', '--container'], {
  answers: [{ code: 0, lines: String.raw`^[\w-]+$`, least: 1 }, { code: 1, says: '^none' }, { code: 127 }],
  about: 'virtualization',
});

export const inEffectQueries = (node: PrerequisiteNode): readonly Observation[] => [
  container,
  swap(),
  ...node.node_kernel_modules.map(kernelModule),
  ...Object.keys(node.node_sysctls).map(sysctl),
];

export function inEffect(node: PrerequisiteNode, seen: Seen): InEffect {
  return {
    sysctls: Object.fromEntries(Object.keys(node.node_sysctls).map((name) => [name, seen(sysctl(name)).value ?? null])),
    unloaded_modules: node.node_kernel_modules.filter((name) => {
      const { loaded, builtin } = seen(kernelModule(name));
      return !loaded && !builtin;
    }),
    swap: seen(container).code === 0 ? [] : seen(swap()).active.map(({ device }) => device),
  };
}

const cloudInit = file(cloudInitDirectory, { follow: true });
const hashed = (path: string) => file(path, { hashes: ['sha256'] });
/** The link that `systemctl enable` makes. */
export const serviceLink = file(`/etc/systemd/system/multi-user.target.wants/${bootService}`);

export const bootFileQueries = ({ cluster, node }: Inventory): readonly Observation[] => [
  cloudInit,
  serviceLink,
  ...bootFiles(cluster, node, true).map(({ path }) => hashed(path)),
];

/** Returns the files that have to be written or removed. */
export const staleFiles = ({ cluster, node }: Inventory, seen: Seen): readonly BootFile[] =>
  bootFiles(cluster, node, seen(cloudInit).exists).filter(({ path, text }) => {
    const found = seen(hashed(path));
    return text === undefined ? found.exists : !found.exists || found.hashes.sha256 !== hashOf('sha256', text);
  });
