import { afterAll, describe, expect, it } from 'vitest';
import { measure } from '../clients/cluster.ts';
import type { Measurement } from '../clients/verdict.ts';
import { deployWorkload } from '../clients/workload.ts';
import type { Cluster } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, selection, skipFor } from '../rig/selection.ts';
import type { Evidence } from '../runner/record.ts';
import { withApplications } from './applications.ts';
import { brokenPromises, type Sample, sampleBalancers } from './balancers.ts';
import { recordingCuts } from './cuts.ts';
import { contactOf, expectCluster, namesOf } from './final-state.ts';
import { expectNoLoss, expectOutage, figuresOf, linesOf, withClients } from './losses.ts';
import { expectModulesOf } from './modules.ts';
import { labWith } from './new-cluster.ts';
import { nodesOf } from './objects.ts';
import { hasProject, io, labName, listHosts, log, logFile, settings } from './operator.ts';
import { loneStories, stories } from './stories/all.ts';
import { type Stage, type Story, standard, versions } from './story.ts';
import { expectTraceOf } from './traces.ts';
import { checkingVisits } from './visits.ts';

// Runs the playbooks on real Kubernetes, in one lab. A story gets the cluster that the one before it has left if that is
// healthy and has the right hosts, and a new one otherwise. With --keep, the lab of an earlier run is used, and stays.
const keep = process.env['HLB_KEEP_LAB'];

const offered = selection.tier === 'all' ? [...stories, ...loneStories] : stories.filter(({ isLong }) => !isLong);
const wanted = selected(offered, ({ playbook }) => playbook);
const chosen = stories.filter((one) => wanted.includes(one));
const alone = loneStories.filter((one) => wanted.includes(one));

process.stderr.write(`hlb's output: ${logFile}\n`);

const needed = [
  standard,
  ...chosen.flatMap(({ from, via, to }) => [from, via, to]).filter((one) => typeof one === 'object'),
];
const { lab, newHosts, newCluster } = labWith(needed);

/** Returns the cluster that a failed story or an earlier run has left, if it is healthy and has these hosts. */
async function leftCluster(hosts: Hosts): Promise<Cluster | undefined> {
  try {
    const cluster = await lab(false);
    expect((await nodesOf(cluster, contactOf(hosts))).map(({ name }) => name)).toEqual(namesOf(hosts));
    await listHosts(cluster.lab, hosts);
    await deployWorkload(cluster.lab, io);
    await expectCluster(cluster, hosts, 60_000);
    return cluster;
  } catch (error) {
    log(`the cluster cannot be used again: ${String(error)}`);
    return undefined;
  }
}

/** What the clients and the balancers have shown during a story. */
interface Observed {
  readonly measurements: Measurement[];
  readonly samples: Sample[];
}

function stageFor(cluster: Cluster, hosts: Hosts, evidence: Evidence, { measurements, samples }: Observed): Stage {
  const timed: Stage['timed'] = async (work) => {
    const start = Date.now();
    await work().finally(() => (evidence.seconds = Math.round((Date.now() - start) / 1000)));
  };
  const underClients: Stage['underClients'] = async (work, nodes = namesOf(hosts)) => {
    const sampled = async () => samples.push(...(await sampleBalancers(labName, nodes, work)));
    const measurement = await measure(cluster.lab, { hosts: withClients(nodes) }, io, sampled);
    for (const line of linesOf(measurement)) log(line);
    measurements.push(measurement);
    evidence.clients = figuresOf(measurement.reports);
  };
  return { cluster, timed, underClients, measured: (work, nodes) => underClients(() => timed(work), nodes) };
}

function judge({ outage, tolerates, stops = [] }: Story, { measurements, samples }: Observed): void {
  expect(measurements.length === 0, 'whether the story ran without clients').toBe(outage === 'without clients');
  if (outage === undefined) expect.soft(brokenPromises(samples, stops)).toEqual([]);
  for (const one of measurements) {
    if (typeof outage === 'object') expectOutage(one, outage.keeps);
    else expectNoLoss(one, tolerates);
  }
}

/** Whether the story leaves the check of the cluster to the next one, which continues with that cluster. */
function isCheckedByNext(story: Story): boolean {
  const next = chosen[chosen.indexOf(story) + 1];
  return story.isCheckedLater === true && next !== undefined && next.from === undefined;
}

describe('on real Kubernetes', skipFor(noKubernetesReason()), () => {
  /** The cluster that the last story has checked at its end. */
  let checked: { readonly cluster: Cluster; readonly hosts: Hosts } | undefined;

  async function clusterFor(story: Story): Promise<Cluster> {
    const { from = standard } = story;
    const at = chosen.indexOf(story);
    const version = chosen.slice(at).some(({ upgrades }) => upgrades) ? versions.older : versions.newer;
    const last = checked;
    checked = undefined;
    if (from === 'new hosts') return newHosts(standard, version);
    const mayReuse = (at > 0 || keep !== undefined) && hasProject();
    if (!mayReuse || (story.upgrades && settings().kubernetes_version !== version)) return newCluster(from, version);
    if (last?.hosts === from) return last.cluster;
    return (await leftCluster(from)) ?? newCluster(from, version);
  }

  async function run(story: Story, evidence: Evidence): Promise<void> {
    const { from = standard, to = standard } = story;
    const cluster = await clusterFor(story);
    const hosts = from === 'new hosts' ? standard : from;
    const noteRuntime = async (of: Hosts): Promise<void> => {
      evidence.runtime = (await nodesOf(cluster, contactOf(of)))[0]?.runtime.replace('://', ' ');
    };
    evidence.kubernetes = [settings().kubernetes_version, ...(story.upgrades ? [versions.newer] : [])];
    if (from !== 'new hosts') await noteRuntime(from);

    const observed: Observed = { measurements: [], samples: [] };
    const stage = checkingVisits(story, recordingCuts(story, stageFor(cluster, hosts, evidence, observed)));
    const work = () => expectModulesOf(story.playbook, () => expectTraceOf(story.playbook, () => story.run(stage)));
    const hasTime = selection.tier === 'all';
    await (story.drains !== undefined && hasTime ? withApplications(cluster, story.drains, work) : work());
    if (to === 'no cluster') return;
    if (!isCheckedByNext(story)) {
      log('checking the final state');
      await listHosts(cluster.lab, to);
      await expectCluster(cluster, to);
    }
    checked = { cluster, hosts: to };
    if (from === 'new hosts') await noteRuntime(to);
    judge(story, observed);
  }

  afterAll(async () => {
    if (keep !== undefined) return;
    for (const name of [...(chosen.length > 0 ? [labName] : []), ...alone.map((one) => one.lab)]) await labGone(name);
  });

  for (const story of [...chosen, ...alone]) {
    const playbook = `${story.playbook}.yml`;
    it(`${playbook} ${story.does}`, { meta: { part: story.playbook } }, async ({ task, onTestFinished }) => {
      const evidence: Evidence = { does: story.does };
      task.meta.evidence = evidence;
      log(`=== ${playbook} begins`);
      onTestFinished(() => {
        for (const { message, diff = '' } of task.result?.errors ?? []) log(`${message}\n${diff}`);
        log(`=== ${playbook} ends: ${task.result?.state}`);
      });
      // The shared cluster would compete with this one for the processors.
      if ('lab' in story && keep === undefined && chosen.length > 0) await labGone(labName);
      await ('lab' in story ? story.run(evidence) : run(story, evidence));
    });
  }
});
