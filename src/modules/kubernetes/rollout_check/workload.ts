import { z } from 'zod';
import type { Budget, Pod, Workload } from '../../../cluster/rules/drain.ts';
import { type Answer, answered, unanswered } from '../../../cluster/state.ts';
import { attempt, command } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { Seen } from '../../../module/define.ts';
import { adminKubeconfig } from '../../../module/kubernetes.ts';
import { complaintOf, kubectlObject, kubectlQuery } from '../../lib/kubectl.ts';

/** The pods and disruption budgets of the whole cluster. */

const columns = [
  '.metadata.namespace',
  '.metadata.name',
  '.spec.nodeName',
  '.metadata.labels',
  '.metadata.ownerReferences[?(@.controller==true)].kind',
  String.raw`.metadata.annotations.kubernetes\.io/config\.mirror`,
  '.spec.volumes[*].emptyDir',
  '.status.conditions[?(@.type=="Ready")].status',
  '.status.phase',
  '.metadata.deletionTimestamp',
  '.spec.nodeSelector',
  '.spec.tolerations[*].key',
  '.spec.tolerations[*].operator',
];
const template = `${columns.map((path) => `{${path}}`).join('|')}{"\\n"}`;
const running = encodeURIComponent('spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed');

/**
 * Prints one short line for each pod. "kubectl get" would hold all pods in the memory of the control plane, so the script
 * asks for one page at a time, and "kubectl patch --local" only formats it.
 */
const pagingScript = String.raw`next=
while :; do
  page=$(kubectl --kubeconfig=${adminKubeconfig} --request-timeout=60s get --raw="/api/v1/pods?limit=1000&fieldSelector=${running}&continue=$next") || exit
  start=$(printf %s "$page" | head -c 4096 | tr -d ' \n')
  case $start in
    *'"items":[{'*) printf %s "$page" | kubectl patch --local --filename=- --type=merge --patch={} --output="jsonpath=$1" || exit ;;
    *'"items":'*) ;;
    *) echo 'its answer is no list' >&2; exit 1 ;;
  esac
  next=$(printf %s "$start" | sed -n 's/"items":.*//; s/.*"continue":"\([^"]*\)".*/\1/p')
  [ -n "$next" ] || break
done`;

const podsQuery = attempt(command(['sh', '-c', pagingScript, 'sh', template], { timeoutMs: 600_000, answers: 'any' }));
const budgetsQuery = attempt(kubectlQuery(adminKubeconfig, ['get', '--raw=/apis/policy/v1/poddisruptionbudgets']));

export const workloadQueries = [podsQuery, budgetsQuery];

const Labels = z.record(z.string(), z.string());
const labelsIn = (text: string) => Labels.safeParse(parseGoJson(text)).data ?? {};
const wordsIn = (text: string): readonly string[] => text.split(' ').filter((word) => word !== '');

function podOf(line: string): Pod | undefined {
  const fields = line.split('|');
  if (fields.length !== columns.length) return undefined;
  const [namespace = '', name = '', node = '', labels = '', controller = '', mirror, emptyDir, ready, ...rest] = fields;
  const [phase, deleted, nodeSelector = '', keys = '', operators = ''] = rest;
  return {
    namespace,
    name,
    node,
    labels: labelsIn(labels),
    controller,
    isStatic: mirror !== '',
    hasEmptyDir: emptyDir !== '',
    isReady: ready === 'True',
    isRunning: phase !== 'Pending' && deleted === '',
    nodeSelector: labelsIn(nodeSelector),
    // A toleration without a key matches every taint.
    tolerates: wordsIn(operators).length > wordsIn(keys).length ? 'all' : wordsIn(keys),
  };
}

const Expression = z.object({
  key: z.string(),
  operator: z.enum(['In', 'NotIn', 'Exists', 'DoesNotExist']),
  values: z.array(z.string()).default([]),
});
const number = z.int().default(0);
const BudgetObject = z
  .object({
    metadata: z.object({ namespace: z.string(), name: z.string() }),
    spec: z.object({
      selector: z
        .object({ matchLabels: Labels.default({}), matchExpressions: z.array(Expression).default([]) })
        .nullish(),
      unhealthyPodEvictionPolicy: z.string().optional(),
    }),
    status: z
      .object({ disruptionsAllowed: number, currentHealthy: number, desiredHealthy: number, expectedPods: number })
      .prefault({}),
  })
  .transform(
    ({ metadata, spec, status }): Budget => ({
      ...metadata,
      selector: spec.selector ?? null,
      evictsUnhealthy: spec.unhealthyPodEvictionPolicy === 'AlwaysAllow',
      allowed: status.disruptionsAllowed,
      healthy: status.currentHealthy,
      needed: status.desiredHealthy,
      expected: status.expectedPods,
    }),
  );
const BudgetList = z.object({ items: z.array(BudgetObject) });

export function workloadOf(seen: Seen): Answer<Workload> {
  const [listed, budgeted] = [seen(podsQuery), seen(budgetsQuery)];
  if (!listed.answered) return unanswered(listed.reason);
  if (!budgeted.answered) return unanswered(budgeted.reason);
  if (listed.fact.code !== 0) return unanswered(`kubectl did not list the pods: ${complaintOf(listed.fact)}`);
  const lines = listed.fact.stdout.split('\n').filter((line) => line !== '');
  const pods = lines.flatMap((line) => podOf(line) ?? []);
  if (pods.length < lines.length) return unanswered('kubectl did not list the pods: its answer is not as expected');
  const budgets = kubectlObject(budgeted.fact, BudgetList);
  if (budgets.ok && budgets.value !== undefined) return answered({ pods, budgets: budgets.value.items });
  return unanswered(
    `kubectl did not list the disruption budgets: ${budgets.ok ? 'it printed nothing' : budgets.error}`,
  );
}
