import { z } from 'zod';
import { type CaReaders, Controllers, caReaders, Pods, trustMark, type Workload } from '../workloads.ts';
import { err, ok, type Result } from '../../../core/result.ts';
import { someOf } from '../../../core/some-of.ts';
import { caText, certificateFingerprints, clusterCaQuery } from '../../model/certificate.ts';
import type { Change } from '../../../host/change.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, filledText, list, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, planOr, refuse } from '../../../modules/contract/plan.ts';
import { kubectlList, kubectlObject, kubectlQuery, kubectlRun } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(
    choice(['listed', 'published', 'restarted']),
    '`listed` finds the pods that mount the CA. `published` writes the CAs of this control plane into cluster-info and extension-apiserver-authentication, and fails until every namespace has them. `restarted` replaces the pods that do not know them yet',
  ),
  keep_pods_in: withDefault(list(filledText()), [], 'Namespaces whose pods are not restarted'),
});
type Params = z.output<typeof params>;

/** The scheduler, the controller manager and aggregated API servers verify clients by the CAs in this ConfigMap. */
const authentication = 'extension-apiserver-authentication';

const get = (...words: readonly string[]) => kubectlQuery(adminKubeconfig, ['get', ...words, '--output=json']);
const pods = get('pods', '--all-namespaces');
const controllers = get('daemonsets,deployments,statefulsets', '--all-namespaces');
const clusterInfo = get('configmap', 'cluster-info', '--namespace=kube-public', '--ignore-not-found');
const delegated = get('configmap', authentication, '--namespace=kube-system', '--ignore-not-found');
const copies = get('configmaps', '--all-namespaces', '--field-selector=metadata.name=kube-root-ca.crt');

const ConfigMap = z.object({
  metadata: z.object({ namespace: z.string() }),
  data: z.record(z.string(), z.string()).default({}),
});

function listed<T>(query: CommandQuery, schema: z.ZodType<T>, seen: Seen): Result<T, Plan> {
  const read = kubectlList(seen(query), schema);
  return read.ok ? read : err(refuse(`kubectl gave no answer: ${read.error}`, { help: 'See "hlb status"' }));
}

function readersOf(p: Params, seen: Seen): Result<CaReaders, Plan> {
  const [all, owners] = [listed(pods, Pods, seen), listed(controllers, Controllers, seen)];
  if (!all.ok) return all;
  return owners.ok ? ok(caReaders(all.value.items, owners.value.items, p.keep_pods_in)) : owners;
}

const patching = (namespace: string, object: string, patch: object, summary: string): Change =>
  kubectlRun(
    adminKubeconfig,
    [`--namespace=${namespace}`, 'patch', object, '--type=merge', `--patch=${JSON.stringify(patch)}`],
    { summary },
  );

const settingCas = (namespace: string, name: string, data: object): Change =>
  patching(namespace, `configmap/${name}`, { data }, `set the CAs in ${name}`);

/** The controller manager copies its CAs into every namespace, and signs cluster-info again. */
function publishing(seen: Seen): Plan {
  const own = caText(seen(clusterCaQuery));
  const found = listed(copies, z.object({ items: z.array(ConfigMap) }), seen);
  if (!found.ok) return found.error;
  const idOf = (pem: string): string => certificateFingerprints(pem).toSorted().join();
  const stale = found.value.items.filter(({ data }) => idOf(data['ca.crt'] ?? '') !== idOf(own));
  if (stale.length > 0)
    return refuse(
      `Expected the CAs of this host in kube-root-ca.crt, found others in ${someOf(stale.map(({ metadata }) => metadata.namespace))}`,
      { help: 'See the log of the controller manager that leads, and its flag --root-ca-file' },
    );
  const info = kubectlObject(seen(clusterInfo), ConfigMap);
  if (!info.ok) return refuse(`kubectl did not show the ConfigMap cluster-info: ${info.error}`);
  const stored = info.value?.data['kubeconfig'] ?? '';
  const kubeconfig = stored.replace(/(certificate-authority-data:).*/, `$1 ${btoa(own)}`);
  const clients = kubectlObject(seen(delegated), ConfigMap);
  if (!clients.ok) return refuse(`kubectl did not show the ConfigMap ${authentication}: ${clients.error}`);
  // The API servers add their CAs there, and remove one only when it expires.
  const accepted = clients.value?.data['client-ca-file'] ?? own;
  const changes = [
    ...(kubeconfig === stored ? [] : [settingCas('kube-public', 'cluster-info', { kubeconfig })]),
    ...(idOf(accepted) === idOf(own) ? [] : [settingCas('kube-system', authentication, { 'client-ca-file': own })]),
  ];
  return planOr(changes, 'the cluster publishes these CAs');
}

/** It also waits for a workload that has the mark, since an interrupted run may have set it a moment ago. */
function restarting({ namespace, object, trusts }: Workload, mark: string): readonly Change[] {
  const patch = { spec: { template: { metadata: { annotations: { [trustMark]: mark } } } } };
  return [
    ...(trusts === mark ? [] : [patching(namespace, object, patch, `restart ${object} in ${namespace}`)]),
    kubectlRun(adminKubeconfig, [`--namespace=${namespace}`, 'rollout', 'status', object, '--timeout=600s'], {
      summary: `wait for ${object} in ${namespace}`,
      timeoutMs: 630_000,
    }),
  ];
}

export default defineStep({
  name: 'cluster_trust',
  summary: 'Gives the CAs of a control plane to cluster-info and to the pods that use the API',
  params,
  returns: z.object({
    workloads: z.array(z.string()).meta({ description: 'The workloads that hlb restarts, as namespace/kind/name' }),
    left: z.array(z.string()).meta({ description: 'The other pods that mount the CA, as namespace/name' }),
  }),
  convergence: ({ state }) => (state === 'listed' ? 'reads' : state === 'published' ? 'converges' : 'always'),
  observe: ({ state }) => [
    clusterCaQuery,
    ...(state === 'published' ? [copies, clusterInfo, delegated] : [pods, controllers]),
  ],
  plan: (p, seen) => {
    if (p.state === 'published') return publishing(seen);
    const readers = readersOf(p, seen);
    if (!readers.ok) return readers.error;
    if (p.state === 'listed') return plan([], { why: 'listing changes nothing' });
    const mark = certificateFingerprints(caText(seen(clusterCaQuery)))
      .map((one) => one.slice(0, 8))
      .toSorted()
      .join('-');
    return plan(readers.value.workloads.flatMap((one) => restarting(one, mark)));
  },
  result: (p, seen) => {
    const readers = p.state === 'published' ? undefined : readersOf(p, seen);
    const { workloads, left } = readers?.ok === true ? readers.value : { workloads: [], left: [] };
    return { workloads: workloads.map(({ namespace, object }) => `${namespace}/${object}`), left: [...left] };
  },
});
