import { addonObstacles } from '../../addons/compatibility.ts';
import { obstacle, onCluster, type Work } from '../../model/finding.ts';
import { allows } from '../../model/finding-codes.ts';
import { nothingSelected } from '../../model/machine/offline-selection.ts';
import type { NodeModel } from '../../model/settings/model.ts';
import { answered, type NodeState } from '../../model/snapshot.ts';
import { isOlder, sameVersion } from '../../model/versions.ts';
import { untestedPlugins } from '../../network/versions.ts';
import { imageConfiguration } from '../../offline/kubeadm.ts';
import { etcdPatches, type Member } from '../../releases/etcd-patch.ts';
import { kubeadmObstacles } from '../../upgrade/obstacles.ts';
import { type Direction, directionObstacle } from '../../upgrade/reversible.ts';
import { imagesOfSteps, minorsBetween, upgradeRoute } from '../../upgrade/route.ts';
import { notJoined, pendingUpgrade } from '../pending.ts';
import { emptyPlan, type Plan } from '../plan.ts';
import type { Planner, Situation } from '../planner.ts';
import {
  findingsIn,
  isVisited,
  machineFindings,
  type NodeWork,
  noAnswer,
  noAnswerFrom,
  planRollout,
  wholeNode,
} from '../rollout.ts';

/** Drains and upgrades every node that lacks the version of the inventory. */
export const upgrade: Planner = (situation) => {
  const { cluster, survey, flags } = situation;
  return planUpgrade(situation, flags.has('finish') ? 'finish' : 'upgrade', (node, { versions }) => {
    const pending = pendingUpgrade(cluster.kubernetes_version, node.node_name, versions, survey.api);
    return pending.ok ? wholeNode(pending.value.due) : { findings: [pending.error] };
  });
};

/** Restarts the components of Kubernetes with other programs. etcd and kubelet stay, and no node is drained. */
export const reversibleUpgrade: Planner = (situation) => {
  const { cluster, named, survey, flags } = situation;
  const wanted = cluster.kubernetes_version;
  // No other API server may stop while one is unavailable, so an undo begins with that one.
  const isReady = ({ name }: NodeModel): number => Number(survey.ready.includes(name));
  const nodes = named.filter((node) => node.is_control_plane).toSorted((one, other) => isReady(one) - isReady(other));
  return planUpgrade({ ...situation, nodes }, flags.has('undo') ? 'undo' : 'reversible', (node, { versions }) => {
    const pending = pendingUpgrade(wanted, node.node_name, versions, survey.api);
    if (!pending.ok) return { findings: [pending.error] };
    const pods = Object.values(pending.value.versions.pods ?? {});
    const differs = pods.length === 0 || pods.some((version) => version !== wanted);
    return { due: differs || pending.value.versions.kubeadm !== wanted, stops_api: differs };
  });
};

/** The versions through which an upgrade goes, and what they need. */
type Route = ReturnType<typeof routeOf>;

function planUpgrade(
  situation: Situation,
  direction: Direction,
  pendingOn: (node: NodeModel, state: NodeState) => NodeWork,
): Plan {
  const { cluster, nodes, contact, survey, read } = situation;
  const view = { direction, cluster, nodes, api: survey.api };
  // The repository decides the versions in between, and they decide the packages and the images.
  const minors = minorsBetween(view);
  const asksRepository = minors.length > 0 && cluster.kubernetes_packages && cluster.offline_folder === '';
  const offered = asksRepository ? read.offeredVersions(contact, minors) : answered([]);
  if (!offered.answered) return { ...emptyPlan, findings: noAnswerFrom(contact, offered) };
  const route = routeOf(situation, direction, offered.value);
  // The machines come first, because the time of other questions would count as an offset of their clocks.
  const machines = machineFindings(situation, 'upgrade');
  const stored = read.storedSettings(contact, 'upgrade');

  const plan = planRollout(situation, {
    nodes,
    steps: replacesNodes(direction) ? route.steps : [],
    findings: [
      ...onCluster([...route.obstacles, ...backupObstacles(situation), ...addonFindings(situation, direction)]),
      ...(stored.answered ? stored.value.obstacles : noAnswerFrom(contact, stored)),
      ...machines,
    ],
    workOn: (node, state) => {
      if (!state.joined) return { findings: [notJoined] };
      const pending = pendingOn(node, state);
      if (!isVisited(situation, node, pending)) return pending;
      const { findings = [], ...preparation } = preparationOf(node, state, situation, route);
      return { ...pending, ...preparation, findings: [...(pending.findings ?? []), ...findings] };
    },
  });
  const work = {
    steps: route.steps,
    image_config: imageConfiguration({ ...cluster, kubernetes_version: route.first }),
    etcd_image: route.etcd.image,
    stores_settings: stored.answered && stored.value.offered !== undefined,
  };
  return { ...plan, work: { ...plan.work, upgrade: work }, report: [...plan.report, ...route.etcd.report] };
}

