import { z } from 'zod';
import { command, file, http, silence } from '../../../host/ask.ts';
import { fileText } from '../../../host/content.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { FileQuery } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { hasJoined, progressQueries, unfinishedOf } from '../../../modules/contract/kubeadm-progress.ts';
import {
  adminKubeconfig,
  bootstrapKubeconfig,
  kubeletConfig,
  kubeletKubeconfig,
  manifestsDirectory,
} from '../../../modules/contract/kubernetes.ts';
import { choice, float, list, withDefault } from '../../../modules/contract/params.ts';
import { textOf, textQuery } from '../../../modules/lib/probe.ts';
import { restoreMarkOf, restoreMarkQuery } from '../../backup/host/backup-archive.ts';
import { moveFile } from '../../balancer/endpoint/node.ts';
import { isPackagedBalancer, packagedQueries } from '../../balancer/haproxy/packaged-service.ts';
import { manifestQuery, mountedFile } from '../../balancer/haproxy/pod-manifest.ts';
import { standIn } from '../../balancer/haproxy/stand-in.ts';
import { kubeVipManifest } from '../../balancer/host/start-files.ts';
import { expirationQuery, offlineExpirationQuery } from '../../certificates/host/certificates.ts';
import { newCaFile } from '../../certificates/rotation.ts';
import { isKubeletHealthy, kubeletHealthQueries } from '../../kubelet/host/health.ts';
import { nodeNameOf, nodeNameQueries } from '../../kubelet/host/node-name.ts';
import { clockOffsetOf, clockQuery } from '../../machine/host/clock.ts';
import { needsReboot, rebootQuery } from '../../machine/host/reboot-required.ts';
import { kubesprayTrace } from '../../membership/kubespray.ts';
import { configName, layoutOf } from '../../model/balancer-layout.ts';
import { defaultPlace } from '../../model/balancer-place.ts';
import { caText, certificateFingerprints, clusterCaQuery } from '../../model/certificate.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { RuleNode } from '../../model/rule.ts';
import { ClusterModel } from '../../model/settings/model.ts';
import { NodeState, notAsked, OpenOperation, openOperationFile } from '../../model/snapshot.ts';
import { defineStep } from '../../model/step.ts';
import { versionQueries, versionsOf } from '../../upgrade/host/versions.ts';
import { apiReadyQuery, certificatesOf, componentQueries, componentsOf } from '../host/node-state.ts';
import { healthQueries, nodeHealth } from './node_info/health.ts';
import type { HealthSubject } from './node_info/subject.ts';

const openQuery = file(openOperationFile, { contentLimit: 8192 });

const params = z.strictObject({
  cluster: clusterParam(ClusterModel),
  node: nodeParam(RuleNode.pick({ node_address: true, is_control_plane: true })),
  gather: withDefault(
    list(choice(['certificates', 'versions', 'health'])),
    [],
    'What else to read on a joined host: `certificates` with the `components` of a control plane, `versions`, and `health`',
  ),
  timeout: withDefault(
    float(),
    10,
    'Seconds to wait for an API server that is starting, and half as long for the endpoint and DNS',
  ),
});
type Params = z.output<typeof params>;

const joined = file(kubeletKubeconfig);
const joining = file(bootstrapKubeconfig);
const apiManifest = file(`${manifestsDirectory}/kube-apiserver.yaml`);
/** The role `remove_node` writes the name of the cluster into it, and the role `join` deletes it. */
const removalMark = textQuery('/var/lib/hlb/removed');
const etcdData = file('/var/lib/etcd/member');
/**
 * Files that exist only on nodes of a cluster. The CA is not among them, because it may be installed before `kubeadm
 * init` (custom certificates).
 */
const traces: readonly FileQuery[] = [joined, joining, file(adminKubeconfig), apiManifest, etcdData];
const version = command(['kubelet', '--version'], {
  answers: [{ code: 0, says: String.raw`^Kubernetes v\d` }, { code: 127 }],
});
const podManifest = manifestQuery(defaultPlace.pod);
const serviceConfig = file(`${layoutOf('service').directory}/${configName}`);
/**
 * The first address in the output is the cluster's endpoint, because the kubelet of a control plane uses the API server
 * on its own host.
 */
