import { z } from 'zod';
import type { ApiServer } from '../../model/settings/model.ts';
import type { DeprecatedApi } from '../disruption.ts';
import { type Answer, answered, unanswered } from '../../model/snapshot.ts';
import { attempt, command } from '../../../host/ask.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { complaintOf, kubectlObject, kubectlQuery } from '../../objects/kubectl.ts';
import { ownServerWords } from '../../encryption/host/own-api-server.ts';

const metric = 'apiserver_requested_deprecated_apis';
/** The metrics have megabytes, so they are filtered on the host. */
const script = String.raw`"$@" --raw=/readyz >/dev/null && all=$("$@" --raw=/metrics) || exit
printf '%s\n' "$all" | sed -n '/^${metric}{/p'`;

/** Each API server knows only its own requests. */
export const requestedQuery = (server: ApiServer) =>
  attempt(
    command(['sh', '-c', script, 'sh', ...ownServerWords(server, ['--request-timeout=20s', 'get'])], {
      timeoutMs: 60_000,
      answers: 'any',
    }),
  );

export function requestedOf(server: ApiServer, seen: Seen): Answer<readonly DeprecatedApi[]> {
  const found = seen(requestedQuery(server));
  if (!found.answered) return unanswered(found.reason);
  if (found.fact.code !== 0) return unanswered(complaintOf(found.fact));
  return answered(
    found.fact.stdout.split('\n').flatMap((line) => {
      const labels = new Map([...line.matchAll(/(\w+)="([^"]*)"/g)].map(([, key, value]) => [key, value]));
      const minor = /^1\.(\d+)$/.exec(labels.get('removed_release') ?? '')?.[1];
      const name = ['resource', 'version', 'group'].flatMap((key) => labels.get(key) || []).join('.');
      return minor === undefined ? [] : [{ name, removedIn: Number(minor) }];
    }),
  );
}

export const serverPodsQuery = attempt(
  kubectlQuery(adminKubeconfig, [
    '--namespace=kube-system',
    'get',
    'pods',
    '--selector=component=kube-apiserver',
    '--output=json',
  ]),
);

const Container = z.object({ command: z.array(z.string()).default([]), args: z.array(z.string()).default([]) });
const Pods = z.object({
  items: z.array(z.object({ spec: z.object({ nodeName: z.string(), containers: z.array(Container) }) })),
});

/** Returns the Nodes whose API server runs without a delay of its shutdown. */
export function abruptServers(seen: Seen): readonly string[] {
  const found = seen(serverPodsQuery);
  const pods = found.answered ? kubectlObject(found.fact, Pods) : undefined;
  const delays = (one: z.output<typeof Container>): boolean =>
    [...one.command, ...one.args].some((word) => /^--shutdown-delay-duration=(?!0s?$)/.test(word));
  return (pods?.ok === true ? (pods.value?.items ?? []) : [])
    .filter(({ spec }) => !spec.containers.some(delays))
    .map(({ spec }) => spec.nodeName);
}
