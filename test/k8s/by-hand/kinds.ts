import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { debianTree } from '../../../src/lab/debian-tree.ts';
import { doubleImages } from '../../../src/lab/double-images.ts';
import { runtimeDir } from '../../../src/lab/double-names.ts';
import { hostImage } from '../../../src/lab/image.ts';
import { buildImage, type ImageSpec, layoutOf } from '../../../src/lab/oci.ts';
import { labFiles, labPlaces } from '../../../src/lab/places.ts';
import { recipeOf } from '../../../src/lab/recipe.ts';
import { must } from '../../../src/lab/run.ts';
import { type Cluster, until } from '../../rig/cluster.ts';
import type { Hosts } from '../../rig/inventory-of.ts';
import { singleFileConfig, singleFileManifest } from '../../rig/single-file-pods.ts';
import { encryptingApiServer, keysFile, keysText } from './keys.ts';
import { seed, startBalancerPod } from './seed.ts';

/** What sets a kind of cluster apart, as the steps that its operator adds to those of kubeadm's documentation. */
export interface Kind {
  /** The number of further hosts, lb1 and so on, that the operator has beside the nodes. */
  readonly otherHosts?: number;
  /** Fields of the KubeletConfiguration. */
  readonly kubelet?: object;
  /** Fields of the ClusterConfiguration. */
  readonly configuration?: (cluster: Cluster) => object;
  /** The addresses of a node's pods. Default: the range that the controller manager gives the Node. */
  readonly rangeOf?: (cluster: Cluster, host: string) => string;
  readonly beforeInit?: (cluster: Cluster, hosts: Hosts) => Promise<void>;
  readonly beforeJoin?: (cluster: Cluster, host: string) => Promise<void>;
  readonly afterJoins?: (cluster: Cluster, hosts: Hosts) => Promise<void>;
}

const places = labPlaces(process.env);
const rootOf = (cluster: Cluster, host: string): string => labFiles(places, cluster.lab.name).host(host).root;

export const apiName = 'api.example.test';

/** Makes `apiName` resolve to an address on these hosts. */
export async function pointName(cluster: Cluster, hosts: readonly string[], address: string): Promise<void> {
  const script = `sed '/ ${apiName}$/d' /etc/hosts > /tmp/hosts; echo '${address} ${apiName}' | cat /tmp/hosts - > /etc/hosts`;
  for (const host of hosts) await cluster.ok(host, script);
}

const named: Kind = {
  configuration: () => ({ controlPlaneEndpoint: `${apiName}:6443` }),
  beforeInit: (cluster, { control, workers }) => pointName(cluster, [...control, ...workers], cluster.address('cp1')),
};

/** Runs the operator's haproxy with these control planes behind it. */
export async function runBalancer(
  cluster: Cluster,
  servers: readonly string[],
  on = 'lb1',
  port = 6443,
): Promise<void> {
  await cluster.ok(
    on,
    `set -e
command -v haproxy || { apt-get update -qq; apt-get install -qy --no-install-recommends haproxy; }
cat > /etc/haproxy/haproxy.cfg <<END
listen kubernetes
  bind :${port}
  mode tcp
  timeout connect 5s
  timeout client 1h
  timeout server 1h
  option redispatch
  option httpchk GET /readyz
  default-server check check-ssl verify none inter 1s fall 2 rise 1
${servers.map((host) => `  server ${host} ${cluster.address(host)}:6443\n`).join('')}END
systemctl restart haproxy`,
  );
}

const balancer: Kind = {
  ...named,
  otherHosts: 1,
  afterJoins: async (cluster, { control, workers }) => {
    await runBalancer(cluster, control);
    await pointName(cluster, [...control, ...workers], cluster.address('lb1'));
  },
};

const keepalivedAddress = (cluster: Cluster): string => cluster.address('cp1').replace(/\d+$/, '249');
export const keepalivedEndpoint = (cluster: Cluster): string => `${keepalivedAddress(cluster)}:8443`;

/** The layout of https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md; lb1 is a spare host. */
const keepalived: Kind = {
  otherHosts: 1,
  configuration: (cluster) => ({ controlPlaneEndpoint: keepalivedEndpoint(cluster) }),
  beforeInit: async (cluster, { control }) => {
    for (const [at, host] of control.entries()) {
      await runBalancer(cluster, control, host, 8443);
      await cluster.ok(
        host,
        `set -e; apt-get install -qy --no-install-recommends keepalived
cat > /etc/keepalived/keepalived.conf <<END
vrrp_instance api {
  interface host0
  virtual_router_id 51
  priority ${100 - at}
  virtual_ipaddress {
    ${keepalivedAddress(cluster)}
  }
}
END
systemctl restart keepalived`,
      );
    }
  },
};

