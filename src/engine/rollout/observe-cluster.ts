import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Cluster, Snapshot } from '../../modules/contract/guard.ts';
import type { Play } from '../../project/playbook/tree.ts';
import type { RunContext } from '../context.ts';
import { openPlay } from '../play/open-play.ts';
import { refused } from '../failures.ts';
import { createGuarding } from './guards.ts';

/** Access to the cluster for the guards of a play. Connections stay open between snapshots. */
export interface ObservedCluster {
  readonly cluster: Cluster;
  readonly observe: () => Promise<Snapshot>;
}

/** Prepares snapshots of a cluster without connecting or running tasks. The play must have a rollout with guards. */
export async function observeCluster(run: RunContext, play: Play): Promise<Result<ObservedCluster, Failure>> {
  const opened = await openPlay(run, play);
  if (!opened.ok) return opened;
  const [first] = opened.value?.context.hosts ?? [];
  if (opened.value === undefined || first === undefined || play.rolling === undefined)
    return err(refused('No host is left to observe', play.at));
  const { context } = opened.value;
  const guarding = await createGuarding(play.rolling, [first], {
    play: context,
    hosts: context.hosts,
    size: context.hosts.length,
  });
  return guarding.ok ? ok(guarding.value) : err(refused(guarding.error, play.at));
}
