import { z } from 'zod';
import type { Result } from '../../core/result.ts';
import { file } from '../../host/ask.ts';
import { type AddonFacts, readAddonFacts } from '../addons/compatibility.ts';
import { answerOf, questionsOf } from '../addons/inquiry.ts';
import { kubeletValidUntil } from '../certificates/credentials.ts';
import { credentialsOf, credentialsQuery } from '../certificates/host/credentials.ts';
import clusterConfig from '../configuration/steps/cluster_config.ts';
import kubeadmConfig from '../configuration/steps/kubeadm_config.ts';
import { savedPath } from '../configuration/steps/kubeadm_config/reconfigure.ts';
import controlPlaneUpgrade from '../configuration/steps/kubeadm_config/upgrade.ts';
import containerImage from '../containerd/modules/container_image.ts';
import containerd from '../containerd/steps/containerd.ts';
import { KeyState } from '../encryption/keys.ts';
import encryptionInfo from '../encryption/steps/encryption_info.ts';
import nodeIdentity from '../kubelet/steps/node_identity.ts';
import { updatesReading } from '../machine/host/updates.ts';
import kubePackages from '../machine/steps/kube_packages.ts';
import machineInfo from '../machine/steps/machine_info.ts';
import nodePrerequisites from '../machine/steps/node_prerequisites.ts';
import { components } from '../model/components.ts';
import { Finding } from '../model/finding.ts';
import type { Occasion } from '../model/machine/inputs.ts';
import { MachineState } from '../model/machine/state.ts';
import { type Reading, refusalBy, resultOf } from '../model/reading.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { Answer } from '../model/snapshot.ts';
import { readPods } from '../shutdown/host/objects.ts';
import { offersReading } from '../upgrade/host/offers.ts';
import { queriesOf, readWith } from '../workloads/host/workloads.ts';
import { type DisruptionQuestions, disruptionReading } from './host/disruption.ts';

/** Turns a reading into a function that returns its answer for a node. The further arguments must be plain data. */
export type Bind = <Given extends readonly unknown[], T>(
  reading: (node: NodeModel, ...given: Given) => Reading<T>,
) => (node: NodeModel, ...given: Given) => Answer<T>;

const names = z.array(z.string());
const StoredSettings = z.object({ obstacles: z.array(Finding), offered: names.optional() });
const NodeSettings = StoredSettings.extend({ due: names, outdated: z.boolean(), evicts: z.boolean() });
const Runtime = z.object({ joined: z.boolean(), due: z.boolean(), restarts: z.boolean(), evicts: z.boolean() });

const anyExists = (paths: readonly string[]): Reading<boolean> => ({
  observe: () => paths.map((path) => file(path)),
  read: (seen) => paths.some((path) => seen(file(path)).exists),
});

const addonsReading: Reading<Result<AddonFacts, string>> = {
  observe: (seen) => questionsOf(seen, readAddonFacts),
  read: (seen) => answerOf(seen, readAddonFacts),
};

/** Milliseconds since the epoch. The survey reports a host whose certificates cannot be read. */
const kubeletExpiryReading: Reading<number> = {
  observe: () => [credentialsQuery],
  read: (seen) => {
    const files = credentialsOf(seen);
    return files.answered ? kubeletValidUntil(files.value) : Number.POSITIVE_INFINITY;
  },
};

/** Lists everything that a planner can ask a host. Most readings are those of the step that later does the work. */
export const readerOf = (cluster: ClusterModel, bind: Bind) => ({
  exists: bind((_, path: string) => anyExists([path])),
  machine: bind((node, before: Occasion) => resultOf(machineInfo, { cluster, node, before }, MachineState)),
  disruption: bind((_, questions: DisruptionQuestions) => disruptionReading(cluster, questions)),
  updates: bind((node, refreshes: boolean) => updatesReading(cluster, node, refreshes)),
  offeredVersions: bind((_, minors: readonly number[]) => offersReading(cluster, minors)),
  kubeletExpiry: bind(() => kubeletExpiryReading),
  podsToStop: bind(() => ({ observe: (seen) => queriesOf(seen, readPods), read: (seen) => readWith(seen, readPods) })),
  addons: bind(() => addonsReading),
  keys: bind(() => resultOf(encryptionInfo, { path: cluster.encryption_file }, KeyState)),

  hasUnverifiedSettings: bind(() => anyExists([...components, 'kubelet' as const].map(savedPath))),
  storedSettings: bind((node, before: 'configure' | 'upgrade') =>
    resultOf(clusterConfig, { state: 'compared', before, cluster, node }, StoredSettings),
  ),
  settings: bind((node, before: 'configure' | 'upgrade') =>
    resultOf(kubeadmConfig, { state: 'compared', before, cluster, node }, NodeSettings),
  ),
  containerd: bind((node) => resultOf(containerd, { state: 'compared', cluster, node }, Runtime)),

  containerdObstacles: bind((node) => refusalBy(containerd, { state: 'checked', cluster, node }, 'settings/refused')),
  identityObstacles: bind((node) => refusalBy(nodeIdentity, { node }, 'node/wrong-name')),
  kubeletObstacles: bind((node) =>
    refusalBy(nodePrerequisites, { state: 'authenticated', cluster, node }, 'kubelet/cannot-restart'),
  ),
  emulationObstacles: bind((node) =>
    refusalBy(controlPlaneUpgrade, { state: 'checked', cluster, node }, 'upgrade/alpha-features'),
  ),
  packageObstacles: bind((node, version: string) =>
    refusalBy(
      kubePackages,
      { state: 'available', cluster: { ...cluster, kubernetes_version: version }, node },
      'packages/unavailable',
    ),
  ),
  imageObstacles: bind((_, images: readonly string[]) =>
    refusalBy(containerImage, { state: 'available', names: images }, 'images/unavailable'),
  ),
});

export type Reader = ReturnType<typeof readerOf>;
