import { spawnSync } from 'node:child_process';
import { afterAll, describe, expect, it } from 'vitest';
import { startClusterClients } from '../../src/lab/clients/cluster.ts';
import { type ClientReport, reportTable, totalsByKind } from '../../src/lab/clients/report.ts';
import { deployWorkload } from '../../src/lab/clients/workload.ts';
import type { Cluster } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { contactOf, expectCluster, expectNoLoss, namesOf } from './final-state.ts';
import { labWith } from './new-cluster.ts';
import { nodesOf } from './objects.ts';
import { hasProject, io, labName, listHosts, log, logFile, settings } from './operator.ts';
import { loneStories, stories } from './stories/all.ts';
import { essentials } from './stories/essentials.ts';
import { type Stage, type Story, standard, versions } from './story.ts';
import { type Row, saveRows } from './track-record.ts';

// Runs the playbooks on real Kubernetes, in one lab. A story gets the cluster that the one before it has left if that is
// healthy and has the right hosts, and a new one otherwise. tools/test-k8s.ts sets the first three of these variables:
const {
  /** The playbooks, separated by commas. */
  HLB_STORIES: named,
  /** Set to use the lab of an earlier run, and to leave the lab. */
  HLB_KEEP_LAB: keep,
  /** The file that gets a row for each story. */
  HLB_TRACK_RECORD: rowsFile,
  /** Set to fail instead of skipping where no real lab can be made. */
  HLB_REQUIRE_K8S: required,
} = process.env;

const chosen = named === undefined ? essentials : stories.filter((one) => named.split(',').includes(one.playbook));

const alone = loneStories.filter((one) => named?.split(',').includes(one.playbook));

const reason = noKubernetesReason();
if (reason !== undefined && required !== undefined) throw new Error(`Expected real Kubernetes, but ${reason}`);
process.stderr.write(
  reason === undefined ? `hlb's output: ${logFile}\n` : `skipped: the stories on real Kubernetes: ${reason}\n`,
);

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

/** Returns the commit under test, with a "+" if other files than the track record differ from it. */
function commit(): string {
  const git = (...args: readonly string[]) => spawnSync('git', args, { cwd: import.meta.dirname, encoding: 'utf8' });
  const head = git('rev-parse', '--short=8', 'HEAD');
  if (head.status !== 0) return 'unknown';
  const differs = git('diff', '--quiet', 'HEAD', '--', ':/', ':(top,exclude)docs/track-record.*').status !== 0;
  return `${head.stdout.trim()}${differs ? '+' : ''}`;
}

/** Returns a stage that writes what it measures into the row, and the reports of the last clients into `reports`. */
function stageFor(cluster: Cluster, hosts: Hosts, row: Row, reports: ClientReport[]): Stage {
  const timed: Stage['timed'] = async (work) => {
    const start = Date.now();
    await work().finally(() => (row.seconds = Math.round((Date.now() - start) / 1000)));
  };
  const underClients: Stage['underClients'] = async (work, nodes = namesOf(hosts)) => {
    const clients = await startClusterClients(cluster.lab, { hosts: nodes }, io);
    const [worked] = await Promise.allSettled([work()]);
    const [stopped] = await Promise.allSettled([clients.stop()]);
    if (stopped.status === 'fulfilled') {
      for (const line of reportTable(stopped.value)) log(line);
      for (const { kind, host, examples } of stopped.value)
        for (const one of examples) log(`${kind} on ${host}: ${one}`);
      reports.splice(0, Infinity, ...stopped.value);
      process.stdout.write(`${row.playbook}\n${reportTable(stopped.value).join('\n')}\n`);
      row.clients = totalsByKind(stopped.value).map(({ examples: _examples, ...figures }) => figures);
    }
    for (const one of [worked, stopped]) if (one.status === 'rejected') throw one.reason;
    return row.clients;
  };
  return { cluster, timed, underClients, measured: (work, nodes) => underClients(() => timed(work), nodes) };
}

describe.skipIf(reason !== undefined)('on real Kubernetes', () => {
  const tested = commit();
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

  async function run(story: Story, row: Row): Promise<void> {
    const { from = standard, to = standard } = story;
    const cluster = await clusterFor(story);
    const hosts = from === 'new hosts' ? standard : from;
    const noteRuntime = async (of: Hosts): Promise<void> => {
      row.runtime = (await nodesOf(cluster, contactOf(of)))[0]?.runtime.replace('://', ' ');
    };
    row.kubernetes = [settings().kubernetes_version, ...(story.upgrades ? [versions.newer] : [])];
    if (from !== 'new hosts') await noteRuntime(from);

    const reports: ClientReport[] = [];
    await story.run(stageFor(cluster, hosts, row, reports));
    if (to === 'no cluster') return;
    log('checking the final state');
    await listHosts(cluster.lab, to);
    await expectCluster(cluster, to);
    checked = { cluster, hosts: to };
    if (from === 'new hosts') await noteRuntime(to);
    const writes = row.clients.find(({ kind }) => kind === 'write');
    if (!story.discardsWrites) expect(writes, 'the acknowledged writes').toMatchObject({ missed: 0 });
    if (!story.isNoticed) expectNoLoss(reports);
  }

  afterAll(async () => {
    if (keep !== undefined) return;
    for (const name of [...(chosen.length > 0 ? [labName] : []), ...alone.map((one) => one.lab)]) await labGone(name);
  });

  for (const story of [...chosen, ...alone]) {
    const playbook = `${story.playbook}.yml`;
    it(`${playbook} ${story.does}`, async () => {
      const row: Row = { playbook, does: story.does, passed: false, commit: tested, kubernetes: [], clients: [] };
      log(`=== ${playbook} begins`);
      try {
        await ('lab' in story ? story.run(row) : run(story, row));
        row.passed = true;
      } catch (error) {
        log(String(error));
        throw error;
      } finally {
        log(`=== ${playbook} ${row.passed ? 'passed' : 'FAILED'} ${JSON.stringify(row)}`);
        if (rowsFile !== undefined) saveRows(rowsFile, [row]);
      }
    });
  }
});
