import { someOf } from '../../core/some-of.ts';
import { advised } from '../model/advised.ts';
import type { Work } from '../model/finding.ts';
import type { NodeView, Rule } from '../model/rule.ts';
import { hasAddOn } from '../kubeadm-config/documents.ts';
import type { ClusterServices } from '../model/snapshot.ts';

/** The rules that show that the API serves all its groups, Services and their names are current, and pods can start. */

const servicesOf = ({ api: { services } }: NodeView): ClusterServices | undefined =>
  services?.answered === true ? services.value : undefined;

/** A pod that is being replaced needs some seconds. */
const startMs = 60_000;

/** The timestamps of Kubernetes are whole seconds, and each clock is known only to a second or two. */
const slackMs = 10_000;

/** Returns the cause if a node does not route Services as the API has them now. `views` are all hosts. */
export function staleProxy(views: readonly NodeView[]): Rule {
  const pods = new Map(
    (views[0] && servicesOf(views[0]))?.pods.flatMap((pod) => (pod.app === 'kube-proxy' ? [[pod.node, pod]] : [])),
  );
  const contactOffset = views.find(({ node, contact }) => node.name === contact)?.state.clock_offset ?? 0;
  return (view): Work | undefined => {
    const { cluster, node, state, api } = view;
    const [services, pod] = [servicesOf(view), pods.get(node.node_name)];
    // Without any pod, the add-on is missing or not installed yet, which has its own finding.
    if (!node.is_node || !hasAddOn(cluster, 'kube-proxy') || services === undefined || pods.size === 0)
      return undefined;
    const now = api.leaders?.answered === true ? api.leaders.value.now : 0;
    if (pod?.ready === false && (/BackOff|Err/.test(pod.problem) || now - pod.since > startMs))
      return {
        kind: 'broken',
        reason: `its kube-proxy is not ready (${pod.problem}), so it learns of no change of Services`,
        command: advised`kubectl --namespace=kube-system logs ${pod.name}`,
      };
    const restart = pod && { command: advised`kubectl --namespace=kube-system delete pod ${pod.name}` };
    if (state.health?.reaches_service === false)
      return {
        kind: 'broken',
        reason: `it cannot connect to the Service "kubernetes", so its pods have no API. ${pod ? 'Restart its kube-proxy, and check its firewall' : 'It has no pod of kube-proxy'}`,
        ...restart,
      };
    const changed = state.health?.proxy_changed_at;
    if (changed === undefined || services.newest === null) return undefined;
    const isCurrent = changed - (state.clock_offset - contactOffset) * 1000 + slackMs >= services.newest.created_at;
    return isCurrent
      ? undefined
      : { kind: 'broken', reason: `its kube-proxy has not learned of the Service ${services.newest.name}`, ...restart };
  };
}

export const staleDns: Rule = (view) => {
  const { stale_dns: pods = [], newest } = servicesOf(view) ?? {};
  if (view.node.name !== view.contact || !hasAddOn(view.cluster, 'coredns') || pods.length === 0) return undefined;
  return {
    kind: 'broken',
    reason: `the DNS of the cluster is out of date: ${someOf(pods)} answers that the Service ${newest?.name} does not exist`,
    command: 'kubectl --namespace=kube-system rollout restart deployment/coredns',
  };
};

/** A rollout keeps the last old pod, so DNS may still answer, until that pod ends. */
export const crashingDns: Rule = (view) => {
  if (view.node.name !== view.contact || !hasAddOn(view.cluster, 'coredns')) return undefined;
  const pod = servicesOf(view)?.pods.find(
    ({ app, problem }) => app === 'kube-dns' && /CrashLoopBackOff|RunContainerError/.test(problem),
  );
  return (
    pod && {
      kind: 'broken',
      reason: `the pod ${pod.name} of CoreDNS does not start (${pod.problem}), so DNS may end with its last running pod`,
      command: advised`kubectl --namespace=kube-system describe pod ${pod.name}`,
    }
  );
};

export const blockedForwarding: Rule = ({ state: { health } }) =>
  health?.blocking_rule === undefined
    ? undefined
    : {
        kind: 'broken',
        reason: `its pods cannot exchange traffic with other nodes, because the iptables rule "-A FORWARD ${health.blocking_rule}" comes before the rules of the pod network. Delete it there, and from the saved rules of its firewall`,
      };

export const podWithoutNetwork: Rule = (view) => {
  const pod = servicesOf(view)?.without_network.find(({ node }) => node === view.node.node_name);
  return (
    pod && {
      kind: 'broken',
      reason: `it keeps failing to give the pod ${pod.namespace}/${pod.name} a network: ${pod.message}`,
      command: advised`kubectl describe pod --namespace ${pod.namespace} ${pod.name}`,
    }
  );
};

/** https://kubernetes.io/docs/concepts/extend-kubernetes/api-extension/apiserver-aggregation/ */
export const unavailableGroups: Rule = (view) =>
  (view.node.name === view.contact ? (servicesOf(view)?.unavailable ?? []) : []).map(
    ({ name, namespace, message }) => ({
      kind: 'broken',
      reason: `the APIService ${name} is unavailable, so no namespace can be deleted: ${message}. Start its pods, or delete the APIService if its add-on is gone`,
      command: advised`kubectl get pods --namespace ${namespace}`,
    }),
  );
