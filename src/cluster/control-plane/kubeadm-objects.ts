import { hasAddOn } from '../kubeadm-config/documents.ts';
import { restoring } from '../model/remedies.ts';
import { trustedFile } from '../model/backup-places.ts';
import { repairing, type Work } from '../model/finding.ts';
import type { NodeView, Rule, RuleCluster } from '../model/rule.ts';
import type { ClusterObjects } from '../model/snapshot.ts';
import { versionIn } from '../model/versions.ts';

// What kubeadm keeps in the cluster: https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/
// Roles and bindings are not looked up by name. The API is asked what they must permit, so that an emptied one counts too.

/** What stops working without an object or a permission. */
export type Purpose = ClusterObjects['problems'][number]['purpose'];

export const adminBinding = 'clusterrolebinding/kubeadm:cluster-admins';

export const kubeadmObjects: Readonly<Record<string, Purpose>> = {
  'configmap/kubeadm-config': 'cluster',
  'configmap/kubelet-config': 'cluster',
  'configmap/cluster-info': 'join',
  'daemonset/kube-proxy': 'kube-proxy',
  'deployment/coredns': 'coredns',
  'service/kube-dns': 'coredns',
};

export interface Permission {
  readonly purpose: Purpose;
  /** Such as "nodes may not renew their certificates". */
  readonly denial: string;
  /** The `spec` of a SubjectAccessReview. */
  readonly review: object;
  /** The objects with which kubeadm grants it. */
  readonly objects: readonly string[];
}

const joining = {
  user: 'system:bootstrap:hlb000',
  groups: ['system:authenticated', 'system:bootstrappers', 'system:bootstrappers:kubeadm:default-node-token'],
};
const joined = { user: 'system:node:hlb', groups: ['system:authenticated', 'system:nodes'] };
const anybody = { user: 'system:anonymous', groups: ['system:unauthenticated'] };

const may = (who: object, verb: string, resource: string, more: object = {}) => ({
  ...who,
  resourceAttributes: { verb, resource, ...more },
});
const mayRead = (who: object, name: string, namespace = 'kube-system') =>
  may(who, 'get', 'configmaps', { name, namespace });
const mayRequest = (who: object, subresource = '') =>
  may(who, 'create', 'certificatesigningrequests', { group: 'certificates.k8s.io', subresource });

const ofRole = (name: string): readonly string[] => [`role/${name}`, `rolebinding/${name}`];
const ofClusterRole = (name: string): readonly string[] => [`clusterrole/${name}`, `clusterrolebinding/${name}`];
const permission = (purpose: Purpose, denial: string, review: object, objects: readonly string[]): Permission => ({
  purpose,
  denial,
  review,
  objects,
});

const configRoles = { 'kubeadm-config': 'kubeadm:nodes-kubeadm-config', 'kubelet-config': 'kubeadm:kubelet-config' };

export const nodePermissions: readonly Permission[] = [
  ...Object.entries(configRoles).flatMap(([name, role]) => [
    permission('cluster', `nodes may not read ${name}`, mayRead(joined, name), ofRole(role)),
    permission('join', `new nodes may not read ${name}`, mayRead(joining, name), ofRole(role)),
  ]),
  permission('cluster', 'nodes may not renew their certificates', mayRequest(joined, 'selfnodeclient'), [
    'clusterrolebinding/kubeadm:node-autoapprove-certificate-rotation',
  ]),
  permission(
    'join',
    'new nodes may not read cluster-info',
    mayRead(anybody, 'cluster-info', 'kube-public'),
    ofRole('kubeadm:bootstrap-signer-clusterinfo'),
  ),
  permission('join', 'new nodes may not read Nodes', may(joining, 'get', 'nodes'), ofClusterRole('kubeadm:get-nodes')),
  permission('join', 'new nodes may not request a certificate', mayRequest(joining), [
    'clusterrolebinding/kubeadm:kubelet-bootstrap',
  ]),
  permission('join', 'nothing approves the certificates of new nodes', mayRequest(joining, 'nodeclient'), [
    'clusterrolebinding/kubeadm:node-autoapprove-bootstrap',
  ]),
  permission('bridge', 'nodes may not list each other', may(joined, 'list', 'nodes'), []),
];

/** Newer kubeadms give the API server's client certificate no group, so it needs this binding. */
export const kubeletAccess = permission(
  'cluster',
  'API servers may not reach kubelets, as "kubectl logs" and "kubectl exec" need',
  may({ user: 'kube-apiserver-kubelet-client', groups: ['system:authenticated'] }, 'get', 'nodes', {
    subresource: 'proxy',
  }),
  ['clusterrolebinding/kubeadm:apiserver-kubelet-client'],
);

