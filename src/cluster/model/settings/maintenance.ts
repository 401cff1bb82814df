import { z } from 'zod';
import { expectedWait, pausePoints, waitOf } from '../../../core/pause.ts';
import { bool, factor, filledText, integer, text, textLike } from './types.ts';
import { nextRun, setting } from './setting.ts';

const condition = z.strictObject({
  resource: textLike(/^[a-zA-Z][\w.-]*$/, 'a resource, such as volumes.longhorn.io'),
  namespace: text.default(''),
  selector: text.default(''),
  jsonpath: textLike(/^\.[^{}]+$/, 'a JSONPath without braces, such as .status.phase'),
  values: z.array(filledText).min(1),
});

const batchSize = textLike(/^([1-9]\d*|([1-9]\d?|100)%)$/, 'a number of workers, or a percentage such as 10%');

const workerGroups = z
  .array(z.strictObject({ group: filledText, batch: batchSize.optional() }, 'a mapping such as {group: db, batch: 1}'))
  .refine((all) => new Set(all.map(({ group }) => group)).size === all.length, 'each group only once');

export const maintenance = {
  ofCluster: {
    worker_batch: setting(batchSize.default('10%'), {
      description:
        'How many workers maintenance takes at once after the first one: a number, or a percentage of all workers. A batch stays inside one zone.',
      change: nextRun,
    }),
    worker_groups: setting(workerGroups.default([]), {
      description:
        'The order in which maintenance takes the workers, as in [{group: canary}, {group: workers}, {group: db, batch: 1}]. A worker counts in its first listed "group" of the inventory. "workers" stands for all others, which otherwise come last. "batch" replaces "worker_batch" for the group; a percentage is that of the group.',
      change: nextRun,
    }),
    rollout_pause: setting(text.refine((given) => waitOf(given) !== undefined, `${expectedWait},`).default('0'), {
      description:
        'How long an upgrade, a reboot or other maintenance pauses between batches of nodes: a time such as 10m, or "confirm" to ask in the terminal. The rollout stops if the cluster degrades meanwhile. The option --pause overrides it.',
      change: nextRun,
    }),
    rollout_pause_after: setting(z.enum(pausePoints).default('each'), {
      description:
        'Whether "rollout_pause" follows each batch, or only the first control plane and the first worker. The option --pause-after overrides it.',
      change: nextRun,
    }),
    drain_surge: setting(bool.default(false), {
      description:
        'Whether a Deployment with one replica gets its new pod ready before a drain evicts the old one. Its annotation "hlb/surge" overrides this.',
      change: nextRun,
    }),
    maintenance_conditions: setting(z.array(condition).default([]), {
      description:
        'What must hold before and after each drain. For every object of a "resource", optionally by "namespace" and "selector", the field "jsonpath" must have one of the "values".',
      change: nextRun,
    }),
    return_seconds: setting(integer(0).default(300), {
      description: 'Seconds until a node must be back in service.',
      change: nextRun,
    }),
    timeout_factor: setting(factor.default(1), {
      description:
        'For slow machines: multiplies the time limits of waits, commands, guards, SSH, and "kubeadm init" and "join", and the number of retries. A fraction is rounded up.',
      change: 'The next run uses it, and configure.yml adapts the startup probes of the control plane.',
    }),
    renew_within: setting(integer(0).default(90), {
      description: 'Days: certificates that expire within them are renewed.',
      change: 'renew-certificates.yml renews the certificates that are then due.',
    }),
  },
  ofHost: {
    drain_timeout: setting(integer(1).default(600), {
      description: 'Seconds that the pods have to leave a node that maintenance drains, and again to become ready.',
      change: nextRun,
    }),
    before_node: setting(text.default(''), {
      description: 'The absolute path of a file with your own tasks, which run before the maintenance of each node.',
      change: nextRun,
    }),
    after_node: setting(text.default(''), {
      description: 'The absolute path of a file with your own tasks, which run after the maintenance of each node.',
      change: nextRun,
    }),
  },
};
