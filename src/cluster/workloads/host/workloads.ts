import { z } from 'zod';
import type { ClusterModel } from '../../model/settings/model.ts';
import { type Answer, answered, unanswered } from '../../model/snapshot.ts';
import {
  AffinityTerm,
  amountOf,
  Budget,
  Controller,
  idOf,
  isEvictable,
  Labels,
  names,
  NodeTerms,
  type Pod,
  Progress,
  Reference,
  Spread,
  surgeLabel,
  text,
  titleOf,
  Toleration,
  Volume,
  type WorkloadState,
} from '../state.ts';
import { addTo } from '../../../core/lists-by-key.ts';
import { someOf } from '../../../core/some-of.ts';
import { attempt, command } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { CommandFact, CommandQuery, Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { complaintOf, kubectlQuery } from '../../objects/kubectl.ts';

// Later questions depend on earlier answers. So each reader is one function, which `queriesOf` runs to list its questions, and
// `readWith` to get its result.

/** Returns the decoded items; none while there is no answer. `decode` returns undefined for an answer that is not usable. */
export type Ask = <T>(
  what: string,
  query: CommandQuery,
  decode: (fact: CommandFact) => readonly T[] | undefined,
) => readonly T[];

function asking<T>(seen: Seen, reader: (ask: Ask) => T) {
  const [queries, problems]: [Observation[], string[]] = [[], []];
  const value = reader((what, query, decode) => {
    queries.push(attempt(query));
    const found = seen.maybe(attempt(query));
    const items = found?.answered ? decode(found.fact) : undefined;
    if (items !== undefined) return items;
    const reason = found?.answered ? found.fact.code !== 0 && complaintOf(found.fact) : found?.reason;
    problems.push(`kubectl did not list ${what}: ${reason || 'its answer is not as expected'}`);
    return [];
  });
  return { queries, problems, value };
}

export const queriesOf = (seen: Seen, reader: (ask: Ask) => unknown): readonly Observation[] =>
  asking(seen, reader).queries;

export function readWith<T>(seen: Seen, reader: (ask: Ask) => T): Answer<T> {
  const { problems, value } = asking(seen, reader);
  return problems[0] === undefined ? answered(value) : unanswered(problems[0]);
}

/** kubectl prints a list, or for names a single object or nothing. */
export function get<T>(ask: Ask, what: string, schema: z.ZodType<T>, ...words: readonly string[]): readonly T[] {
  const Printed = z.union([
    z.object({ items: z.array(schema) }).transform(({ items }) => items),
    schema.transform((one) => [one]),
  ]);
  const format = words[0]?.startsWith('--raw') ? [] : ['--output=json'];
  return ask(what, kubectlQuery(adminKubeconfig, ['get', ...words, ...format]), ({ code, stdout }) => {
    if (code !== 0) return undefined;
    return stdout.trim() === '' && words.includes('--ignore-not-found')
      ? []
      : Printed.safeParse(parseGoJson(stdout)).data;
  });
}

const json = <S extends z.ZodType>(schema: S) =>
  z.preprocess((value: string) => parseGoJson(value) ?? undefined, schema);
/** JSONPath separates several results with a space. */
const several = <S extends z.ZodType>(schema: S) =>
  z.preprocess((value: string) => parseGoJson(`[${value.replaceAll('} {', '},{')}]`), z.array(schema));
const column = <S extends z.ZodType>(path: string, schema: S): S => schema.describe(path);
const Condition = z.object({
  type: text,
  status: text,
  reason: text,
  message: text,
  lastTransitionTime: z.string().nullish(),
});

const AffinityTerms = json(z.array(AffinityTerm).default([]));

const HostPorts = several(
  z.object({ hostPort: z.int(), protocol: text }).transform((one) => `${one.hostPort}/${one.protocol}`),
);
const Words = text.transform((all) => all.split(' '));
const sidecars = '.spec.initContainers[?(@.restartPolicy=="Always")]';

const Row = z.object({
  namespace: column('.metadata.namespace', text),
  name: column('.metadata.name', text),
  uid: column('.metadata.uid', text),
  node: column('.spec.nodeName', text),
  labels: column('.metadata.labels', json(Labels.default({}))),
  owners: column(
    '.metadata.ownerReferences[*]',
    several(z.object({ kind: text, name: text, controller: z.boolean().optional() })),
  ),
  mirror: column(String.raw`.metadata.annotations.kubernetes\.io/config\.mirror`, text),
  emptyDirs: column('.spec.volumes[*].emptyDir', text),
  conditions: column('.status.conditions[*]', several(Condition)),
  waits: column('.status.containerStatuses[*].state.waiting', several(Condition)),
  deleted: column('.metadata.deletionTimestamp', text),
  finalizers: column('.metadata.finalizers', json(names)),
  graceSeconds: column('.spec.terminationGracePeriodSeconds', text.transform(Number)),
  claims: column('.spec.volumes[*].persistentVolumeClaim', several(z.object({ claimName: text }))),
  requests: column('.spec.containers[*].resources.requests', several(Labels)),
  // Whole containers would bring their environment with them. Each has a name and resources, so these two lists match.
  initNames: column('.spec.initContainers[*].name', Words),
  initResources: column('.spec.initContainers[*].resources', several(z.object({ requests: Labels.default({}) }))),
  sidecarNames: column(`${sidecars}.name`, Words),
  ownRequests: column('.spec.resources.requests', json(Labels.default({}))),
  overhead: column('.spec.overhead', json(Labels.default({}))),
  nodeSelector: column('.spec.nodeSelector', json(Labels.default({}))),
  nodeTerms: column(
    '.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms',
    json(NodeTerms),
  ),
  tolerations: column('.spec.tolerations[*]', several(Toleration)),
  spread: column(
    '.spec.topologySpreadConstraints',
    json(z.array(Spread).default([])).transform((all) =>
      all.filter((one) => one.whenUnsatisfiable === 'DoNotSchedule'),
    ),
  ),
  affinity: column('.spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution', AffinityTerms),
  antiAffinity: column('.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution', AffinityTerms),
  hostPorts: column('.spec.containers[*].ports[?(@.hostPort)]', HostPorts),
  sidecarPorts: column(`${sidecars}.ports[?(@.hostPort)]`, HostPorts),
  scheduler: column('.spec.schedulerName', text),
  hasDeviceClaims: column(
    '.spec.resourceClaims[*].name',
    text.transform((claims) => claims !== ''),
  ),
  priority: column('.spec.priority', text.transform(Number)),
  isBatch: column(
    '.spec.restartPolicy',
    text.transform((policy) => policy === 'Never' || policy === 'OnFailure'),
  ),
  phase: column('.status.phase', text),
});
type Row = z.output<typeof Row>;

/** JSON has no raw tab. */
const template = `${Object.values(Row.shape)
  .map(({ description }) => `{${description}}`)
  .join('{"\\t"}')}{"\\n"}`;

/**
 * Prints one short line for each pod. "kubectl get" would hold all pods in the memory of the control plane, so the script
 * asks for one page at a time, and "kubectl patch --local" only formats it.
 */
const pagingScript = String.raw`next=
while :; do
  page=$(kubectl --kubeconfig=${adminKubeconfig} --request-timeout=60s get --raw="$2&limit=1000&continue=$next") || exit
  start=$(printf %s "$page" | head -c 4096 | tr -d ' \n')
  case $start in
    *'"items":[{'*) printf %s "$page" | kubectl patch --local --filename=- --type=merge --patch={} --output="jsonpath=$1" || exit ;;
    *'"items":'*) ;;
    *) echo 'its answer is no list' >&2; exit 1 ;;
  esac
  next=$(printf %s "$start" | sed -n 's/"items":.*//; s/.*"continue":"\([^"]*\)".*/\1/p')
  [ -n "$next" ] || break
done`;

function ownerOf({ mirror, node, owners, labels }: Row): Pod['owner'] {
  if (mirror !== '') return { kind: 'Node', name: node };
  const owner = owners.find((one) => (surgeLabel in labels ? one.kind === 'Deployment' : one.controller));
  const suffix = `-${labels['pod-template-hash']}`;
  if (owner?.kind === 'ReplicaSet' && owner.name.endsWith(suffix))
    return { kind: 'Deployment', name: owner.name.slice(0, -suffix.length) };
  return owner && { kind: owner.kind, name: owner.name };
}

/** Counts as `PodRequests` of the scheduler does: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/ */
function requestsOf({ requests, initNames, initResources, sidecarNames, ownRequests, overhead }: Row): Pod['requests'] {
  const inits = initResources.map((one, at) => ({ ...one, isSidecar: sidecarNames.includes(initNames[at] ?? '') }));
  const all = [...requests, ...inits.map((one) => one.requests), ownRequests, overhead];
  const requestOf = (resource: string): number => {
    const amountIn = (one: Row['overhead']): number => amountOf(one[resource] ?? '0');
    if (resource in ownRequests) return amountIn(ownRequests) + amountIn(overhead);
    // An init container runs beside the sidecars that have started before it.
    let [ofSidecars, peak] = [0, 0];
    for (const one of inits)
      if (one.isSidecar) ofSidecars += amountIn(one.requests);
      else peak = Math.max(peak, ofSidecars + amountIn(one.requests));
    const running = requests.reduce((sum, one) => sum + amountIn(one), ofSidecars);
    return Math.max(running, peak) + amountIn(overhead);
  };
  return Object.fromEntries(all.flatMap((one) => Object.keys(one)).map((resource) => [resource, requestOf(resource)]));
}

function podOf(row: Row): Pod {
  const { conditions, deleted } = row;
  const ready = conditions.find(({ type, status }) => type === 'Ready' && status === 'True');
  const [cause] = [...row.waits, ...conditions.filter(({ status, reason }) => status === 'False' && reason !== '')];
  return {
    ...row,
    owner: ownerOf(row),
    hasEmptyDir: row.emptyDirs !== '',
    claims: row.claims.map(({ claimName }) => claimName),
    readySince: ready && deleted === '' ? Date.parse(ready.lastTransitionTime ?? '') / 1000 || 0 : undefined,
    endsAt: deleted === '' ? undefined : Date.parse(deleted) / 1000,
    isPending: row.phase === 'Pending',
    isUnschedulable: row.node === '' && conditions.some(({ reason }) => reason === 'Unschedulable'),
    problem: [cause?.reason ?? row.phase, cause?.message].filter(Boolean).join(', ').replace(/\s+/g, ' '),
    requests: { pods: 1, ...requestsOf(row) },
    hostPorts: [...row.hostPorts, ...row.sidecarPorts],
  };
}

export function podsAt(
  ask: Ask,
  { namespace, node, labels = '' }: Partial<Record<'namespace' | 'node' | 'labels', string>>,
) {
  const fields = node === undefined ? '' : `spec.nodeName=${node}`;
  const search = new URLSearchParams({ fieldSelector: fields, labelSelector: labels }).toString();
  const path = `/api/v1/${namespace === undefined ? '' : `namespaces/${namespace}/`}pods?${search}`;
  const query = command(['sh', '-c', pagingScript, 'sh', template, path], { timeoutMs: 600_000, answers: 'any' });
  return ask('the pods', query, ({ code, stdout }) => {
    const keys = Object.keys(Row.shape);
    const lines = stdout.split('\n').flatMap((line) => (line === '' ? [] : [line.split('\t')]));
    if (code !== 0 || lines.some(({ length }) => length !== keys.length)) return undefined;
    return z
      .array(Row)
      .safeParse(lines.map((line) => Object.fromEntries(keys.map((key, at) => [key, line[at]]))))
      .data?.filter(({ phase, deleted }) => deleted !== '' || !['Succeeded', 'Failed'].includes(phase))
      .map(podOf);
  });
}

const Webhook = z.object({
  name: z.string(),
  failurePolicy: z.string().default('Fail'),
  clientConfig: z.object({ service: Reference.optional() }),
  rules: z.array(z.object({ apiGroups: names, operations: names, resources: names })).default([]),
});
const Webhooks = z.object({
  kind: z.string(),
  metadata: z.object({ name: z.string() }),
  webhooks: z.array(Webhook).default([]),
});
const Endpoint = z.object({
  conditions: z.object({ ready: z.boolean().default(true) }).prefault({}),
  targetRef: Reference.prefault({}),
});
const Slice = z.object({ endpoints: z.array(Endpoint).nullish() });

const has = (list: readonly string[], name: string): boolean => [name, '*', '*/*'].some((one) => list.includes(one));
const admitsPods = ({ failurePolicy, rules }: z.output<typeof Webhook>): boolean =>
  failurePolicy === 'Fail' &&
  rules.some((one) => has(one.apiGroups, '') && has(one.operations, 'CREATE') && has(one.resources, 'pods'));

/** Only the API server knows whether a webhook with a URL answers, so those are left out. */
export const requiredWebhooks = (ask: Ask) =>
  get(ask, 'the admission webhooks', Webhooks, 'validatingwebhookconfigurations,mutatingwebhookconfigurations').flatMap(
    ({ kind, metadata, webhooks }) =>
      webhooks.filter(admitsPods).flatMap(({ name, clientConfig }) => {
        if (clientConfig.service === undefined) return [];
        const { namespace, name: service } = clientConfig.service;
        const where = [`--namespace=${namespace}`, `--selector=kubernetes.io/service-name=${service}`];
        const pods = get(ask, 'the endpoints of a webhook', Slice, 'endpointslices', ...where)
          .flatMap(({ endpoints }) => endpoints ?? [])
          .flatMap(({ conditions, targetRef }) => (conditions.ready ? titleOf(targetRef) : []));
        return { name, configuration: `${kind}/${metadata.name}`, namespace, service, pods };
      }),
  );

/** Creates a pod in each namespace as a dry run. A policy may well reject that pod, so only a failed call counts. */
export const admissionErrors = (ask: Ask, pods: readonly Pod[]): readonly string[] =>
  [...new Set(pods.map(({ namespace }) => namespace))].flatMap((namespace) => {
    const words = [`--namespace=${namespace}`, 'run', 'hlb-dry-run', '--image=none', '--dry-run=server'];
    return ask('a new pod', kubectlQuery(adminKubeconfig, words), (fact) =>
      fact.stderr.includes('failed calling webhook')
        ? [`The namespace ${namespace} admits no new pod: ${complaintOf(fact)}`]
        : [],
    );
  });

type Conditions = ClusterModel['maintenance_conditions'];

const unmetOf = (ask: Ask, conditions: Conditions): readonly string[] =>
  conditions.flatMap(({ resource, namespace, selector, jsonpath, values }) => {
    const scope = [namespace === '' ? '--all-namespaces' : `--namespace=${namespace}`, `--selector=${selector}`];
    const output = `--output=jsonpath={range .items[*]}{.metadata.name}={${jsonpath}}{"\\n"}{end}`;
    return ask(resource, kubectlQuery(adminKubeconfig, ['get', resource, ...scope, output]), (fact) => {
      const lines = fact.stdout.split('\n').filter((line) => line !== '');
      const wrong = lines.filter((line) => !values.includes(line.slice(line.indexOf('=') + 1)));
      const found = fact.code !== 0 ? complaintOf(fact) : lines.length === 0 ? 'no such object' : someOf(wrong);
      return found === '' ? [] : [`Expected ${jsonpath} of ${resource} to be ${values.join(' or ')}, found ${found}`];
    });
  });

export const progressName = 'hlb-drain';

/** After a day, a workload that has not recovered counts as broken. */
function progressOf(ask: Ask, now: number): Progress {
  const Stored = z.object({ data: z.object({ progress: json(Progress) }) });
  const [found] = get(
    ask,
    `the ConfigMap ${progressName}`,
    Stored,
    'configmap',
    progressName,
    '--namespace=kube-system',
    '--ignore-not-found',
  );
  const progress = found?.data.progress ?? Progress.parse({});
  return now - progress.plan < 86_400 ? progress : Progress.parse({});
}

const budgetsAt = (ask: Ask): readonly Budget[] =>
  get(ask, 'the disruption budgets', Budget, '--raw=/apis/policy/v1/poddisruptionbudgets');

export const controllersAt = (ask: Ask): readonly Controller[] =>
  get(ask, 'the workloads', Controller, 'deployments,statefulsets', '--all-namespaces');

/** Reads the whole cluster, once for a run. */
export function readCluster(ask: Ask, conditions: Conditions, now: number) {
  const pods = podsAt(ask, {});
  return {
    pods,
    controllers: controllersAt(ask),
    volumes: pods.some(({ claims }) => claims.length > 0) ? get(ask, 'the volumes', Volume, 'persistentvolumes') : [],
    budgets: budgetsAt(ask),
    webhooks: requiredWebhooks(ask),
    unmet: unmetOf(ask, conditions),
    progress: progressOf(ask, now),
  };
}

/** Returns few label selectors that together include the pods of all these controllers. */
function selectorsOf(controllers: readonly Controller[]): readonly string[] {
  const byKeys = new Map<string, Controller['matchLabels'][]>();
  for (const { matchLabels } of controllers) addTo(byKeys, Object.keys(matchLabels).join(), matchLabels);
  return [...byKeys.values()].map((all) =>
    Object.keys(all[0] ?? {})
      .map((key) => `${key} in (${all.map((one) => one[key]).join()})`)
      .join(),
  );
}

/** Reads the pods of some nodes, and the other replicas of their workloads and of those that are not ready again. */
export function readBatch(ask: Ask, nodes: readonly string[], conditions: Conditions, now: number): WorkloadState {
  const [own, progress] = [nodes.flatMap((node) => podsAt(ask, { node })).filter(isEvictable), progressOf(ask, now)];
  const byNamespace = new Map<string, string[]>();
  const awaited = Object.keys({ ...progress.owed, ...progress.unready });
  for (const id of new Set([...own.flatMap((pod) => idOf(pod) ?? []), ...awaited].sort())) {
    const [kind, namespace = '', name] = id.split('/');
    addTo(byNamespace, namespace, `${kind}/${name}`);
  }
  const found = [...byNamespace].map(([namespace, all]) => {
    const builtIn = all.filter((one) => /^(Deployment|ReplicaSet|StatefulSet)\//.test(one));
    const words = [...builtIn, `--namespace=${namespace}`, '--ignore-not-found'];
    const controllers = builtIn.length === 0 ? [] : get(ask, 'the workloads', Controller, ...words);
    // The labels of a custom controller are unknown.
    const selectors = builtIn.length < all.length ? [''] : selectorsOf(controllers);
    return { controllers, pods: selectors.flatMap((labels) => podsAt(ask, { namespace, labels })) };
  });
  return {
    pods: [...new Map([...own, ...found.flatMap(({ pods }) => pods)].map((pod) => [pod.uid, pod])).values()],
    controllers: found.flatMap(({ controllers }) => controllers),
    budgets: own.length === 0 ? [] : budgetsAt(ask),
    webhooks: own.length === 0 ? [] : requiredWebhooks(ask),
    unmet: unmetOf(ask, conditions),
    progress,
  };
}
