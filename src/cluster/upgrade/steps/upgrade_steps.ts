import { z } from 'zod';
import { ClusterModel, NodeModel } from '../../settings/model.ts';
import { imageConfiguration } from '../../offline/kubeadm.ts';
import { kubernetesRepository, type Offer } from '../../machine/package-repository.ts';
import { imagesOfSteps, minorsBetween, upgradeRoute } from '../route.ts';
import type { Answer } from '../../survey/state.ts';
import { directionObstacle, directions } from '../reversible.ts';
import type { Seen } from '../../../module/define.ts';
import { choice, optional, required, withDefault } from '../../../module/params.ts';
import { apiParam, clusterParam, computed } from '../../../modules/lib/cluster-params.ts';
import { askManager, managerOf } from '../../../modules/lib/package-manager/detect.ts';
import type { PackageManager } from '../../../modules/lib/package-manager/manager.ts';
import { defineStep } from '../../../modules/lib/step.ts';

const params = z.strictObject({
  nodes: required(
    computed(z.array(NodeModel.pick({ node_name: true, is_control_plane: true }))),
    'The `hlb_node` of each node that the run may change',
  ),
  direction: withDefault(choice(directions), 'upgrade', 'What the operator has asked for'),
  open: optional(z.object({ from: z.string(), to: z.string() }), 'The `reversible` upgrade of the survey'),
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
      obstacles: wrongWay === undefined ? obstacles : [wrongWay],
      image_config: imageConfiguration({ ...p.cluster, kubernetes_version: steps[0] ?? wanted }),
      control_plane_images: control_plane,
      worker_images: worker,
    };
  },
});
