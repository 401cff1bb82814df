import type { Cluster } from '../../rig/cluster.ts';
import { until } from '../../rig/cluster.ts';
import { singleFileManifest } from '../../rig/single-file-pods.ts';
import { kubectl } from '../objects.ts';
import { encryptingApiServer, keysFile, keysText } from './keys.ts';
import type { Kind } from './kinds.ts';

// The layout of https://github.com/zibellon/k8s-ansible, in its owner's spelling. Its network is Cilium, which the lab lacks:
// here the pods have fixed ranges, and a kube-proxy under another name stands in for Cilium's handling of Services.

export type Form = 'static pod' | 'service';

const configOf = (servers: readonly string[]): string => `defaults
    mode tcp
    retries 3
    timeout connect 5s
    timeout client 30s
    timeout server 30s
frontend kubernetes-api
    bind 127.0.0.1:16443
    default_backend kubernetes-masters
backend kubernetes-masters
    default-server inter 5s fall 3 rise 2
${servers.map((address, at) => `    server manager-${at + 1} ${address}:6443 check\n`).join('')}frontend healthz
    mode http
    bind *:16444
    monitor-uri /healthz
`;

const containerdWithoutPackage = `set -e
cp /usr/bin/containerd* /usr/bin/ctr /usr/sbin/runc /usr/local/bin
sed 's|/usr/bin/|/usr/local/bin/|' /lib/systemd/system/containerd.service > /root/containerd.service
cp /etc/containerd/config.toml /root
systemctl stop containerd; dpkg --purge containerd runc
install -Dm644 /root/config.toml /etc/containerd/config.toml
mv /root/containerd.service /usr/lib/systemd/system
systemctl daemon-reload; systemctl enable --now containerd`;

async function installBalancer(cluster: Cluster, host: string, form: Form, config: string): Promise<void> {
  if (form === 'service') {
    await cluster.ok(host, 'apt-get install -qy --no-install-recommends haproxy && apt-mark hold haproxy');
    await cluster.write(host, '/etc/haproxy/haproxy.cfg', config);
    await cluster.ok(host, 'systemctl enable --now haproxy && systemctl reload haproxy');
    return;
  }
  await cluster.write(host, '/etc/kubernetes/haproxy-apiserver-lb.cfg', config);
  const manifest = singleFileManifest.replace('docker.io/library/', '');
  await cluster.write(host, '/etc/kubernetes/manifests/haproxy-apiserver-lb.yaml', manifest);
}

/** Starts the pod of the balancer with a kubelet that has no cluster. */
export async function startBalancerPod(cluster: Cluster, host: string): Promise<void> {
  await cluster.standalone(host);
  const answers = async () => (await cluster.status(host, 'https://127.0.0.1:16443/readyz')) === 200;
  await until(`the balancer of ${host}`, 120_000, answers);
  await cluster.unseed(host);
}

const apart = { labelSelector: { matchLabels: { 'k8s-app': 'kube-dns' } }, topologyKey: 'kubernetes.io/hostname' };
export const corednsPatch = {
  spec: {
    replicas: 3,
    template: { spec: { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } } } },
  },
};

export const seed = (form: Form): Kind => ({
  configuration: () => ({
    controlPlaneEndpoint: '127.0.0.1:16443',
    apiServer: encryptingApiServer,
    controllerManager: { extraArgs: [{ name: 'allocate-node-cidrs', value: 'false' }] },
    proxy: { disabled: true },
  }),
  rangeOf: (cluster, host) => `198.19.${128 + cluster.lab.hosts.findIndex(({ name }) => name === host)}.0/24`,
  beforeInit: async (cluster, { control, workers }) => {
    for (const host of control) await cluster.write(host, keysFile, keysText(1));
    const prepare = async (host: string): Promise<void> => {
      await cluster.ok(host, containerdWithoutPackage);
      const servers = [...(control.includes(host) ? ['127.0.0.1'] : []), ...control.map(cluster.address)];
      await installBalancer(cluster, host, form, configOf(servers));
    };
    await Promise.all([...control, ...workers].map(prepare));
  },
  ...(form === 'static pod' && { beforeJoin: startBalancerPod }),
  afterJoins: async (cluster) => {
    await cluster.ok(
      'cp1',
      `sed 's/disabled: true/disabled: false/' /root/kubeadm.yaml > /root/proxy.yaml
kubeadm init phase addon kube-proxy --config /root/proxy.yaml --print-manifest |
  sed -E 's/([nN]ame|app): kube-proxy/\\1: services/' | kubectl --kubeconfig=/etc/kubernetes/admin.conf apply -f -`,
    );
    await kubectl(cluster, 'cp1', `-n kube-system patch deployment coredns -p '${JSON.stringify(corednsPatch)}'`);
    await kubectl(cluster, 'cp1', 'create secret generic kept --from-literal=word=old');
  },
});
