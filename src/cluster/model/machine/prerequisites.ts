import { z } from 'zod';
import { isJsonObject } from '../../../core/value.ts';
import { truthOf } from '../../../language/python/truth.ts';
import { ClusterModel, NodeModel } from '../settings/model.ts';
import { neededSysctls } from '../settings/topology.ts';

/**
 * The kernel modules, kernel parameters and swap of a node, and the files that restore them at boot. hlb edits no file of
 * the operator's for them: its own service runs after the programs that set the same things, and before kubelet.
 */

export const PrerequisiteCluster = ClusterModel.pick({ lb_placement: true, vip_address: true, vip_name: true });
export type PrerequisiteCluster = z.output<typeof PrerequisiteCluster>;
export const PrerequisiteNode = NodeModel.pick({ kubelet_config: true, node_kernel_modules: true, node_sysctls: true });
export type PrerequisiteNode = z.output<typeof PrerequisiteNode>;

/** What is in effect on a node. */
export const InEffect = z.object({
  /** Null if the kernel has no such parameter. */
  sysctls: z.record(z.string(), z.string().nullable()),
  unloaded_modules: z.array(z.string()),
  swap: z.array(z.string()),
});
export type InEffect = z.output<typeof InEffect>;

export const bootService = 'hlb-prerequisites.service';
/** Sorts after 99-sysctl.conf, Debian's link to /etc/sysctl.conf. */
export const sysctlFile = '/etc/sysctl.d/zz-hlb.conf';
export const serviceFile = `/etc/systemd/system/${bootService}`;
export const swapDropIn = '/etc/systemd/system/swap.d/hlb.conf';
export const cloudInitDirectory = '/etc/cloud/cloud.cfg.d';

/** The operator wants swap if they let kubelet start with it, or pods use it. https://kubernetes.io/docs/concepts/cluster-administration/swap-memory-management/ */
export function keepsSwap({ kubelet_config: { failSwapOn, memorySwap } }: PrerequisiteNode): boolean {
  if (failSwapOn === false) return true;
  return isJsonObject(memorySwap) && memorySwap['swapBehavior'] !== undefined;
}

/** Returns a value as the kernel prints it. */
export function sysctlValue(value: string): string {
  const truth = truthOf(value);
  return truth === undefined ? value.trim().split(/\s+/).join(' ') : String(Number(truth));
}

/** Whether pods lose their network without the parameter. */
export const isEssential = (name: string): boolean => name in neededSysctls(true);

/** The name of the shared address, if the nodes resolve it through /etc/hosts. */
export const sharedName = ({ lb_placement, vip_name }: PrerequisiteCluster): string =>
  lb_placement === 'kube_vip' ? vip_name : '';

/** A minimal Debian has no procps, and so no `sysctl`. */
export const systemdSysctl = '/lib/systemd/systemd-sysctl';

/** Services that set kernel parameters, turn on swap or write /etc/hosts. cloud-init 24.3 has renamed its service. */
const earlierUnits = [
  'systemd-modules-load.service systemd-sysctl.service ufw.service tuned.service',
  'swap.target dphys-swapfile.service zramswap.service zram-config.service',
  'cloud-init.service cloud-init-network.service',
];

function serviceLines(cluster: PrerequisiteCluster, node: PrerequisiteNode): readonly string[] {
  const name = sharedName(cluster);
  const commands = [
    // Hardening guides disable modules such as overlay with "install overlay /bin/true".
    ...node.node_kernel_modules.map((module) => `modprobe --ignore-install ${module}`),
    `${systemdSysctl} ${sysctlFile}`,
    ...(keepsSwap(node) ? [] : ['swapoff --all']),
    // With manage_etc_hosts, cloud-init replaces the file at every boot.
    ...(name === ''
      ? []
      : [
          `sh -c "grep -q '^[^#]*[[:space:]]${name}$$' /etc/hosts || echo '${cluster.vip_address} ${name}' >> /etc/hosts"`,
        ]),
  ];
  return [
    '[Unit]',
    'Description=Kernel modules, kernel parameters and swap for Kubernetes',
    ...earlierUnits.map((units) => `After=${units}`),
    'Before=kubelet.service',
    '',
    '[Service]',
    'Type=oneshot',
    // With the dash, a command that fails does not skip the others.
    ...commands.map((command) => `ExecStart=-${command}`),
    '',
    '[Install]',
    'WantedBy=multi-user.target',
  ];
}

export interface BootFile {
  readonly path: string;
  /** Undefined if the file must not exist. */
  readonly text: string | undefined;
}

export function bootFiles(
  cluster: PrerequisiteCluster,
  node: PrerequisiteNode,
  hasCloudInit: boolean,
): readonly BootFile[] {
  const file = (path: string, lines: readonly string[] | undefined): BootFile => ({
    path,
    text: lines === undefined ? undefined : `${['# Written by hlb.', ...lines].join('\n')}\n`,
  });
  const sysctls = Object.entries(node.node_sysctls).map(([name, value]) => `${name} = ${sysctlValue(value)}`);
  return [
    file('/etc/modules-load.d/hlb.conf', node.node_kernel_modules),
    file(sysctlFile, sysctls),
    file(serviceFile, serviceLines(cluster, node)),
    // Applies to every swap unit: those of fstab, of zram-generator, of GPT partitions, and the operator's own.
    // https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html#Description
    file(swapDropIn, keepsSwap(node) ? undefined : ['[Unit]', `ConditionPathExists=!${swapDropIn}`]),
    // kubelet would register another Node under another host name.
    file(`${cloudInitDirectory}/99-hlb.cfg`, hasCloudInit ? ['preserve_hostname: true'] : undefined),
  ];
}

export const wrongSysctls = (node: PrerequisiteNode, { sysctls }: InEffect): readonly (readonly [string, string])[] =>
  Object.entries(node.node_sysctls)
    .map(([name, value]) => [name, sysctlValue(value)] as const)
    .filter(([name, value]) => sysctls[name] !== value);

/** The operator's own kernel parameters are not `essential`: kubelet or a network plugin may change them as well. */
export function unmetPrerequisites(node: PrerequisiteNode, found: InEffect) {
  return [
    ...found.unloaded_modules.map((name) => ({ essential: true, reason: `the kernel module ${name} is not loaded` })),
    ...wrongSysctls(node, found).map(([name, value]) => ({
      essential: isEssential(name),
      reason: `${name} is ${found.sysctls[name] ?? 'missing'}, expected ${value}`,
    })),
    ...(keepsSwap(node) ? [] : found.swap).map((device) => ({ essential: true, reason: `it swaps to ${device}` })),
  ];
}
