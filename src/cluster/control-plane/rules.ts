import { z } from 'zod';
import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { documentIn, flagsOfPod, podIn } from '../kubeadm-config/fields.ts';
import { advised } from '../model/advised.ts';
import { type Finding, Repair, repairing } from '../model/finding.ts';
import { replacingMember } from '../model/remedies.ts';
import type { NodeView, Rule, RuleCluster } from '../model/rule.ts';
import type { ComponentState, Leaders } from '../model/snapshot.ts';

/** Returns why the components cannot be restarted; undefined if each has a manifest. */
export function manifestObstacle(components: readonly ComponentState[]): string | undefined {
  const names = components.filter(({ manifest }) => manifest === 'absent').map(({ name }) => name);
  return names.length === 0
    ? undefined
    : `/etc/kubernetes/manifests has no manifest of ${names.join(', ')}. Put it back, or replace the control plane`;
}

/** How the programs of Kubernetes and etcd reject their command line. */
const wrongFlag = /unknown (shorthand )?flag|flag provided but not defined|invalid (argument|value) .* for/;

function manifestProblem({ name, manifest }: ComponentState, { state: { health } }: NodeView): string | undefined {
  if (manifest === 'absent') return `/etc/kubernetes/manifests has no manifest of ${name}`;
  const path = `/etc/kubernetes/manifests/${name}.yaml`;
  if (health?.damaged_manifests.includes(name) === true) return `${path} is not the YAML of a pod`;
  const crash = health?.crashes[name] ?? '';
  return wrongFlag.test(crash) ? `${name} rejects a flag of ${path}: ${crash}` : undefined;
}

/** The repair has no guards, so it restarts no member of an etcd that works with other members. */
export const brokenManifest: Rule = (view) => {
  const { components } = view.state;
  const hasWorkingPeers = view.contact !== undefined && view.cluster.control_planes.length > 1;
  return (components.answered ? components.value : []).flatMap((component) => {
    const problem = manifestProblem(component, view);
    if (problem === undefined) return [];
    const { data: repair } = Repair.safeParse(component.name);
    return repair === undefined || (repair === 'etcd' && hasWorkingPeers)
      ? replacingMember(view, `${problem}. Put the right one back if you have it`)
      : repairing(repair, `${problem}. Correct that, or let hlb write it again from the inventory`);
  });
};

/** kubeadm mounts these at the same path. Other paths in a flag may exist only inside the container. */
const ofKubeadm = /^\/etc\/kubernetes\/(pki\/(etcd\/)?[\w-]+\.(crt|key|pub)|(scheduler|controller-manager)\.conf)$/;

/** Returns the certificates, keys and kubeconfigs that the flags of these manifests name. */
export const credentialsIn = (manifests: readonly string[]): readonly string[] =>
  manifests
    .flatMap((text) => podIn(text) ?? [])
    .flatMap(flagsOfPod)
    .flatMap(({ value }) => (ofKubeadm.test(value) ? value : []));

const Named = z.object({ metadata: z.object({ name: z.string(), namespace: z.string().default('default') }) });

/**
 * Returns the files that define the same pod as another one. kubelet reads every file without a leading dot, also a backup:
 * https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
 */
export function rivalManifests(manifests: Readonly<Record<string, string>>): string[] {
  const files = new Map<string, string[]>();
  for (const [file, text] of Object.entries(manifests)) {
    const pod = documentIn(text, Named)?.metadata;
    if (pod !== undefined) addTo(files, `${pod.namespace}/${pod.name}`, file);
  }
  return [...files.values()].filter((all) => all.length > 1).flat();
}

export const rivalsText = (files: readonly string[]): string =>
  `${files.join(', ')} in /etc/kubernetes/manifests define the same pod, so kubelet may run the copy instead of a changed manifest. Move the copy to another directory`;

export const duplicateManifests: Rule = ({ state: { health } }) =>
  health?.rival_manifests && { kind: 'broken', reason: rivalsText(health.rival_manifests) };

/** With fewer than three control planes, a restart is refused without this allowance. */
const downtimeOf = ({ control_planes: all }: RuleCluster) => all.length < 3 && { allow: 'api/downtime' };

export const expiredCertificates: Rule = ({ cluster, node, state: { api_ready: isReady, certificates } }) => {
  if (!node.is_control_plane || !certificates.answered) return undefined;
  // Nothing that runs uses super-admin.conf.
  const names = certificates.value.leaves.flatMap(({ name, days }) =>
    days < 0 && name !== 'super-admin.conf' ? name : [],
  );
  if (names.length === 0) return undefined;
  const reason = isReady
    ? `its certificates have expired: ${names.join(', ')}`
    : 'its API server is not ready, and its certificates have expired';
  return { kind: 'broken', playbook: 'renew-certificates.yml', ...downtimeOf(cluster), reason };
};

/** How an API server ends while its etcd is away. */
const lacksEtcd = /context deadline exceeded|connection refused|error creating leases/i;

