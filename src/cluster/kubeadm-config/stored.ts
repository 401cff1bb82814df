import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import type { Fields } from '../model/differences.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { AddOnPods } from '../model/settings/kubernetes.ts';
import { amountOf } from '../workloads/state.ts';
import { type ClusterTarget, compare, type Comparison, type FieldsByTarget } from './comparison.ts';
import { type DnsCluster, dnsOverrides } from './dns.ts';
import { hasAddOn } from './documents.ts';
import { clusterEntries, documentIn, type Entry, fieldsOf, leaves, Mapping, pathOf } from './fields.ts';
import { proxyPatchTarget } from './files.ts';

/** The configuration that a cluster stores, either as it is or as kubeadm renders it. An absent add-on is undefined. */
export interface Stored {
  readonly clusterConfiguration: string;
  readonly kubeletConfiguration: string;
  readonly kubeProxy: (AddOn & { readonly configuration: string }) | undefined;
  readonly coreDns: AddOn | undefined;
}

export interface AddOn {
  readonly image: string;
  /** The fields that `addon_overrides` and the settings of DNS can set. */
  readonly overridable: JsonObject;
  /** Of a rendered CoreDNS: those of these fields that the inventory states. */
  readonly stated?: JsonObject;
  /** A hash of the patches of its Deployment or DaemonSet; empty or absent without any. */
  readonly patches?: string;
}

export const ConfigMap = z.object({ data: z.record(z.string(), z.string()) });
export const Workload = z.object({
  spec: z.object({
    replicas: z.int().optional(),
    template: z.object({
      spec: z
        .object({ containers: z.tuple([z.object({ image: z.string(), resources: Mapping.default({}) })], z.unknown()) })
        .catchall(z.json()),
    }),
  }),
});

/** The API rewrites a quantity such as 0.5 or 1024Mi, so the comparison needs one spelling for each amount. */
function plainQuantities(value: Json): Json {
  if (isJsonObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, plainQuantities(one)]));
  const amount = typeof value === 'object' ? Number.NaN : amountOf(String(value));
  if (!amount) return value;
  if (amount % 2 ** 20 === 0) return `${amount / 2 ** 20}Mi`;
  return Number.isInteger(amount) ? String(amount) : `${Math.round(amount * 1000)}m`;
}

export function addOnOf({ spec: { template } }: z.output<typeof Workload>, overrides: JsonObject = {}): AddOn {
  const [{ image, resources }] = template.spec.containers;
  const ofPods = Object.fromEntries(Object.keys(AddOnPods.shape).map((key) => [key, template.spec[key] ?? null]));
  return {
    image,
    overridable: { ...ofPods, ...overrides, resources: plainQuantities(overrides['resources'] ?? resources) },
  };
}

/**
 * Reads the objects that kubeadm prints with `--dry-run` and `--print-manifest`. Its own lines begin with a bracket, and
 * separate objects like "---", which may lack its line break.
 */
export const objectsPrintedIn = (output: string): readonly JsonObject[] =>
  output
    .split(/^(?:---|\[[\w/-]+\] .*$)/m)
    .map((text) => documentIn(text, Mapping))
    .filter((object) => object !== undefined);

export function renderedByKubeadm(output: string, patches: string, cluster: DnsCluster): Stored | undefined {
  const objects = objectsPrintedIn(output);
  const find = (kind: string, name: string): unknown =>
    objects.find(
      (one) =>
        z.object({ kind: z.literal(kind), metadata: z.object({ name: z.literal(name) }) }).safeParse(one).success,
    );
  const data = (name: string, key: string) => ConfigMap.safeParse(find('ConfigMap', name)).data?.data[key];
  const clusterConfiguration = data('kubeadm-config', 'ClusterConfiguration');
  const kubeletConfiguration = data('kubelet-config', 'kubelet');
  if (clusterConfiguration === undefined || kubeletConfiguration === undefined) return undefined;
  const configuration = data('kube-proxy', 'config.conf');
  const proxy = Workload.safeParse(find('DaemonSet', 'kube-proxy')).data;
  const dns = Workload.safeParse(find('Deployment', 'coredns')).data;
  const Corefile = data('coredns', 'Corefile') ?? '';
  const stated = dnsOverrides(cluster, Corefile);
  return {
    clusterConfiguration,
    kubeletConfiguration,
    kubeProxy:
      proxy && configuration !== undefined
        ? { configuration, ...addOnOf(proxy, cluster.addon_overrides['kube-proxy']) }
        : undefined,
    coreDns: dns && { ...addOnOf(dns, { Corefile, ...stated }), stated, patches },
  };
}

