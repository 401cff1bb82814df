import { someOf } from '../../core/some-of.ts';
import { obstacle, type Work } from '../model/finding.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { isOlder, minorOf, numbersIn, releaseOf, releases, seriesOf } from '../model/versions.ts';

// etcd takes its next series only from a late patch release, which kubeadm neither installs nor checks. So an upgrade first
// gives the members that release. Only their manifests name it: a comparison of settings keeps the version that etcd has.

/**
 * For a series of etcd, the oldest version from which members may be upgraded to it.
 * https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/
 * https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/
 */
export const etcdBefore: Readonly<Record<string, string>> = { '3.6': '3.5.32', '3.7': '3.6.11' };

/** https://github.com/kubernetes/k8s.io/blob/main/registry.k8s.io/images/k8s-staging-etcd/images.yaml */
export const etcdTagOf = (version: string): string => `${version}-0`;

type Cluster = Pick<ClusterModel, 'kubeadm_config'>;

/** Reports whether an upgrade replaces etcd. It does not if etcd is external, or if the inventory names a tag. */
export const etcdFollowsKubernetes = ({ kubeadm_config: { etcd } }: Cluster): boolean =>
  etcd?.external === undefined && !etcd?.local?.imageTag;

export function etcdImageOf({ kubeadm_config: config }: Cluster, version: string): string {
  const repository = config.etcd?.local?.imageRepository ?? config.imageRepository ?? 'registry.k8s.io';
  return `${repository}/etcd:${etcdTagOf(version)}`;
}

/** Returns the patch release that a member needs before it gets the etcd of a version of Kubernetes; undefined if none. */
export function etcdPatchFor(member: string, kubernetes: string): string | undefined {
  const least = etcdBefore[releaseOf(kubernetes).etcd];
  return least !== undefined && isOlder(member, least) ? least : undefined;
}

/** Says why a member must not go from one version of etcd to another; undefined if it may. */
export function unsafeEtcdStep(from: string, to: string): string | undefined {
  const [used, next] = [seriesOf(from), seriesOf(to)];
  if (used === '' || next === '' || used === next) return undefined;
  if (isOlder(to, from)) return `etcd ${next} cannot use its data, which etcd ${used} has written`;
  if (numbersIn(to)?.[1] !== (numbersIn(from)?.[1] ?? 0) + 1) return 'etcd is upgraded one series at a time';
  const least = etcdBefore[next];
  return least !== undefined && isOlder(from, least)
    ? `The upgrade to etcd ${next} is safe only from ${least} on, so first apply the tag ${etcdTagOf(least)}`
    : undefined;
}

/** Returns the patch release that comes before the first minor version of Kubernetes with a new series of etcd. */
function patchBefore(kubernetes: string): string | undefined {
  const { etcd } = releaseOf(kubernetes);
  return releases.find((one) => one.etcd === etcd)?.minor === minorOf(kubernetes) ? etcdBefore[etcd] : undefined;
}

/** Adds to kubeadm's images of a version the patch release of etcd that an upgrade to that version may need. */
export function withEtcdPatch(images: readonly string[], kubernetes: string): readonly string[] {
  const patch = patchBefore(kubernetes);
  if (patch === undefined) return images;
  const names = images.flatMap((image) => /^.*\/etcd(?=:[^/]*$)/.exec(image)?.[0] ?? []);
  return [...images, ...names.map((name) => `${name}:${etcdTagOf(patch)}`)];
}

/** A control plane, the version in its manifest of etcd, and whether the run may change it. */
export interface Member {
  readonly name: string;
  readonly version: string;
  readonly isInRun: boolean;
}

export interface EtcdPatches {
  /** What the first step installs, and where. Empty if nothing. */
  readonly image: string;
  readonly hosts: readonly string[];
  /** The images of all steps. Only the kubeadm of an earlier step knows whether a later one needs its image. */
  readonly images: readonly string[];
  readonly report: readonly string[];
  readonly obstacles: readonly Work[];
}

const listOf = (members: readonly Member[]): string =>
  someOf(members.map(({ name, version }) => `${name} (${version})`));

function obstaclesOf(due: readonly Member[], patch: string, step: string): readonly Work[] {
  const needs = `${step} brings etcd ${releaseOf(step).etcd}, which every member takes safely only from ${patch} on`;
  const behind = due.filter(({ version }) => seriesOf(version) !== seriesOf(patch));
  if (behind.length > 0)
    return [
      obstacle(
        'unsupported/etcd',
        `${needs}, and these have an earlier series: ${listOf(behind)}`,
        'Upgrade etcd one series at a time, with "kubeadm_config.etcd.local.imageTag" and "hlb apply", and then remove the tag',
      ),
    ];
  const leftOut = due.filter(({ isInRun }) => !isInRun);
  return leftOut.length === 0
    ? []
    : [
        obstacle(
          'upgrade/left-out',
          `${needs}, and the run leaves out ${listOf(leftOut)}`,
          'Run the upgrade on all control planes',
        ),
      ];
}

/** Plans the patch releases for the steps of an upgrade. `members` is empty if the run must leave etcd alone. */
export function etcdPatches(cluster: Cluster, members: readonly Member[], steps: readonly string[]): EtcdPatches {
  const planned = (etcdFollowsKubernetes(cluster) ? steps : []).flatMap((step, index) => {
    const due = members.filter(({ version }) => etcdPatchFor(version, step) !== undefined);
    const patch = index === 0 ? etcdBefore[releaseOf(step).etcd] : patchBefore(step);
    return patch === undefined || due.length === 0 ? [] : [{ step, patch, due, isNow: index === 0 }];
  });
  const now = planned.find(({ isNow }) => isNow);
  return {
    image: now === undefined ? '' : etcdImageOf(cluster, now.patch),
    hosts: now?.due.map(({ name }) => name) ?? [],
    images: planned.map(({ patch }) => etcdImageOf(cluster, patch)),
    report: planned.map(({ step, patch, due, isNow }) => {
      const where = isNow ? listOf(due) : 'each control plane whose etcd is older by then';
      return `Before ${step}, etcd gets ${patch}, which etcd ${releaseOf(step).etcd} requires. It restarts with its API server, one at a time, on ${where}`;
    }),
    obstacles: now === undefined ? [] : obstaclesOf(now.due, now.patch, now.step),
  };
}
