import { z } from 'zod';
import { RuleCluster } from '../../model/rule.ts';
import { SurveyedHost, Unreachable } from '../../model/snapshot.ts';
import { hasDamagedEtcd } from '../rules.ts';
import { EtcdData, Recovery, recoveryOf } from '../survivor.ts';
import { filledText, list, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  hosts: required(
    computed(z.record(z.string(), z.union([Unreachable, EtcdData]))),
    'The result of `etcd_data` for each control plane, by its name',
  ),
  lost: withDefault(list(filledText()), [], 'The control planes that cannot be reached, and are known to stay off'),
  survivor: withDefault(text(), '', 'The control plane whose data stays; if empty, the one with the newest'),
  surveyed: withDefault(
    computed(z.record(z.string(), SurveyedHost.pick({ state: true }))),
    {},
    '`hlb_survey.hosts`, which shows a member that cannot start although its database is readable, as with a damaged log',
  ),
  cluster: clusterParam(RuleCluster.pick({ control_planes: true })),
});

function decide({ cluster, hosts, surveyed, lost, survivor }: z.output<typeof params>) {
  const states = Object.entries(hosts).map(([name, found]) => {
    const state = surveyed[name]?.state;
    const hasCrashed = state !== undefined && hasDamagedEtcd(state);
    return [name, hasCrashed && !('unreachable' in found) ? { ...found, damaged: true } : found] as const;
  });
  return recoveryOf({ controlPlanes: cluster.control_planes, states: new Map(states), lost, survivor });
}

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
