import { z } from 'zod';
import { defineModule } from '../../module/define.ts';
import { filledText, required } from '../../module/params.ts';
import { plan } from '../../module/plan.ts';

const params = z.strictObject({
  version: required(filledText(), 'The value of `hlb_cluster.kubernetes_version` until the end of the playbook'),
});

export default defineModule({
  name: 'upgrade_step',
  summary:
    'Runs the rest of the playbook for an earlier version of Kubernetes than the inventory has, and then the whole playbook again',
  examples: ['upgrade_step:\n  version: "{{ route.steps[0] }}"\nrun_once: true\nwhen: route.steps | length > 1'],
  params,
  returns: z.object({}),
  convergence: () => 'reads',
  observe: () => [],
  plan: ({ version }) =>
    plan([], { effects: [{ kind: 'begin-step', version }], why: `this step upgrades to ${version}` }),
  result: () => ({}),
  mayDisrupt: () => ['nothing'],
});