const running = command(
  [
    'grep',
    '-shoE',
    'server: https://[^ ]+|--secure-port=[0-9]+|^cgroupDriver: .+',
    adminKubeconfig,
    kubeletKubeconfig,
    apiManifest.path,
    kubeletConfig,
  ],
  // grep exits with 1 if no line matches, and with 2 if a file is missing.
  {
    answers: [
      { code: 1, says: silence },
      ...[0, 2].map((code) => ({ code, lines: '^(server: https://|--secure-port=|cgroupDriver: )' })),
    ],
  },
);

const readyQuery = (p: Params) => apiReadyQuery(p.node.node_address, p.cluster.api_port, p.timeout);

const endpointQuery = (endpoint: string) =>
  http(`https://${endpoint}/readyz`, { verifyTls: false, followRedirects: false, timeoutMs: 3000 });

const mayHaveJoined = (seen: Seen): boolean => seen.maybe(joined)?.exists !== false;
const readsCertificates = (p: Params, seen: Seen): boolean =>
  p.gather.includes('certificates') && p.node.is_control_plane && hasJoined(seen.maybe);
const readsVersions = (p: Params, seen: Seen): boolean => p.gather.includes('versions') && hasJoined(seen.maybe);

const mayHaveService = ({ cluster }: Params, seen: Seen): boolean =>
  cluster.lb_placement === 'service' ||
  (cluster.lb_placement === 'static_pod' &&
    seen.maybe(podManifest)?.exists === false &&
    usedEndpoint(seen.maybe(running)?.stdout ?? '').startsWith('127.'));

const usedEndpoint = (text: string): string => /^server: https:\/\/(\S+)/m.exec(text)?.[1] ?? '';

/** Returns the status of one request to the endpoint; undefined unless the node uses that endpoint. */
const endpointStatus = ({ cluster: { endpoint } }: Params, seen: Seen): number | undefined =>
  hasJoined(seen.maybe) && usedEndpoint(seen.maybe(running)?.stdout ?? '') === endpoint
    ? seen.maybe(endpointQuery(endpoint))?.status
    : undefined;

function expirationQueryOf(p: Params, seen: Seen) {
  const status = endpointStatus(p, seen) ?? 200;
  return status === 0 || status >= 500 ? offlineExpirationQuery : expirationQuery;
}

/** The endpoint has had its time once the host has waited in vain for its own API server. */
function endpointSeconds(p: Params, seen: Seen): number | undefined {
  const isReady = seen.maybe(apiManifest)?.exists !== true || seen.maybe(readyQuery(p))?.met;
  if (isReady === undefined) return undefined;
  return isReady ? p.timeout / 2 : 0;
}

/** Each answer that is still missing counts as good, so that a healthy host is asked nothing more. */
function healthSubject(p: Params, seen: Seen): HealthSubject {
  return {
    cluster: p.cluster,
    seconds: p.timeout / 2,
    mayHaveJoined: mayHaveJoined(seen),
    kubeletVersion: seen.maybe(version)?.stdout ?? '',
    readsComponents: readsCertificates(p, seen),
    hasKubeadmFailed: (seen.maybe(expirationQueryOf(p, seen))?.code ?? 0) !== 0,
    isApiDown: seen.maybe(apiManifest)?.exists === false || seen.maybe(readyQuery(p))?.met === false,
    missedEndpoint: endpointStatus(p, seen) === 0,
    endpointSeconds: endpointSeconds(p, seen),
  };
}

