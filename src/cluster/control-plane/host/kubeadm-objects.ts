import { z } from 'zod';
import { certificateFingerprints } from '../../model/certificate.ts';
import { command } from '../../../host/ask.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { kubectlItems, kubectlQuery, kubectlWords } from '../../objects/kubectl.ts';
import {
  addOnPermission,
  adminBinding,
  bindsKubeletAccess,
  kubeadmObjects,
  kubeletAccess,
  nodePermissions,
  type Permission,
  type Purpose,
} from '../kubeadm-objects.ts';
import { documentIn, isKubeletConfig } from '../../kubeadm-config/fields.ts';
import type { Ask } from '../../workloads/host/workloads.ts';
import type { ClusterObjects } from '../../model/snapshot.ts';

/** Reads whether the cluster has the objects and the permissions of control-plane/kubeadm-objects.ts. */

type Problem = ClusterObjects['problems'][number];

const kinds: Readonly<Record<string, readonly [apiVersion: string, kind: string]>> = {
  configmap: ['v1', 'ConfigMap'],
  daemonset: ['apps/v1', 'DaemonSet'],
  deployment: ['apps/v1', 'Deployment'],
  namespace: ['v1', 'Namespace'],
  service: ['v1', 'Service'],
  serviceaccount: ['v1', 'ServiceAccount'],
};

/** One kubectl handles all items, whatever their kinds and namespaces. */
function withItems(items: readonly object[], words: readonly string[]): CommandQuery {
  const kubectl = quoteAll(kubectlWords(adminKubeconfig, ['--request-timeout=20s', ...words, '--filename=-']));
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  return command(['/bin/sh', '-c', `printf %s ${quote(list)} | ${kubectl}`], { answers: 'any' });
}

const PodSpec = z.object({
  serviceAccountName: z.string().default('default'),
  automountServiceAccountToken: z.boolean().optional(),
  volumes: z
    .array(
      z.object({
        configMap: z.object({ name: z.string(), optional: z.boolean().default(false) }).optional(),
        projected: z.object({}).optional(),
      }),
    )
    .default([]),
});
export const NamedObject = z.object({ kind: z.string(), metadata: z.object({ name: z.string() }) });
const Item = NamedObject.extend({
  data: z.record(z.string(), z.string()).default({}),
  automountServiceAccountToken: z.boolean().default(true),
  spec: z.object({ template: z.object({ spec: PodSpec }).optional() }).optional(),
});
type Item = z.output<typeof Item>;

/** Returns a name such as "configmap/cluster-info". */
export const nameOf = ({ kind, metadata }: z.output<typeof NamedObject>): string =>
  `${kind.toLowerCase()}/${metadata.name}`;

/** Every cluster has this object, so an answer without it is no evidence that the others are missing. */
const witness = 'namespace/kube-system';

/** What the add-ons of kubeadm name is read at once, which saves most clusters a question. */
const usualNames = [
  ...Object.keys(kubeadmObjects),
  ...['kube-proxy', 'coredns'].flatMap((addOn) => [`configmap/${addOn}`, `serviceaccount/${addOn}`]),
];

/** Returns the objects that exist, `forbidden` if admin.conf has lost its rights, and undefined without an answer. */
function found(ask: Ask, names: readonly string[]): ReadonlyMap<string, Item> | 'forbidden' | undefined {
  const items = [witness, ...names].map((one) => {
    const [type = '', name] = one.split('/');
    const [apiVersion, kind] = kinds[type] ?? [];
    return { apiVersion, kind, metadata: { name, namespace: name === 'cluster-info' ? 'kube-public' : 'kube-system' } };
  });
  const query = withItems(items, ['get', '--ignore-not-found', '--output=json']);
  return ask<ReadonlyMap<string, Item> | 'forbidden'>('the objects of kubeadm', query, (fact) => {
    if (fact.stderr.includes('User "kubernetes-admin" cannot get')) return ['forbidden'];
    const read = kubectlItems(fact, Item);
    const byName = new Map((read.ok ? read.value : []).map((one) => [nameOf(one), one]));
    return byName.has(witness) ? [byName] : undefined;
  })[0];
}

