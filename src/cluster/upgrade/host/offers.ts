import { askManager, managerOf } from '../../machine/package-manager/detect.ts';
import type { PackageManager } from '../../machine/package-manager/manager.ts';
import { kubernetesRepository, type Offer } from '../../machine/package-repository.ts';
import type { Reading } from '../../model/reading.ts';
import type { ClusterModel } from '../../model/settings/model.ts';
import type { Answer } from '../../model/snapshot.ts';

const versionsIn = (offers: Answer<readonly Offer[]>): readonly string[] =>
  offers.answered ? offers.value.filter(({ name }) => name === 'kubeadm').map(({ version }) => version) : [];

/** Reads the versions of kubeadm that each source offers for these minor versions, the preferred source first. */
export function offersReading(
  cluster: ClusterModel,
  minors: readonly number[],
): Reading<readonly (readonly string[])[]> {
  // The index of the host comes first, since an operator's mirror may have less than the official repository.
  const sourcesOf = (manager: PackageManager) => [
    manager.offers,
    ...minors.map((minor) =>
      manager.listing(kubernetesRepository({ ...cluster, kubernetes_version: `v1.${minor}.0` }, manager.format).url),
    ),
  ];
  return {
    downloads: true,
    observe: (seen) => askManager(cluster, seen, (manager) => sourcesOf(manager).flatMap(({ ask }) => ask)),
    read: (seen) => {
      const manager = managerOf(cluster, seen);
      return manager === undefined ? [] : sourcesOf(manager).map(({ read }) => versionsIn(read(seen)));
    },
  };
}