/** By minor version, the first patch that creates that binding: https://github.com/kubernetes/kubernetes/pull/138957 */
const firstWithKubeletAccess: Readonly<Record<number, number>> = { 33: 12, 34: 8, 35: 5, 36: 1 };

export function bindsKubeletAccess(kubeadmVersion: string): boolean {
  const { minor = 0, patch = 0 } = versionIn(kubeadmVersion) ?? {};
  return minor >= 33 && patch >= (firstWithKubeletAccess[minor] ?? 0);
}

/** `account` is the ServiceAccount of the add-on's pods. */
export function addOnPermission(addOn: 'kube-proxy' | 'coredns', account: string): Permission {
  const groups = ['system:authenticated', 'system:serviceaccounts', 'system:serviceaccounts:kube-system'];
  const who = { user: `system:serviceaccount:kube-system:${account}`, groups };
  return permission(
    addOn,
    `${addOn} may not watch the endpoints of Services`,
    may(who, 'watch', 'endpointslices', { group: 'discovery.k8s.io' }),
    addOn === 'coredns' ? ofClusterRole('system:coredns') : ['clusterrolebinding/kubeadm:node-proxier'],
  );
}

/** Returns the problems that the repair removes: not those of an add-on that the inventory has turned off, nor allowed ones. */
export const problemsToRepair = (
  cluster: Pick<RuleCluster, 'kube_proxy' | 'kubeadm_config' | 'kubeadm_skip_phases'>,
  allow: readonly string[],
  { problems }: ClusterObjects,
) =>
  problems.filter(({ purpose }) =>
    purpose === 'kube-proxy' || purpose === 'coredns'
      ? hasAddOn(cluster, purpose)
      : purpose !== 'bridge' &&
        !allow.includes('api/missing-objects') &&
        !(purpose === 'join' && allow.includes('api/no-join')),
  );

const objectsOf = ({ node, contact, api: { objects } }: NodeView): ClusterObjects | undefined =>
  node.name === contact && objects?.answered === true ? objects.value : undefined;

/** Returns the rule for the objects with one purpose. `effect` says what does not work without them. */
const objectsFor =
  (purpose: Purpose, effect: string): Rule =>
  (view) => {
    const objects = objectsOf(view);
    const problems = objects === undefined ? [] : problemsToRepair(view.cluster, view.node.allow, objects);
    const texts = problems.flatMap((one) => (one.purpose === purpose ? one.text : []));
    return texts.length === 0 ? undefined : repairing('kubeadm_objects', `${effect}: ${texts.join('; ')}`);
  };

export const missingObjects = objectsFor('cluster', 'the cluster lacks objects of kubeadm');
export const impossibleJoin = objectsFor('join', 'no node could join');
export const missingProxy = objectsFor('kube-proxy', 'Services are no longer updated, or will not be after a restart');
export const missingDns = objectsFor('coredns', 'the DNS of the cluster fails, or will after a restart');

export const bridgeWithoutNodes: Rule = (view) =>
  view.cluster.network_plugin === 'bridge' && view.state.health?.has_bridge === true
    ? objectsOf(view)?.problems.flatMap(({ purpose, text }): readonly Work[] =>
        purpose === 'bridge'
          ? [{ playbook: 'bootstrap.yml', reason: `the pod network learns of no new node: ${text}` }]
          : [],
      )
    : undefined;

/** An etcd without data starts as a new, empty cluster. Any repair would build on that, and make the loss final. */
export const lostData: Rule = (view) =>
  objectsOf(view)?.is_empty === true
    ? restoring(
        view.project,
        'etcd has lost the data of the cluster, and has started empty. If its folder was moved or is not mounted, put it back',
      )
    : undefined;

/** Commands that are meant for the project's cluster must not change another one that answers at its addresses. */
export const otherClusterThanProject: Rule = ({
  node,
  contact,
  state: { ca, rotates_ca },
  project: { cas, clusterName },
}) =>
  // A rotation records its CA in the project only at its end.
  node.name === contact && !rotates_ca && cas.length > 0 && ca.length > 0 && !ca.some((one) => cas.includes(one))
    ? {
        kind: 'broken',
        reason: `this is not the cluster of the project: it has the CA ${ca[0]}, and ${trustedFile} knows ${cas.at(-1)}. Check the addresses in the inventory. If the cluster was created again or has a new CA, add the line "${ca[0]} ${clusterName}" to that file`,
      }
    : undefined;