function denied(ask: Ask, permissions: readonly Permission[]): readonly Permission[] {
  const reviews = permissions.map(({ review }) => ({
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    spec: review,
  }));
  // The API answers a review, and stores nothing.
  const query = withItems(reviews, ['create', '--validate=false', '--output=jsonpath={.status.allowed}{"\\n"}']);
  return ask('the permissions of nodes and add-ons', query, ({ code, stdout }) => {
    const verdicts = stdout.match(/^(true|false)$/gm) ?? [];
    const isWhole = code === 0 && verdicts.length === permissions.length;
    return isWhole ? permissions.filter((_, at) => verdicts[at] === 'false') : undefined;
  });
}

/** kubeadm is ahead of the stored version during an upgrade, and may be behind it in a cluster that hlb has not created. */
function expectsKubeletAccess(ask: Ask, stored: string): boolean {
  if (!bindsKubeletAccess(stored)) return false;
  const query = command(['kubeadm', 'version', '--output=short'], { answers: 'any' });
  return ask('the version of kubeadm', query, ({ stdout }) => [bindsKubeletAccess(stdout)])[0] === true;
}

/** The controller manager may list everything, by a role that the API server itself creates. */
const tracesQuery = kubectlQuery('/etc/kubernetes/controller-manager.conf', [
  '--namespace=kube-system',
  'get',
  'configmaps,clusterrolebindings',
  '--output=name',
]);

const hasNoTraceOfKubeadm = (ask: Ask): boolean =>
  ask('the objects of the cluster', tracesQuery, ({ code, stdout }) =>
    code === 0 ? [!/\/(kubeadm[-:]|kubelet-config$|hlb[-:])/m.test(stdout)] : undefined,
  )[0] === true;

const AddOnSwitch = z.object({ disabled: z.boolean().default(false) }).prefault({});
const StoredConfiguration = z.object({
  kubernetesVersion: z.string(),
  networking: z.object({ dnsDomain: z.string().default('cluster.local') }).prefault({}),
  dns: AddOnSwitch,
  proxy: AddOnSwitch,
});

const storedIn = (objects: ReadonlyMap<string, Item>) =>
  documentIn(objects.get('configmap/kubeadm-config')?.data['ClusterConfiguration'] ?? '', StoredConfiguration);

/** Returns the domain of the cluster's Services; undefined while it is not known. */
export function dnsDomainOf(ask: Ask): string | undefined {
  const objects = found(ask, usualNames);
  return typeof objects === 'object' ? storedIn(objects)?.networking.dnsDomain : undefined;
}

const ClusterInfo = z.object({
  clusters: z.tuple([z.object({ cluster: z.object({ server: z.url(), 'certificate-authority-data': z.string() }) })]),
});

/** A joining node compares the CA in cluster-info with the hash that it is given. */
function publishesCa({ data }: Item, ca: readonly string[]): boolean {
  const encoded = documentIn(data['kubeconfig'] ?? '', ClusterInfo)?.clusters[0].cluster['certificate-authority-data'];
  const published = certificateFingerprints(Buffer.from(encoded ?? '', 'base64').toString());
  return published.some((one) => ca.length === 0 || ca.includes(one));
}

const hasKind = (text: string | undefined, kind: string): boolean =>
  documentIn(text ?? '', z.object({ kind: z.literal(kind) })) !== undefined;

/** Reports whether the programs that read an object at their next start or join can use it. */
function isUsable(object: Item, ca: readonly string[]): boolean {
  const { data } = object;
  switch (nameOf(object)) {
    case 'configmap/kubeadm-config':
      return documentIn(data['ClusterConfiguration'] ?? '', StoredConfiguration) !== undefined;
    case 'configmap/kubelet-config':
      return isKubeletConfig(data['kubelet'] ?? '');
    case 'configmap/cluster-info':
      return publishesCa(object, ca);
    case 'configmap/kube-proxy':
      return hasKind(data['config.conf'], 'KubeProxyConfiguration') && hasKind(data['kubeconfig.conf'], 'Config');
    default:
      return true;
  }
}

