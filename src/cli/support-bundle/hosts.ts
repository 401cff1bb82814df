import pLimit from 'p-limit';
import {
  credentialsIn,
  hostSecretQueries,
  secretsOfApi,
  secretsOfHost,
  secretsQuery,
} from '../../cluster/survey/host/secret-values.ts';
import { logOf, serviceLogs } from '../../cluster/survey/host/service-logs.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { textsIn } from '../../core/value.ts';
import { askWithin, isUnreachable } from '../read-only/ask.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';
import type { Part } from './archive.ts';

/** In seconds and MiB, for one answer of a host. */
const limits = { seconds: 180, answerLimit: 128 };

/** A name of the inventory may have any character, and must stay one folder of the archive. */
const folderOf = (host: string): string =>
  host.replaceAll(/^\.|[^\w.-]/gu, (char) => Buffer.from(char).toString('hex').replaceAll(/../g, '%$&'));

/** Returns the logs of a host, or one part that says why it has given none. */
export async function logsOf({ cluster, node, shell }: DescribedHost, lines: number): Promise<readonly Part[]> {
  const folder = `hosts/${folderOf(node.name)}`;
  const logs = serviceLogs(cluster, node, lines);
  const answer = await askWithin(shell, limits, {
    observe: () => logs.map(({ query }) => query),
    read: (seen) => logs.map((log) => ({ path: `${folder}/${log.name}.log`, content: logOf(seen, log, lines) })),
  });
  return answer.ok ? answer.value : [{ path: folder, content: err(answer.error.message) }];
}

async function secretsInApi(hosts: readonly DescribedHost[]): Promise<Result<readonly string[], string>> {
  const reasons: string[] = [];
  for (const { cluster, node, shell } of hosts.filter((host) => host.node.is_control_plane)) {
    const query = secretsQuery(cluster, node);
    const answer = await askWithin(shell, limits, {
      observe: () => [query],
      read: (seen) => secretsOfApi(seen, query),
    });
    const found = answer.ok ? answer.value : err(answer.error.message);
    if (found.ok) return ok(found.value);
    reasons.push(`${node.name}: ${found.error}`);
  }
  return err(reasons[0] ?? 'no control plane answers');
}

/** Registers the secrets of the settings, the API and the hosts. Returns a warning for each source that has not answered. */
export async function registerClusterSecrets(
  hosts: readonly DescribedHost[],
  forks: number,
  register: (secret: string) => void,
): Promise<readonly string[]> {
  const registerAll = (secrets: readonly string[]): void => {
    for (const secret of secrets) register(secret);
  };
  registerAll(textsIn(hosts[0]?.cluster.proxy_environment ?? null).flatMap(credentialsIn));
  const ofApi = await secretsInApi(hosts);
  if (ofApi.ok) registerAll(ofApi.value);
  const ofHosts = await pLimit(forks).map(hosts, async ({ cluster, node, shell }) => {
    const queries = hostSecretQueries(cluster);
    const answer = await askWithin(shell, limits, {
      observe: () => Object.values(queries),
      read: (seen) => secretsOfHost(seen, queries, ofApi.ok),
    });
    if (answer.ok) registerAll(answer.value);
    return answer.ok || isUnreachable(answer.error)
      ? []
      : `Cannot read the secrets on ${node.name}: ${answer.error.message}`;
  });
  const fallback = "Only those that the hosts' pods use, and those that look like a secret, are removed";
  return [...(ofApi.ok ? [] : [`Cannot list the Secrets (${ofApi.error}). ${fallback}`]), ...ofHosts.flat()];
}
