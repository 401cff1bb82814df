import { z } from 'zod';
import { optional } from '../../../modules/contract/params.ts';
import * as balancer from '../../balancer/comparison-rules.ts';
import { AskedKubelet, unreachableKubelet } from '../../kubelet/unreachable.ts';
import { JoinTokens, leftJoinTokens } from '../../membership/left-tokens.ts';
import { Comparison } from '../../model/comparison.ts';
import { Finding, findingsOf } from '../../model/finding.ts';
import { computed } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { BridgeService, lostBridgeService } from '../../network/bridge-service.ts';

const params = z.strictObject({
  join_tokens: optional(computed(JoinTokens), 'What `kubeadm_token` has found'),
  balancer_process: optional(computed(Comparison), 'Whether `balancer_migration` would replace the balancer'),
  balancer_servers: optional(
    computed(balancer.LoadedBalancer),
    'Whether `haproxy_config` would change the balancer, and its drained and ready API servers',
  ),
  kubelet: optional(computed(AskedKubelet), 'The problem of `kubelet_info`, and the findings that may explain it'),
  kube_vip: optional(computed(Comparison), 'Whether the manifest of kube-vip would change'),
  bridge_service: optional(computed(BridgeService), 'Whether the service hlb-pod-network or its files would change'),
  socket_directory: optional(
    computed(Comparison),
    "Whether the file that creates the balancer's directory would change",
  ),
});

/**
 * Applies the rules whose facts the role `due` reads after the survey, and sends nothing to the host. Give each rule its own
 * task: in check mode, one unknown argument makes the whole task unknown, which would hide the findings of the others.
 */
export default defineStep({
  name: 'due_rule',
  summary: 'Applies a rule to the results of earlier tasks, and reports its finding as the module `due` does',
  params,
  returns: z.object({ findings: z.array(Finding).meta({ description: 'What the rule has found' }) }),
  result: (p, _seen, _plan, _done, _inputs, { host }) => {
    const work = [
      p.join_tokens && leftJoinTokens(p.join_tokens),
      p.balancer_process && balancer.outdatedBalancer(p.balancer_process),
      p.balancer_servers && balancer.drainedServers(p.balancer_servers),
      p.kubelet && unreachableKubelet(p.kubelet, host),
      p.kube_vip && balancer.changedKubeVip(p.kube_vip),
      p.bridge_service && lostBridgeService(p.bridge_service),
      p.socket_directory && balancer.lostSocketDirectory(p.socket_directory),
    ].filter((one) => one !== undefined);
    return { findings: [...findingsOf([() => work], [{ node: { name: host } }])] };
  },
});
