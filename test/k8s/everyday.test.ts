import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, it } from 'vitest';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';
import { labWith } from './new-cluster.ts';
import { hasProject, labName } from './operator.ts';
import { standard, versions } from './story.ts';

// Each file of the folder "everyday" checks one feature on the standard cluster, and leaves the cluster as it found it.
const folder = join(import.meta.dirname, 'everyday');
const keep = process.env['HLB_KEEP_LAB'] !== undefined;
const { lab, newCluster } = labWith([standard]);

describe('on a running cluster', skipFor(noKubernetesReason()), () => {
  let cluster: Cluster;
  beforeAll(async () => {
    cluster = await (keep && hasProject() ? lab(false) : newCluster(standard, versions.newer));
  });
  afterAll(async () => {
    if (!keep) await labGone(labName);
  });

  for (const file of readdirSync(folder))
    it(file.replace('.ts', ''), async () => {
      const { default: check } = await import(join(folder, file));
      await check(cluster);
    });
});
