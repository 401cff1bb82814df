import { z } from 'zod';
import { RuleCluster } from '../../judge/rule.ts';
import { EtcdData, Recovery, recoveryOf } from '../survivor.ts';
import { Unreachable } from '../../survey/state.ts';
import { filledText, list, required, text, withDefault } from '../../../module/params.ts';
import { plan, refuse } from '../../../module/plan.ts';
import { clusterParam, computed } from '../../../modules/lib/cluster-params.ts';
import { defineStep } from '../../../modules/lib/step.ts';

const params = z.strictObject({
  hosts: required(
    computed(z.record(z.string(), z.union([Unreachable, EtcdData]))),
    'The result of `etcd_data` for each control plane, by its name',
  ),
  lost: withDefault(list(filledText()), [], 'The control planes that cannot be reached, and are known to stay off'),
  survivor: withDefault(text(), '', 'The control plane whose data stays; if empty, the one with the newest'),
  cluster: clusterParam(RuleCluster.pick({ control_planes: true })),
});

const decide = ({ cluster, hosts, lost, survivor }: z.output<typeof params>) =>
  recoveryOf({ controlPlanes: cluster.control_planes, states: new Map(Object.entries(hosts)), lost, survivor });

/** Sends nothing to the host. */
export default defineStep({
  name: 'etcd_survivor',
  summary: 'Decides from which control plane etcd is rebuilt after the loss of its quorum',
  params,
  returns: Recovery,
  plan: (p) => {
    const found = decide(p);
    return 'message' in found
      ? refuse(found.message, { help: found.help })
      : plan([], { why: `${found.survivor} survives` });
  },
  result: (p) => {
    const found = decide(p);
    return 'message' in found ? {} : { ...found };
  },
});
