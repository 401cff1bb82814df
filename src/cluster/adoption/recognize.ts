import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { sameVersion, versionIn } from '../model/versions.ts';
import {
  type FoundCluster,
  has,
  hasApiServer,
  type Installation,
  isControlPlane,
  podsOn,
  type ReachedNode,
  reachedOf,
} from './found.ts';
import { kubesprayReason } from '../membership/kubespray.ts';

/** Says why a host gives no access to a kubeadm cluster; undefined if it is a control plane of one. */
export function noControlPlane(host: Installation): { readonly message: string; readonly help: string } | undefined {
  if (hasApiServer(host) && host.endpoints.admin !== '') return undefined;
  const other = (['RKE2', 'k3s', 'k0s', 'MicroK8s'] as const).find((name) => has(host, name));
  if (other !== undefined && !has(host, 'joined'))
    return {
      message: `runs ${other}, and hlb manages only clusters of kubeadm`,
      help: `Keep the tools of ${other} for this cluster`,
    };
  if (hasApiServer(host))
    return {
      message: 'has an API server, but no /etc/kubernetes/admin.conf',
      help: 'Name another control plane, or create the file with "kubeadm init phase kubeconfig admin"',
    };
  if (has(host, 'joined'))
    return {
      message: `is no control plane: it is the worker ${host.nodeName} of the cluster at ${host.endpoints.kubelet}`,
      help: 'Name a control plane. "kubectl get nodes -o wide" lists them',
    };
  return {
    message: 'is no control plane: it has no /etc/kubernetes/manifests/kube-apiserver.yaml, and belongs to no cluster',
    help: 'Name a control plane of a kubeadm cluster. For a new cluster, use "hlb init"',
  };
}

/** kubeadm reads v1beta4, in which hlb writes its configuration, from this minor version on. */
const oldestMinor = 31;

const namesOf = (nodes: readonly { readonly name: string }[]): string => someOf(nodes.map(({ name }) => name));

function versionsOf({ host }: ReachedNode): readonly (readonly [string, string])[] {
  const pods = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].flatMap((name) => {
    const image = podsOn(host).get(`${name}.yaml`)?.spec.containers[0].image ?? '';
    return versionIn(image) === undefined ? [] : [[name, image.replace(/@.*/, '').replace(/.*:/, '')] as const];
  });
  return [...pods, ...Object.entries(host.versions)];
}

/** Workers may lag behind as a whole, and packages may be ahead by a patch: upgrade.yml completes both. */
function unfinishedUpgrade({ nodes, stored }: FoundCluster): readonly string[] {
  const byText = new Map<string, ReachedNode[]>();
  for (const node of reachedOf(nodes)) {
    const wanted = isControlPlane(node) ? stored.kubernetesVersion : node.host.versions.kubelet;
    const odd = versionsOf(node).filter(([name, version]) =>
      name.startsWith('kube-') ? !sameVersion(version, wanted) : versionIn(version)?.minor !== versionIn(wanted)?.minor,
    );
    const text = odd.map(([name, version]) => (version === '' ? `no ${name}` : `${name} ${version}`)).join(', ');
    if (text !== '') addTo(byText, `${text} instead of ${wanted}`, node);
  }
  if (byText.size === 0) return [];
  const found = [...byText].map(([text, some]) => `${namesOf(some)}: ${text}`).join('; ');
  return [
    `The nodes have mixed versions (${found}). hlb cannot distinguish hand edits from the differences between versions. Finish the upgrade with kubeadm, or install the kubeadm of each node's version, and run "hlb adopt" again`,
  ];
}

/** Lists why hlb must not change this cluster. Each reason is a few sentences, with what the operator can do. */
export function reasonsAgainst(found: FoundCluster): readonly string[] {
  const { stored } = found;
  const reached = reachedOf(found.nodes);
  // Its layout would give most of the other reasons too.
  if (reached.some(({ host }) => has(host, 'kubespray'))) return [kubesprayReason];
  const about = (some: readonly { readonly name: string }[], text: (names: string) => string): readonly string[] =>
    some.length === 0 ? [] : [text(namesOf(some))];
  const directory = stored.certificatesDir.replace(/\/$/, '');
  const kubeletFile = ({ host }: ReachedNode) => host.kubeletFlags.findLast(({ name }) => name === 'config')?.value;
  return [
    ...((versionIn(stored.kubernetesVersion)?.minor ?? 0) < oldestMinor
      ? [
          `The cluster is ${stored.kubernetesVersion}, and hlb needs the configuration format of kubeadm v1.${oldestMinor}. Upgrade it with kubeadm first`,
        ]
      : []),
    ...(directory === '/etc/kubernetes/pki'
      ? about(
          reached.filter((node) => isControlPlane(node) && hasApiServer(node.host) && !has(node.host, 'caKey')),
          (names) =>
            `The cluster has an external CA: there is no /etc/kubernetes/pki/ca.key on ${names}. Without it, hlb cannot renew certificates, add names to them or join control planes. Put the key on the control planes, or keep managing the cluster by hand`,
        )
      : [
          `The certificates are in ${directory} ("certificatesDir"), and hlb manages them only in /etc/kubernetes/pki. Move them there, with the paths in the manifests and in the ConfigMap kubeadm-config`,
        ]),
    ...about(
      reached.filter((node) => isControlPlane(node) && !hasApiServer(node.host)),
      (names) =>
        `The cluster lists ${names} as a control plane, but /etc/kubernetes/manifests/kube-apiserver.yaml is missing there. Restore the file, or remove the role label and the member of etcd`,
    ),
    ...unfinishedUpgrade(found),
    ...about(
      found.nodes.filter(({ api }) => !/^(containerd|$)/.test(api.status.nodeInfo.containerRuntimeVersion)),
      (names) => `The container runtime of ${names} is not containerd, the only one that hlb manages`,
    ),
    ...about(
      reached.filter((node) => ![undefined, '/var/lib/kubelet/config.yaml'].includes(kubeletFile(node))),
      (names) =>
        `The kubelet of ${names} does not read /var/lib/kubelet/config.yaml, so settings and upgrades would not reach it. Give it that file with --config`,
    ),
  ];
}
