import type { AddonRow } from '../../addons/row.ts';
import type { LastBackup } from '../../backup/schedule.ts';
import type { KeptFolder } from '../../etcd/kept-data.ts';
import type { Overview } from '../../rules/overview.ts';
import type { DueWork } from '../../rules/work.ts';
import type { ClusterStatus } from './cluster-status.ts';

/** The last good backup of each control plane that was asked for one; undefined if it has none. */
type Backups = ReadonlyMap<string, LastBackup | undefined>;

export interface Diagnosis {
  /** Absent without a survey. */
  readonly overview?: Overview;
  readonly backups: Backups;
  /** The previous data of etcd, on the control planes that have any. */
  readonly kept?: ReadonlyMap<string, readonly KeptFolder[]>;
  readonly addons?: readonly AddonRow[];
  readonly broken: readonly DueWork[];
  /** The hosts on which a task has failed. */
  readonly failed: ClusterStatus['unreachable'];
  /** The workers that are allowed to be unreachable. */
  readonly lost: readonly string[];
}

export type DiagnosedStatus = ClusterStatus & Diagnosis;

function verdictOf(
  { broken, failed, lost }: Diagnosis,
  { verdict, unreachable, margin }: ClusterStatus,
): ClusterStatus['verdict'] {
  const silent = unreachable.map(({ host }) => host);
  // A finding that says only that hosts do not answer leaves the state unknown.
  if (verdict === 'violated' || broken.some(({ hosts }) => hosts.some(({ host }) => !silent.includes(host))))
    return 'violated';
  if (broken.length > 0 || failed.length > 0) return 'unknown';
  const uncertain = [...silent, ...margin.failing.map(({ node }) => node)];
  return uncertain.length > 0 && uncertain.every((host) => lost.includes(host)) ? 'ok' : verdict;
}

export function withDiagnosis(diagnosis: Diagnosis, status: ClusterStatus): DiagnosedStatus {
  const silent = new Set(status.unreachable.map(({ host }) => host));
  return {
    ...status,
    ...diagnosis,
    verdict: verdictOf(diagnosis, status),
    unreachable: [...status.unreachable, ...diagnosis.failed.filter(({ host }) => !silent.has(host))],
  };
}
