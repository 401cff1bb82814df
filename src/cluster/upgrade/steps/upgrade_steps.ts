import { z } from 'zod';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { imageConfiguration } from '../../offline/kubeadm.ts';
import { kubernetesRepository, type Offer } from '../../machine/package-repository.ts';
import { etcdPatches, type Member } from '../../releases/etcd-patch.ts';
import { imagesOfSteps, minorsBetween, upgradeRoute } from '../route.ts';
import { allows } from '../../model/finding-codes.ts';
import { type Answer, NodeState } from '../../model/snapshot.ts';
import { sameVersion } from '../../model/versions.ts';
import { directionObstacle, directions } from '../reversible.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { choice, optional, required, withDefault } from '../../../modules/contract/params.ts';
import { apiParam, clusterParam, computed } from '../../model/params.ts';
import { askManager, managerOf } from '../../machine/package-manager/detect.ts';
import type { PackageManager } from '../../machine/package-manager/manager.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  nodes: required(
    computed(z.array(NodeModel.pick({ allow: true, node_name: true, is_control_plane: true }))),
    'The `hlb_node` of each node that the run may change',
  ),
  direction: withDefault(choice(directions), 'upgrade', 'What the operator has asked for'),
  open: optional(z.object({ from: z.string(), to: z.string() }), 'The `reversible` upgrade of the survey'),
  control_planes: withDefault(
    computed(z.record(z.string(), z.object({ state: NodeState.pick({ versions: true }).optional() }))),
    {},
    'By host, what the survey has found on each control plane, also outside the run',
  ),
  api: apiParam('The result of `cluster_info`, with the version and all Nodes'),
  cluster: clusterParam(ClusterModel),
});
type Params = z.output<typeof params>;

const asksRepositories = (p: Params): boolean =>
  p.cluster.kubernetes_packages && p.cluster.offline_folder === '' && minorsBetween(p).length > 0;

/** The index of the host comes first, since an operator's mirror may have less than the official repository. */
const readingsOf = (p: Params, manager: PackageManager) => [
  manager.offers,
  ...minorsBetween(p).map((minor) =>
    manager.listing(kubernetesRepository({ ...p.cluster, kubernetes_version: `v1.${minor}.0` }, manager.format).url),
  ),
];

const versionsIn = (offers: Answer<readonly Offer[]>): readonly string[] =>
  offers.answered ? offers.value.filter(({ name }) => name === 'kubeadm').map(({ version }) => version) : [];

function offered(p: Params, seen: Seen): readonly (readonly string[])[] {
  const manager = asksRepositories(p) ? managerOf(p.cluster, seen) : undefined;
  return manager === undefined ? [] : readingsOf(p, manager).map(({ read }) => versionsIn(read(seen)));
}

/** Returns the members of etcd; none if the run replaces no etcd, or if the operator goes without a patch release. */
function membersOf(p: Params): readonly Member[] {
  const inRun = p.nodes.filter((node) => node.is_control_plane);
  const kubelets = p.api.nodes.answered ? p.api.nodes.value : {};
  const stored = p.api.version.answered ? p.api.version.value : '';
  const running = [stored, ...inRun.map(({ node_name }) => kubelets[node_name]?.version ?? '')];
  const isDone = running.every((version) => sameVersion(version, p.cluster.kubernetes_version));
  const isAllowed = inRun.every((node) => allows(node, 'unsupported/etcd'));
  if (isDone || isAllowed || !['upgrade', 'finish'].includes(p.direction)) return [];
  return p.cluster.control_planes.flatMap(({ name, node_name }) => {
    const versions = p.control_planes[name]?.state?.versions;
    const version = versions?.answered ? versions.value.etcd : undefined;
    return version === undefined ? [] : { name, version, isInRun: inRun.some((one) => one.node_name === node_name) };
  });
}

const names = (description: string) => z.array(z.string()).meta({ description });

export default defineStep({
  name: 'upgrade_steps',
  summary: 'Chooses the versions through which an upgrade goes, one for each minor version; changes nothing',
  params,
  returns: z.object({
    steps: names('The versions in their order. The last is `kubernetes_version`'),
    obstacles: names('What forbids these steps, for `rollout_check`'),
    control_plane_images: names('The images of all steps that are known without the new kubeadm'),
    worker_images: names('The same for a worker'),
    etcd: z
      .object({
        image: z.string().meta({ description: 'Its image; empty if the first step needs none' }),
        hosts: names('The control planes that get it in the first step'),
        report: names('What the operator reads about it, for all steps'),
      })
      .meta({ description: 'The patch release that etcd needs before its next series' }),
    image_config: z
      .string()
      .meta({ description: 'The configuration for `kubeadm config images list` in the first step' }),
  }),
  downloads: true,
  observe: (p, seen) =>
    asksRepositories(p)
      ? askManager(p.cluster, seen, (manager) => readingsOf(p, manager).flatMap(({ ask }) => ask))
      : [],
  result: (p, seen) => {
    const { steps, obstacles } = upgradeRoute(p, offered(p, seen));
    const { control_plane, worker } = imagesOfSteps(p.cluster, steps);
    const etcd = etcdPatches(p.cluster, membersOf(p), steps);
    const wanted = p.cluster.kubernetes_version;
    const wrongWay = directionObstacle({
      direction: p.direction,
      open: p.open,
      wanted,
      kubelets: p.api.nodes.answered ? Object.values(p.api.nodes.value).map(({ version }) => version) : [],
      stored: p.api.version.answered ? p.api.version.value : wanted,
    });
    return {
      steps,
      obstacles: wrongWay === undefined ? [...obstacles, ...etcd.obstacles] : [wrongWay],
      etcd: { image: etcd.image, hosts: etcd.hosts, report: etcd.report },
      image_config: imageConfiguration({ ...p.cluster, kubernetes_version: steps[0] ?? wanted }),
      control_plane_images: [...control_plane, ...etcd.images],
      worker_images: worker,
    };
  },
});
