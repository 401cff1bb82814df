import { isIP } from 'node:net';
import { posix } from 'node:path';
import { z } from 'zod';
import { ApiNode, type Installation, StoredCluster, traces } from '../../cluster/adoption/found.ts';
import { endpointInKubeconfig } from '../../cluster/balancer/endpoint/configmaps.ts';
import { documentIn } from '../../cluster/kubeadm-config/fields.ts';
import { runningKubeletFlags } from '../../cluster/kubeadm-config/node.ts';
import { ConfigMap } from '../../cluster/kubeadm-config/stored.ts';
import { hostOfEndpoint } from '../../core/address.ts';
import { textOf } from '../../core/bytes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { etcdQuery } from '../../cluster/etcd/etcd-status.ts';
import { configName, podLayout, serviceLayout } from '../../cluster/model/balancer-layout.ts';
import {
  isPackagedBalancer,
  packagedQueries,
  packagedService,
} from '../../cluster/balancer/haproxy/packaged-service.ts';
import { kubeVipAddresses } from '../../cluster/balancer/used-endpoint.ts';
import { attempt, command, file, glob, swap } from '../../host/ask.ts';
import type { Seen } from '../../modules/contract/define.ts';
import {
  adminKubeconfig,
  kubeletConfig,
  kubeletKubeconfig,
  manifestsDirectory,
} from '../../modules/contract/kubernetes.ts';
import { kubeletCommandLine } from '../../cluster/kubelet/host/kubelet-process.ts';
import { clusterVersionQuery } from '../../cluster/objects/cluster-version.ts';
import { etcdOf } from '../../cluster/survey/host/cluster-state.ts';
import { systemObject } from '../../cluster/objects/system-namespace.ts';
import { addressQueries, hostAddresses, resolvedAddresses } from '../../cluster/network/host/host-addresses.ts';
import { kubectlObject, kubectlQuery } from '../../cluster/objects/kubectl.ts';
import { nodeNameOf, nodeNameQueries } from '../../cluster/kubelet/host/node-name.ts';
import type { Questions } from '../read-only/ask.ts';
import { programVersions } from '../../cluster/upgrade/host/versions.ts';

// The questions of "hlb adopt" that need no inventory.

const contentQuery = (path: string) => attempt(file(path, { follow: true, contentLimit: 1024 * 1024 }));

function contentAt(seen: Seen, path: string): Uint8Array | undefined {
  const found = seen.maybe(contentQuery(path));
  return found?.answered === true && found.fact.exists ? found.fact.content : undefined;
}
const textAt = (seen: Seen, path: string): string => textOf(contentAt(seen, path) ?? new Uint8Array());

/** Reads regular files. Other paths, such as sockets and folders, are left out. */
export const contents = (paths: readonly string[]): Questions<ReadonlyMap<string, Uint8Array>> => ({
  observe: () => paths.map(contentQuery),
  read: (seen) =>
    new Map(
      paths.flatMap((path) => {
        const content = contentAt(seen, path);
        return content === undefined ? [] : [[path, content] as const];
      }),
    ),
});

/** Only the matches leave the host, since these files also hold keys and passwords. `paths` are words of the shell. */
const matching = (pattern: string, paths: string) =>
  command(['sh', '-c', `grep -shoE "$1" ${paths}; true`, 'sh', pattern]);
const linesOf = (seen: Seen, query: ReturnType<typeof matching>): readonly string[] =>
  seen(query).stdout.split('\n').filter(Boolean);

const serverIn = (kubeconfig: string) => matching('server: *"?https://[^ "]+', kubeconfig);

const balancerConfigs = [
  ...[podLayout, serviceLayout].map(({ directory }) => `${directory}/${configName}`),
  '/etc/kubernetes/*.cfg /etc/kubernetes/*/*.cfg /etc/haproxy/*.cfg /etc/nginx/nginx.conf /etc/nginx/*.d/*.conf',
];
const backends = matching('^[[:space:]]*server[[:space:]][^#]*:[0-9]+', balancerConfigs.join(' '));
const shared = command([
  'sh',
  '-c',
  `cat /etc/keepalived/*.conf /etc/keepalived/conf.d/* 2>/dev/null | sed -n '/virtual_ipaddress/,/}/p'; ${kubeVipAddresses}`,
]);
const registries = matching(
  String.raw`^[^#]*registry\.(mirrors|configs)\.["'][^"']+`,
  '/etc/containerd/config.toml /etc/containerd/conf.d/*.toml',
);
const hostFiles = glob('/etc/containerd/certs.d/*/hosts.toml');
const manifests = glob(`${manifestsDirectory}/*`);
const cniFiles = glob('/etc/cni/net.d/*');
const packaged = command(
  ['sh', '-c', `dpkg-query -W -f '\${Status}' kubelet | grep -q ' installed$' || rpm -q --quiet kubelet`],
  { answers: 'any' },
);

const endpointsOf = (seen: Seen): Installation['endpoints'] => ({
  kubelet: endpointInKubeconfig(seen.maybe(serverIn(kubeletKubeconfig))?.stdout ?? ''),
  admin: endpointInKubeconfig(seen.maybe(serverIn(adminKubeconfig))?.stdout ?? ''),
});

