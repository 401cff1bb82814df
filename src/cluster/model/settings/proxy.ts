import { hostOfEndpoint } from '../../../core/address.ts';
import { commaSeparated } from './types.ts';
import type { ClusterSettings } from './all.ts';

/** What the inventory says about the cluster's own addresses. */
interface OwnAddresses {
  /** The names and addresses of all nodes and balancers. */
  readonly hosts: readonly string[];
  readonly endpoint: string;
  readonly subnets: readonly string[];
}

/** Returns the fields of `hlb_cluster` about the HTTP proxy. */
export function proxyOf(settings: ClusterSettings, own: OwnAddresses) {
  const { http_proxy, https_proxy = http_proxy, vip_address, vip_name, kubeadm_config } = settings;
  const direct = [
    'localhost',
    '127.0.0.1',
    '::1',
    ...own.hosts,
    hostOfEndpoint(own.endpoint),
    vip_address,
    vip_name,
    ...own.subnets,
    '.svc',
    `.${kubeadm_config.networking?.dnsDomain ?? 'cluster.local'}`,
    ...settings.no_proxy,
  ];
  const no_proxy = [...new Set(direct.flatMap(commaSeparated))].join(',');
  const variables = http_proxy === '' && https_proxy === '' ? {} : { http_proxy, https_proxy, no_proxy };
  return {
    https_proxy,
    no_proxy,
    // curl and apt read only the lower case of http_proxy, and Go prefers the upper case.
    proxy_environment: Object.fromEntries(
      Object.entries(variables)
        .filter(([, value]) => value !== '')
        .flatMap(([name, value]) => [[name, value] as const, [name.toUpperCase(), value] as const]),
    ),
  };
}
