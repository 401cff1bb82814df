import { join } from 'node:path';
import { z } from 'zod';
import { updatesReading } from '../../src/cluster/machine/host/updates.ts';
import { type Finding, onCluster } from '../../src/cluster/model/finding.ts';
import { refusalText } from '../../src/cluster/model/finding-text.ts';
import type { Reading } from '../../src/cluster/model/reading.ts';
import { ClusterModel, NodeModel } from '../../src/cluster/model/settings/model.ts';
import { ClusterState } from '../../src/cluster/model/snapshot.ts';
import { defineStep } from '../../src/cluster/model/step.ts';
import { judgeDisruption, questionsFor } from '../../src/cluster/operations/disruption.ts';
import { disruptionReading } from '../../src/cluster/operations/host/disruption.ts';
import type { Module } from '../../src/modules/contract/define.ts';
import { plan, refuse } from '../../src/modules/contract/plan.ts';

// The readings that belong to no step, in the form of modules, so that they can have cases. Each refuses if it finds an obstacle.

function planFor(findings: readonly Finding[]) {
  const refusal = refusalText(findings);
  return refusal === undefined ? plan([], { why: 'there is no obstacle' }) : refuse(refusal);
}

const listing = updatesReading({ proxy_environment: {} }, { allow: [] }, false);

const updates = defineStep({
  name: 'updates',
  summary: 'Lists the updates in the present index',
  params: z.strictObject({}),
  observe: (_, ...known) => listing.observe(...known),
  plan: (_, ...known) => planFor(onCluster(listing.read(...known).findings)),
  result: (_, seen, _plan, _done, ...rest) => ({ names: [...listing.read(seen, ...rest).names] }),
});

const Upgrade = z.strictObject({
  cluster: ClusterModel,
  node: NodeModel,
  steps: z.array(z.string()),
  api: ClusterState,
});

function obstaclesTo({ node, ...upgrade }: z.output<typeof Upgrade>): Reading<readonly Finding[]> {
  const hosts = [{ node, evicts: false, stops_api: true, stops_etcd: false }];
  const view = { ...upgrade, hosts, hasBegun: false, afterwards: 'returns' } as const;
  const { observe, read } = disruptionReading(upgrade.cluster, questionsFor(view));
  return { observe, read: (...known) => judgeDisruption({ ...view, ...read(...known) }).obstacles };
}

const disruption = defineStep({
  name: 'disruption',
  summary: 'Judges the upgrade of one API server',
  params: Upgrade,
  observe: (p, ...known) => obstaclesTo(p).observe(...known),
  plan: (p, ...known) => planFor(obstaclesTo(p).read(...known)),
});

export const readings: readonly Module[] = [disruption, updates];

/** Returns the folder with the cases of a module or of a reading. */
export const casesOf = (module: Module): string =>
  join(import.meta.dirname, '../golden', readings.includes(module) ? 'readings' : 'modules', module.name);
