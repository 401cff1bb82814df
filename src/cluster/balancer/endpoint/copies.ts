import { z } from 'zod';
import { endpointText } from '../../../core/address.ts';
import { endpointConfigMaps } from './configmaps.ts';
import { endpointOfServer } from './node.ts';

// A network plugin that replaces kube-proxy cannot use the Service "kubernetes", so it has its own copy of the endpoint.
// https://docs.cilium.io/en/stable/network/kubernetes/kubeproxy-free/
// https://docs.tigera.io/calico/latest/operations/ebpf/enabling-ebpf

const metadata = z.object({ name: z.string(), namespace: z.string() });
const containers = z
  .array(z.object({ env: z.array(z.object({ name: z.string(), value: z.string().default('') })).default([]) }))
  .default([]);

export const Workloads = z.object({
  items: z.array(
    z.object({
      metadata,
      spec: z.object({ template: z.object({ spec: z.object({ containers, initContainers: containers }) }) }),
    }),
  ),
});
export const ConfigMaps = z.object({
  items: z.array(z.object({ metadata, data: z.record(z.string(), z.string()).default({}) })),
});

type Values = Readonly<Record<string, string>>;

/** Lists the endpoints that the variables of a container, or the keys of a ConfigMap, give to a client of the API. */
function endpointsIn(values: Values): readonly string[] {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = '443' } = values;
  const ofKubeconfigs = Object.values(values).flatMap((text) =>
    [...text.matchAll(/^\s*server: ["']?(https:\/\/[^\s"']+)/gm)].map(([, url = '']) => url),
  );
  return [
    ...(host === undefined ? [] : [endpointText(host, port)]),
    ...[...ofKubeconfigs, ...(values['k8s-api-server-urls']?.split(/[\s,]+/) ?? [])].map((url) =>
      endpointOfServer(url),
    ),
  ];
}

/** Names the objects that give one of the `former` endpoints to their pods, without the ConfigMaps of kubeadm. */
export function copiesOf(
  former: readonly string[],
  objects: {
    readonly workloads: readonly (readonly [kind: string, z.output<typeof Workloads>])[];
    readonly configMaps: z.output<typeof ConfigMaps>['items'];
  },
): readonly string[] {
  const isOutdated = (values: Values): boolean => endpointsIn(values).some((one) => former.includes(one));
  const title = (kind: string, { name, namespace }: z.output<typeof metadata>) => `${kind} ${namespace}/${name}`;
  const ofKubeadm = endpointConfigMaps.map((one) => title('ConfigMap', one));
  const workloads = objects.workloads.flatMap(([kind, { items }]) =>
    items
      .filter(({ spec: { template } }) =>
        [...template.spec.containers, ...template.spec.initContainers].some(({ env }) =>
          isOutdated(Object.fromEntries(env.map(({ name, value }) => [name, value]))),
        ),
      )
      .map((one) => title(kind, one.metadata)),
  );
  const maps = objects.configMaps.filter(({ data }) => isOutdated(data)).map((one) => title('ConfigMap', one.metadata));
  return [...new Set([...workloads, ...maps])].filter((one) => !ofKubeadm.includes(one));
}
