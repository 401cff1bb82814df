/** What the survey can find broken. Each blocks the operations that neither repair it nor run in spite of it. */
export const faults = {
  'cluster/shut-down': 'The cluster is shut down, or its shutdown or start has not finished.',
  'host/unreachable': 'A host is down. If this is allowed, operations skip the host.',
  'host/unreadable': 'A host, the API or etcd gives no usable answer.',
  'host/clock': 'The clock of a host differs from that of the controller by more than `clock_seconds`.',
  'host/disk-full': 'A file system of Kubernetes is full.',
  'host/missing-files':
    'A certificate, a key, a kubeconfig or a file of etcd on a control plane is missing or damaged.',
  'host/kubespray': 'Kubespray manages the host.',
  'host/other-cluster': 'A control plane has the CA of a different cluster.',
  'host/other-keys': 'A node has another CA than the control planes, or these do not share their keys.',
  'host/unproven': 'A host gives no answer to a question that would show its health.',
  'host/boot': 'A node would not return from a reboot.',
  'node/wrong-address': 'A host no longer has the address of its Node.',
  'node/not-joined': 'A worker has not joined, although its Node exists.',
  'node/pressure': 'A Node reports that it lacks disk space, memory, process IDs or its network.',
  'node/wrong-name': 'A host claims a different Node than the inventory states.',
  'node/unknown': 'A Node has no host in the inventory.',
  'node/deleted': 'A host has joined, and its Node is missing.',
  'node/not-ready': 'A Node is not ready.',
  'containerd/down': 'containerd does not run.',
  'kubelet/down': 'kubelet does not run.',
  'kubelet/expired': 'The client certificate of kubelet has expired.',
  'kubelet/cannot-restart':
    'The configuration, the credentials, the flags or the name of kubelet would not work at its next start.',
  'kubelet/cannot-upgrade': 'The file in which kubeadm keeps the socket of containerd is missing or damaged.',
  'kubelet/other-program': 'A node runs another copy of kubelet than the one that an upgrade replaces.',
  'kubelet/unreachable': 'The API server cannot reach a kubelet, so "kubectl logs" and "kubectl exec" fail.',
  'manifest/invalid': 'The manifest of a control plane component is missing or invalid.',
  'manifest/duplicate': 'Two files define the same static pod.',
  'certificates/expired': 'Certificates of a control plane have expired.',
  'certificates/ca-expired': 'A CA has expired.',
  'balancer/down': 'A balancer does not run.',
  'balancer/cannot-restart': 'A file that a running balancer needs at its next start is missing or damaged.',
  'balancer/no-margin': 'A node reaches at most one of several ready API servers.',
  'api/unavailable': 'An API server is not ready.',
  'api/endpoint': 'The shared endpoint does not work.',
  'api/missing-objects': 'A ConfigMap or a permission of kubeadm is missing or damaged.',
  'api/no-join': 'A ConfigMap or a permission that a joining node needs is missing or damaged.',
  'api/other-cluster': 'The cluster has another CA than the project has recorded.',
  'api/unproven': 'The API gives no answer to a question that would show the health of the cluster.',
  'api/no-leader': 'The scheduler or the controller manager has no leader.',
  'etcd/partition': 'A member of etcd cannot connect to its peers.',
  'etcd/removed-member': 'The member of a control plane has left etcd.',
  'etcd/unknown-member': 'A member of etcd has no host in the inventory.',
  'etcd/corrupt': 'The data of a member is damaged.',
  'etcd/lost-data': 'etcd has started empty.',
  'etcd/read-only': 'etcd refuses writes.',
  'etcd/no-quorum': 'etcd has lost its quorum, or a restore has not finished.',
  'etcd/split': 'The control planes run more than one cluster of etcd.',
  'pods/no-network': 'A node has no pod network.',
  'pods/cannot-start': 'A node keeps failing to set up the network of a new pod, for example for lack of addresses.',
  'pods/no-forwarding': 'A rule of the firewall stops the traffic between the pods of a node and other nodes.',
  'pods/no-dns': 'The DNS of the cluster does not answer, is out of date, or could not restart.',
  'pods/dns-crashes': 'A pod of CoreDNS keeps crashing, while another one still answers.',
  'pods/no-service': 'kube-proxy does not keep the Services of a node current, or could not restart.',
  'pods/api-service': 'An APIService is unavailable.',
  'pods/webhook': 'An admission webhook without a backend rejects new pods.',
} as const;
export type Fault = keyof typeof faults;

