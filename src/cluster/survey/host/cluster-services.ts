import { isIP } from 'node:net';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { kubectlQuery } from '../../objects/kubectl.ts';
import type { Ask } from '../../workloads/host/workloads.ts';
import type { ClusterServices } from '../../model/snapshot.ts';
import { dnsDomainOf } from '../../control-plane/host/kubeadm-objects.ts';
import { unknownNameQuery } from './dns.ts';

/** Reads whether the API serves all its groups, kube-proxy and CoreDNS follow the Services, and new pods get a network. */

/** Lists objects with one line each, since the JSON of all Services would be large. A message may have line breaks. */
function rows(ask: Ask, what: string, words: readonly string[], columns: readonly string[]): readonly string[][] {
  const row = columns.map((path) => `{${path}}`).join('{"\\t"}');
  const query = kubectlQuery(adminKubeconfig, [
    'get',
    ...words,
    `--output=jsonpath={range .items[*]}${row}{"\\n"}{end}`,
  ]);
  return ask(what, query, ({ code, stdout }) =>
    code === 0
      ? stdout
          .split('\n')
          .map((line) => line.split('\t'))
          .filter(({ length }) => length === columns.length)
      : undefined,
  );
}

const condition = (type: string, field: string): string => `.status.conditions[?(@.type=="${type}")].${field}`;

const unavailableGroups = (ask: Ask): ClusterServices['unavailable'] =>
  rows(
    ask,
    'the APIServices',
    ['apiservices'],
    ['.metadata.name', '.spec.service.namespace', condition('Available', 'status'), condition('Available', 'message')],
  ).flatMap(([name = '', namespace = '', status, message = '']) =>
    status === 'False' ? { name, namespace, message } : [],
  );

const addOnPods = (ask: Ask) =>
  rows(
    ask,
    'the pods of kube-proxy and CoreDNS',
    ['pods', '--namespace=kube-system', '--selector=k8s-app in (kube-proxy,kube-dns)'],
    [
      '.metadata.labels.k8s-app',
      '.metadata.name',
      '.spec.nodeName',
      '.status.podIP',
      condition('Ready', 'status'),
      condition('Ready', 'lastTransitionTime'),
      '.status.containerStatuses[*].state.waiting.reason',
      '.status.phase',
    ],
  ).map(([app = '', name = '', node = '', address = '', ready, since = '', waiting = '', phase = '']) => ({
    app,
    name,
    node,
    address,
    ready: ready === 'True',
    since: Date.parse(since) || 0,
    problem: waiting || phase,
  }));

/** CoreDNS remembers for 30 s that a name did not exist. */
const cachedMs = 40_000;

/** One kubectl lists both kinds. Calico has another kind of the same name, so the group is part of the request. */
function servicesAndPolicies(ask: Ask): readonly string[][] {
  const otherProxy = String.raw`.metadata.labels.service\.kubernetes\.io/service-proxy-name`;
  const columns = [
    '.kind',
    '.metadata.name',
    '.metadata.namespace',
    '.metadata.creationTimestamp',
    '.spec.clusterIP',
    otherProxy,
  ];
  return rows(ask, 'the Services', ['services,networkpolicies.networking.k8s.io', '--all-namespaces'], columns);
}

/** Returns the newest of the Services that kube-proxy and CoreDNS must both know by now. */
function newestService(listed: readonly string[][], now: number): ClusterServices['newest'] {
  const all = listed.flatMap(([, name, namespace, created = '', address = '', proxy]) =>
    isIP(address) !== 0 && proxy === '' && Date.parse(created) < now * 1000 - cachedMs
      ? { name: `${name}.${namespace}`, created_at: Date.parse(created) }
      : [],
  );
  return all.toSorted((one, other) => other.created_at - one.created_at)[0] ?? null;
}

/** kubelet tries again every 15 s or so, and the first tries after a boot may fail. */
const failingMs = 25_000;

/** kubelet sends one event in five minutes about a pod that has had many. */
const silentMs = 360_000;

/** The events are read only if a pod waits, since a cluster keeps them for an hour. */
function podsWithoutNetwork(ask: Ask, now: number): ClusterServices['without_network'] {
  const waiting = rows(
    ask,
    'the pending pods',
    ['pods', '--all-namespaces', '--field-selector=status.phase=Pending,spec.nodeName!=,status.podIP='],
    ['.metadata.uid', '.spec.nodeName', '.metadata.namespace', '.metadata.name'],
  );
  if (waiting.length === 0) return [];
  const events = rows(
    ask,
    'the events of pods',
    ['events', '--all-namespaces', '--field-selector=reason=FailedCreatePodSandBox'],
    ['.involvedObject.uid', '.firstTimestamp', '.lastTimestamp', '.message'],
  );
  const failures = new Map<string, { readonly first: number; readonly last: number; readonly message: string }>();
  for (const [uid = '', first = '', last = '', message = ''] of events) {
    if (!message.includes('failed to setup network')) continue;
    const known = failures.get(uid) ?? { first: Number.POSITIVE_INFINITY, last: 0 };
    failures.set(uid, {
      first: Math.min(known.first, Date.parse(first)),
      last: Math.max(known.last, Date.parse(last)),
      message: message.replace(/^.*failed to setup network for sandbox "\w*": /, ''),
    });
  }
  const failing = waiting.flatMap(([uid = '', node = '', namespace = '', name = '']) => {
    const { first = 0, last = 0, message = '' } = failures.get(uid) ?? {};
    return last - first >= failingMs && now * 1000 - last < silentMs ? { node, namespace, name, message } : [];
  });
  return [...new Map(failing.map((pod) => [pod.node, pod])).values()];
}

/** `now` is in seconds. */
export function readServices(ask: Ask, now: number): ClusterServices {
  const [pods, listed, domain] = [addOnPods(ask), servicesAndPolicies(ask), dnsDomainOf(ask)];
  const newest = newestService(listed, now);
  const policies = listed.flatMap(([kind, name, namespace]) =>
    kind === 'NetworkPolicy' ? `${namespace}/${name}` : [],
  );
  const servers = pods.filter(({ app, ready, address }) => app === 'kube-dns' && ready && isIP(address) !== 0);
  const addresses = servers.map(({ address }) => address);
  const stale =
    newest === null || domain === undefined || servers.length === 0
      ? []
      : ask('the answers of CoreDNS', unknownNameQuery(addresses, `${newest.name}.svc.${domain}`), ({ stdout }) =>
          servers.filter(({ address }) => stdout.split('\n').includes(address)),
        );
  return {
    unavailable: unavailableGroups(ask),
    pods,
    newest,
    ...(policies.length > 0 && { policies }),
    stale_dns: stale.map(({ name }) => name),
    without_network: podsWithoutNetwork(ask, now),
  };
}
