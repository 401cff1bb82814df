import { z } from 'zod';
import { http } from '../../host/ask.ts';
import { factOf } from '../../host/facts.ts';
import { defineGuard } from '../../modules/contract/guard.ts';
import {
  bool,
  filledText,
  int,
  listOrOne,
  optional,
  path,
  required,
  withDefault,
} from '../../modules/contract/params.ts';
import { complaintsOf } from './cluster/complaints.ts';

const params = z.strictObject({
  url: required(filledText(), 'The URL to request with GET'),
  from: required(filledText(), 'Pattern of the hosts that send the request'),
  status: withDefault(listOrOne(int({ min: 100, max: 599 })), [200], 'Status codes that count as success'),
  contains: optional(filledText(), 'Text that the answer must contain'),
  least: optional(int({ min: 1 }), 'Number of hosts that must get such an answer; all of them when left out'),
  validate_certs: withDefault(bool(), true, 'Verify the certificate'),
  ca_path: optional(path(), 'CA file on the host that verifies the certificate'),
  use_proxy: withDefault(bool(), true, 'Use the proxy that the environment of the host names'),
  timeout: withDefault(int({ min: 1 }), 5, 'Time limit of one request, in seconds'),
  patience: withDefault(int({ min: 0 }), 60, 'Seconds to wait after a batch until the requests succeed again'),
});
type Params = z.output<typeof params>;

const query = (p: Params) =>
  http(p.url, {
    timeoutMs: p.timeout * 1000,
    verifyTls: p.validate_certs,
    followRedirects: false,
    ...(p.use_proxy ? {} : { direct: true }),
    ...(p.ca_path === undefined ? {} : { caFile: p.ca_path }),
  });

/** Checks that a URL responds, such as the health endpoint of a service. */
export default defineGuard({
  name: 'url',
  summary: 'Allows a batch only if requests for a URL from given hosts succeed',
  examples: ['url:\n  url: http://127.0.0.1:16444/healthz\n  from: workers'],
  params,
  downloads: true,
  variables: [],
  observe: (p, cluster) => new Map(cluster.match(p.from).map((host) => [host, [query(p)]])),
  verdict: (p, situation) => {
    const { hosts, bad, why } = complaintsOf(p.from, situation, (facts) => {
      const fact = factOf(facts, query(p));
      if (fact === undefined || fact.status === 0)
        return `no answer${fact?.error === undefined ? '' : ` (${fact.error})`}`;
      if (!p.status.includes(fact.status)) return String(fact.status);
      const wanted = p.contains;
      const isMissing = wanted !== undefined && !new TextDecoder().decode(fact.body).includes(wanted);
      return isMissing ? `without "${wanted}"` : undefined;
    });
    const good = hosts.length - bad.length;
    const least = p.least ?? hosts.length;
    const message = `${p.url} is healthy from ${good} of ${hosts.length} hosts (${least} required)${why}`;
    const passes = hosts.length > 0 && good >= least;
    return { verdict: passes ? 'pass' : 'refuse', message, numbers: { hosts: hosts.length, good, least } };
  },
  patience: (p) => p.patience,
});
