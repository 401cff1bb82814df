import { isDeepStrictEqual } from 'node:util';
import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import type { Difference } from '../model/differences.ts';
import { fingerprintOf } from '../kubeadm-config/adopted.ts';
import type { Comparison } from '../kubeadm-config/comparison.ts';
import { editText, fieldName, valueText } from '../kubeadm-config/describe.ts';
import { pathOf } from '../kubeadm-config/fields.ts';
import { components } from '../model/components.ts';
import { gracefulShutdownFlags } from '../kubeadm-config/graceful-shutdown.ts';
import { turnsProfilingOff } from '../kubeadm-config/hardening.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { comparisonOf, comparisonsOn, type Proof, storedFlag } from './import-steps.ts';
import { withoutTag } from '../kubeadm-config/stored.ts';

// What the differences that remain after the import mean.

/** Reports whether a difference is one that hlb brings, and whose change takes nothing from the operator. */
function isAddition(cluster: ClusterModel, proof: Proof, { target }: Comparison, difference: Difference): boolean {
  const { field, live } = difference;
  // A control plane that joins must get a stored flag with which the others run, also if the project cannot have it.
  if (target === 'kubeadm-config' && live !== undefined && pathOf(field).at(-2) === 'extraArgs') {
    const flag = JSON.stringify(['flag', pathOf(field).at(-1)]);
    const running = components.flatMap((one) => comparisonsOn(proof, one)).flatMap(({ differences }) => differences);
    return !running.some((one) => one.field === flag && isDeepStrictEqual(one.live, live));
  }
  // The ConfigMaps follow what the nodes run, and the files of patches are hlb's.
  if (['kubeadm-config', 'kubelet-config', 'files'].includes(target)) return true;
  if (live !== undefined) return false;
  if (turnsProfilingOff(difference)) return true;
  const [kind = '', name = ''] = pathOf(field);
  if (target === 'kubelet' || target === 'kube-proxy' || ['volume', 'certificate'].includes(kind)) return true;
  if (kind === 'field') return pathOf(field).at(-1) === 'terminationGracePeriodSeconds';
  return kind === 'flag' && gracefulShutdownFlags(cluster).some((flag) => flag.name === name);
}

/** compareStored leaves an older tag of an add-on to the next upgrade, once the add-on counts as applied. */
const isOlderAddOn = ({ target }: Comparison, { field, live, wanted }: Difference): boolean =>
  target === 'coredns' && pathOf(field)[0] === 'image' && withoutTag(live) === withoutTag(wanted);

const byText = (pairs: readonly (readonly [host: string, text: string])[]): readonly string[] => {
  const hosts = new Map<string, string[]>();
  for (const [host, text] of pairs) addTo(hosts, text, host);
  return [...hosts].map(([text, names]) => `${someOf(names)}: ${text}`);
};

export interface Outcome {
  /** The setting `adopted`. */
  readonly adopted: ClusterModel['adopted'];
  /** What runs, and the project does not express. */
  readonly untouched: readonly string[];
  /** The number of fields that were compared. */
  readonly fields: number;
}

export function outcomeOf(cluster: ClusterModel, proof: Proof): Outcome {
  const all = [['the cluster', proof.cluster] as const, ...proof.nodes].flatMap(([host, { comparisons }]) =>
    comparisons.map((comparison) => {
      const rest = comparison.differences.filter((one) => !isOlderAddOn(comparison, one));
      const offered = rest.filter((one) => isAddition(cluster, proof, comparison, one));
      return { host, comparison, offered, untouched: rest.filter((one) => !offered.includes(one)) };
    }),
  );
  const adopted: Record<string, ClusterModel['adopted'][string]> = {};
  for (const { comparison, offered, untouched } of all) {
    const { target, live, applied } = comparison;
    if (applied !== undefined) continue;
    const key = fingerprintOf(target, live);
    // Nodes with the same files may get different patches.
    const names = (some: readonly Difference[], before: readonly string[] = []): string[] => [
      ...new Set([...before, ...some.map(({ field }) => fieldName(target, field))]),
    ];
    adopted[key] = {
      offered: names(offered, adopted[key]?.offered),
      untouched: names(untouched, adopted[key]?.untouched),
    };
  }
  return {
    adopted,
    untouched: byText(
      all.flatMap(({ host, comparison, untouched }) =>
        untouched.map((one) => [host, editText(comparison.target, one)]),
      ),
    ),
    fields: all.reduce((sum, { comparison }) => sum + comparison.live.size, 0),
  };
}

/**
 * Lists what "kubeadm upgrade" would erase, because it writes manifests and kubelet's file again from the ConfigMaps.
 * `proof` is that of a draft which has only the settings of the whole cluster.
 */
export function erasedByKubeadm(proof: Proof): readonly string[] {
  const cluster = comparisonOf(proof.cluster, 'kubeadm-config');
  const kubelet = comparisonOf(proof.cluster, 'kubelet-config');
  const storedItems = JSON.stringify([...(cluster?.live ?? [])].filter(([field]) => /extra(Volumes|Envs)/.test(field)));
  const pairs = [...proof.nodes].flatMap(([host, { comparisons }]) =>
    comparisons.flatMap(({ target, differences }) => {
      const component = components.find((one) => one === target);
      const isErased = ({ field, live }: Difference): boolean => {
        const [kind, name = ''] = pathOf(field);
        if (live === undefined || kind === 'certificate' || kind === 'file') return false;
        if (component === undefined) return kind === 'field' && !isDeepStrictEqual(kubelet?.live.get(field), live);
        if (kind === 'flag') return !isDeepStrictEqual(storedFlag(proof, component, name), live);
        // kubeadm derives the addresses of probes from flags.
        if (kind === 'field') return !/"(httpGet|ports)"/.test(field);
        return !storedItems.includes(`"name":${JSON.stringify(name)}`);
      };
      return differences.filter(isErased).map((one) => [host, editText(target, one)] as const);
    }),
  );
  return byText(pairs);
}

/** Lists the flags that the ConfigMap has and no control plane runs with. */
export function storedOnly(proof: Proof): readonly string[] {
  const stored = [...(comparisonOf(proof.cluster, 'kubeadm-config')?.live.keys() ?? [])].map(pathOf);
  const names = new Set(stored.filter((path) => path.at(-2) === 'extraArgs').flatMap((path) => path.slice(-1)));
  return components.flatMap((component) =>
    [...names].flatMap((name) => {
      const [field, value] = [JSON.stringify(['flag', name]), storedFlag(proof, component, name)];
      const isUsed = comparisonsOn(proof, component).some(({ live }) => live.has(field));
      return value === undefined || isUsed ? [] : [`${fieldName(component, field)}=${valueText(value, field)}`];
    }),
  );
}