/** A disk that is still full has a finding that comes first. So it has room again, and a restart ends kubelet's back-off. */
const lackedSpace = /no space left on device/i;

/** kubelet starts a component again whenever it exits, so a restart helps only one that hangs, waits or was stopped. */
export const apiServerDown: Rule = ({ cluster, node, state }) => {
  if (!node.is_control_plane || state.api_ready) return undefined;
  const { crashes = {}, etcd_problem: etcdProblem = '' } = state.health ?? {};
  const down = 'its API server is not ready';
  const crashed = ['etcd', 'kube-apiserver'].find((name) => crashes[name] !== undefined);
  const crash = crashes[crashed ?? ''] ?? '';
  const mayPass = lackedSpace.test(crash) || (crashed !== 'etcd' && lacksEtcd.test(crash));
  if (crashed !== undefined && !mayPass)
    return {
      kind: 'broken',
      reason: `${down}: ${crashed} has ended with: ${crash}. hlb has no repair for this cause. Once you have removed it, kubelet starts ${crashed} again within five minutes`,
    };
  const problem = crashed === undefined ? state.problem : `${crashed} has ended with: ${crash}`;
  const hasNoContainer = state.components.answered && state.components.value.some((one) => one.started_at === null);
  return {
    kind: 'broken',
    playbook: 'restart-control-plane.yml',
    ...downtimeOf(cluster),
    ...(hasNoContainer && crashed === undefined && { log: 'static-pods' }),
    reason: `${down}: ${etcdProblem === '' ? problem : `its etcd does not serve: ${etcdProblem}`}`,
  };
};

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
    // A component that has only lost its lease may lead again after a restart. Any other error would recur.
    if (crash !== undefined && !/leader/i.test(crash)) return [{ host, kind: 'broken', reason }];
    const restart = {
      playbook: 'restart-control-plane.yml',
      vars: { restart_all: true },
      ...downtimeOf(first.cluster),
    };
    return [{ host, kind: 'broken', ...restart, reason }];
  });
}

/** The pods may have no other node than one that an interrupted run has left cordoned. */
const uncordoning = ({ nodes }: NodeView['api']) =>
  nodes.answered &&
  Object.values(nodes.value).some((one) => one.cordoned_by_hlb) && { playbook: 'return-to-service.yml' };

const dnsPods = (services: NodeView['api']['services']) =>
  services?.answered === true ? services.value.pods.filter(({ app }) => app === 'kube-dns') : undefined;

function dnsPodsText(pods: ReturnType<typeof dnsPods>): string {
  if (pods === undefined || pods.some(({ ready }) => ready)) return 'Check the pods of CoreDNS and kube-proxy';
  const states = [...new Set(pods.map(({ problem }) => problem))].join(', ');
  return pods.length === 0 ? 'CoreDNS has no pod' : `No pod of CoreDNS is ready: ${states}`;
}

/** A network policy may keep single hosts from the DNS server while their pods reach it, so those are only warnings. */
export function noDns(views: readonly NodeView[]): readonly Finding[] {
  const asked = views.flatMap(({ node, state }) =>
    state.health?.dns ? [{ host: node.name, ...state.health.dns }] : [],
  );
  const working = new Set(asked.flatMap(({ answers, server }) => (answers ? server : [])));
  const remedy = working.size === 0 && views[0] && uncordoning(views[0].api);
  const pods = dnsPods(views[0]?.api.services);
  const crashing = pods?.find(({ problem }) => problem === 'CrashLoopBackOff');
  const cause =
    working.size === 0
      ? dnsPodsText(pods)
      : `Other nodes use ${someOf([...working])}. Correct clusterDNS or --cluster-dns of its kubelet`;
  return asked
    .filter(({ answers }) => !answers)
    .map(({ host, server }) => ({
      host,
      kind: working.has(server) ? 'warning' : 'broken',
      reason: working.has(server)
        ? `the DNS server ${server} answers other nodes, but not this one. Check kube-proxy and the pod network there`
        : `the DNS server ${server} does not resolve the Service "kubernetes". ${cause}`,
      ...remedy,
      command: crashing
        ? advised`kubectl --namespace=kube-system logs ${crashing.name}`
        : 'kubectl --namespace=kube-system get pods --output=wide',
    }));
}

/** https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#failure-policy */
export const deadWebhooks: Rule = ({ node, contact, api }) =>
  (node.name === contact && api.webhooks?.answered === true ? api.webhooks.value : []).map((one) => {
    const found = `the admission webhook ${one.name} rejects new pods, so evicted pods would not return: its Service ${one.namespace}/${one.service}`;
    if (one.lacks_service)
      return {
        kind: 'broken',
        reason: `${found} does not exist. Install its program again, or delete ${one.configuration}`,
      };
    return {
      kind: 'broken',
      reason: `${found} has no ready endpoint. Start its pods, or delete ${one.configuration}`,
      ...uncordoning(api),
      command: advised`kubectl get pods --namespace ${one.namespace}`,
    };
  });
