import { z } from 'zod';
import { type Membership, membershipOf } from '../../ha/membership.ts';
import { type RunningSettings, settingsProblem } from '../../ha/running-settings.ts';
import { defineModule } from '../../module/define.ts';
import { dict, filledText, int, json, list, optional, required } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';

const answer = z.object({
  belongs: z.boolean(),
  api_ready: z.boolean(),
  problem: z.string(),
  ca: z.array(z.string()),
  endpoint_answers: z.boolean(),
  control_plane: z.boolean(),
  joined: z.boolean(),
  endpoint: z.string(),
  api_port: z.int(),
  version: z.string(),
  cgroup_driver: z.string(),
  balancer: z.string(),
});
type Answer = z.output<typeof answer>;

const params = z.strictObject({
  control_planes: required(list(filledText()), "The inventory's control planes, those that --limit leaves out too"),
  hosts: required(dict(json()), 'Results of `kubeadm_info`, by host; any other value for hosts that did not answer'),
  endpoint: required(filledText(), "The cluster's endpoint, as the inventory has it"),
  api_port: optional(int({ min: 1, max: 65535 }), 'Port of the API servers, as the inventory has it'),
  kubernetes_version: optional(filledText(), 'The same of the version of the control planes'),
  cgroup_driver: optional(filledText(), 'The same of the cgroup driver'),
  lb_placement: optional(filledText(), 'The same of the placement of the balancers'),
});
type Params = z.output<typeof params>;

function decide(p: Params): Membership {
  const answers = Object.entries(p.hosts).flatMap(([name, found]): readonly (readonly [string, Answer])[] => {
    const { data } = answer.safeParse(found);
    return data === undefined ? [] : [[name, data]];
  });
  const hosts = answers.map(([name, one]) => {
    const { belongs, problem, ca, api_ready: apiReady, endpoint_answers: endpointAnswers } = one;
    return [name, { belongs, problem, ca, apiReady, endpointAnswers }] as const;
  });
  const joined = answers.filter(([, one]) => one.joined);
  const problem = settingsProblem(new Map(joined.map(([name, one]) => [name, settingsOf(one)])), {
    endpoint: p.endpoint,
    ...(p.api_port === undefined ? {} : { apiPort: p.api_port }),
    ...(p.kubernetes_version === undefined ? {} : { version: p.kubernetes_version }),
    ...(p.cgroup_driver === undefined ? {} : { cgroupDriver: p.cgroup_driver }),
    ...(p.lb_placement === undefined ? {} : { placement: p.lb_placement }),
  });
  // Checked first: if the port of the API servers has changed, none of them would be found.
  if (problem !== undefined) return { kind: 'refused', ...problem };
  return membershipOf({ controlPlanes: p.control_planes, hosts: new Map(hosts), endpoint: p.endpoint });
}

/** The version of workers is ignored, because they may be older than the control planes. */
function settingsOf(one: Answer): RunningSettings {
  return {
    endpoint: one.endpoint,
    cgroupDriver: one.cgroup_driver,
    placement: one.balancer,
    ...(one.control_plane ? { version: one.version, ...(one.api_port === 0 ? {} : { apiPort: one.api_port }) } : {}),
  };
}

/** Prevents the creation of a second cluster next to a running one. Sends nothing to the host. */
export default defineModule({
  name: 'cluster_membership',
  summary: 'Decides whether a cluster is created or joined, and which control plane the other hosts join through',
  examples: [
    'cluster_membership:\n  control_planes: "{{ groups[\'control_plane\'] }}"\n  hosts: {cp1: "{{ kubeadm_node }}"}\n  endpoint: 127.0.0.1:16443',
  ],
  params,
  returns: z.object({
    exists: z.boolean().meta({ description: 'Whether there is a cluster to join' }),
    contact: z.string().meta({
      description: 'The first control plane whose API server is ready; without a cluster, the one that creates it',
    }),
    ready: z.array(z.string()).meta({ description: 'Every control plane whose API server is ready' }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: (p) => {
    const found = decide(p);
    return found.kind === 'refused'
      ? refuse(found.message, { help: found.help })
      : plan([], { why: found.kind === 'new' ? 'no host belongs to a cluster' : 'the cluster lives' });
  },
  result: (p) => {
    const found = decide(p);
    if (found.kind === 'refused') return { exists: false, contact: '', ready: [] };
    return {
      exists: found.kind === 'existing',
      contact: found.contact,
      ready: found.kind === 'existing' ? [...found.ready] : [],
    };
  },
});