/** What the steps of an operation refuse unless the operator allows it. */
export const risks = {
  'host/lost': 'A machine that does not answer stays off for good, so a removal or a recovery may go on without it.',
  'node/reinstalled':
    'A worker whose Node exists joins again. It gets a bootstrap token, and a Node without your taints.',
  'node/removed': 'A host that was removed from the cluster joins it again.',
  'packages/unreachable-repository': 'Nodes are patched without the updates of the package repositories that fail.',
  'api/downtime': 'The API is unavailable during maintenance, as with fewer than three control planes.',
  'drain/unmanaged-pods': 'A drain deletes pods without a controller.',
  'drain/emptydir-data': 'A drain deletes the data of emptyDir volumes.',
  'drain/disruption-budget': 'With `:NAMESPACE/NAME`: a drain deletes pods regardless of this PodDisruptionBudget.',
  'drain/downtime':
    'A drain evicts the last ready pod of a workload, and does not wait for it. `:NAMESPACE/NAME` limits this to one workload.',
  'upgrade/downgrade': 'The cluster returns to an earlier patch release. etcd keeps its version.',
  'drift/settings': 'Hand edits of the control plane, kubelet and the add-ons are erased.',
  'drift/labels': 'Hand edits of labels and taints are erased.',
  'drift/network': 'Hand edits of the network plugin are erased.',
  'drift/balancer': "Hand edits of haproxy's configuration are erased.",
  'drift/addon': 'With `:NAME`: hand edits of this add-on are erased.',
  'addon/takeover': 'With `:NAME`: this add-on takes over a release or objects that hlb has not installed for it.',
  'addon/data-loss':
    'With `:NAME`: a change or the removal of this add-on deletes a Namespace, a volume claim, or a CustomResourceDefinition with objects.',
  'pods/conversion-webhook':
    'Kubernetes is upgraded while the conversion webhook of a CustomResourceDefinition has no backend.',
  'shutdown/expiring': 'The cluster shuts down although a certificate expires within `renew_within` days.',
  'backup/unverified': 'A plain snapshot is used, whose origin hlb cannot verify.',
  'backup/two-cas': 'A snapshot is saved during a rotation of the CA.',
  'unsupported/system': 'The operating system is not supported.',
  'unsupported/architecture': 'The processor architecture is not supported.',
  'unsupported/selinux': 'The mode of SELinux is not supported.',
  'unsupported/cgroup':
    'The host uses cgroup v1, and something other than the inventory makes kubelet and kubeadm accept it.',
  'unsupported/containerd': 'The version of containerd is not supported.',
  'unsupported/etcd': 'The version of etcd is not supported.',
  'unsupported/flags':
    'The new version removes a flag, a feature gate or an API that a setting names, or locks the gate.',
  'unsupported/apis': 'The new version removes an API that is in use.',
  'unsupported/addons': 'A Helm release excludes the new version, or uses an API that it removes.',
  'unsupported/disk': 'A disk has too little free space.',
} as const;

/** What a planner refuses besides faults and risks. None of them can be allowed. */
export const obstacles = {
  'host/unsuitable': 'A machine lacks something that the operation needs.',
  'node/unfinished': 'A host has not joined, or kubeadm has not finished on it.',
  'node/cannot-join': 'A join could create a second cluster, or the settings of the host do not fit the cluster.',
  'node/not-lost': 'A machine that was declared lost is still alive.',
  'manifest/stopped': 'An earlier run has left a component of the control plane stopped.',
  'certificates/rotating': 'The rotation of the CA has not ended.',
  'etcd/no-vote': 'A member of etcd does not vote.',
  'settings/refused': 'A running cluster cannot get a setting of the inventory.',
  'settings/pending': 'The inventory has changes that must be applied first.',
  'packages/unavailable': 'A node cannot get the packages that it needs.',
  'images/unavailable': 'A node cannot get an image of the new version.',
  'backup/impossible': 'The operation saves a backup first, and this machine cannot.',
  'drain/blocked': 'Finalizers, two budgets for one pod, a wrong annotation or `maintenance_conditions` stop a drain.',
  'addon/invalid': 'The chart or the manifest of an add-on cannot be downloaded, read or rendered.',
  'addon/moved':
    'An add-on runs in another namespace than its entry has, or has changed between a chart and a manifest.',
  'addon/pending': 'Another Helm may be at work on the release of an add-on.',
  'addon/stored-version': 'An add-on drops a version of a CustomResourceDefinition in which etcd may have objects.',
  'upgrade/version': 'The cluster cannot go from its version to the wanted one.',
  'upgrade/left-out': 'The run leaves out nodes that the upgrade needs.',
  'upgrade/open': 'An upgrade must be finished first, or undone if it is reversible.',
  'upgrade/alpha-features': 'A flag enables an alpha feature, which rules out a reversible upgrade.',
} as const;
export type ObstacleCode = Fault | keyof typeof risks | keyof typeof obstacles;