const haproxy: Kind = {
  configuration: () => ({ controlPlaneEndpoint: '127.0.0.1:16443' }),
  beforeInit: async (cluster, { control, workers }) => {
    const config = singleFileConfig(control.map(cluster.address));
    for (const host of [...control, ...workers]) {
      await cluster.write(host, '/etc/kubernetes/haproxy-apiserver-lb.cfg', config);
      await cluster.write(host, '/etc/kubernetes/manifests/haproxy-apiserver-lb.yaml', singleFileManifest);
    }
  },
  beforeJoin: startBalancerPod,
};

export const kubeVipImage = 'ghcr.io/kube-vip/kube-vip:v1.2.3';
export const vipOf = (cluster: Cluster): string => cluster.address('cp1').replace(/\d+$/, '250');

/** As "kube-vip manifest pod" prints it. The last volume has the runtime of the double. */
export const kubeVipManifest = (address: string): string => `apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: null
  name: kube-vip
  namespace: kube-system
spec:
  containers:
  - args:
    - manager
    env:
    - name: vip_nodename
      valueFrom:
        fieldRef:
          fieldPath: spec.nodeName
${Object.entries({
  vip_arp: 'true',
  port: '6443',
  vip_interface: 'host0',
  vip_subnet: '32',
  cp_enable: 'true',
  svc_enable: 'true',
  vip_leaderelection: 'true',
  vip_leasename: 'plndr-cp-lock',
  vip_leaseduration: '15',
  address,
  prometheus_server: ':2112',
})
  .map(([name, value]) => `    - name: ${name}\n      value: "${value}"\n`)
  .join('')}    image: ${kubeVipImage}
    imagePullPolicy: IfNotPresent
    name: kube-vip
    resources: {}
    securityContext:
      capabilities:
        add:
        - NET_ADMIN
        - NET_RAW
    volumeMounts:
    - mountPath: /etc/kubernetes/admin.conf
      name: kubeconfig
    - mountPath: ${runtimeDir}
      name: double
  hostAliases:
  - hostnames:
    - kubernetes
    ip: 127.0.0.1
  hostNetwork: true
  volumes:
  - hostPath:
      path: /etc/kubernetes/admin.conf
    name: kubeconfig
  - hostPath:
      path: ${runtimeDir}
    name: double
status: {}
`;

/** The path of a static build of kube-vip. No source of the lab has one, so the tests otherwise use a double. */
export const realKubeVip = process.env['HLB_KUBE_VIP'];

const imageOf = (program: string): ImageSpec => ({
  references: [kubeVipImage],
  config: { Entrypoint: ['/kube-vip'] },
  createdBy: 'hlb tests',
  fill: async (root) => copyFileSync(program, join(root, 'kube-vip')),
});

export async function importKubeVip(cluster: Cluster, hosts: readonly string[]): Promise<void> {
  const images =
    realKubeVip === undefined
      ? doubleImages(await hostImage(places, recipeOf(12, true), () => {}))
      : [imageOf(realKubeVip)];
  const folder = mkdtempSync(join(tmpdir(), 'hlb-kube-vip-'));
  for (const image of images.filter(({ references }) => references.includes(kubeVipImage)))
    await buildImage(folder, image);
  for (const host of hosts) {
    const archive = join(rootOf(cluster, host), 'root/kube-vip.tar');
    await must('tar', ['-C', layoutOf(folder, kubeVipImage), '-cf', archive, '.']);
    await cluster.ok(host, 'ctr --namespace k8s.io images import /root/kube-vip.tar');
  }
  rmSync(folder, { recursive: true });
}

/** The name points at the first control plane while the cluster is made, and at the shared address afterwards. */
const kubeVip: Kind = {
  ...named,
  afterJoins: async (cluster, { control, workers }) => {
    const vip = vipOf(cluster);
    await importKubeVip(cluster, control);
    for (const host of control)
      await cluster.write(host, '/etc/kubernetes/manifests/kube-vip.yaml', kubeVipManifest(vip));
    await until('kube-vip', 120_000, async () => (await cluster.status('cp1', `https://${vip}:6443/readyz`)) === 200);
    await pointName(cluster, [...control, ...workers], vip);
  },
};

/** One member is a service beside the first control plane, and two have hosts of their own. */
const etcdHosts = ['cp1', 'lb1', 'lb2'];
const etcdFiles = '/etc/ssl/etcd';

