import { type AddonFacts, addonObstacles, readAddonFacts } from '../../cluster/addons/compatibility.ts';
import { answerOf, questionsOf as inquiryQuestions } from '../../cluster/addons/inquiry.ts';
import { onCluster } from '../../cluster/model/finding.ts';
import { err } from '../../core/result.ts';
import { type Draft, firstDraft, modelsOf, withEntries } from '../../cluster/adoption/draft.ts';
import type { FoundCluster } from '../../cluster/adoption/found.ts';
import type { Entry } from '../../cluster/kubeadm-config/fields.ts';
import { MachineState } from '../../cluster/model/machine/state.ts';
import { judgeMachines } from '../../cluster/machine/rules/judge.ts';
import { allowancesOf } from '../../cluster/model/allowances.ts';
import { findingTexts } from '../../cluster/model/finding-text.ts';
import { judgeDisruption } from '../../cluster/operations/disruption.ts';
import { type Answer, type Certificates, type ClusterState, unanswered } from '../../cluster/model/snapshot.ts';
import { releases, versionIn } from '../../cluster/model/versions.ts';
import type { JsonObject } from '../../core/value.ts';
import { serversThrough } from '../../cluster/balancer/used-endpoint.ts';
import machineInfo from '../../cluster/machine/steps/machine_info.ts';
import { disruptionReading } from '../../cluster/operations/host/disruption.ts';
import { endpointQueries, waysOfHost } from '../../cluster/operations/host/endpoint.ts';
import { survey } from '../gate/survey.ts';
import { ask, questionsIn, questionsOf } from '../read-only/ask.ts';
import type { Hosts } from './import.ts';
import { etcdSize } from './installation.ts';

/** What the modules and rules of the playbooks say about a cluster that has no project yet. */
export interface Health {
  readonly etcd: ClusterState['etcd'];
  /** The fingerprints of the cluster's CA. */
  readonly ca: readonly string[];
  readonly etcdBytes: number | undefined;
  /** By control plane. */
  readonly certificates: ReadonlyMap<string, Answer<Certificates>>;
  /** The control planes whose API server is not ready, with the reason. */
  readonly down: ReadonlyMap<string, string>;
  /** The control planes that answered requests to the endpoint, by its text. */
  readonly answering: ReadonlyMap<string, readonly string[]>;
  /** The next minor version, or the running one if hlb knows no newer. */
  readonly next: string;
  /** What would stop upgrade.yml on the way there. Packages and images are not tried. */
  readonly obstacles: readonly string[];
  /** The releases of Helm. */
  readonly releases: AddonFacts['releases'];
}

/** The checks would read files of the project for these. */
const needFiles = ['offline_folder', 'registries'];

/** `extra` are the variables of `-e`, and `now` returns seconds since the epoch. */
export async function healthOf(
  found: FoundCluster,
  { imported, extra }: { readonly imported: Draft | undefined; readonly extra: JsonObject },
  { shells, limit }: Hosts,
  now: () => number,
): Promise<Health> {
  const draft = imported ?? firstDraft(found);
  const running = found.stored.kubernetesVersion;
  const next = releases.find(({ minor }) => minor > (versionIn(running)?.minor ?? 0))?.patch ?? running;
  const given = Object.entries({ ...extra, kubernetes_version: next })
    .filter(([name]) => !needFiles.includes(name))
    .map(([name, value]): Entry => [[name], value]);
  const { cluster, nodes } = modelsOf({
    ...draft,
    entries: withEntries(draft.entries, given),
    hosts: draft.hosts.map((host) => ({ ...host, entries: withEntries(host.entries, given) })),
  });
  const hosts = [...shells].flatMap(([name, shell]) => [nodes.get(name) ?? []].flat().map((node) => ({ node, shell })));
  const [contact] = hosts;
  if (contact === undefined) throw new Error('hlb adopt has no control plane to ask');

  const controlPlanes = hosts.filter(({ node }) => node.is_control_plane);
  // No project exists yet, so the survey has no backups to find.
  const controller = { home: '', env: () => undefined };
  const described = controlPlanes.map((host) => ({ ...host, cluster, controller, reachedAt: host.node.node_address }));
  const { api, hosts: surveyed, contact: asker } = await survey(described, described.length, 1);
  const states = Object.entries(surveyed);
  const unchecked: string[] = [];
  const machines = await limit.map(hosts, async ({ node, shell }) => {
    const { name } = node;
    const answer = await ask(shell, questionsOf(machineInfo, { cluster, node, before: 'upgrade' }, name, now()));
    if (answer.ok) return [{ node, state: MachineState.parse(answer.value) }];
    unchecked.push(`${name}: hlb could not check the machine: ${answer.error.message}`);
    return [];
  });

  const asked = await ask(contact.shell, {
    observe: (seen) => endpointQueries(cluster, seen),
    read: (seen) => waysOfHost(cluster, seen),
  });
  const ways = asked.ok ? asked.value : [];
  const upgrade = disruptionReading(cluster, { drains: true, stops: true, upgrades: true });
  const rollout = await ask(contact.shell, questionsIn(upgrade, contact.node.name, now()));
  const visited = [...nodes.values()].map((node) => ({ node, evicts: true, stops_api: true, stops_etcd: true }));
  // The section on failures has the ways to the API.
  const view = {
    cluster,
    hosts: visited,
    api,
    steps: [next],
    hasBegun: false,
    afterwards: 'returns',
    ways: [],
  } as const;
  const ofRollout = rollout.ok ? judgeDisruption({ ...rollout.value, ...view }).obstacles : [];
  const isAllowed = allowancesOf(cluster, [...nodes.values()]);
  const read = await ask(contact.shell, {
    observe: (seen) => inquiryQuestions(seen, readAddonFacts),
    read: (seen) => answerOf(seen, readAddonFacts),
  });
  const addons = read.ok ? read.value : err(read.error.message);
  if (!addons.ok) unchecked.push(`hlb could not check the releases of Helm: ${addons.error}`);
  const ofAddons = addons.ok ? onCluster(addonObstacles(addons.value, running, next)) : [];
  const size = await ask(contact.shell, etcdSize);
  const refusals = judgeMachines(cluster, machines.flat(), 'upgrade', now()).filter(({ refuses }) => refuses);
  return {
    etcd: api.etcd,
    ca: surveyed[asker]?.state?.ca ?? [],
    etcdBytes: size.ok ? size.value : undefined,
    certificates: new Map(states.map(([name, { state, msg = '' }]) => [name, state?.certificates ?? unanswered(msg)])),
    down: new Map(states.flatMap(([name, { state }]) => (state?.api_ready === false ? [[name, state.problem]] : []))),
    answering: new Map(ways.map((way) => [way.endpoint, [...serversThrough(way)]])),
    next,
    releases: addons.ok ? addons.value.releases : [],
    obstacles: [
      ...findingTexts(refusals),
      ...findingTexts([...ofRollout, ...ofAddons].filter((one) => !isAllowed(one))),
      ...(rollout.ok ? [] : [`hlb could not check the workloads: ${rollout.error.message}`]),
      ...unchecked,
    ],
  };
}
