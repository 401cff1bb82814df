import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Cluster } from '../rig/cluster.ts';
import { bin } from '../rig/hlb.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { createRandom, sample } from '../rig/mutation/text.ts';
import { skipFor } from '../rig/selection.ts';
import { labWith } from './new-cluster.ts';
import { exits, labName, listHosts, logFile, makeProject } from './operator.ts';
import { experiment, proveHarmless } from './search/experiments.ts';
import { type Fault, hosts, withSpare } from './search/fault.ts';
import { fileFaults, hasListings, saveListings } from './search/files.ts';
import { recover } from './search/health.ts';
import { copyKubeconfig } from './search/kubectl.ts';
import { objectFaults } from './search/objects.ts';
import { createPlanner } from './search/plan.ts';
import { createResults, tableFile } from './search/results.ts';
import { type Search, tryFaults } from './search/trials.ts';
import { versions } from './story.ts';

// Searches for faults that nobody has listed: removes and damages everything that kubeadm and hlb have written into a real
// cluster. Either `hlb plan` reports the fault, or an experiment shows that it is harmless. CONTRIBUTING.md has the options.

const flag = z
  .string()
  .optional()
  .transform((value) => value !== undefined);
const options = z
  .object({
    HLB_KEEP_LAB: flag,
    HLB_SEARCH_SEED: z.coerce.number().int().default(1),
    HLB_SEARCH_SAMPLE: z.coerce.number().int().positive().optional(),
    HLB_SEARCH_ONLY: z.string().optional(),
    HLB_SEARCH_ALONE: flag,
    HLB_SEARCH_EXPERIMENTS: z.coerce.number().int().default(16),
    HLB_SEARCH_RESUME: flag,
    HLB_SEARCH_BASELINE: z.string().optional(),
  })
  .parse(process.env);
const isWhole = options.HLB_SEARCH_SAMPLE === undefined && options.HLB_SEARCH_ONLY === undefined;

process.stderr.write(`hlb's output: ${logFile}\nThe results so far: ${tableFile}\n`);

async function clusterForSearch(): Promise<Cluster> {
  const { lab } = labWith([withSpare]);
  if (options.HLB_KEEP_LAB && hasListings()) return lab(false);
  const cluster = await lab(true);
  makeProject(cluster.lab, versions.newer);
  await listHosts(cluster.lab, hosts);
  await saveListings(cluster);
  await exits(0, 'apply');
  await copyKubeconfig(cluster);
  return cluster;
}

describe('The search for faults', skipFor(noKubernetesReason()), () => {
  let search: Search;
  let listed: readonly Fault[] = [];
  let faults: readonly Fault[] = [];
  const namesOf = (some: readonly Fault[]): readonly string[] => some.map(({ name }) => name);
  const withVerdict = (...verdicts: readonly (string | undefined)[]): readonly Fault[] =>
    faults.filter((fault) => verdicts.includes(search.results.of(fault).hlb?.verdict));

  beforeAll(async () => {
    const { HLB_SEARCH_SEED: seed, HLB_SEARCH_BASELINE: baseline } = options;
    const cluster = await clusterForSearch();
    const hlb = createPlanner('hlb', bin);
    const others = baseline === undefined ? [] : [createPlanner('baseline', baseline)];
    await recover(cluster, hlb);
    // Another version may have pending work on a cluster that it has not made.
    for (const other of others) other.ignore((await other.plan()).findings);
    listed = (await Promise.all([fileFaults(cluster, seed), objectFaults(cluster)])).flat();
    const matching = listed.filter(({ name }) => new RegExp(options.HLB_SEARCH_ONLY ?? '').test(name));
    faults = sample(matching, options.HLB_SEARCH_SAMPLE ?? matching.length, createRandom(seed));
    const planners = [hlb, ...others];
    search = { cluster, hlb, planners, results: createResults(faults, planners, options.HLB_SEARCH_RESUME) };
  });

  afterAll(async () => {
    if (faults.length > 0) process.stdout.write(search.results.text());
    if (!options.HLB_KEEP_LAB) await labGone(labName);
  });

  it('lists what kubeadm and hlb have written, and no program of a package', () => {
    expect(namesOf(listed)).toEqual(
      expect.arrayContaining([
        'removed cp1:/etc/kubernetes/pki/sa.key',
        'removed w1:/var/lib/kubelet/pki/kubelet-client-current.pem',
        'removed w1:/etc/containerd/config.toml',
        'removed ConfigMap kube-public/cluster-info',
        'removed ClusterRole hlb:pod-network',
        'removed ServiceAccount kube-system/kube-proxy',
        'removed Node w1',
      ]),
    );
    expect(namesOf(listed)).not.toContain('removed w1:/usr/bin/kubelet');
    expect(faults, 'the selected faults').not.toEqual([]);
  });

  it('gets a plan under every fault', async () => {
    for (const { name } of search.planners) await tryFaults(search, faults, name, options.HLB_SEARCH_ALONE);
    expect(namesOf(withVerdict('failed', undefined))).toEqual([]);
  });

  it('shows that every fault is harmless that the plan does not report', async () => {
    const proofOf = (fault: Fault): string | undefined => search.results.of(fault).proof?.verdict;
    const unproven = (): readonly Fault[] =>
      withVerdict('missed', 'hinted').filter((one) => proofOf(one) !== 'harmless');
    const open = unproven().filter((fault) => proofOf(fault) !== 'harmful');
    await proveHarmless(search, open, options.HLB_SEARCH_EXPERIMENTS);
    expect(namesOf(unproven())).toEqual([]);
  });

  it(
    'has an experiment that fails without DNS',
    skipFor(isWhole ? undefined : 'only a whole search runs it'),
    async () => {
      const withoutDns = listed.filter(({ name }) => name === 'removed Service kube-system/kube-dns');
      expect((await experiment(search, withoutDns)).failure).toMatch(/^the smoke test fails: .*did not resolve/s);
    },
  );
});
