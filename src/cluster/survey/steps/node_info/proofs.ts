import { hostOf } from '../../../../core/address.ts';
import { attempt, file, glob, wait } from '../../../../host/ask.ts';
import { crictl } from '../../../../host/crictl.ts';
import type { Observation } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { kubeletCertificate } from '../../../../host/kubelet-files.ts';
import { hasJoined } from '../../../../modules/contract/kubeadm-progress.ts';
import { outputOf, probe } from '../../../../modules/lib/probe.ts';
import { apiService } from '../../../balancer/api-service.ts';
import { kubeletValidUntil, sharedKeysIn } from '../../../certificates/credentials.ts';
import {
  credentialsOf,
  credentialsQuery,
  superAdminQuery,
  unusableCredentials,
} from '../../../certificates/host/credentials.ts';
import { manifestQueryOf, manifestText, stoppedQueryOf } from '../../../control-plane/host/control-plane.ts';
import { databaseIn, dataOnHost, defaultData } from '../../../etcd/host/etcd-files.ts';
import { hasAddOn } from '../../../kubeadm-config/documents.ts';
import { kubeletProcessOf, kubeletProcessQuery } from '../../../kubelet/host/kubelet-process.ts';
import { blockingRuleOf, forwardingQuery } from '../../../network/host/forwarding.ts';
import { hostAddresses, linksQuery } from '../../../network/host/host-addresses.ts';
import type { NodeHealth } from '../../../model/snapshot.ts';
import type { HealthSubject } from './subject.ts';

/** The questions that show that a host is still its Node, that its programs could start again, and that it routes Services. */

/** Written by playbooks/roles/network. Either shows that the node has the pod network "bridge". */
const bridgeFiles = ['/etc/cni/net.d/10-hlb-bridge.conflist', '/usr/local/sbin/hlb-pod-network'].map((path) =>
  file(path),
);

/** etcd keeps running on files that were deleted, and loses them when it stops. */
function etcdFileQueries({ readsComponents, isApiDown }: HealthSubject, seen: Seen) {
  const isRead = [manifestQueryOf('etcd'), stoppedQueryOf('etcd')].every((one) => seen.maybe(one) !== undefined);
  const data = isRead ? dataOnHost(seen) : defaultData;
  if (!readsComponents || isApiDown || data === undefined || seen.maybe(manifestQueryOf('etcd'))?.exists === false)
    return [];
  const hasOwnLog = isRead && /--wal-dir/.test(manifestText('etcd', seen) ?? '');
  return [databaseIn(data), ...(hasOwnLog ? [] : [`${data}/member/wal/*.wal`])].map((one) => attempt(glob(one)));
}

const usesProxy = ({ cluster }: HealthSubject, seen: Seen): boolean =>
  hasAddOn(cluster, 'kube-proxy') && hasJoined(seen.maybe);

function serviceQueries(subject: HealthSubject, seen: Seen) {
  const url = usesProxy(subject, seen) && !subject.missedEndpoint ? apiService(subject.cluster)?.url : undefined;
  if (url === undefined) return [];
  const open = { kind: 'tcp', host: hostOf(new URL(url)), port: 443, open: true, timeoutMs: 1000 } as const;
  return [wait(open, { timeoutMs: Math.max(subject.seconds, 2) * 1000, intervalMs: 200 })];
}

/** kube-proxy sets this when it starts, and at each change of a Service. Its health check would not notice a dead watch. */
const proxyQuery = probe(
  '/bin/sh',
  '-c',
  "curl -q -s -m 2 --noproxy '*' http://127.0.0.1:10249/metrics | grep ^kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds",
);

function proxyChangedAt(seen: Seen): number {
  const seconds = [...outputOf(seen, proxyQuery).matchAll(/ ([\d.e+]+)$/gm)].map(([, value]) => Number(value) || 0);
  return Math.floor(Math.max(0, ...seconds.slice(0, 4)) * 1000);
}