/** `change:NAME` lets hlb remove, stop or replace a package, a unit or a file of the operator. */
export type Code =
  | Fault
  | keyof typeof risks
  | `${'change' | 'drain/downtime' | 'drain/disruption-budget' | (typeof codesOfOneAddon)[number]}:${string}`;

/** These are allowed only with `:NAME`. */
export const codesOfOneAddon = ['drift/addon', 'addon/takeover', 'addon/data-loss'] as const;

/** How a code differs from the usual fault, which is of one host, blocks every operation, and can be allowed. */
interface Traits {
  /** The cluster works for now, so the fault blocks only the operations that depend on what is broken. */
  readonly blocksOnly?: 'joins' | 'restarts' | 'upgrades' | 'nothing';
  /** The survey reports it on its contact, whichever control plane that is. */
  readonly isOfCluster?: true;
  /** The guards judge it for each batch, and a run that was interrupted leaves it behind for the next one. */
  readonly isLeftByStop?: true;
  /** The host works until its next restart, so the fault must not hide later findings once it is allowed. */
  readonly isLatent?: true;
  /** `never`: hlb would sign invalid certificates, or change the wrong cluster or Node. `by host`: it never applies to all. */
  readonly allowed?: 'never' | 'by host';
}

const traits: Readonly<Record<string, Traits>> = {
  'cluster/shut-down': { isOfCluster: true, allowed: 'never' },
  'host/unreachable': { allowed: 'by host' },
  'host/lost': { allowed: 'by host' },
  'host/clock': { allowed: 'never' },
  'host/missing-files': { isLatent: true },
  'host/kubespray': { allowed: 'never' },
  'host/other-cluster': { allowed: 'never' },
  'host/other-keys': { isLatent: true },
  'host/unproven': { blocksOnly: 'restarts' },
  'node/not-joined': { blocksOnly: 'nothing' },
  'node/pressure': { blocksOnly: 'upgrades' },
  'node/wrong-name': { allowed: 'never' },
  'node/unknown': { allowed: 'by host' },
  'node/reinstalled': { allowed: 'by host' },
  'node/removed': { allowed: 'by host' },
  'node/not-ready': { isLeftByStop: true },
  'kubelet/cannot-restart': { blocksOnly: 'restarts' },
  'kubelet/cannot-upgrade': { blocksOnly: 'upgrades' },
  'kubelet/other-program': { blocksOnly: 'upgrades' },
  'manifest/duplicate': { isLatent: true },
  'certificates/ca-expired': { allowed: 'never' },
  'balancer/cannot-restart': { blocksOnly: 'restarts' },
  'api/unavailable': { isLeftByStop: true },
  'api/endpoint': { isLeftByStop: true },
  'api/missing-objects': { isOfCluster: true },
  'api/no-join': { isOfCluster: true, blocksOnly: 'joins' },
  'api/other-cluster': { isOfCluster: true },
  'api/unproven': { isOfCluster: true },
  'api/no-leader': { isOfCluster: true },
  'etcd/unknown-member': { isOfCluster: true },
  'etcd/lost-data': { isOfCluster: true, allowed: 'never' },
  'etcd/read-only': { isOfCluster: true },
  'etcd/no-quorum': { isOfCluster: true },
  'etcd/split': { isOfCluster: true, allowed: 'never' },
  'pods/cannot-start': { blocksOnly: 'upgrades' },
  'pods/no-forwarding': { blocksOnly: 'upgrades' },
  'pods/no-dns': { isOfCluster: true },
  'pods/dns-crashes': { isOfCluster: true, blocksOnly: 'upgrades' },
  'pods/no-service': { isLeftByStop: true },
  'pods/api-service': { isOfCluster: true, blocksOnly: 'upgrades' },
  'pods/webhook': { isOfCluster: true },
} satisfies Partial<Record<Code, Traits>>;

export const traitsOf = (code = ''): Traits => traits[code] ?? {};

export const allowableCodes = Object.keys({ ...faults, ...risks }).filter((code) => traitsOf(code).allowed !== 'never');

export const allows = (node: { readonly allow: readonly string[] }, code: Code): boolean => node.allow.includes(code);
