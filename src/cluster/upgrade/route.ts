import { someOf } from '../../core/some-of.ts';
import { hasAddOn } from '../kubeadm-config/documents.ts';
import { obstacle, type Work } from '../model/finding.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { ClusterState, KubeNode } from '../model/snapshot.ts';
import type { Direction } from './reversible.ts';
import { minorOf, releases, sameVersion, versionIn, versionText } from '../model/versions.ts';

/** Kubernetes allows one minor version at a time, so a longer upgrade consists of steps. */

export interface RouteView {
  readonly direction: Direction;
  readonly cluster: ClusterModel;
  /** The nodes that the run may change. */
  readonly nodes: readonly Pick<NodeModel, 'node_name' | 'is_control_plane'>[];
  readonly api: Pick<ClusterState, 'version' | 'nodes'>;
}

/** Returns the minor versions between that of the cluster and the wanted one. */
export function minorsBetween({ cluster, api: { version } }: RouteView): readonly number[] {
  const from = version.answered ? minorOf(version.value) : Number.NaN;
  const length = Math.max(0, minorOf(cluster.kubernetes_version) - from - 1);
  return Array.from({ length }, (_, index) => from + 1 + index);
}

/** Returns the newest version of a minor version among the first offers that have one, or else that of the table. */
function versionFor(minor: number, offered: readonly (readonly string[])[]): string | undefined {
  const [newest] = [...offered, releases.map(({ patch }) => patch)].flatMap((texts) =>
    texts
      .flatMap((text) => (/~|alpha|beta|rc/.test(text) ? [] : (versionIn(text) ?? [])))
      .filter((version) => version.minor === minor)
      .sort((one, other) => other.patch - one.patch),
  );
  return newest === undefined ? undefined : versionText(newest);
}

const listOf = (nodes: readonly (readonly [string, KubeNode])[]): string =>
  someOf(nodes.map(([name, { version }]) => `${name} (${version})`));

/** Judges the nodes that the run does not change, because of --limit or `host/unreachable`. */
function leftBehind({ direction, cluster, nodes, api }: RouteView, steps: readonly string[]): readonly Work[] {
  if (!api.version.answered || !api.nodes.answered) return [];
  const wanted = cluster.kubernetes_version;
  const changed = new Set(nodes.map((node) => node.node_name));
  const controlPlanes = new Set(cluster.control_planes.map((one) => one.node_name));
  const others = Object.entries(api.nodes.value).filter(([name]) => !changed.has(name));
  const older = others.filter(([name, { version }]) => controlPlanes.has(name) && !sameVersion(version, wanted));
  if (older.length > 0 && nodes.some((node) => !node.is_control_plane))
    return [
      obstacle(
        'upgrade/left-out',
        `The control planes must get ${wanted} before any worker, and the run leaves out ${listOf(older)}`,
        'Run the upgrade without --limit',
      ),
    ];
  // The DaemonSet gets its new image after the last control plane, on every node that is ready.
  const upgradesProxy =
    hasAddOn(cluster, 'kube-proxy') &&
    ['upgrade', 'finish'].includes(direction) &&
    older.length === 0 &&
    nodes.some((node) => node.is_control_plane);
  const withoutImage = others.filter(([, { ready, version }]) => ready && !sameVersion(version, wanted));
  if (cluster.offline_folder !== '' && upgradesProxy && withoutImage.length > 0)
    return [
      obstacle(
        'upgrade/left-out',
        `kube-proxy is upgraded on all nodes, but its image in the offline folder would not reach the nodes that the run leaves out: ${listOf(withoutImage)}`,
        'Run the upgrade on all nodes',
      ),
    ];
  // https://kubernetes.io/releases/version-skew-policy/
  const behind = others.filter(
    ([name, { version }]) => minorOf(wanted) - minorOf(version) > (controlPlanes.has(name) ? 1 : 3),
  );
  if (behind.length === 0) return [];
  const remedy =
    steps.length > 1
      ? `Run the upgrade on all nodes, or only as far as "-e kubernetes_version=${steps[0]}"`
      : 'Run the upgrade on all nodes';
  return [
    obstacle(
      'upgrade/left-out',
      `The run leaves out nodes that would fall too far behind ${wanted}: ${listOf(behind)}`,
      remedy,
    ),
  ];
}

/**
 * Returns the versions that the cluster gets in turn; the last is that of the inventory. `offered` are the versions of
 * the package repositories, the preferred one first.
 */
export function upgradeRoute(
  view: RouteView,
  offered: readonly (readonly string[])[],
): { readonly steps: readonly string[]; readonly obstacles: readonly Work[] } {
  const { cluster, nodes, api } = view;
  const wanted = cluster.kubernetes_version;
  const now = api.version.answered ? api.version.value : wanted;
  const kubelets = api.nodes.answered ? api.nodes.value : {};
  // An interrupted step ends before the next one begins. kubelet is the last part of a node that a step replaces.
  const isUnfinished =
    view.direction === 'upgrade' &&
    minorOf(wanted) > minorOf(now) &&
    nodes.some(({ node_name: name }) => minorOf(kubelets[name]?.version ?? now) < minorOf(now));
  const between = minorsBetween(view).map((minor) => ({ minor, version: versionFor(minor, offered) }));
  const steps = [...(isUnfinished ? [now] : []), ...between.flatMap(({ version }) => version ?? []), wanted];
  const gap = between.find(({ version }) => version === undefined)?.minor;
  const unknown = obstacle(
    'upgrade/version',
    `v1.${gap} comes before ${wanted}, and neither the package repository nor this hlb knows a version of it`,
    `Upgrade to it first, with "-e kubernetes_version=v1.${gap}.PATCH"`,
  );
  const offline = obstacle(
    'upgrade/version',
    `An offline folder has one version, and the upgrade needs ${steps.join(', then ')}`,
    `Run "hlb collect" and "hlb upgrade" for each of them, first with "-e kubernetes_version=${steps[0]}"`,
  );
  return {
    steps,
    obstacles: [
      ...(gap === undefined ? [] : [unknown]),
      ...(cluster.offline_folder !== '' && steps.length > 1 ? [offline] : []),
      ...leftBehind(view, steps),
    ],
  };
}

/** Returns the images whose tags are the versions themselves. Only the new kubeadm knows those of etcd, CoreDNS and pause. */
export function imagesOfSteps(
  cluster: ClusterModel,
  steps: readonly string[],
): { readonly control_plane: readonly string[]; readonly worker: readonly string[] } {
  const repository = cluster.kubeadm_config.imageRepository ?? 'registry.k8s.io';
  const images = (names: readonly string[]): readonly string[] =>
    steps.flatMap((version) => names.map((name) => `${repository}/${name}:${version}`));
  const everywhere = hasAddOn(cluster, 'kube-proxy') ? ['kube-proxy'] : [];
  return {
    control_plane: images(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', ...everywhere]),
    worker: images(everywhere),
  };
}
