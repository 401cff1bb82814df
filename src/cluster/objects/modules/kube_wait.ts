import { z } from 'zod';
import { wait } from '../../../host/ask.ts';
import type { WaitQuery } from '../../../host/observation.ts';
import { type Context, defineModule } from '../../../modules/contract/define.ts';
import { bool, filledText, float, int, optional, required, withDefault } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { kubeconfigParam, kubectlWords } from '../kubectl.ts';

const params = z
  .strictObject({
    kind: required(filledText(), 'Kind of the objects, such as "node" or "deployment"'),
    name: optional(filledText(), 'Name of one object'),
    selector: optional(filledText(), 'Labels of the objects, such as "app=calico"'),
    all: withDefault(bool(), false, 'Every object of the kind'),
    namespace: optional(filledText(), 'Namespace of the objects; that of the kubeconfig when left out'),
    all_namespaces: withDefault(bool(), false, 'Objects of every namespace'),
    for: withDefault(
      filledText(),
      'condition=Ready',
      'Condition for each object, in the format of "kubectl wait": "condition=Available", "delete", "jsonpath={.status.phase}=Running"',
    ),
    timeout: withDefault(int({ min: 0 }), 300, 'Time limit in seconds'),
    interval: withDefault(float(), 2, 'Seconds between checks'),
    kubeconfig: kubeconfigParam,
  })
  .refine((p) => [p.name !== undefined, p.selector !== undefined, p.all].filter(Boolean).length === 1, {
    error: 'Exactly one of "name", "selector" and "all" says which objects are meant',
    path: ['name'],
  });
type Params = z.output<typeof params>;

/**
 * Runs `kubectl wait` repeatedly until it succeeds, because it fails if the connection is lost or if there are no
 * objects yet. In check mode, checks only once, because the task that creates the objects may not have run.
 */
function query(p: Params, { check }: Pick<Context, 'check'>): WaitQuery {
  const argv = [
    '--request-timeout=10s',
    'wait',
    p.name === undefined ? p.kind : `${p.kind}/${p.name}`,
    ...(p.selector === undefined ? [] : [`--selector=${p.selector}`]),
    ...(p.all ? ['--all'] : []),
    ...(p.namespace === undefined ? [] : [`--namespace=${p.namespace}`]),
    ...(p.all_namespaces ? ['--all-namespaces'] : []),
    `--for=${p.for}`,
    '--timeout=2s',
  ];
  return wait(
    { kind: 'command', argv: kubectlWords(p.kubeconfig, argv), code: 0 },
    { timeoutMs: check ? 0 : p.timeout * 1000, intervalMs: p.interval * 1000 },
  );
}

const titleOf = (p: Params): string =>
  p.name !== undefined ? `${p.kind}/${p.name}` : p.all ? `every ${p.kind}` : `every ${p.kind} with ${p.selector}`;

/** Polls on the host, in one round trip. */
export default defineModule({
  name: 'kube_wait',
  summary: 'Waits until objects of the cluster meet a condition, even if the API server restarts meanwhile',
  examples: [
    'kube_wait:\n  kind: node\n  all: true\n  timeout: 600',
    'kube_wait:\n  kind: daemonset\n  name: calico-node\n  namespace: kube-system\n  for: jsonpath={.status.numberReady}=3',
  ],
  params,
  returns: z.object({
    elapsed: z.number().meta({ description: 'Seconds waited' }),
    msg: z.string().meta({ description: 'Last message of kubectl' }),
  }),
  convergence: () => 'reads',
  observe: (p, _seen, _inputs, context) => [query(p, context)],
  plan: (p, seen, _inputs, context) =>
    context.check && !seen(query(p, context)).met
      ? plan([], { unknown: 'what it waits for may depend on a task that check mode does not run' })
      : plan([], { why: 'waiting changes nothing' }),
  result: (p, seen, _plan, _done, _inputs, context) => {
    const { met, elapsedMs, last } = seen(query(p, context));
    const elapsed = elapsedMs / 1000;
    if (met) return { elapsed, msg: last };
    return { elapsed, failed: true, msg: `${titleOf(p)}: no ${p.for} within ${p.timeout} s; seen last: ${last}` };
  },
});
