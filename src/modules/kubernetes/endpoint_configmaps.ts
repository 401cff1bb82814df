import { z } from 'zod';
import { type ConfigMapKey, endpointConfigMaps, endpointManifest } from '../../cluster/endpoint-configmaps.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { defineModule, type Seen } from '../../module/define.ts';
import { filledText, required } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { kubeconfigParam, kubectlObject, kubectlQuery } from '../lib/kubectl.ts';

const params = z.strictObject({
  endpoint: required(filledText(), 'The endpoint that the cluster is to use, such as 127.0.0.1:17443'),
  kubeconfig: kubeconfigParam,
});
type Params = z.output<typeof params>;

const configMap = z.object({ data: z.record(z.string(), z.string()).default({}) });
const outdated = z.object({ name: z.string(), manifest: z.string() });
type Outdated = z.output<typeof outdated>;

const queryOf = (p: Params, { name, namespace }: ConfigMapKey) =>
  kubectlQuery(p.kubeconfig, [
    'get',
    'configmap',
    name,
    `--namespace=${namespace}`,
    '--ignore-not-found',
    '--output=json',
  ]);

function outdatedOf(p: Params, seen: Seen): Result<Outdated[], string> {
  const found: Outdated[] = [];
  for (const place of endpointConfigMaps) {
    const read = kubectlObject(seen(queryOf(p, place)), configMap);
    if (!read.ok) return err(`kubectl did not show the ConfigMap ${place.name}: ${read.error}`);
    const manifest = endpointManifest(place, read.value?.data[place.key] ?? '', p.endpoint);
    if (manifest !== undefined) found.push({ name: place.name, manifest });
  }
  return ok(found);
}

/** Only reads: `kube_apply` applies the manifests. */
export default defineModule({
  name: 'endpoint_configmaps',
  summary: "Finds the ConfigMaps of kubeadm that name another port of the nodes' balancers",
  examples: ['endpoint_configmaps:\n  endpoint: 127.0.0.1:17443\nregister: configmaps'],
  params,
  returns: z.object({
    outdated: z
      .array(outdated)
      .meta({ description: 'The `name` of each such ConfigMap, and a `manifest` that sets the new endpoint' }),
    restart_kube_proxy: z.boolean().meta({
      description: 'Whether the ConfigMap of kube-proxy is outdated; kube-proxy reads it only when it starts',
    }),
  }),
  convergence: () => 'reads',
  observe: (p) => endpointConfigMaps.map((place) => queryOf(p, place)),
  plan: (p, seen) => {
    const found = outdatedOf(p, seen);
    return found.ok ? plan([], { why: 'reading changes nothing' }) : refuse(found.error, { help: 'See "hlb status"' });
  },
  result: (p, seen) => {
    const found = outdatedOf(p, seen);
    if (!found.ok) return {};
    return { outdated: found.value, restart_kube_proxy: found.value.some((one) => one.name === 'kube-proxy') };
  },
});
