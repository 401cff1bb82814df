import { addTo } from '../../core/lists-by-key.ts';
import { getOrAdd } from '../../core/memo.ts';
import type { KubeNode } from '../model/snapshot.ts';
import { type AffinityTerm, type NodeTerms, type Pod, selects, type Spread } from './state.ts';

// The filters of the scheduler that decide which nodes can take the replacement of a pod.
// https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
// https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/

type Taint = KubeNode['taints'][number];

const tolerationOf = ({ tolerations }: Pod, { key, value, effect }: Taint) =>
  tolerations.find(
    (one) =>
      [key, ''].includes(one.key) &&
      [effect, ''].includes(one.effect) &&
      (one.operator === 'Exists' || one.value === value),
  );

export const tolerates = (pod: Pod, taint: Taint): boolean =>
  taint.effect === 'PreferNoSchedule' || tolerationOf(pod, taint) !== undefined;

/** Reports whether a taint deletes a running pod, at once or after its `tolerationSeconds`. */
export function isEvictedBy(pod: Pod, taint: Taint): boolean {
  const toleration = tolerationOf(pod, taint);
  return taint.effect === 'NoExecute' && (toleration === undefined || toleration.tolerationSeconds !== undefined);
}

export const meets = (terms: NodeTerms, name: string, { labels }: KubeNode): boolean =>
  terms.length === 0 ||
  terms.some(
    (term) => selects(term, labels) && selects({ matchExpressions: term.matchFields }, { 'metadata.name': name }),
  );

const selectsNode = (pod: Pod, name: string, node: KubeNode): boolean =>
  selects({ matchLabels: pod.nodeSelector }, node.labels) && meets(pod.nodeTerms, name, node);

/** hlb uncordons the nodes that it has cordoned. */
const toleratesNode = (pod: Pod, node: KubeNode): boolean =>
  node.taints.every(
    (one) => tolerates(pod, one) || (node.cordoned_by_hlb && one.key.startsWith('node.kubernetes.io/')),
  );

export const mayRunOn = (pod: Pod, name: string, node: KubeNode): boolean =>
  selectsNode(pod, name, node) && toleratesNode(pod, node);

/** hlb does not read the labels of namespaces, so it cannot evaluate such a term. */
const needsNamespaceLabels = ({ namespaceSelector: selector }: AffinityTerm): boolean =>
  selector !== undefined && Object.keys(selector.matchLabels).length + selector.matchExpressions.length > 0;

/** Reports whether a term of a pod in the namespace `own` selects another pod. */
const isSelectedBy = (term: AffinityTerm, own: string, { namespace, labels }: Pod): boolean =>
  term.labelSelector !== undefined &&
  (term.namespaceSelector !== undefined ||
    (term.namespaces.length > 0 ? term.namespaces : [own]).includes(namespace)) &&
  selects(term.labelSelector, labels);

/** The cluster while some nodes are drained. */
export interface Layout {
  /** The node of each evicted pod's replacement; undefined while it has none. */
  readonly replacements: ReadonlyMap<Pod, string | undefined>;
  readonly cordoned: ReadonlySet<string>;
}

/** A rule that ties a pod to the places of other pods. `reason` is for a pod to which it leaves no node. */
export interface PodRule {
  readonly reason: string;
  readonly admits: (node: string) => boolean;
}

export interface Placement {
  readonly rulesOf: (pod: Pod, layout: Layout) => readonly PodRule[];
  /** Returns why hlb cannot predict whether a replacement finds a node; undefined if it can. */
  readonly whyUnpredictable: (pod: Pod) => string | undefined;
}