/** `others` are further endpoints whose names the host is to resolve. */
export function installation(others: readonly string[]): Questions<Installation> {
  const namesOf = (seen: Seen): readonly string[] =>
    [...Object.values(endpointsOf(seen)), ...others].map(hostOfEndpoint).filter((one) => one !== '' && isIP(one) === 0);
  const versionOf = (seen: Seen, program: keyof typeof programVersions): string =>
    /v\d+\.\d+\.\d+/.exec(seen(programVersions[program]).stdout)?.[0] ?? '';
  return {
    observe: (seen) => [
      ...nodeNameQueries,
      ...Object.values(traces).map((path) => file(path)),
      ...[kubeletKubeconfig, adminKubeconfig].map(serverIn),
      ...[kubeletConfig, '/etc/hosts', ...(seen.maybe(manifests)?.matches ?? [])].map(contentQuery),
      ...['127.0.0.1', ...namesOf(seen)].flatMap(addressQueries),
      ...Object.values(programVersions),
      manifests,
      cniFiles,
      hostFiles,
      backends,
      ...(seen.maybe(packagedService.config)?.exists === true ? packagedQueries : [packagedService.config]),
      shared,
      registries,
      packaged,
      kubeletCommandLine,
      swap(),
    ],
    read: (seen) => ({
      nodeName: nodeNameOf(seen),
      traces: Object.values(traces).filter((path) => seen(file(path)).exists),
      manifests: Object.fromEntries(seen(manifests).matches.map((path) => [posix.basename(path), textAt(seen, path)])),
      endpoints: endpointsOf(seen),
      versions: { kubeadm: versionOf(seen, 'kubeadm'), kubelet: versionOf(seen, 'kubelet') },
      kubeletFlags: runningKubeletFlags(linesOf(seen, kubeletCommandLine)),
      kubeletConfig: textAt(seen, kubeletConfig),
      addresses: (hostAddresses(seen) ?? []).map(({ address }) => address),
      resolved: Object.fromEntries(namesOf(seen).map((name) => [name, resolvedAddresses(name, seen)])),
      hostsFile: textAt(seen, '/etc/hosts'),
      backends: linesOf(seen, backends).flatMap((line) => /\S+:\d+/.exec(line)?.[0] ?? []),
      hasPackagedBalancer: Object.values(endpointsOf(seen)).some((one) =>
        isPackagedBalancer(seen.maybe, Number(one.split(':').at(-1))),
      ),
      sharedAddresses: seen(shared)
        .stdout.split(/[\s/{}]+/)
        .filter((word) => isIP(word) !== 0),
      cniFiles: seen(cniFiles).matches.map((path) => posix.basename(path)),
      registries: [
        ...new Set([
          ...linesOf(seen, registries).map((line) => line.replace(/.*["']/, '')),
          ...seen(hostFiles).matches.map((path) => posix.basename(posix.dirname(path))),
        ]),
      ],
      swaps: seen(swap()).active.length > 0,
      isPackaged: seen(packaged).code === 0,
    }),
  };
}

const nodesQuery = kubectlQuery(adminKubeconfig, ['get', 'nodes', '--show-managed-fields', '-o', 'json']);
const storedQuery = clusterVersionQuery(adminKubeconfig);
const proxyQuery = systemObject('configmap', 'kube-proxy');

interface ApiObjects {
  readonly nodes: readonly ApiNode[];
  readonly stored: z.output<typeof StoredCluster>;
  readonly proxyEndpoint: string;
  /** The members of kubeadm's etcd, which have the names of their Nodes. */
  readonly members: readonly string[];
}

/** For a control plane. */
export const apiObjects: Questions<Result<ApiObjects, string>> = {
  observe: () => [nodesQuery, storedQuery, proxyQuery, attempt(etcdQuery)],
  read: (seen) => {
    const nodes = kubectlObject(seen(nodesQuery), z.object({ items: z.array(ApiNode) }));
    if (!nodes.ok) return err(`kubectl did not list the nodes: ${nodes.error}`);
    const map = kubectlObject(seen(storedQuery), ConfigMap);
    if (!map.ok) return err(`kubectl did not read the ConfigMap kubeadm-config: ${map.error}`);
    const stored = documentIn(map.value?.data['ClusterConfiguration'] ?? '', StoredCluster);
    if (stored === undefined) return err('the ConfigMap kubeadm-config has no ClusterConfiguration that hlb can read');
    const proxy = kubectlObject(seen(proxyQuery), ConfigMap);
    const proxyEndpoint = endpointInKubeconfig((proxy.ok ? proxy.value?.data['kubeconfig.conf'] : undefined) ?? '');
    const asked = seen(attempt(etcdQuery));
    const etcd = asked.answered && stored.etcd.external === undefined ? etcdOf(asked.fact) : undefined;
    const members = etcd?.answered === true ? etcd.value.members.map(({ name }) => name) : [];
    return ok({ nodes: nodes.value?.items ?? [], stored, proxyEndpoint, members });
  },
};

/** The API server reports the size of its etcd, also of an external one. Its metrics have megabytes. */
const sizeQuery = command(
  [
    'sh',
    '-c',
    `kubectl --kubeconfig=${adminKubeconfig} --request-timeout=20s get --raw=/metrics | grep '^apiserver_storage_size_bytes'`,
  ],
  { answers: 'any' },
);

/** In bytes. */
export const etcdSize: Questions<number | undefined> = {
  observe: () => [sizeQuery],
  read: (seen) => {
    const sizes = linesOf(seen, sizeQuery).map((line) => Number(line.split(' ').at(-1)));
    return sizes.length === 0 || sizes.some(Number.isNaN) ? undefined : Math.max(...sizes);
  },
};
