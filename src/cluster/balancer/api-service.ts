import ipaddr from 'ipaddr.js';
import { endpointText } from '../../core/address.ts';
import { hasAddOn } from '../kubeadm-config/documents.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { commaSeparated } from '../model/settings/types.ts';

/** The Service `kubernetes`, through which pods reach the API. */
export interface ApiService {
  readonly url: string;
  /** False if only a plugin that hlb does not know could implement Services. */
  readonly isCertain: boolean;
}

type Settings = Parameters<typeof hasAddOn>[0] & Pick<ClusterModel, 'service_subnet' | 'network_plugin'>;

/** Returns undefined for a cluster in which nothing implements Services. */
export function apiService(cluster: Settings): ApiService | undefined {
  const isCertain = hasAddOn(cluster, 'kube-proxy') || ['cilium', 'calico'].includes(cluster.network_plugin);
  if (!isCertain && cluster.network_plugin === 'bridge') return undefined;
  const address = firstAddress(commaSeparated(cluster.service_subnet)[0] ?? '');
  return address === undefined ? undefined : { url: `https://${endpointText(address, 443)}`, isCertain };
}

/** The Service has the first address of the first range: https://kubernetes.io/docs/concepts/services-networking/cluster-ip-allocation/ */
function firstAddress(range: string): string | undefined {
  if (!ipaddr.isValidCIDR(range)) return undefined;
  const bytes = (range.includes(':') ? ipaddr.IPv6 : ipaddr.IPv4).networkAddressFromCIDR(range).toByteArray();
  return ipaddr.fromByteArray([...bytes.slice(0, -1), (bytes.at(-1) ?? 0) | 1]).toString();
}
