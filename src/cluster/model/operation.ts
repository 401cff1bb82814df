/** What a playbook declares with `- operation:`. The check of its inputs, its gate, its guards and its confirmation follow from it. */
export interface Operation {
  /** The file name of the playbook, as the remedy of a finding has it. */
  readonly name: string;
  readonly danger: (typeof dangers)[number];
  /** What the operator confirms, in whole sentences. */
  readonly warning: string;
  readonly hosts: (typeof hostChoices)[number];
  /** The group from which the hosts of `--limit` are removed. All other hosts take part too. */
  readonly removes: (typeof nodeGroups)[number] | undefined;
  /** The planner that chooses the hosts and their work, and finds the obstacles. */
  readonly planner?: PlannerName | undefined;
  readonly stops: (typeof stoppedParts)[number] | undefined;
  /** The hosts that the survey reads. With `before`, which reads all, and `control_plane`, the steps must verify their result themselves. */
  readonly surveys: (typeof surveyScopes)[number];
  /** The hosts that join if they have not yet. With `all`, it may also create the cluster. */
  readonly joins: (typeof joiningHosts)[number] | undefined;
  readonly needsStackedEtcd: boolean;
  readonly needsOneCa: boolean;
  readonly savesBackup?: boolean;
  readonly duringUpgrade?: boolean;
  /** The codes of faults that it repairs, besides those whose remedy names it. */
  readonly repairs: readonly string[];
  /** The faults that do not block it: `all`, codes, or their first parts such as `etcd`. `!` marks an exception. */
  readonly despite: readonly string[];
}

export const dangers = ['read-only', 'safe', 'disruptive', 'irreversible'] as const;
export const hostChoices = ['any', 'named', 'all'] as const;
export const nodeGroups = ['control_plane', 'workers'] as const;
export const joiningHosts = [...nodeGroups, 'all'] as const;
export const surveyScopes = ['all', 'before', 'control_plane'] as const;
export const stoppedParts = ['control-plane', 'node'] as const;
export const plannerNames = [
  'configure',
  'drain',
  'patch',
  'reboot',
  'removal',
  'renew',
  'restart',
  'reversible-upgrade',
  'rotate-ca',
  'rotate-encryption-key',
  'shutdown',
  'upgrade',
] as const;
export type PlannerName = (typeof plannerNames)[number];
