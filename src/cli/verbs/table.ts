import type { JsonObject } from '../../core/value.ts';
import { shippedPlaybook } from '../shipped-playbooks.ts';

/** A command that runs a shipped playbook. Its flags, its checks and its confirmation follow from the operation. */
export interface Verb {
  /** The words after "hlb". */
  readonly name: string;
  readonly argument?: '<hosts...>' | '[hosts...]' | '[version]' | '[file]' | '<addon>';
  readonly summary: string;
  /** The main case comes first. run.ts chooses among several. */
  readonly playbooks: readonly [string, ...string[]];
  /** The inputs that the verb implies. */
  readonly sets?: JsonObject;
  /** The command to advise afterwards, without the hosts. */
  readonly next?: string;
  /** Arguments, each with what it does. */
  readonly examples: Readonly<Record<string, string>>;
}

export const verbs: readonly Verb[] = [
  {
    name: 'upgrade',
    argument: '[version]',
    summary: 'upgrade Kubernetes: control planes, then workers',
    playbooks: ['upgrade.yml', 'reversible-upgrade.yml'],
    examples: {
      'v1.35.1 --dry-run': 'run the preflight checks, and change nothing',
      'v1.35.1': 'upgrade, then update the inventory',
      'v1.35.1 --pause-after first': 'ask after the first control plane and worker',
      'v1.35.1 --reversible': 'try the new control plane; then --finish or --undo',
    },
  },
  {
    name: 'drain',
    argument: '<hosts...>',
    summary: 'evict the pods of nodes, and cordon them until "hlb uncordon"',
    playbooks: ['drain-node.yml'],
    next: 'hlb uncordon',
    examples: { w1: 'until "hlb uncordon w1"' },
  },
  {
    name: 'uncordon',
    argument: '<hosts...>',
    summary: 'let drained nodes take pods again',
    playbooks: ['uncordon-node.yml'],
    examples: { w1: 'after "hlb drain w1"' },
  },
  {
    name: 'remove',
    argument: '<hosts...>',
    summary: 'remove workers or control planes from the cluster and the inventory',
    playbooks: ['remove-worker.yml', 'remove-control-plane.yml'],
    examples: { w1: 'drain and reset a worker', 'cp1 --dead': 'its machine will never come back' },
  },
  {
    name: 'reboot',
    argument: '[hosts...]',
    summary: 'drain and reboot nodes',
    playbooks: ['reboot-nodes.yml'],
    examples: { '': 'the nodes whose packages require it', 'w1 w2': 'these two', '--all': 'every node' },
  },
  {
    name: 'patch',
    argument: '[hosts...]',
    summary: 'install updates of the operating system, and reboot if required',
    playbooks: ['patch-nodes.yml'],
    examples: {
      '': 'every node with updates',
      workers: 'only this group',
      '--pause 10m': 'wait between batches; for their order, see "hlb doc worker_groups"',
    },
  },
  {
    name: 'restart',
    argument: '[hosts...]',
    summary: 'restart the components of the control plane, one host at a time',
    playbooks: ['restart-control-plane.yml'],
    sets: { restart_all: true },
    examples: { '': 'all control planes', cp2: 'only this one' },
  },
  {
    name: 'shutdown',
    summary: 'back up, stop and power off the whole cluster, until "hlb start"',
    playbooks: ['shutdown.yml'],
    next: 'switch the machines on, and run hlb start',
    examples: {
      '--dry-run': 'show the order of the pods, and when the first certificate expires',
      '': 'before work on the power',
    },
  },
  {
    name: 'start',
    summary: 'bring a cluster back after "hlb shutdown", with all that was ready before',
    playbooks: ['start.yml'],
    examples: { '': 'wait for the machines that you switch on', '--allow host/unreachable=w1': 'go on without w1' },
  },
  {
    name: 'backup',
    summary: 'save an encrypted backup on this machine, or verify one',
    playbooks: ['etcd-snapshot.yml'],
    examples: { '': 'all that a rebuild of the control planes needs' },
  },
  {
    name: 'backup verify',
    argument: '[file]',
    summary: 'restore a backup into a scratch etcd, and count its objects',
    playbooks: ['verify-backup.yml'],
    examples: { '': 'the newest backup', 'FILE --identity key.txt': 'this backup, with another key' },
  },
  {
    name: 'restore',
    argument: '[file]',
    summary: 'restore a backup, or recover etcd after the loss of its quorum',
    playbooks: ['etcd-restore.yml', 'recover-quorum.yml', 'restore-cluster.yml'],
    // A backup may have Nodes and settings that the inventory no longer has.
    next: 'hlb plan',
    examples: {
      '': 'the newest backup',
      'etcd.db --allow backup/unverified': 'a plain snapshot',
    },
  },
  {
    name: 'rotate ca',
    summary: 'replace the certificate authority of the cluster',
    playbooks: ['rotate-ca.yml'],
    examples: { '': 'after an admin.conf has leaked' },
  },
  {
    name: 'rotate encryption-key',
    summary: 'replace the key that encrypts Secrets in etcd',
    playbooks: ['rotate-encryption-key.yml'],
    sets: { rotate_after: 0 },
    examples: { '': 'rewrite all Secrets with a new key' },
  },
  {
    name: 'addon uninstall',
    argument: '<addon>',
    summary: 'delete the objects of an add-on whose entry was removed',
    playbooks: ['uninstall-addon.yml'],
    examples: { 'shop --dry-run': 'list the objects', shop: 'delete them' },
  },
  {
    name: 'addon forget',
    argument: '<addon>',
    summary: 'leave an add-on whose entry was removed in the cluster, and stop reporting it',
    playbooks: ['forget-addon.yml'],
    examples: { shop: 'after Flux has taken it over' },
  },
  {
    name: 'reset',
    summary: 'delete the cluster and its data from every host',
    playbooks: ['reset.yml'],
    examples: { '': 'requires the name of the cluster as confirmation' },
  },
];

/** Returns the inputs of the verb's operations that become flags: `reboot_all` is `--all`, `keep_pods_in` is `--keep-pods-in`. */
export function flagsOf({ playbooks, sets = {}, argument }: Verb) {
  const inputs = new Map(playbooks.flatMap((one) => shippedPlaybook(one).inputs).map((one) => [one.name, one]));
  const ofArgument = { '[file]': 'snapshot', '<addon>': 'addon' };
  return [...inputs.values()]
    .filter(
      ({ name }) =>
        !(name in sets) && !Object.entries(ofArgument).some((one) => one[0] === argument && one[1] === name),
    )
    .map((input) => ({ ...input, flag: `--${input.name.replace(/^.*_all$/, 'all').replaceAll('_', '-')}` }));
}