export function createPlacement(allPods: readonly Pod[], nodes: Readonly<Record<string, KubeNode>>): Placement {
  const pods = allPods.filter(({ node, endsAt }) => node !== '' && endsAt === undefined);
  const keyOf = (term: AffinityTerm, { namespace }: Pod): string => JSON.stringify([term, namespace]);
  // The replicas of a workload have the same terms, so each term is evaluated once.
  const selected = new Map<string, readonly Pod[]>();
  const podsOf = (term: AffinityTerm, owner: Pod): readonly Pod[] =>
    getOrAdd(selected, keyOf(term, owner), () => pods.filter((one) => isSelectedBy(term, owner.namespace, one)));
  const repelling = new Map<string, { term: AffinityTerm; namespace: string; owners: Pod[] }>();
  const byPort = new Map<string, Pod[]>();
  for (const pod of pods) {
    for (const term of pod.antiAffinity)
      getOrAdd(repelling, keyOf(term, pod), () => ({ term, namespace: pod.namespace, owners: [] })).owners.push(pod);
    for (const port of pod.hostPorts) addTo(byPort, port, pod);
  }
  const repellersOf = (pod: Pod) =>
    [...repelling.values()].filter(({ term, namespace }) => isSelectedBy(term, namespace, pod));

  const domainOf = (node: string, key: string): string | undefined => nodes[node]?.labels[key];
  const nodesOf = (some: readonly Pod[], { replacements }: Layout): readonly string[] =>
    some.flatMap((pod) => (replacements.has(pod) ? replacements.get(pod) : pod.node) ?? []);
  /** Returns a test of whether a node is in one topology domain with any of these pods. */
  function sharesDomain(some: readonly Pod[], key: string, layout: Layout): PodRule['admits'] {
    const domains = new Set(nodesOf(some, layout).flatMap((node) => domainOf(node, key) ?? []));
    return (node) => [domainOf(node, key) ?? []].flat().some((domain) => domains.has(domain));
  }

  function spreadRule(pod: Pod, spread: Spread, layout: Layout): PodRule {
    const { topologyKey: key, labelSelector } = spread;
    const isCounted = ([name, node]: readonly [string, KubeNode]): boolean =>
      pod.spread.every(({ topologyKey }) => topologyKey in node.labels) &&
      (spread.nodeAffinityPolicy === 'Ignore' || selectsNode(pod, name, node)) &&
      (spread.nodeTaintsPolicy === 'Ignore' || (toleratesNode(pod, node) && !layout.cordoned.has(name)));
    const counted = new Set(Object.entries(nodes).flatMap((entry) => (isCounted(entry) ? entry[0] : [])));
    const counts = new Map([...counted].map((name) => [domainOf(name, key), 0]));
    const term = { topologyKey: key, labelSelector, namespaces: [] };
    const peers = podsOf(term, pod).filter(({ labels }) =>
      spread.matchLabelKeys.every((name) => !(name in pod.labels) || labels[name] === pod.labels[name]),
    );
    for (const node of nodesOf(peers, layout).filter((name) => counted.has(name)))
      counts.set(domainOf(node, key), (counts.get(domainOf(node, key)) ?? 0) + 1);
    const least = counts.size < spread.minDomains ? 0 : Math.min(...counts.values());
    const own = isSelectedBy(term, pod.namespace, pod) ? 1 : 0;
    return {
      reason: 'its topology spread constraint allows no other node',
      admits: (node) =>
        domainOf(node, key) !== undefined && (counts.get(domainOf(node, key)) ?? 0) + own - least <= spread.maxSkew,
    };
  }

  function affinityRules(pod: Pod, layout: Layout): readonly PodRule[] {
    const [first] = pod.affinity;
    if (first === undefined || pod.affinity.some(needsNamespaceLabels)) return [];
    const meetsAll = (one: Pod): boolean => pod.affinity.every((term) => isSelectedBy(term, pod.namespace, one));
    const partners = podsOf(first, pod).filter(meetsAll);
    // The first of several pods that attract each other may start anywhere.
    const isFirst = nodesOf(partners, layout).length === 0 && meetsAll(pod);
    return pod.affinity.map(({ topologyKey: key }) => ({
      reason: 'its pod affinity allows no other node',
      admits: isFirst ? (node) => domainOf(node, key) !== undefined : sharesDomain(partners, key, layout),
    }));
  }

  function rulesOf(pod: Pod, layout: Layout): readonly PodRule[] {
    const apart = (reason: string, term: AffinityTerm, others: readonly Pod[]): readonly PodRule[] => {
      const isNear = sharesDomain(others, term.topologyKey, layout);
      return needsNamespaceLabels(term) ? [] : [{ reason, admits: (node) => !isNear(node) }];
    };
    const portUsers = pod.hostPorts.flatMap((port) => byPort.get(port) ?? []);
    const busy = new Set(nodesOf(portUsers, layout));
    return [
      ...pod.spread.map((spread) => spreadRule(pod, spread, layout)),
      ...affinityRules(pod, layout),
      ...pod.antiAffinity.flatMap((term) =>
        apart('its pod anti-affinity allows no other node', term, podsOf(term, pod)),
      ),
      ...repellersOf(pod).flatMap(({ term, owners }) =>
        apart('the anti-affinity of other pods allows it no other node', term, owners),
      ),
      { reason: 'its host port is in use on the other nodes', admits: (node) => !busy.has(node) },
    ];
  }

  function whyUnpredictable(pod: Pod): string | undefined {
    if (!['', 'default-scheduler'].includes(pod.scheduler)) return 'it has its own scheduler';
    if (pod.hasDeviceClaims) return 'it claims devices';
    const terms = [...pod.affinity, ...pod.antiAffinity, ...repellersOf(pod).map(({ term }) => term)];
    return terms.some(needsNamespaceLabels) ? 'a pod affinity selects namespaces by their labels' : undefined;
  }

  return { rulesOf, whyUnpredictable };
}
