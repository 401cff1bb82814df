import { z } from 'zod';
import { endpointText } from '../../core/address.ts';
import { defaultPlace } from '../../ha/balancer-place.ts';
import { caText, certificateFingerprints, clusterCaQuery, ofThisCluster } from '../../ha/certificate.ts';
import { configName, layoutOf } from '../../ha/layout.ts';
import { command, file, hostname, http, wait, silence } from '../../host/ask.ts';
import type { FileQuery } from '../../host/observation.ts';
import { defineModule } from '../../module/define.ts';
import {
  adminKubeconfig,
  bootstrapKubeconfig,
  kubeletConfig,
  kubeletKubeconfig,
  manifestsDirectory,
} from '../../module/kubernetes.ts';
import { filledText, float, int, optional, required, withDefault } from '../../module/params.ts';
import { plan } from '../../module/plan.ts';

const params = z.strictObject({
  advertise_address: required(filledText(), 'Address of the host, at which hlb checks its API server'),
  api_port: withDefault(int({ min: 1, max: 65535 }), 6443, 'Port of the API server'),
  endpoint: optional(filledText(), "The cluster's endpoint, such as 127.0.0.1:16443, asked from this host"),
  timeout: withDefault(float(), 10, 'Seconds to wait for an API server that is starting'),
});
type Params = z.output<typeof params>;

const joined = file(kubeletKubeconfig);
const joining = file(bootstrapKubeconfig);
const apiManifest = file(`${manifestsDirectory}/kube-apiserver.yaml`);
const etcdData = file('/var/lib/etcd/member');
/**
 * Files that exist only on nodes of a cluster. The CA is not among them, because it may be installed before `kubeadm
 * init` (custom certificates).
 */
const traces: readonly FileQuery[] = [joined, joining, file(adminKubeconfig), apiManifest, etcdData];
const version = command(['kubelet', '--version'], {
  answers: [{ code: 0, says: String.raw`^Kubernetes v\d` }, { code: 127 }],
});
const podManifest = file(`${manifestsDirectory}/${defaultPlace.pod}.yaml`);
const serviceConfig = file(`${layoutOf('service').directory}/${configName}`);
/**
 * The first address in the output is the cluster's endpoint, because the kubelet of a control plane uses the API server
 * on its own host.
 */
const running = command(
  [
    'grep',
    '-shoE',
    'server: https://[^ ]+|--secure-port=[0-9]+|^cgroupDriver: .+',
    adminKubeconfig,
    kubeletKubeconfig,
    apiManifest.path,
    kubeletConfig,
  ],
  // grep exits with 1 if no line matches, and with 2 if a file is missing.
  {
    answers: [
      { code: 1, says: silence },
      ...[0, 2].map((code) => ({ code, lines: '^(server: https://|--secure-port=|cgroupDriver: )' })),
    ],
  },
);

const readyQuery = (p: Params) =>
  wait(
    {
      kind: 'http',
      url: `https://${endpointText(p.advertise_address, p.api_port)}/readyz`,
      statuses: [200],
      ...ofThisCluster,
      timeoutMs: 3000,
    },
    { timeoutMs: p.timeout * 1000, intervalMs: 500 },
  );

const endpointQuery = (endpoint: string) =>
  http(`https://${endpoint}/readyz`, { verifyTls: false, followRedirects: false, timeoutMs: 3000 });

/** Reports to playbooks whether a host is new, joined, or a control plane that others can join through. */
export default defineModule({
  name: 'kubeadm_info',
  summary: 'Reports whether a host belongs to a cluster made by kubeadm, and whether its API server is ready',
  examples: ['kubeadm_info:\n  advertise_address: "{{ ansible_host }}"'],
  params,
  returns: z.object({
    belongs: z.boolean().meta({ description: 'Whether the host has files of a cluster, of an interrupted join too' }),
    joined: z.boolean().meta({ description: 'Whether its kubelet has joined a cluster' }),
    control_plane: z.boolean().meta({ description: 'Whether it is to run an API server' }),
    api_ready: z.boolean().meta({
      description: "Whether its API server answers 200 to /readyz, with a certificate of the cluster's CA",
    }),
    problem: z.string().meta({ description: 'Reason why the API server is not ready; empty if it is ready' }),
    ca: z.array(z.string()).meta({ description: "SHA-256 fingerprints of the cluster's CA on the host" }),
    endpoint_answers: z.boolean().meta({ description: 'Whether an API server answers at `endpoint`' }),
    node_name: z.string().meta({ description: 'Name that kubeadm gives the node: the host name in lower case' }),
    version: z.string().meta({ description: 'Version of the kubelet, such as v1.34.9; empty without one' }),
    endpoint: z
      .string()
      .meta({ description: 'Address at which a joined host reaches its cluster, such as 127.0.0.1:16443' }),
    api_port: z.int().meta({ description: 'Port of the API server that the host runs; 0 without one' }),
    cgroup_driver: z.string().meta({ description: 'Of a joined host; empty on others' }),
    balancer: z.string().meta({ description: 'How the balancer runs on a joined host: static_pod, service or empty' }),
  }),
  convergence: () => 'reads',
  observe: (p, seen) => [
    ...traces,
    clusterCaQuery,
    hostname(),
    version,
    running,
    podManifest,
    serviceConfig,
    ...(p.endpoint === undefined ? [] : [endpointQuery(p.endpoint)]),
    ...(seen.maybe(apiManifest)?.exists === true ? [readyQuery(p)] : []),
  ],
  plan: () => plan([], { why: 'asking changes nothing' }),
  result: (p, seen) => {
    const isControlPlane = seen(apiManifest).exists;
    const isJoined = seen(joined).exists;
    const said = (pattern: RegExp): string => (isJoined ? (pattern.exec(seen(running).stdout)?.[1] ?? '') : '');
    const ready = isControlPlane ? seen(readyQuery(p)) : { met: false, last: 'it runs no API server' };
    return {
      belongs: traces.some((one) => seen(one).exists),
      joined: isJoined,
      control_plane: isControlPlane,
      api_ready: ready.met,
      problem: ready.met ? '' : ready.last,
      ca: [...certificateFingerprints(caText(seen(clusterCaQuery)))],
      endpoint_answers: p.endpoint !== undefined && seen(endpointQuery(p.endpoint)).status !== 0,
      node_name: seen(hostname()).current.toLowerCase(),
      version: /v\d+\.\d+\.\d+\S*/.exec(seen(version).stdout)?.[0] ?? '',
      endpoint: said(/^server: https:\/\/(\S+)/m),
      api_port: Number(said(/^--secure-port=(\d+)/m)),
      balancer: !isJoined ? '' : seen(podManifest).exists ? 'static_pod' : seen(serviceConfig).exists ? 'service' : '',
      cgroup_driver: said(/^cgroupDriver: (\S+)/m),
    };
  },
});