/** containerd runs also if its CRI plugin is disabled or has failed, and kubelet notices that only after some time. */
const runtimeQuery = probe('/bin/sh', '-c', `${crictl} version 2>&1 | grep -F 'unknown service runtime.v1.'`);

export const proofQueries = (subject: HealthSubject, seen: Seen): readonly Observation[] => [
  credentialsQuery,
  ...(subject.hasKubeadmFailed ? [superAdminQuery] : []),
  ...(subject.mayHaveJoined ? [kubeletProcessQuery, linksQuery, forwardingQuery, runtimeQuery, ...bridgeFiles] : []),
  ...etcdFileQueries(subject, seen),
  ...serviceQueries(subject, seen),
  ...(usesProxy(subject, seen) ? [proxyQuery] : []),
];

function missingEtcdFiles(subject: HealthSubject, seen: Seen): readonly string[] {
  return etcdFileQueries(subject, seen).flatMap((query) => {
    const found = seen(query);
    return found.answered && found.fact.matches.length === 0 ? query.of.pattern : [];
  });
}

/** `manifests` are the texts of the control plane's static pods, and `now` is in seconds. */
export function proofsOf(
  subject: HealthSubject,
  seen: Seen,
  manifests: readonly string[],
  now: number,
): Partial<NodeHealth> & Pick<NodeHealth, 'kubelet_expired'> {
  const isJoined = hasJoined(seen.maybe);
  const credentials = credentialsOf(seen);
  const files = credentials.answered ? credentials.value : undefined;
  const hasCertificate = files?.has(kubeletCertificate) === true;
  const unusable = files && (isJoined || hasCertificate) ? unusableCredentials(files, manifests) : undefined;
  const missing = [...(unusable?.missing ?? []), ...missingEtcdFiles(subject, seen)];
  const kubelet = isJoined ? kubeletProcessOf(seen, subject.cluster.kubernetes_packages) : undefined;
  const addresses = isJoined ? hostAddresses(seen) : undefined;
  const blockingRule = isJoined ? blockingRuleOf(seen) : undefined;
  const unproven = [
    ...(isJoined && !credentials.answered
      ? [`its certificates and keys cannot be checked: ${credentials.reason}`]
      : []),
    ...(kubelet?.answered === false ? [`the unit of its kubelet cannot be read: ${kubelet.reason}`] : []),
    ...(isJoined && addresses === undefined ? ['"ip -json address" does not list its addresses'] : []),
  ];
  const validUntil = files === undefined ? Number.POSITIVE_INFINITY : kubeletValidUntil(files);
  const [service] = serviceQueries(subject, seen);
  const changedAt = usesProxy(subject, seen) ? proxyChangedAt(seen) : 0;
  return {
    kubelet_expired: validUntil <= now * 1000 ? new Date(validUntil).toISOString().slice(0, 10) : '',
    ...(hasCertificate && { has_kubelet_certificate: true }),
    ...(missing.length > 0 && { missing_files: missing }),
    ...(unusable && Object.keys(unusable.damaged).length > 0 && { damaged_files: unusable.damaged }),
    ...(unusable && unusable.externalKeys.length > 0 && { external_keys: unusable.externalKeys }),
    ...(files && manifests.length > 0 && { shared_keys: sharedKeysIn(files) }),
    ...(kubelet?.answered === true && { kubelet: kubelet.value }),
    ...(addresses && { addresses: addresses.map(({ address }) => address) }),
    ...(isJoined && bridgeFiles.some((one) => seen(one).exists) && { has_bridge: true }),
    ...(isJoined && outputOf(seen, runtimeQuery) !== '' && { lacks_cri: true }),
    ...(blockingRule !== undefined && { blocking_rule: blockingRule }),
    ...(service && { reaches_service: seen(service).met }),
    ...(changedAt > 0 && { proxy_changed_at: changedAt }),
    ...(unproven.length > 0 && { unproven }),
  };
}
