import { z } from 'zod';
import {
  compareNode,
  describeChange,
  describeEdit,
  evictsPods,
  linesThatKeep,
  type NodeComparison,
  type NodeDifference,
} from '../../model/labels-and-taints.ts';
import { RuleCluster, RuleNode } from '../../model/rule.ts';
import type { Change } from '../../../host/change.ts';
import type { Plan } from '../../../modules/contract/define.ts';
import { bool, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { kubectlObject, kubectlQuery, kubectlRun } from '../../objects/kubectl.ts';
import { NodeObject } from '../../objects/node-object.ts';
import { defineStep } from '../../model/step.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { allows } from '../../model/finding-codes.ts';

const params = z.strictObject({
  drained: withDefault(
    bool(),
    false,
    'Whether the pods that a new NoExecute taint would delete have left. Until then, such a Node gets only its labels',
  ),
  cluster: clusterParam(RuleCluster.pick({ pods_on_control_planes: true })),
  node: nodeParam(RuleNode),
});
type Params = z.output<typeof params>;

const nodeQuery = (p: Params) =>
  kubectlQuery(adminKubeconfig, ['get', 'node', p.node.node_name, '--ignore-not-found', '--output=json']);

/** kubectl takes `key=value` and `key=value:Effect`, and removes what ends with a minus. */
function wordOf({ kind, field, wanted }: NodeDifference): string {
  if (wanted === undefined) return `${field}-`;
  if (kind === 'label') return `${field}=${wanted}`;
  return wanted === '' ? field : field.replace(':', `=${wanted}:`);
}

/** The record comes last. After an interruption, the values that were set equal the inventory, so they are no hand edits. */
function changesOf(p: Params, { changes, record }: NodeComparison): readonly Change[] {
  const kubectl = (verb: string, words: readonly string[], summary: string): Change =>
    kubectlRun(adminKubeconfig, [verb, 'node', p.node.node_name, '--overwrite', ...words], { summary });
  const settings = (['label', 'taint'] as const).flatMap((kind) => {
    const own = changes.filter((one) => one.kind === kind);
    return own.length === 0 ? [] : [kubectl(kind, own.map(wordOf), own.map(describeChange).join(', '))];
  });
  if (record.length === 0) return settings;
  return [...settings, kubectl('label', record.map(wordOf), 'record the labels and taints that hlb manages')];
}

const needsDrain = (p: Params, { changes }: NodeComparison): boolean => !p.drained && changes.some(evictsPods);

/** The other taints wait too, since the new one may replace one of them. */
const onlyLabels = ({ changes, edits }: NodeComparison): NodeComparison => ({
  changes: changes.filter(({ kind }) => kind === 'label'),
  edits,
  record: [],
});

function comparisonOf(p: Params, { metadata, spec }: NodeObject): NodeComparison {
  const live = { labels: metadata.labels, taints: spec.taints };
  return compareNode(p.cluster, p.node, live, { overwriteEdits: allows(p.node, 'drift/labels') });
}

function planFor(p: Params, comparison: NodeComparison): Plan {
  const { edits } = comparison;
  const found = `Node ${p.node.node_name} differs from the inventory: ${edits.map(describeEdit).join('; ')}`;
  const help = [
    `To erase the edits, add "--allow drift/labels". To keep them, give the host ${p.node.name} these variables:`,
    ...linesThatKeep(p.node, edits),
  ].join('\n  ');
  const waits = needsDrain(p, comparison);
  const changes = changesOf(p, waits ? onlyLabels(comparison) : comparison);
  const why = waits ? 'configure.yml sets a NoExecute taint after a drain' : 'no label or taint is pending';
  return plan(changes, {
    ...(changes.length === 0 ? { why } : {}),
    warnings: edits.length === 0 ? [] : [`${found}. ${help}`],
  });
}

/** Works through the API, because a kubelet may not change its taints, or give itself labels such as `node-role`. */
export default defineStep({
  name: 'labels_and_taints',
  summary:
    'Gives a Node the labels and taints of the inventory, and removes those that hlb set and the inventory lacks',
  params,
  returns: z.object({
    needs_drain: z.boolean().meta({ description: 'Whether a NoExecute taint waits for a drain' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [nodeQuery(p)],
  plan: (p, seen, _inputs, { check }) => {
    const name = p.node.node_name;
    const live = kubectlObject(seen(nodeQuery(p)), NodeObject);
    if (!live.ok) {
      return refuse(`kubectl gave no answer about node "${name}": ${live.error}`, {
        help: 'Delegate this task to a control plane whose API server is ready',
      });
    }
    if (live.value !== undefined) return planFor(p, comparisonOf(p, live.value));
    return check
      ? plan([], { unknown: 'the node has not joined yet' })
      : refuse(`The cluster has no node "${name}"`, { help: '"hlb plan" shows the playbook that joins it' });
  },
  result: (p, seen) => {
    const live = kubectlObject(seen(nodeQuery(p)), NodeObject);
    return { needs_drain: live.ok && live.value !== undefined && needsDrain(p, comparisonOf(p, live.value)) };
  },
});
