import { z } from 'zod';
import { type Answer, answered, type DeadWebhook, unanswered } from '../../../cluster/state.ts';
import { attempt } from '../../../host/ask.ts';
import type { CommandFact } from '../../../host/observation.ts';
import type { Seen } from '../../../module/define.ts';
import { adminKubeconfig } from '../../../module/kubernetes.ts';
import { kubectlList, kubectlQuery } from '../../lib/kubectl.ts';

const get = (...words: readonly string[]) => kubectlQuery(adminKubeconfig, ['get', ...words, '-o', 'json']);

export const webhooksQuery = get('validatingwebhookconfigurations,mutatingwebhookconfigurations');

const names = z.array(z.string()).default([]);
const Webhook = z.object({
  name: z.string(),
  failurePolicy: z.string().default('Fail'),
  clientConfig: z.object({ service: z.object({ namespace: z.string(), name: z.string() }).optional() }),
  rules: z.array(z.object({ apiGroups: names, operations: names, resources: names })).default([]),
});
const Configurations = z.object({
  items: z.array(
    z.object({ kind: z.string(), metadata: z.object({ name: z.string() }), webhooks: z.array(Webhook).default([]) }),
  ),
});

const has = (list: readonly string[], name: string): boolean => [name, '*', '*/*'].some((one) => list.includes(one));

const admitsPods = ({ failurePolicy, rules }: z.output<typeof Webhook>): boolean =>
  failurePolicy === 'Fail' &&
  rules.some((one) => has(one.apiGroups, '') && has(one.operations, 'CREATE') && has(one.resources, 'pods'));

/** Only the API server knows whether a webhook with a URL answers, so those are left out. */
function requiredWebhooks(fact: CommandFact): Answer<DeadWebhook[]> {
  const list = kubectlList(fact, Configurations);
  if (!list.ok) return unanswered(`kubectl did not list the admission webhooks: ${list.error}`);
  return answered(
    list.value.items.flatMap(({ kind, metadata, webhooks }) =>
      webhooks
        .filter(admitsPods)
        .flatMap(({ name, clientConfig: { service } }) =>
          service === undefined
            ? []
            : { name, configuration: `${kind}/${metadata.name}`, namespace: service.namespace, service: service.name },
        ),
    ),
  );
}

const backendsQuery = ({ namespace, service }: DeadWebhook) =>
  attempt(get('endpointslices', `--namespace=${namespace}`, `--selector=kubernetes.io/service-name=${service}`));

export function backendsQueries(seen: Seen) {
  const found = seen.maybe(attempt(webhooksQuery));
  const webhooks = found?.answered === true ? requiredWebhooks(found.fact) : undefined;
  return webhooks?.answered === true ? webhooks.value.map(backendsQuery) : [];
}

const Endpoint = z.object({ conditions: z.object({ ready: z.boolean().default(true) }).prefault({}) });
const Slices = z.object({ items: z.array(z.object({ endpoints: z.array(Endpoint).nullish() })) });

export function deadWebhooksOf(fact: CommandFact, seen: Seen): Answer<DeadWebhook[]> {
  const isDead = (webhook: DeadWebhook): boolean => {
    const found = seen(backendsQuery(webhook));
    const slices = found.answered ? kubectlList(found.fact, Slices) : undefined;
    return (
      slices?.ok === true &&
      !slices.value.items.some(({ endpoints }) => endpoints?.some(({ conditions }) => conditions.ready))
    );
  };
  const webhooks = requiredWebhooks(fact);
  return webhooks.answered ? answered(webhooks.value.filter(isDead)) : webhooks;
}