type Needed = readonly (readonly [name: string, purpose: Purpose])[];

function unusable(needed: Needed, objects: ReadonlyMap<string, Item>, ca: readonly string[]): readonly Problem[] {
  return needed.flatMap(([name, purpose]) => {
    const object = objects.get(name);
    if (object !== undefined && isUsable(object, ca)) return [];
    return { purpose, text: `${name} is ${object === undefined ? 'missing' : 'damaged'}`, objects: [name] };
  });
}

export const addOnWorkloads = { 'kube-proxy': 'daemonset/kube-proxy', coredns: 'deployment/coredns' } as const;

/** The pod's own setting wins, and a hardened pod may mount its token itself. */
const lacksToken = (spec: z.output<typeof PodSpec>, account: Item | undefined): boolean =>
  account?.automountServiceAccountToken === false &&
  spec.automountServiceAccountToken === undefined &&
  spec.volumes.every(({ projected }) => projected === undefined);

/** Returns what the pods of the add-ons need to start. The workloads name it, since an operator may have installed others. */
function needsOfAddOns(objects: ReadonlyMap<string, Item>) {
  const all = (['kube-proxy', 'coredns'] as const).flatMap((addOn) => {
    const spec = objects.get(addOnWorkloads[addOn])?.spec?.template?.spec;
    if (spec === undefined) return [];
    const maps = spec.volumes.flatMap(({ configMap: map }) => (map?.optional === false ? `configmap/${map.name}` : []));
    const account = `serviceaccount/${spec.serviceAccountName}`;
    const names = [account, ...maps];
    return {
      needed: names.map((name) => [name, addOn] as const),
      allowed: addOnPermission(addOn, spec.serviceAccountName),
      withoutToken: lacksToken(spec, objects.get(account))
        ? [{ purpose: addOn, text: `${account} gives its pods no token`, objects: [account] }]
        : [],
    };
  });
  return {
    needed: all.flatMap(({ needed }) => needed),
    permissions: all.map(({ allowed }) => allowed),
    withoutToken: all.flatMap(({ withoutToken }) => withoutToken),
  };
}

/** `ca` are the fingerprints of the CA on this control plane. */
export function readObjects(ask: Ask, ca: readonly string[]): ClusterObjects {
  const objects = found(ask, usualNames);
  if (objects === undefined) return { problems: [], is_empty: false };
  if (objects === 'forbidden') {
    const text = `admin.conf has no rights, which ${adminBinding} gives it`;
    return { problems: [{ purpose: 'cluster', text, objects: [adminBinding] }], is_empty: hasNoTraceOfKubeadm(ask) };
  }
  const ofAddOns = needsOfAddOns(objects);
  const others = ofAddOns.needed.map(([name]) => name).filter((name) => !usualNames.includes(name));
  const further = others.length === 0 ? undefined : found(ask, others);
  const all = new Map([...objects, ...(typeof further === 'object' ? further : [])]);
  const stored = storedIn(objects);
  const needsAccess = expectsKubeletAccess(ask, stored?.kubernetesVersion ?? '');
  // kubeadm and the API are asked at the same time, since a module has few rounds of questions.
  const denials = denied(ask, [...nodePermissions, kubeletAccess, ...ofAddOns.permissions]).filter(
    (one) => one !== kubeletAccess || needsAccess,
  );
  const problems = [
    ...unusable([...Object.entries(kubeadmObjects), ...ofAddOns.needed], all, ca),
    ...needsOfAddOns(all).withoutToken,
    ...denials.map(({ purpose, denial, objects: names }) => ({ purpose, text: denial, objects: [...names] })),
  ];
  // An add-on that the cluster has never had is a pending change.
  const isOff = (purpose: Purpose): boolean =>
    (purpose === 'coredns' && stored?.dns.disabled === true) ||
    (purpose === 'kube-proxy' && stored?.proxy.disabled === true);
  return {
    problems: problems.filter(({ purpose }) => !isOff(purpose)),
    // The admin.conf of a kubeadm before 1.29 needs no binding.
    is_empty: objects.size === 1 && hasNoTraceOfKubeadm(ask),
  };
}
