import { z } from 'zod';
import { filledText, required } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  version: required(filledText(), 'The value of `hlb_cluster.kubernetes_version` until the end of the playbook'),
});

export default defineStep({
  name: 'upgrade_step',
  summary:
    'Runs the rest of the playbook for an earlier version of Kubernetes than the inventory has, and then the whole playbook again',
  params,
  plan: ({ version }) =>
    plan([], { effects: [{ kind: 'begin-step', version }], why: `this step upgrades to ${version}` }),
});
