import { z } from 'zod';
import {
  type Balancer,
  BalancerMigration,
  balancerMigration,
  type NodePlacement,
  nodePlacements,
} from '../../cluster/balancer-migration.ts';
import { defaultPlace } from '../../ha/balancer-place.ts';
import { file } from '../../host/ask.ts';
import { defineModule } from '../../module/define.ts';
import { manifestsDirectory } from '../../module/kubernetes.ts';
import { filledText, required } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { manifestTemplate } from '../lib/manifest-template.ts';

const params = z.strictObject({
  placement: required(filledText(), 'How the balancer is to run: static_pod or service'),
  endpoint: required(filledText(), 'The endpoint that the node is to use, such as 127.0.0.1:16443'),
  template: required(filledText(), "Template of the pod's manifest"),
  state: required(
    z.looseObject({ joined: z.boolean(), balancer: z.enum([...nodePlacements, '']), endpoint: z.string() }),
    'Result of `node_info` on the node',
  ),
});
type Params = z.output<typeof params>;

const manifest = file(`${manifestsDirectory}/${defaultPlace.pod}.yaml`, { hashes: ['sha256'] });

const placementOf = (p: Params): NodePlacement | undefined => nodePlacements.find((one) => one === p.placement);

export default defineModule({
  name: 'balancer_migration',
  summary: "Compares a node's balancer with the inventory, and reports the steps that replace it",
  examples: [
    'balancer_migration:\n  placement: service\n  endpoint: 127.0.0.1:17443\n  template: haproxy-apiserver-lb.yaml.j2\n  state: "{{ membership_node }}"\nregister: migration',
  ],
  params,
  returns: BalancerMigration,
  convergence: () => 'reads',
  needs: (p) => [manifestTemplate(p.template)],
  observe: () => [manifest],
  plan: (p) => {
    if (placementOf(p) === undefined) {
      return refuse(`"lb_placement" is ${p.placement}, but a running cluster can move only to static_pod or service`, {
        help: 'Set "lb_placement" to one of these. Other placements need a new cluster',
      });
    }
    if (p.state.joined && p.state.endpoint === '') {
      return refuse('The node has joined, but its kubeconfigs name no server, so the port in use is unknown', {
        help: 'Repair /etc/kubernetes/kubelet.conf, then run this again',
      });
    }
    return plan([], { why: 'comparing changes nothing' });
  },
  result: (p, seen, _plan, _done, inputs) => {
    const placement = placementOf(p);
    if (placement === undefined) return {};
    const current = seen(manifest);
    const running: Balancer = {
      placement: p.state.balancer || placement,
      endpoint: p.state.joined ? p.state.endpoint : p.endpoint,
      manifest: current.exists ? current.hashes.sha256 : undefined,
    };
    const next = placement === 'static_pod' ? inputs(manifestTemplate(p.template)).content.sha256 : undefined;
    return balancerMigration(running, { placement, endpoint: p.endpoint, manifest: next });
  },
});
