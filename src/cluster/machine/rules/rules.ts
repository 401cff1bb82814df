import { driftingClock } from '../wrong-clock.ts';
import { fullDisk, noRoomForUpgrade, noSystemd, smallControlPlane, unresolvedRegistry } from './basics.ts';
import { lostAtBoot, otherKernelParameters, prerequisitesOff, renamedAtBoot, unloadableModules } from './boot.ts';
import {
  containerdIntrusions,
  foreignEtcdData,
  foreignFiles,
  otherSharedAddress,
  portsInUse,
  replacedHostsLine,
  unusableContainerd,
} from './occupants.ts';
import { etcdVersion } from './etcd-version.ts';
import { refusedIntrusions } from '../../model/machine/intrusion.ts';
import { foreignAddress, missingInterface, proxyOnlyForCommands, sharedHostName } from './network.ts';
import {
  expiringKey,
  otherKubernetesPackages,
  packagesNotHeld,
  unguardedRestarts,
  unusableFolder,
  unusableRepository,
} from './packages.ts';
import { programRules } from './programs.ts';
import type { IntrusionRule, MachineRule } from './rule.ts';
import {
  cloudSetup,
  firewalldBesidePlugin,
  firewalldReload,
  labelledContainers,
  noPackageManager,
  unavailableModules,
  unknownArchitecture,
  unknownSystem,
} from './system.ts';
import { cgroupVersion, containerdVersion, deprecatedIpvs, endedVersion, removedNames } from './versions.ts';

/** What playbooks would remove, stop or replace of the operator's. */
const intrusions: IntrusionRule = (view) => [
  ...foreignFiles(view),
  ...replacedHostsLine(view),
  ...containerdIntrusions(view),
  ...otherKubernetesPackages(view),
  ...firewalldReload(view),
];

/** The rules of `hlb doctor`, of the role `preflight`, and of `hlb plan` for machines. */
export const machineRules: readonly MachineRule[] = [
  noSystemd,
  unknownSystem,
  unknownArchitecture,
  noPackageManager,
  unavailableModules,
  labelledContainers,
  cloudSetup,
  firewalldBesidePlugin,
  endedVersion,
  deprecatedIpvs,
  cgroupVersion,
  containerdVersion,
  etcdVersion,
  removedNames,
  packagesNotHeld,
  expiringKey,
  unusableRepository,
  unguardedRestarts,
  driftingClock,
  fullDisk,
  noRoomForUpgrade,
  unresolvedRegistry,
  unusableFolder,
  portsInUse,
  foreignEtcdData,
  otherSharedAddress,
  prerequisitesOff,
  lostAtBoot,
  renamedAtBoot,
  otherKernelParameters,
  unloadableModules,
  smallControlPlane,
  foreignAddress,
  missingInterface,
  proxyOnlyForCommands,
  sharedHostName,
  unusableContainerd,
  ...programRules,
  (view) => refusedIntrusions(view.node, intrusions(view)),
];
