import type { Seen } from '../../../modules/contract/define.ts';
import { outputOf, probe } from '../../../modules/lib/probe.ts';

/** Finds a rule of the firewall that stops all forwarded traffic before the rules of the pod network are reached. */

export const forwardingQuery = probe('iptables', '--wait', '2', '--list-rules', 'FORWARD');

/** These plugins append their rules, so a last rule of the operator or of a cloud image comes before them. */
const ofPodNetwork = /hlb-pod-network|flannel|cali:/i;

/** Returns the rule as the arguments that follow the chain, such as "-j DROP". */
export function blockingRule(rules: string): string | undefined {
  const found = /^-A FORWARD (-j (?:DROP|REJECT)\b.*)$/m.exec(rules);
  return found !== null && ofPodNetwork.test(rules.slice(found.index)) ? found[1] : undefined;
}

export const blockingRuleOf = (seen: Seen): string | undefined => blockingRule(outputOf(seen, forwardingQuery));
