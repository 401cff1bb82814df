import { z } from 'zod';
import type { JsonObject } from '../../../core/value.ts';
import type { Change, ChangeOutcome } from '../../../host/change.ts';
import { defineModule, type Plan } from '../../../modules/contract/define.ts';
import { bool, choice, dict, filledText, list, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, planOr, refuse, staged } from '../../../modules/contract/plan.ts';
import { advised } from '../../model/advised.ts';
import { kubeconfigParam, kubectlObject, kubectlQuery, kubectlRun } from '../../objects/kubectl.ts';
import { internalAddresses, isReady, cordonMark as mark, NodeObject as Node } from '../../objects/node-object.ts';
import { hasAddress } from '../rules.ts';

const taintPattern = /^([^=:]+?)(?:=([^:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)(-?)$/;

const params = z.strictObject({
  name: required(filledText(), 'Name of the Node object'),
  state: withDefault(
    choice(['present', 'cordoned', 'uncordoned', 'absent']),
    'present',
    '`cordoned`: takes no new pods; `uncordoned`: takes pods; `absent`: the Node object is deleted. To drain a node, use `hlb drain` or the role `maintenance`',
  ),
  only_own: withDefault(
    bool(),
    false,
    'With `uncordoned`: only if hlb has cordoned the node, in this run or in an earlier one that was interrupted',
  ),
  addresses: withDefault(
    list(filledText()),
    [],
    'Fail unless the Node has these addresses, which only its kubelet sets',
  ),
  labels: withDefault(dict(text().nullable()), {}, 'Labels by name; null removes one'),
  taints: withDefault(
    list(
      filledText().refine((taint) => taintPattern.test(taint), {
        error:
          'Expected "key=value:Effect", or "key:Effect-" to remove one; effects are NoSchedule, PreferNoSchedule and NoExecute',
      }),
    ),
    [],
    'Taints as kubectl writes them, such as "dedicated=db:NoSchedule"; "dedicated:NoSchedule-" removes one',
  ),
  kubeconfig: kubeconfigParam,
});
type Params = z.output<typeof params>;

const nodeQuery = (p: Params) =>
  kubectlQuery(p.kubeconfig, ['get', 'node', p.name, '--ignore-not-found', '-o', 'json']);

const isOwn = (node: Node): boolean => node.metadata.labels[mark] !== undefined;

function labelWords(p: Params, node: Node): readonly string[] {
  return Object.entries(p.labels).flatMap(([key, value]) => {
    const now = node.metadata.labels[key];
    if (value === null) return now === undefined ? [] : [`${key}-`];
    return now === value ? [] : [`${key}=${value}`];
  });
}

function taintWords(p: Params, node: Node): readonly string[] {
  return p.taints.filter((taint) => {
    const [, key, value = '', effect, minus] = taintPattern.exec(taint) ?? [];
    const now = node.spec.taints.find((one) => one.key === key && one.effect === effect);
    return minus === '-' ? now !== undefined : now?.value !== value;
  });
}

/** Returns the changes to labels and taints, which all states except `absent` support. */
function settings(p: Params, node: Node): readonly Change[] {
  const labels = labelWords(p, node);
  const taints = taintWords(p, node);
  return [
    ...(labels.length === 0 ? [] : [kubectlRun(p.kubeconfig, ['label', 'node', p.name, '--overwrite', ...labels])]),
    ...(taints.length === 0 ? [] : [kubectlRun(p.kubeconfig, ['taint', 'node', p.name, '--overwrite', ...taints])]),
  ];
}

/** Sets the mark first. If the run is interrupted between the two commands, the next run cordons the marked node. */
function cordon(p: Params, node: Node): readonly Change[] {
  if (node.spec.unschedulable) return [];
  return [
    kubectlRun(p.kubeconfig, ['label', 'node', p.name, '--overwrite', `${mark}=true`], { quiet: true }),
    kubectlRun(p.kubeconfig, ['cordon', p.name], { summary: `cordon node ${p.name}` }),
  ];
}

function uncordon(p: Params, node: Node): readonly Change[] {
  if (p.only_own && !isOwn(node)) return [];
  return [
    ...(node.spec.unschedulable
      ? [kubectlRun(p.kubeconfig, ['uncordon', p.name], { summary: `uncordon node ${p.name}` })]
      : []),
    ...(isOwn(node) ? [kubectlRun(p.kubeconfig, ['label', 'node', p.name, `${mark}-`], { quiet: true })] : []),
  ];
}

function planFor(p: Params, node: Node): Plan {
  const own = settings(p, node);
  if (p.state === 'present') return planOr(own, `node ${p.name} is as it should be`);
  if (p.state === 'uncordoned') {
    const kept = p.only_own && node.spec.unschedulable && !isOwn(node);
    const why = kept ? `somebody else has cordoned node ${p.name}` : `node ${p.name} takes pods`;
    return planOr([...own, ...uncordon(p, node)], why);
  }
  return planOr([...own, ...cordon(p, node)], `node ${p.name} is cordoned already`);
}

/** A finalizer may belong to a controller, so hlb leaves it. A kubelet can also set one, which nothing ever removes. */
function deletion(p: Params, { metadata: { finalizers = [] } }: Node): Plan {
  const summary = `delete node ${p.name}`;
  if (finalizers.length === 0) return plan([kubectlRun(p.kubeconfig, ['delete', 'node', p.name], { summary })]);
  const waiting = kubectlRun(p.kubeconfig, ['delete', 'node', p.name, '--timeout=45s'], { summary, allowed: 'any' });
  const patch = advised`kubectl patch node ${p.name} --type=merge --patch='{"metadata":{"finalizers":null}}'`;
  return staged([waiting], {
    observe: () => [nodeQuery(p)],
    plan: (seen) => {
      const left = kubectlObject(seen(nodeQuery(p)), Node);
      if (left.ok && left.value === undefined) return plan([]);
      return refuse(`The Node "${p.name}" is not deleted, and has the finalizers ${finalizers.join(', ')}`, {
        help: `If no controller of yours owns them, remove them: ${patch}`,
      });
    },
  });
}

/** Reports whether this run cordoned the node, and not somebody else shortly before. */
function hasCordoned(done: readonly ChangeOutcome[]): boolean {
  return done.some((one) => one.status === 'done' && /^node\/\S+ cordoned$/m.test(one.stdout));
}

function resultOf(p: Params, node: Node | undefined, done: readonly ChangeOutcome[]): JsonObject {
  if (node === undefined)
    return { exists: false, ready: false, unschedulable: false, cordoned: false, own: false, version: '' };
  const cordoned = hasCordoned(done);
  const isFreed = p.state === 'uncordoned' && (!p.only_own || isOwn(node));
  return {
    exists: p.state !== 'absent' || done.length === 0,
    ready: isReady(node),
    unschedulable: cordoned || (node.spec.unschedulable && !(isFreed && done.length > 0)),
    cordoned,
    own: cordoned || (isOwn(node) && !(isFreed && done.length > 0)),
    version: node.status.nodeInfo.kubeletVersion,
  };
}

/** Static pods, such as API servers and balancers, keep running in every state. */
export default defineModule({
  name: 'kube_node',
  summary: 'Cordons, uncordons, labels, taints or deletes a node of the cluster',
  examples: [
    'kube_node:\n  name: worker1\n  state: cordoned\ndelegate_to: cp1',
    'kube_node:\n  name: worker1\n  state: uncordoned\n  only_own: true',
    'kube_node:\n  name: worker1\n  labels: {disk: ssd, old: null}\n  taints: ["dedicated=db:NoSchedule"]',
  ],
  params,
  returns: z.object({
    exists: z.boolean().meta({ description: 'Whether the cluster has the node afterwards' }),
    ready: z.boolean().meta({ description: 'Whether the node was ready before any change' }),
    unschedulable: z.boolean().meta({ description: 'Whether it is cordoned afterwards' }),
    cordoned: z.boolean().meta({ description: 'Whether this task has cordoned it' }),
    own: z.boolean().meta({ description: 'Whether hlb has cordoned it, now or in an earlier run' }),
    version: z.string().meta({ description: 'Version of its kubelet, such as "v1.34.9"' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [nodeQuery(p)],
  plan: (p, seen) => {
    const node = kubectlObject(seen(nodeQuery(p)), Node);
    if (!node.ok) {
      return refuse(`kubectl gave no answer about node "${p.name}": ${node.error}`, {
        help: 'Delegate this task to a control plane whose API server is ready',
      });
    }
    const found = node.value === undefined ? [] : internalAddresses(node.value);
    if (!p.addresses.every((one) => hasAddress(found, one))) {
      return refuse(`Expected the Node "${p.name}" to have ${p.addresses.join(', ')}, found ${found.join(', ')}`, {
        help: 'Look for another --node-ip in "systemctl cat kubelet" and in /etc/default/kubelet',
      });
    }
    if (node.value !== undefined && p.state !== 'absent') return planFor(p, node.value);
    if (node.value !== undefined) return deletion(p, node.value);
    if (p.state === 'absent') return plan([], { why: `the cluster has no node ${p.name}` });
    return refuse(`The cluster has no node "${p.name}"`, { help: 'See "kubectl get nodes" for their names' });
  },
  result: (p, seen, _plan, done) => {
    const node = kubectlObject(seen(nodeQuery(p)), Node);
    return resultOf(p, node.ok ? node.value : undefined, done);
  },
  interim: ({ name, state, kubeconfig }) => {
    if (state === 'present') return undefined;
    const isOver = state === 'uncordoned' || state === 'absent';
    return {
      state: `node ${name} cordoned`,
      ofCluster: true,
      ...(isOver ? {} : { end: { name, state: 'uncordoned', only_own: true, kubeconfig } }),
      isOver,
    };
  },
});
