import { z } from 'zod';
import { setting } from './setting.ts';
import { commaSeparated, integer, text } from './types.ts';

/** CoreDNS forwards only to IP addresses: https://coredns.io/plugins/forward/ */
function isServer(value: string): boolean {
  const [, ipv4, ipv6, port = '53'] = /^(?:([\d.]+)|\[(.+)\]):(\d+)$/.exec(value) ?? [];
  const isAddress = z.union([z.ipv4(), z.ipv6()]).safeParse(ipv4 ?? ipv6 ?? value).success;
  return isAddress && Number(port) >= 1 && Number(port) <= 65535;
}

const servers = (least: number) =>
  z.preprocess(
    (value) => (typeof value === 'string' ? commaSeparated(value) : value),
    z
      .array(text.refine(isServer, 'an IP address with an optional port, such as 192.0.2.53 or 192.0.2.53:5353,'))
      .min(least, 'at least one server')
      .max(15, 'at most 15 servers, which is the limit of CoreDNS,'),
  );

const expectedDomain = 'a domain in lower case and without a final dot, such as corp.example.org,';
const domain = z.string().regex(/^[a-z\d_-]+(\.[a-z\d_-]+)*$/, expectedDomain);

const change = 'configure.yml applies it and restarts CoreDNS. Upgrades keep it.';

export const dns = {
  ofCluster: {
    dns_upstreams: setting(servers(0).default([]), {
      description:
        'The DNS servers that CoreDNS asks for names outside the cluster. If empty, it asks those of the node that it runs on.',
      change,
    }),
    dns_stub_domains: setting(
      z
        .record(domain, servers(1), { error: ({ code }) => (code === 'invalid_key' ? expectedDomain : undefined) })
        .default({}),
      { description: 'Domains that have DNS servers of their own, such as {corp.example.org: [192.0.2.53]}.', change },
    ),
    dns_replicas: setting(integer(1).exactOptional(), {
      description: 'The number of pods of CoreDNS. Leave it out if an autoscaler sets that number.',
      computedDefault: '2 for a new cluster; an existing cluster stays as it is',
      change,
    }),
  },
};
