import type { JsonObject } from '../../core/value.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import type { SettingProblem } from '../model/settings/problem.ts';
import { hasAddOn } from './documents.ts';

// The settings of DNS change the Corefile that kubeadm renders, so they follow its later versions.

export type DnsCluster = Pick<ClusterModel, 'addon_overrides' | 'dns_upstreams' | 'dns_stub_domains' | 'dns_replicas'>;

/** https://kubernetes.io/docs/tasks/administer-cluster/dns-custom-nameservers/ */
const stubDomain = ([domain, servers]: readonly [string, readonly string[]]): string =>
  `${domain}:53 {\n    errors\n    cache 30\n    forward . ${servers.join(' ')}\n}\n`;

function corefileOf({ dns_upstreams: upstreams, dns_stub_domains: domains }: DnsCluster, ofKubeadm: string): string {
  const main =
    upstreams.length === 0 ? ofKubeadm : ofKubeadm.replace(/(?<=forward \. )\/etc\/resolv\.conf/, upstreams.join(' '));
  return [`${main.trimEnd()}\n`, ...Object.entries(domains).map(stubDomain)].join('');
}

const corefileSettings = ({ dns_upstreams: upstreams, dns_stub_domains: domains }: DnsCluster): readonly string[] => [
  ...(upstreams.length > 0 ? ['dns_upstreams'] : []),
  ...(Object.keys(domains).length > 0 ? ['dns_stub_domains'] : []),
];

/** Returns the fields of CoreDNS that the inventory states. */
export function dnsOverrides(cluster: DnsCluster, corefileOfKubeadm: string): JsonObject {
  return {
    ...(corefileSettings(cluster).length > 0 && { Corefile: corefileOf(cluster, corefileOfKubeadm) }),
    ...(cluster.dns_replicas !== undefined && { replicas: cluster.dns_replicas }),
    ...cluster.addon_overrides.coredns,
  };
}

export function dnsConflicts(cluster: DnsCluster & Parameters<typeof hasAddOn>[0]): readonly SettingProblem[] {
  const conflict = (name: string, cause: string, help: string): SettingProblem => ({
    code: 'cluster/conflict',
    path: [name],
    message: `"${name}" has no effect, because ${cause}`,
    help,
  });
  const names = corefileSettings(cluster);
  if (!hasAddOn(cluster, 'coredns'))
    return [...names, ...(cluster.dns_replicas === undefined ? [] : ['dns_replicas'])].map((name) =>
      conflict(name, 'the inventory turns the CoreDNS of kubeadm off', `Leave "${name}" out`),
    );
  return cluster.addon_overrides.coredns?.Corefile === undefined
    ? []
    : names.map((name) =>
        conflict(
          name,
          '"addon_overrides.coredns" has a whole Corefile',
          `Remove that Corefile, or leave "${name}" out`,
        ),
      );
}