const replacesNodes = (direction: Direction): boolean => direction === 'upgrade' || direction === 'finish';

function routeOf(situation: Situation, direction: Direction, offered: readonly (readonly string[])[]) {
  const { cluster, nodes, survey } = situation;
  const { api } = survey;
  const wanted = cluster.kubernetes_version;
  const { steps, obstacles } = upgradeRoute({ direction, cluster, nodes, api }, offered);
  const etcd = etcdPatches(cluster, replacesNodes(direction) ? etcdMembers(situation) : [], steps);
  const wrongWay = directionObstacle({
    direction,
    wanted,
    open: survey.reversible,
    kubelets: api.nodes.answered ? Object.values(api.nodes.value).map(({ version }) => version) : [],
    stored: api.version.answered ? api.version.value : wanted,
  });
  const images = imagesOfSteps(cluster, steps);
  return {
    direction,
    steps,
    first: steps[0] ?? wanted,
    etcd,
    images: { ...images, control_plane: [...images.control_plane, ...etcd.images] },
    obstacles: wrongWay === undefined ? [...obstacles, ...etcd.obstacles] : [wrongWay],
  };
}

/** Returns the members of etcd; none if the run has nothing left to do, or if the operator goes without a patch release. */
function etcdMembers({ cluster, controlPlanes, survey: { api, hosts } }: Situation): readonly Member[] {
  const kubelets = api.nodes.answered ? api.nodes.value : {};
  const stored = api.version.answered ? api.version.value : '';
  const running = [stored, ...controlPlanes.map(({ node_name }) => kubelets[node_name]?.version ?? '')];
  const isDone = running.every((version) => sameVersion(version, cluster.kubernetes_version));
  if (isDone || controlPlanes.every((node) => allows(node, 'unsupported/etcd'))) return [];
  return cluster.control_planes.flatMap(({ name }) => {
    const versions = hosts[name]?.state?.versions;
    const version = versions?.answered ? versions.value.etcd : undefined;
    return version === undefined ? [] : { name, version, isInRun: controlPlanes.some((one) => one.name === name) };
  });
}

/** Asks only before the first control plane has the new version. Later, a refusal would leave the cluster between two. */
function addonFindings(
  { cluster, contact, survey: { api, hosts }, read }: Situation,
  direction: Direction,
): readonly Work[] {
  const [from, to] = [api.version.answered ? api.version.value : '', cluster.kubernetes_version];
  const hasBegun = Object.values(hosts).some(({ out_of_service: isOut }) => isOut);
  if (direction === 'undo' || direction === 'finish' || !isOlder(from, to) || hasBegun) return [];
  const facts = read.addons(contact);
  if (!facts.answered) return [noAnswer(facts.reason)];
  if (!facts.value.ok) return [noAnswer(facts.value.error)];
  return [...addonObstacles(facts.value.value, from, to), ...untestedPlugins(facts.value.value.releases, to)];
}

/** An upgrade saves a backup, unless the cluster already stores the new version. */
function backupObstacles({ cluster, survey: { api, backup } }: Situation): readonly Work[] {
  const isStored = api.version.answered && api.version.value === cluster.kubernetes_version;
  return isStored || backup.obstacle === '' ? [] : [obstacle('backup/impossible', backup.obstacle)];
}

/** Checks that a node can get all steps, and says what it needs before the first restart in the cluster. */
function preparationOf(
  node: NodeModel,
  state: NodeState,
  { cluster, survey, read }: Situation,
  route: Route,
): NodeWork {
  const isOffline = cluster.offline_folder !== '';
  const images = isOffline ? [] : route.images[node.is_control_plane ? 'control_plane' : 'worker'];
  const packages = cluster.kubernetes_packages && !isOffline ? route.steps : [];
  const [settings, machine] = [read.settings(node, 'upgrade'), read.machine(node, 'upgrade')];
  return {
    findings: [
      ...(node.is_control_plane ? kubeadmObstacles(route.first, { ...node, state }, survey.api) : []),
      ...(settings.answered ? settings.value.obstacles : [noAnswer(settings.reason)]),
      ...(route.direction === 'reversible' ? findingsIn(read.emulationObstacles(node)) : []),
      ...(images.length > 0 ? findingsIn(read.imageObstacles(node, images)) : []),
      ...packages.flatMap((version) => findingsIn(read.packageObstacles(node, version))),
    ],
    upgrade: {
      images,
      offline: machine.answered ? machine.value.offline : nothingSelected,
      patches_etcd: route.etcd.hosts.includes(node.name),
      records_settings: settings.answered && settings.value.outdated && settings.value.due.length === 0,
      writes_patches: settings.answered && settings.value.offered !== undefined,
      was_out_of_service: survey.hosts[node.name]?.out_of_service,
    },
  };
}
