import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import type { Finding } from '../../cluster/model/finding.ts';
import { documentIn } from '../../cluster/kubeadm-config/fields.ts';
import type { ClusterModel } from '../../cluster/model/settings/model.ts';
import { tried } from '../../core/result.ts';
import { hashOf } from '../../host/content.ts';
import { stateDirectory } from '../../engine/runs/run-store.ts';
import { localFiles } from '../../system/files.ts';
import type { System } from '../../system/system.ts';

type Cluster = Pick<ClusterModel, 'cluster_name' | 'inventory_dir'>;

/** Remembers on the controller which remedies have run without effect, so that they are not advised again. */
export interface FailedRepairs {
  /**
   * Notes the findings that the next operation is to repair. Their earlier failures no longer count, so an attempt that is
   * interrupted stays advised. `hasChanged` reports whether it has touched a host so far.
   */
  readonly begin: (cluster: Cluster, findings: readonly Finding[], hasChanged: () => boolean) => void;
  /** Records that this operation has failed. One that has stopped before its first change has tried nothing, and stays advised. */
  readonly fail: (when: 'midway' | 'at the end') => void;
  /** Marks the findings whose remedy has failed, and forgets the failures whose fault is gone. */
  readonly mark: (cluster: Cluster, findings: readonly Finding[]) => readonly Finding[];
}

/** The reason is left out, because it may quote a log or count seconds. */
const keyOf = ({ host, code, playbook, repair }: Finding): string => JSON.stringify([host, code, playbook, repair]);

/** A fault that returns after this time without a survey in between may have another cause. */
const keptMs = 86_400_000;

/** The time of each failure, by its key. */
const Failures = z.record(z.string(), z.number());

export function createFailedRepairs(system: Pick<System, 'env' | 'home' | 'clock'>): FailedRepairs {
  const directory = stateDirectory(system);
  if (directory === undefined)
    return { begin: () => undefined, fail: () => undefined, mark: (_, findings) => findings };
  const pathOf = ({ cluster_name: name, inventory_dir: folder }: Cluster): string =>
    join(directory, 'failed-repairs', `${hashOf('sha256', `${folder}\n${name}`).slice(0, 16)}.json`);
  const read = (cluster: Cluster) =>
    Object.entries(documentIn(localFiles.readFile(pathOf(cluster)) ?? '', Failures) ?? {});
  // The record only improves advice, so a disk that refuses it must not fail the command.
  const write = (cluster: Cluster, entries: readonly (readonly [string, number])[]): void =>
    tried(() => {
      if (entries.length === 0) return rmSync(pathOf(cluster));
      mkdirSync(dirname(pathOf(cluster)), { recursive: true, mode: 0o700 });
      writeFileSync(pathOf(cluster), JSON.stringify(Object.fromEntries(entries)));
    });
  let running:
    | {
        readonly cluster: Cluster;
        readonly keys: readonly string[];
        readonly earlier: ReturnType<typeof read>;
        readonly hasChanged: () => boolean;
      }
    | undefined;
  return {
    begin: (cluster, findings, hasChanged) => {
      const keys = findings.filter(({ kind }) => kind === 'broken').map(keyOf);
      const known = read(cluster);
      const earlier = known.filter(([key]) => keys.includes(key));
      const others = known.filter((one) => !earlier.includes(one));
      if (earlier.length > 0) write(cluster, others);
      running = { cluster, keys, earlier, hasChanged };
    },
    fail: (when) => {
      const { cluster, keys = [], earlier = [], hasChanged } = running ?? {};
      running = undefined;
      const hasTried = when === 'at the end' || hasChanged?.() === true;
      const added = hasTried ? keys.map((key) => [key, system.clock.now()] as const) : earlier;
      if (cluster !== undefined && added.length > 0) write(cluster, [...read(cluster), ...added]);
    },
    mark: (cluster, findings) => {
      const [known, present] = [read(cluster), new Set(findings.map(keyOf))];
      const kept = new Map(known.filter(([key, at]) => present.has(key) && system.clock.now() - at < keptMs));
      if (kept.size < known.length) write(cluster, [...kept]);
      return findings.map((one) => (kept.has(keyOf(one)) ? { ...one, has_failed: true } : one));
    },
  };
}
