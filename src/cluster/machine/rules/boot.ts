import { advised } from '../../model/advised.ts';
import type { Boot } from '../../model/machine/state.ts';
import { bootService, isEssential, sysctlValue, unmetPrerequisites } from '../../model/machine/prerequisites.ts';
import type { MachineRule, MachineView } from './rule.ts';
import type { MachineWork } from '../../model/machine/work.ts';

/** The prerequisites of a node must be in effect, and must survive a reboot. */

const takesOutOfService = ({ before }: MachineView): boolean => before === 'upgrade' || before === 'maintenance';
/** A playbook that prepares the node is about to set them. */
const mustBePrepared = ({ state, before }: MachineView): boolean => state.joined && before !== 'join';

/** Maintenance refuses such a node, because it would not uncordon it afterwards. */
export const prerequisitesOff: MachineRule = (view) => {
  if (!mustBePrepared(view)) return undefined;
  const { boot } = view.state;
  // bootstrap.yml cannot always run in the middle of an interrupted upgrade.
  const byService = takesOutOfService(view) && boot.stale_files.length === 0;
  return unmetPrerequisites(view.node, boot).map(({ reason, essential }) => ({
    reason,
    refuses: essential,
    ...(byService ? { command: `systemctl restart ${bootService}` } : { playbook: 'bootstrap.yml' }),
  }));
};

export const lostAtBoot: MachineRule = (view) => {
  if (!mustBePrepared(view)) return undefined;
  const { stale_files: files, disabled_units: units } = view.state.boot;
  const stale = `a reboot would not restore its prerequisites, since these files are missing or differ from the inventory: ${files.join(', ')}`;
  return [
    ...(files.length === 0 ? [] : [{ reason: stale, playbook: 'bootstrap.yml' }]),
    ...units.map((unit) => ({
      reason: `${unit} would not start after a reboot`,
      command: advised`systemctl enable ${unit}`,
      refuses: view.before === 'maintenance',
      inPlan: true,
      failsAtBoot: true,
    })),
  ];
};

export const renamedAtBoot: MachineRule = ({ node, state, before }) => {
  if (!node.is_node || state.boot.next_name === '' || state.node_name !== node.node_name) return undefined;
  return {
    reason: `after a reboot it has the name ${state.boot.next_name} from /etc/hostname, and kubelet would not find its Node ${node.node_name}`,
    command: advised`hostnamectl set-hostname ${node.node_name}`,
    refuses: before === 'maintenance',
    inPlan: true,
    failsAtBoot: true,
  };
};

const reloads: Readonly<Record<Exclude<Boot['other_values'][number]['program'], 'tuned'>, string>> = {
  'systemd-sysctl': 'systemctl restart systemd-sysctl',
  procps: 'sysctl --system',
  ufw: 'ufw reload',
};

export const otherKernelParameters: MachineRule = ({ node, state, before }) =>
  (node.is_node ? state.boot.other_values : []).map(({ program, path, name, value }): MachineWork => {
    const conflict = `${path} sets ${name} to ${value}, and the node needs ${sysctlValue(node.node_sysctls[name] ?? '')}`;
    const script = `/^[- ]*${name.replaceAll(/[^\w-]/g, '.')}[[:space:]]*=/s/^/#/`;
    const command = advised`sed -i --follow-symlinks ${script} ${path}`;
    if (program !== 'tuned') {
      return { command, reason: `${conflict}. hlb's value wins at boot, but "${reloads[program]}" would undo it` };
    }
    // tuned reports to systemd that it has started before it applies anything.
    return {
      command,
      reason: `${conflict}. tuned applies that file at boot, and hlb cannot make sure that it comes later`,
      refuses: isEssential(name) && (before === 'maintenance' || !state.joined),
      inPlan: true,
    };
  });

export const unloadableModules: MachineRule = ({ node, state }) =>
  (node.is_node ? state.boot.module_obstacles : []).flatMap(({ name, obstacle }): readonly MachineWork[] => {
    const command = `grep -r '^install' /etc/modprobe.d`;
    if (obstacle === 'disabled') {
      return [
        { command, reason: `modprobe.d disables the kernel module ${name}. A node needs it, so hlb loads it anyway` },
      ];
    }
    const refuses = state.boot.unloaded_modules.includes(name);
    if (obstacle === 'dependency') {
      return [{ command, refuses, inPlan: true, reason: `modprobe.d disables a kernel module that ${name} needs` }];
    }
    // On the RHEL family, the playbooks install the package with further modules first.
    if (!refuses || state.package_manager !== 'apt') return [];
    return [
      {
        refuses,
        reason: `its running kernel has no module ${name}. If the kernel was upgraded, reboot the host. Otherwise install the module, or remove it from node_kernel_modules`,
        command: 'ls /lib/modules; uname -r',
      },
    ];
  });
