import { isIP } from 'node:net';
import { endpointText, plainAddress } from '../../core/address.ts';
import { hasAddOn } from '../kubeadm-config/documents.ts';
import type { ClusterModel } from '../settings/model.ts';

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
  const address = firstAddress(cluster.service_subnet.split(',')[0] ?? '');
  return address === undefined ? undefined : { url: `https://${endpointText(address, 443)}`, isCertain };
}

/** The Service has the first address of the first range: https://kubernetes.io/docs/concepts/services-networking/cluster-ip-allocation/ */
function firstAddress(range: string): string | undefined {
  const [address = '', prefix] = range.trim().split('/');
  const first = (parts: readonly number[], bits: number): readonly number[] =>
    parts.map((part, at) => {
      const free = 2 ** Math.min(bits, Math.max(0, (at + 1) * bits - Number(prefix)));
      return part - (part % free) + (at === parts.length - 1 ? 1 : 0);
    });
  if (isIP(address) === 4) return first(address.split('.').map(Number), 8).join('.');
  if (isIP(address) !== 6) return undefined;
  const [head = [], tail = []] = plainAddress(address)
    .split('::')
    .map((half) => (half === '' ? [] : half.split(':').map((part) => Number.parseInt(part, 16))));
  const parts = [...head, ...Array.from({ length: 8 - head.length - tail.length }, () => 0), ...tail];
  return plainAddress(
    first(parts, 16)
      .map((part) => part.toString(16))
      .join(':'),
  );
}
