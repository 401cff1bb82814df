import { advised } from '../advised.ts';
import type { Leaders } from '../state.ts';
import type { Finding } from './finding.ts';
import type { NodeView, Rule } from './rule.ts';

/** The services of the whole cluster. Every other fault may stop them, so they are judged only if there is none. */

/** After the end of a lease, an election takes some seconds. This also covers a component that restarts. */
const electionSeconds = 45;

/** Returns the seconds since a component had a leader; undefined if it has one, or if one may still be elected. */
function secondsWithout(lease: Leaders['leases'][number], now: number, views: readonly NodeView[]): number | undefined {
  // The leader writes the time of its own clock.
  const offset = Math.max(...views.map(({ state }) => Math.abs(state.clock_offset)));
  const limit = (lease.seconds + electionSeconds + offset) * 1000;
  // After a restore the lease is old, and a component that has just started waits for its duration all the same.
  const starts = views.flatMap(({ state: { components } }) =>
    (components.answered ? components.value : []).flatMap((one) =>
      one.name === lease.name ? (one.started_at ?? []) : [],
    ),
  );
  return now - Math.max(lease.renewed_at, ...starts) > limit ? Math.round((now - lease.renewed_at) / 1000) : undefined;
}

export function noLeader(views: readonly NodeView[]): readonly Finding[] {
  const controlPlanes = views.filter(({ node }) => node.is_control_plane);
  const [first] = controlPlanes;
  const leaders = first?.api.leaders;
  if (first === undefined || leaders === undefined) return [];
  const host = first.node.name;
  if (!leaders.answered) return [{ host, kind: 'broken', reason: `its state cannot be read: ${leaders.reason}` }];
  return leaders.value.leases.flatMap((lease): readonly Finding[] => {
    const seconds = secondsWithout(lease, leaders.value.now, controlPlanes);
    if (seconds === undefined) return [];
    const crash = controlPlanes.flatMap(({ state }) => state.health?.crashes[lease.name] ?? [])[0];
    const reason = `${lease.name} has had no leader for ${seconds} s${crash === undefined ? '' : `, and has ended with: ${crash}`}`;
    return [{ host, kind: 'broken', playbook: 'restart-control-plane.yml', vars: { restart_all: true }, reason }];
  });
}

/** The pods may have no other node than one that an interrupted run has left cordoned. */
const uncordoning = ({ nodes }: NodeView['api']) =>
  nodes.answered &&
  Object.values(nodes.value).some((one) => one.cordoned_by_hlb) && { playbook: 'return-to-service.yml' };

/** A network policy may keep single hosts from the DNS server while their pods reach it, so those are only warnings. */
export function noDns(views: readonly NodeView[]): readonly Finding[] {
  const asked = views.flatMap(({ node, state }) =>
    state.health?.dns ? [{ host: node.name, ...state.health.dns }] : [],
  );
  const works = asked.some(({ answers }) => answers);
  const remedy = !works && views[0] && uncordoning(views[0].api);
  return asked
    .filter(({ answers }) => !answers)
    .map(({ host, server }) => ({
      host,
      kind: works ? 'warning' : 'broken',
      reason: works
        ? `the DNS server ${server} answers other nodes, but not this one. Check kube-proxy and the pod network there`
        : `the DNS server ${server} does not resolve the Service "kubernetes". Check the pods of CoreDNS and kube-proxy`,
      ...remedy,
      command: 'kubectl --namespace=kube-system get pods --output=wide',
    }));
}

/** https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#failure-policy */
export const deadWebhooks: Rule = ({ node, contact, api }) =>
  (node.name === contact && api.webhooks?.answered === true ? api.webhooks.value : []).map((one) => ({
    kind: 'broken',
    reason: `the admission webhook ${one.name} rejects new pods, so evicted pods would not return: its Service ${one.namespace}/${one.service} has no ready endpoint. Start its pods, or delete ${one.configuration}`,
    ...uncordoning(api),
    command: advised`kubectl get pods --namespace ${one.namespace}`,
  }));
