import { z } from 'zod';
import { err, ok, type Result } from '../../../core/result.ts';
import type { JsonObject } from '../../../core/value.ts';
import { quoteAll } from '../../../host/quote.ts';
import { defineModule } from '../../../modules/contract/define.ts';
import { bool, filledText, list, optional, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { kubectlAccess, kubectlAccessParams, scriptQuery } from '../kube-access.ts';
import { findKind, type Kind, kindsQuery, resourceOf } from '../kube-kinds.ts';
import { hideFields, itemsOf, objectAt, ParsedObject, parseJson, titleOf } from '../kube-objects.ts';
import { timedOut, waitLimitMs, waitParams, waitScript } from '../kube-readiness.ts';
import { complaintOf } from '../kubectl.ts';
import { type Ask, askedBy } from '../manifest-source.ts';

const params = z.strictObject({
  kind: required(filledText(), 'Kind of the objects; also its plural or short name'),
  api_version: withDefault(filledText(), 'v1', 'API version of the kind', { aliases: ['api', 'version'] }),
  name: optional(text(), 'Name of the object; by default all'),
  namespace: optional(text(), 'Namespace of the objects; by default all'),
  label_selectors: withDefault(list(text()), [], 'Selectors of labels, such as `app in (web, shop)`'),
  field_selectors: withDefault(list(text()), [], 'Selectors of fields, such as `status.phase=Running`'),
  hidden_fields: withDefault(list(text()), [], 'Fields to leave out of the result, such as `data`'),
  metadata_only: withDefault(bool(), false, 'Return only the metadata of the objects'),
  ...waitParams,
  ...kubectlAccessParams,
});
type Params = z.output<typeof params>;

function getOf(p: Params, kind: Kind): string {
  const isEverywhere = kind.namespaced && !p.namespace;
  // kubectl takes a name only with a namespace, and then no selector.
  const fields = [...p.field_selectors, ...(p.name ? [`metadata.name=${p.name}`] : [])];
  const which =
    p.name && !isEverywhere
      ? [p.name]
      : [`--selector=${p.label_selectors.join(',')}`, `--field-selector=${fields.join(',')}`];
  const scope = isEverywhere ? ['--all-namespaces'] : kind.namespaced ? [`--namespace=${p.namespace}`] : [];
  return `kubectl get ${quoteAll([resourceOf(kind), ...which, ...scope])} --ignore-not-found`;
}

/** Returns undefined as the value if the kind is not served, or while the host has not answered. */
function objectsOf(p: Params, ask: Ask): Result<readonly JsonObject[] | undefined, string> {
  const access = kubectlAccess(p);
  const kinds = ask(kindsQuery(access));
  const kind = kinds === undefined ? ok(undefined) : findKind(kinds, p.kind, p.api_version);
  if (!kind.ok) return kind;
  if (kind.value === undefined) return ok(undefined);
  const get = getOf(p, kind.value);
  const fact = ask(
    p.wait
      ? scriptQuery(access, `${waitScript(p, get, kind.value)}\n${get} --output=json && exit $late`, {
          timeoutMs: waitLimitMs(p),
        })
      : scriptQuery(access, `${get} --output=json`),
  );
  if (fact === undefined) return ok(undefined);
  const isLate = p.wait && fact.code === timedOut;
  if (fact.code !== 0 && !isLate) return err(`kubectl did not read the objects: ${complaintOf(fact)}`);
  if (fact.stdout.trim() === '') return ok([]);
  const printed = parseJson(fact.stdout, ParsedObject);
  if (printed === undefined) return err('kubectl did not read the objects: it printed no JSON');
  const objects = itemsOf(printed);
  // As in kubernetes.core, a wait for objects that never appear ends with an empty list.
  return isLate && objects.length > 0
    ? err(`Not all of these objects are ready after ${p.wait_timeout} s: ${objects.map(titleOf).join(', ')}`)
    : ok(objects);
}

const metadataOf = (object: JsonObject): JsonObject => ({
  apiVersion: 'meta.k8s.io/v1',
  kind: 'PartialObjectMetadata',
  metadata: objectAt(object, 'metadata'),
});

/** kubernetes.core.k8s_info, through the kubectl of the host. */
export default defineModule({
  name: 'k8s_info',
  aliases: ['kubernetes.core.k8s_info', 'community.kubernetes.k8s_info'],
  actionGroup: 'k8s',
  summary: 'Reads objects of Kubernetes, with the kubectl of the host',
  examples: [
    'k8s_info:\n  kind: Pod\n  namespace: shop\n  label_selectors: [app=web]\nregister: pods',
    'k8s_info:\n  kind: Node\n  name: w1\n  wait: true\n  wait_condition: {type: Ready}',
  ],
  params,
  returns: z.object({
    resources: z.array(z.looseObject({})).meta({ description: 'The objects; those of Secrets contain their data' }),
    api_found: z.boolean().meta({ description: 'Whether the cluster serves the kind' }),
  }),
  returnsConfidential: true,
  convergence: () => 'reads',
  observe: (p, seen) => askedBy(seen, (ask) => objectsOf(p, ask)),
  plan: (p, seen) => {
    const found = objectsOf(p, seen);
    return found.ok ? plan([], { why: 'reading changes nothing' }) : refuse(found.error);
  },
  result: (p, seen) => {
    const found = objectsOf(p, seen);
    if (!found.ok || found.value === undefined)
      return {
        resources: [],
        api_found: false,
        msg: `The cluster does not serve the kind ${p.kind} in ${p.api_version}`,
      };
    const objects = p.metadata_only ? found.value.map(metadataOf) : found.value;
    return { resources: objects.map((one) => hideFields(one, p.hidden_fields)), api_found: true };
  },
});