/** The fields with the hashes of the patches of CoreDNS and of kube-proxy. */
export const patchesField = ['file', 'corednsdeployment*'];
export const proxyPatchesField = ['file', `${proxyPatchTarget}*`];

export const withProxyPatches = (stored: Stored, patches: string): Stored => ({
  ...stored,
  kubeProxy: stored.kubeProxy && { ...stored.kubeProxy, patches },
});

/** Returns the fields of each stored configuration, or the name of the ConfigMap that cannot be read. */
export function storedFields(stored: Stored): Result<ReadonlyMap<ClusterTarget, Fields>, string> {
  const [cluster, kubelet, proxy] = [
    stored.clusterConfiguration,
    stored.kubeletConfiguration,
    stored.kubeProxy?.configuration ?? '{}',
  ].map((text) => documentIn(text, Mapping));
  if (cluster === undefined) return err('kubeadm-config');
  if (kubelet === undefined) return err('kubelet-config');
  if (proxy === undefined) return err('kube-proxy');
  const overridable = (one: AddOn): readonly Entry[] =>
    Object.entries(one.overridable).flatMap(([key, value]) =>
      leaves(value).length === 0 ? [] : [[['override', key], value]],
    );
  const addOn = (one: AddOn | undefined, more: readonly Entry[]): Fields =>
    fieldsOf(one === undefined ? [] : [[['add-on'], true], [['image'], one.image], ...overridable(one), ...more]);
  const ofPatches = leaves(stored.kubeProxy?.patches ?? '', proxyPatchesField);
  return ok(
    new Map([
      ['kube-proxy', addOn(stored.kubeProxy, [...leaves(proxy), ...ofPatches])],
      ['coredns', addOn(stored.coreDns, leaves(stored.coreDns?.patches ?? '', patchesField))],
      ['kubeadm-config', fieldsOf(clusterEntries(cluster))],
      ['kubelet-config', fieldsOf(leaves(kubelet))],
    ]),
  );
}

export const withoutTag = (image: Json | undefined): string =>
  typeof image === 'string' ? image.replace(/:[^:/]+$/, '') : '';

/** Compares what the cluster stores with the inventory, in the order in which configure.yml applies it. */
export function compareStored(
  cluster: ClusterModel,
  fields: FieldsByTarget<ClusterTarget>,
): readonly Comparison<ClusterTarget>[] {
  return [...fields.wanted].flatMap(([target, wanted]): readonly Comparison<ClusterTarget>[] => {
    const own = { live: fields.live.get(target) ?? new Map(), wanted, applied: fields.applied.get(target) };
    if (target === 'kubeadm-config') {
      // Stored variables that the inventory has too are no hand edit: they only move to the patches.
      const given = [...fieldsOf(clusterEntries(Mapping.parse(cluster.kubeadm_config)))];
      const moved = given.filter(([field, value]) => isDeepStrictEqual(own.live.get(field), value));
      return [compare(target, { ...own, applied: own.applied && new Map([...own.applied, ...moved]) })];
    }
    if (target !== 'kube-proxy' && target !== 'coredns') return [compare(target, own)];
    // An add-on that is turned off belongs to the operator.
    if (!hasAddOn(cluster, target)) return [];
    const all = compare(target, own, (field) => target === 'kube-proxy' && pathOf(field)[0] === 'field');
    const hasOwnTag = target === 'coredns' && cluster.kubeadm_config.dns?.imageTag !== undefined;
    const differences = all.differences.filter((one) => {
      const [kind] = pathOf(one.field);
      if (own.live.size === 0) return kind === 'add-on';
      // Another tag comes with an upgrade, after its last control plane.
      return kind !== 'image' || one.edited || hasOwnTag || withoutTag(one.live) !== withoutTag(one.wanted);
    });
    // The record has no number of replicas until the inventory states one.
    const isReplicas = (field: string): boolean => pathOf(field).join('.') === 'override.replicas';
    return [
      { ...all, differences: differences.map((one) => (isReplicas(one.field) ? { ...one, edited: false } : one)) },
    ];
  });
}