export default defineStep({
  name: 'node_info',
  summary: 'Reports the state of a host: whether it has joined a cluster, its health, clock, certificates and versions',
  params,
  returns: NodeState,
  observe: (p, seen) => [
    clockQuery,
    ...traces,
    clusterCaQuery,
    ...progressQueries(seen.maybe),
    ...nodeNameQueries,
    version,
    running,
    podManifest,
    serviceConfig,
    ...(mayHaveService(p, seen) ? packagedQueries : []),
    file(standIn.socket),
    restoreMarkQuery,
    openQuery,
    removalMark,
    kubeVipManifest,
    file(moveFile),
    file(newCaFile),
    rebootQuery,
    file(kubesprayTrace),
    endpointQuery(p.cluster.endpoint),
    ...(seen.maybe(apiManifest)?.exists === true ? [readyQuery(p)] : []),
    // Most hosts have joined, and asking at once saves them a round trip.
    ...(mayHaveJoined(seen) ? kubeletHealthQueries(seen) : []),
    ...(readsCertificates(p, seen) ? componentQueries(expirationQueryOf(p, seen)) : []),
    ...(p.gather.includes('versions') && mayHaveJoined(seen) ? versionQueries : []),
    ...(p.gather.includes('health') ? healthQueries(healthSubject(p, seen), seen) : []),
  ],
  result: (p, seen, _plan, _done, _inputs, { now }): NodeState => {
    const isControlPlane = seen(apiManifest).exists;
    const isJoined = hasJoined(seen.maybe);
    const isPackaged = isPackagedBalancer(seen.maybe, Number(usedEndpoint(seen(running).stdout).split(':').at(-1)));
    const isService = isPackaged || seen(serviceConfig).exists;
    const restoring = restoreMarkOf(seen);
    const open = OpenOperation.safeParse(parseGoJson(fileText(seen(openQuery)) ?? '')).data;
    const said = (pattern: RegExp): string => (isJoined ? (pattern.exec(seen(running).stdout)?.[1] ?? '') : '');
    const ready = isControlPlane ? seen(readyQuery(p)) : { met: false, last: 'it runs no API server' };
    return {
      belongs: traces.some((one) => seen(one).exists),
      joined: isJoined,
      unfinished: unfinishedOf(seen.maybe),
      ...(!isJoined && textOf(seen, removalMark).trim() === p.cluster.cluster_name && { removed: true }),
      control_plane: isControlPlane,
      api_ready: ready.met,
      problem: ready.met ? '' : ready.last,
      ca: [...certificateFingerprints(caText(seen(clusterCaQuery)))],
      endpoint_answers: seen(endpointQuery(p.cluster.endpoint)).status !== 0,
      node_name: nodeNameOf(seen),
      version: /v\d+\.\d+\.\d+\S*/.exec(seen(version).stdout)?.[0] ?? '',
      endpoint: isJoined ? usedEndpoint(seen(running).stdout) : '',
      moving: isJoined && seen(file(moveFile)).exists,
      ...(seen(file(newCaFile)).exists && { rotates_ca: true }),
      api_port: Number(said(/^--secure-port=(\d+)/m)),
      balancer: !isJoined ? '' : seen(podManifest).exists ? 'static_pod' : isService ? 'service' : '',
      ...(isJoined && (isPackaged || mountedFile(seen(podManifest)) !== undefined) && { foreign_balancer: true }),
      ...(isJoined && seen(file(standIn.socket)).exists && { stand_in: true }),
      ...(restoring !== undefined && { restoring }),
      ...(open !== undefined && { open_operation: open }),
      ...(seen(file(kubesprayTrace)).exists && { kubespray: true }),
      cgroup_driver: said(/^cgroupDriver: (\S+)/m),
      kube_vip: seen(kubeVipManifest).exists,
      kubelet_healthy: isJoined && isKubeletHealthy(seen),
      reboot_required: needsReboot(seen),
      clock_offset: clockOffsetOf(seen, now),
      certificates: readsCertificates(p, seen) ? certificatesOf(seen, now) : notAsked,
      components: readsCertificates(p, seen) ? componentsOf(seen) : notAsked,
      versions: readsVersions(p, seen) ? versionsOf(seen) : notAsked,
      ...(p.gather.includes('health') && { health: nodeHealth(healthSubject(p, seen), seen, now) }),
    };
  },
});