async function runEtcd(cluster: Cluster, { control }: Hosts): Promise<void> {
  const addresses = etcdHosts.map(cluster.address);
  const archive = await cluster.ok(
    'cp1',
    `set -e; mkdir -p ${etcdFiles}; cd ${etcdFiles}
new='openssl req -x509 -days 365 -nodes -newkey ec -pkeyopt ec_paramgen_curve:prime256v1'
$new -subj /CN=etcd-ca -keyout ca-key.pem -out ca.pem
for name in member client; do
  $new -subj /CN=$name -CA ca.pem -CAkey ca-key.pem -keyout $name-key.pem -out $name.pem -addext basicConstraints=CA:FALSE \\
    -addext extendedKeyUsage=serverAuth,clientAuth -addext subjectAltName=IP:127.0.0.1,${addresses.map((one) => `IP:${one}`).join(',')}
done
tar -c . | base64`,
  );
  for (const host of new Set([...etcdHosts, ...control]))
    await cluster.lab.sh(host, `mkdir -p ${etcdFiles} && base64 -d | tar -xC ${etcdFiles}`, { input: archive });
  const program = join(await debianTree(places), 'usr/bin/etcd');
  for (const host of etcdHosts) {
    const own = cluster.address(host);
    const flags = [
      `--name=etcd-${host} --data-dir=/var/lib/etcd --listen-peer-urls=https://${own}:2380`,
      `--initial-advertise-peer-urls=https://${own}:2380 --listen-client-urls=https://${own}:2379`,
      `--advertise-client-urls=https://${own}:2379`,
      `--initial-cluster=${etcdHosts.map((one) => `etcd-${one}=https://${cluster.address(one)}:2380`).join(',')}`,
      ...['', 'peer-'].map(
        (side) =>
          `--${side}client-cert-auth --${side}trusted-ca-file=${etcdFiles}/ca.pem --${side}cert-file=${etcdFiles}/member.pem --${side}key-file=${etcdFiles}/member-key.pem`,
      ),
    ];
    copyFileSync(program, join(rootOf(cluster, host), 'usr/local/bin/etcd'));
    const unit = `[Service]\nExecStart=/usr/local/bin/etcd ${flags.join(' ')}\nRestart=always\n\n[Install]\nWantedBy=multi-user.target\n`;
    await cluster.write(host, '/etc/systemd/system/etcd.service', unit);
    await cluster.ok(host, 'systemctl enable --now etcd');
  }
}

const externalEtcd: Kind = {
  otherHosts: 2,
  configuration: (cluster) => ({
    controlPlaneEndpoint: `${cluster.address('cp1')}:6443`,
    etcd: {
      external: {
        endpoints: etcdHosts.map((host) => `https://${cluster.address(host)}:2379`),
        caFile: `${etcdFiles}/ca.pem`,
        certFile: `${etcdFiles}/client.pem`,
        keyFile: `${etcdFiles}/client-key.pem`,
      },
    },
  }),
  beforeInit: runEtcd,
};

const encrypted: Kind = {
  ...haproxy,
  configuration: (cluster) => ({ ...haproxy.configuration?.(cluster), apiServer: encryptingApiServer }),
  beforeInit: async (cluster, hosts) => {
    for (const host of hosts.control) await cluster.write(host, keysFile, keysText(1));
    await haproxy.beforeInit?.(cluster, hosts);
  },
};

export const kinds = {
  /** No controlPlaneEndpoint. */
  single: {},
  /** The same, with images from a registry proxy and a different health port of kubelet. */
  proxied: {
    // With a port, kubeadm takes the mirror for a proxy, and expects CoreDNS without its folder: kubernetes/kubeadm#2714
    configuration: () => ({
      imageRepository: 'registry.k8s.io:443',
      dns: { imageRepository: 'registry.k8s.io:443/coredns' },
    }),
    kubelet: { healthzPort: 10247 },
  },
  /** The endpoint is a name of the first control plane. */
  named,
  /** The endpoint is a name of a haproxy on another host. */
  balancer,
  /** The control planes share an address through keepalived, and each runs a haproxy as a service. */
  keepalived,
  /** haproxy-apiserver-lb on every node, as a static pod that mounts a single file. */
  haproxy,
  /** The same, with encryption at rest instead of the audit log. */
  encrypted,
  'seed-pod': seed('static pod'),
  'seed-service': seed('service'),
  'kube-vip': kubeVip,
  'external-etcd': externalEtcd,
} as const satisfies Record<string, Kind>;
