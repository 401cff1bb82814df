import { z } from 'zod';
import type { JsonObject } from '../../../core/value.ts';
import type { ChangeOutcome } from '../../../host/change.ts';
import { defineModule } from '../../../modules/contract/define.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { hideFields, ParsedObject, parseJson } from '../kube-objects.ts';
import { complaintOf } from '../kubectl.ts';
import { askedBy } from '../manifest-source.ts';
import { needsOf } from './k8s/definitions.ts';
import { type Params, params } from './k8s/params.ts';
import { methods, type Step, stepsOf } from './k8s/steps.ts';

/** `outcomes` are those of the step's runs; there are none in check mode. */
function resultOf(p: Params, step: Step, outcomes: readonly ChangeOutcome[]): JsonObject {
  const ran = outcomes.flatMap((one) => ('stdout' in one ? [one] : []));
  const broken = ran.find((one) => one.code !== 0);
  const error = step.error ?? (broken && complaintOf(broken));
  const object = ran.map((one) => parseJson(one.stdout, ParsedObject)).findLast((one) => one !== undefined);
  const [first] = step.runs;
  const [outcome] = outcomes;
  const isDone = outcome === undefined || (outcome.status === 'done' && outcome.code === 0);
  return {
    changed: first !== undefined && first.quiet !== true && isDone,
    ...(step.method === undefined ? {} : { method: step.method }),
    result: hideFields(object ?? step.object, p.hidden_fields),
    ...(ran.length > 0 && step.runs.at(-1)?.quiet
      ? { duration: Math.round((ran.at(-1)?.durationMs ?? 0) / 1000) }
      : {}),
    ...(error === undefined ? {} : { error: { msg: error } }),
  };
}

/** kubernetes.core.k8s, through the kubectl of the host. Nothing is changed if the API server rejects one of the updates. */
export default defineModule({
  name: 'k8s',
  aliases: ['kubernetes.core.k8s', 'community.kubernetes.k8s'],
  actionGroup: 'k8s',
  summary: 'Creates, changes or deletes objects of Kubernetes, with the kubectl of the host',
  examples: [
    'k8s:\n  kind: Namespace\n  name: shop',
    'k8s:\n  template: shop.yaml.j2\n  namespace: shop\n  wait: true',
    'k8s:\n  src: https://example.com/operator.yaml\n  apply: true\n  server_side_apply: {field_manager: hlb}',
    'k8s:\n  state: absent\n  kind: Job\n  namespace: shop\n  label_selectors: [app=migration]',
  ],
  downloads: true,
  params,
  returns: z.object({
    result: z.looseObject({}).meta({
      description:
        'The object as the API server returned it. For several objects, `results` lists `changed`, `method` and `result` of each',
    }),
    method: z.enum(methods).optional().meta({ description: 'How a single object is changed' }),
    duration: z.int().optional().meta({ description: 'Seconds of waiting for a single object' }),
    error: z.object({ msg: z.string() }).optional().meta({ description: 'Why a single object has failed, in `msg`' }),
  }),
  returnsConfidential: true,
  convergence: (p) => (p.generate_name === undefined ? 'converges' : 'always'),
  needs: needsOf,
  observe: (p, seen, inputs, context) => askedBy(seen, (ask) => stepsOf(p, inputs, ask, context)),
  plan: (p, seen, inputs, context) => {
    const steps = stepsOf(p, inputs, seen, context);
    if (!steps.ok) return refuse(steps.error);
    const broken = p.continue_on_error ? undefined : steps.value.find((step) => step.error !== undefined);
    if (broken?.isUnserved && context.check)
      return plan([], { unknown: `${broken.error}; an earlier task may add it` });
    if (broken?.error !== undefined) return refuse(broken.error);
    const runs = steps.value.flatMap((step) => step.runs);
    const warnings = steps.value.flatMap((step) => step.warning ?? step.error ?? []);
    return plan(runs, { warnings, ...(runs.length === 0 ? { why: 'no object has to change' } : {}) });
  },
  result: (p, seen, _plan, done, inputs, context) => {
    const steps = stepsOf(p, inputs, seen, context);
    const pending = [...done];
    const results = (steps.ok ? steps.value : []).map((step) => resultOf(p, step, pending.splice(0, step.runs.length)));
    const [only] = results;
    if (only !== undefined && results.length === 1) return only;
    return { changed: results.some((one) => one['changed']), result: { results } };
  },
});
