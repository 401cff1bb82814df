import { integer, text, textLike } from '../setting-types.ts';
import { applied, nextRun, setting } from './setting.ts';

export const maintenance = {
  ofCluster: {
    worker_batch: setting(
      textLike(/^([1-9]\d*|([1-9]\d?|100)%)$/, 'a number of workers, or a percentage such as 10%').default('10%'),
      {
        topic: 'Maintenance',
        description:
          'How many workers maintenance takes at once after the first one: a number, or a percentage of all workers. A batch stays inside one zone.',
        change: nextRun,
      },
    ),
    return_seconds: setting(integer(0).default(300), {
      topic: 'Maintenance',
      description: 'Seconds until a node must be back in service.',
      change: nextRun,
    }),
    timeout_factor: setting(integer(1).default(1), {
      topic: 'Maintenance',
      description:
        'For slow machines: multiplies the time limits of waits, commands, guards, SSH, and "kubeadm init" and "join", and the number of retries.',
      change: nextRun,
    }),
    renew_within: setting(integer(0).default(90), {
      topic: 'Maintenance',
      description: 'Days: certificates that expire within them are renewed.',
      change: applied('renew-certificates.yml renews the certificates that are then due.'),
    }),
  },
  ofHost: {
    drain_timeout: setting(integer(1).default(600), {
      topic: 'Maintenance',
      description: 'Seconds that the pods have to leave a node that maintenance drains.',
      change: nextRun,
    }),
    before_node: setting(text.default(''), {
      topic: 'Maintenance',
      description: 'The absolute path of a file with your own tasks, which run before the maintenance of each node.',
      change: nextRun,
    }),
    after_node: setting(text.default(''), {
      topic: 'Maintenance',
      description: 'The absolute path of a file with your own tasks, which run after the maintenance of each node.',
      change: nextRun,
    }),
  },
};
