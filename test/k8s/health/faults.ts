import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { type Cluster, reinstall, until } from '../../rig/cluster.ts';
import { kubectl } from '../objects.ts';
import { exits, inventory } from '../operator.ts';
import { cutPower, etcdFolder, powerCut, powerOn } from '../power.ts';
import { defineExpire } from '../worst-day/damage.ts';

type Step = (cluster: Cluster) => Promise<unknown>;

export interface Fault {
  readonly name: string;
  readonly breaks: Step;
  /** The first finding, as "host: reason". */
  readonly cause: RegExp;
  /** The first command of the plan. Absent if hlb must print none. */
  readonly advice?: RegExp;
  /** Arguments of `hlb play` that would do harm now, each with the reason for which hlb must refuse them. */
  readonly refuses?: Readonly<Record<string, RegExp>>;
  /** What the operator does instead of typing that command. */
  readonly byHand?: Step;
  readonly afterwards?: Step;
}

export const hosts = { control: ['cp1'], workers: ['w1', 'w2'] };

const on =
  (host: string, script: string): Step =>
  (cluster) =>
    cluster.ok(host, `set -e; export KUBECONFIG=/etc/kubernetes/admin.conf\n${script}`);

const repair = /^hlb play repair-nodes.yml$/;
const restore = /^hlb play etcd-restore.yml --allow backup\/unverified -e snapshot=etcd-/;

/** Shows that kubelet starts with the files that it has now, and that the API accepts it. */
const kubeletRestarts = (host: string): Step =>
  on(host, `systemctl restart kubelet; kubectl --kubeconfig=/etc/kubernetes/kubelet.conf get node ${host}`);

const withBackup = async (cluster: Cluster): Promise<void> => {
  await cluster.ok('cp1', 'kubectl --kubeconfig=/etc/kubernetes/admin.conf create configmap precious');
  await exits(0, 'backup');
};
const hasItsData = on('cp1', 'kubectl delete configmap precious');

const movedAddress = (cluster: Cluster): string => cluster.address('w1').replace(/\d+$/, '121');

/** The host boots with another address, and the operator corrects the inventory and the known hosts. */
async function readdress(cluster: Cluster, from: string, to: string): Promise<void> {
  await cluster.ok('w1', `sed -i 's/^ADDRESS=[^/]*/ADDRESS=${to}/' /etc/hlb-lab/network`);
  const knownHosts = /UserKnownHostsFile=(\S+)/.exec(readFileSync(cluster.lab.vars, 'utf8'))?.[1];
  writeFileSync(inventory, readFileSync(inventory, 'utf8').replace(from, to));
  const line = readFileSync(knownHosts, 'utf8')
    .split('\n')
    .find((one) => one.includes(from));
  writeFileSync(knownHosts, `${line?.replace(from, to)}\n`, { flag: 'a' });
  await cluster.ok('w1', 'systemd-run --on-active=1 systemctl reboot');
  const probe = `timeout 1 bash -c '</dev/tcp/${to}/10250'`;
  await until(`kubelet to answer at ${to}`, 120_000, async () => (await cluster.run('cp1', probe)).code === 0);
}

const apiService = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: 'v1beta1.metrics.k8s.io' },
  spec: {
    group: 'metrics.k8s.io',
    version: 'v1beta1',
    groupPriorityMinimum: 100,
    versionPriority: 100,
    insecureSkipTLSVerify: true,
    service: { namespace: 'kube-system', name: 'metrics-server' },
  },
};

const condition = (status: string): Step => {
  const patch = { status: { conditions: [{ type: 'NetworkUnavailable', status, message: 'no route' }] } };
  return on('cp1', `kubectl patch node w1 --subresource=status --patch='${JSON.stringify(patch)}'`);
};

/** Cuts a program off from the API without closing its connections, so that its watches stay silent. */
const silenced = (verb: 'I' | 'D', match: string): string => `iptables -t mangle -${verb} ${match} -j DROP`;
const ofCoreDns = 'POSTROUTING -o cni0 -p tcp --sport 6443';

const dropIn = '/etc/systemd/system/kubelet.service.d/30-own.conf';
const withoutDropIn = (host: string): Step =>
  on(host, `rm ${dropIn}; systemctl daemon-reload; systemctl restart kubelet`);

export const faults: readonly Fault[] = [
  {
    name: 'a deleted cluster-info',
    breaks: on(
      'cp1',
      'kubectl -n kube-public delete configmap cluster-info; kubectl delete clusterrole kubeadm:get-nodes',
    ),
    cause: /^cp1: no node could join: configmap\/cluster-info is missing; new nodes may not read Nodes/,
    advice: repair,
    refuses: { 'add-worker.yml': /blocked by api\/no-join/, 'bootstrap.yml': /blocked by api\/no-join/ },
  },
  {
    name: 'a deleted kube-proxy',
    breaks: on('cp1', 'kubectl -n kube-system delete daemonset/kube-proxy configmap/kube-proxy'),
    cause: /^cp1: Services are no longer updated.*daemonset\/kube-proxy is missing/,
    advice: repair,
    afterwards: on('cp1', 'kubectl -n kube-system rollout status daemonset/kube-proxy --timeout=90s'),
  },
  {
    name: 'lost rights of the administrators',
    breaks: on(
      'cp1',
      'kubectl -n kube-system delete --wait=false configmap/kubelet-config clusterrolebinding/kubeadm:cluster-admins',
    ),
    cause: /^cp1: the cluster lacks objects of kubeadm: admin.conf has no rights/,
    advice: repair,
  },
  {
    name: 'an unavailable APIService',
    breaks: on('cp1', `echo '${JSON.stringify(apiService)}' | kubectl create -f -`),
    cause: /^cp1: the APIService v1beta1.metrics.k8s.io is unavailable/,
    advice: /^kubectl get pods/,
    refuses: { 'upgrade.yml': /blocked by pods\/api-service/ },
    byHand: on('cp1', 'kubectl delete apiservice v1beta1.metrics.k8s.io'),
  },
  {
    name: 'a condition of a Node',
    breaks: condition('True'),
    cause: /^w1: its Node reports NetworkUnavailable \(no route\)/,
    byHand: condition('False'),
  },
  {
    name: 'a node without free pod addresses',
    breaks: async (cluster) => {
      await on(
        'w1',
        `cd /var/lib/cni/networks/*/; network=$(cut -d. -f1-3 last_reserved_ip.0)
for n in $(seq 2 254); do [ -e $network.$n ] || printf leaked >$network.$n; done`,
      )(cluster);
      await on(
        'cp1',
        `kubectl run late --image=busybox:1.37 --overrides='{"spec":{"nodeName":"w1"}}' --restart=Never -- true`,
      )(cluster);
    },
    cause: /^w1: it keeps failing to give the pod default\/late a network: .*no IP addresses available/,
    advice: /^kubectl describe pod --namespace default late$/,
    byHand: on('w1', 'grep -lx leaked /var/lib/cni/networks/*/* | xargs rm'),
    afterwards: on('cp1', 'kubectl delete pod late'),
  },
  {
    name: 'a firewall that forwards nothing',
    breaks: on('w1', 'iptables -I FORWARD -j REJECT'),
    cause: /^w1: its pods cannot exchange traffic with other nodes, because the iptables rule "-A FORWARD -j REJECT/,
    byHand: on('w1', 'iptables -D FORWARD -j REJECT'),
  },
  {
    name: 'a containerd without CRI',
    breaks: on(
      'w1',
      `cd /etc/containerd; cp config.toml /root; echo 'disabled_plugins = ["cri"]' >config.toml; systemctl restart containerd`,
    ),
    cause: /^w1: its containerd runs without the CRI plugin/,
    byHand: on('w1', 'mv /root/config.toml /etc/containerd; systemctl restart containerd'),
  },
  {
    name: 'a flag of kubelet with a dead DNS server',
    breaks: on(
      'w1',
      `cp /etc/default/kubelet /root/default
echo KUBELET_EXTRA_ARGS=--cluster-dns=198.19.192.53 >/etc/default/kubelet; systemctl restart kubelet`,
    ),
    cause: /^w1: the DNS server 198.19.192.53 does not resolve .* --cluster-dns/,
    advice: /^kubectl /,
    byHand: on('w1', 'mv /root/default /etc/default/kubelet; systemctl restart kubelet'),
  },
  {
    name: 'an expired certificate inside kubelet.conf',
    breaks: on(
      'cp1',
      `${defineExpire}
pem=/var/lib/kubelet/pki/kubelet-client-current.pem; openssl x509 -in $pem >/root/inline; expire /root/inline ca
sed -i -e "s|client-certificate: .*|client-certificate-data: $(base64 -w0 /root/inline)|" \\
-e "s|client-key: .*|client-key-data: $(openssl pkey -in $pem | base64 -w0)|" ../kubelet.conf`,
    ),
    cause: /^cp1: the certificate of its kubelet has expired/,
    advice: repair,
    refuses: { 'configure.yml -e {"kubelet_config":{"maxPods":99}}': /blocked by kubelet\/expired/ },
    afterwards: kubeletRestarts('cp1'),
  },
  {
    name: 'another copy of kubelet',
    breaks: on(
      'w1',
      `cp -L /usr/bin/kubelet /opt/kubelet; mkdir -p $(dirname ${dropIn})
printf '[Service]\\nExecStart=\\n%s\\n' "$(systemctl cat kubelet | grep ^ExecStart=. | tail -n 1 | sed s,/usr/bin,/opt,)" >${dropIn}
systemctl daemon-reload; systemctl restart kubelet`,
    ),
    cause: /^w1: its kubelet is \/opt\/kubelet, and an upgrade replaces only \/usr\/bin\/kubelet/,
    refuses: { 'upgrade.yml': /blocked by kubelet\/other-program/ },
    byHand: withoutDropIn('w1'),
  },
  {
    name: 'a kubelet that its repair cannot start',
    breaks: async (cluster) => {
      await cluster.ok(
        'w1',
        `systemctl stop kubelet; mkdir -p $(dirname ${dropIn})
printf '[Service]\\nRestart=no\\nEnvironment=KUBELET_CONFIG_ARGS=--wrong\\n' >${dropIn}; systemctl daemon-reload`,
      );
      await exits(2, 'play repair-nodes.yml -e return_seconds=5');
      for (const command of ['plan', 'status'])
        expect(await exits(3, command)).toContain('repair-nodes.yml has not repaired this');
    },
    cause: /^w1: its kubelet does not run. The last error of kubelet is: .*--wrong/,
    byHand: withoutDropIn('w1'),
  },
  {
    name: 'damaged credentials of a worker',
    breaks: on(
      'w1',
      'echo x >/etc/kubernetes/pki/ca.crt; rm /var/lib/kubelet/pki/kubelet.key /var/lib/kubelet/kubeadm-flags.env',
    ),
    cause: /^w1: its kubelet cannot start again: it lacks \S+kubelet.key; \S+ca.crt has no certificate/,
    advice: repair,
    afterwards: kubeletRestarts('w1'),
  },
  {
    name: 'a lost kubelet.conf',
    breaks: on('w1', 'rm /etc/kubernetes/kubelet.conf'),
    cause: /^w1: its kubelet cannot start again: it lacks \S+kubelet.conf/,
    advice: repair,
    afterwards: kubeletRestarts('w1'),
  },
  {
    name: 'damaged credentials of a control plane',
    breaks: on('cp1', 'cd /etc/kubernetes; rm admin.conf pki/sa.pub; cp pki/sa.key pki/front-proxy-client.key'),
    cause: /^cp1: it lacks \S+admin.conf, \S+sa.pub; \S+front-proxy-client.key does not have the key/,
    advice: repair,
    refuses: { 'restart-control-plane.yml -e restart_all=true --allow api/downtime': /blocked by host\/missing-files/ },
  },
  {
    name: 'an account of CoreDNS without a token',
    breaks: on(
      'cp1',
      `kubectl -n kube-system patch serviceaccount coredns -p '{"automountServiceAccountToken":false}'`,
    ),
    cause: /^cp1: .*serviceaccount\/coredns gives its pods no token/,
    advice: repair,
  },
  {
    name: 'a damaged super-admin.conf',
    breaks: on('cp1', 'echo garbage >/etc/kubernetes/super-admin.conf'),
    cause: /^cp1: \S+super-admin.conf is not a kubeconfig/,
    advice: repair,
    afterwards: on('cp1', 'kubectl --kubeconfig=/etc/kubernetes/super-admin.conf get node cp1'),
  },
  {
    name: 'a lost configuration of a running kubelet',
    breaks: on('w1', 'cd /var/lib/kubelet; rm config.yaml; echo garbage >instance-config.yaml'),
    cause: /^w1: its kubelet cannot start again: \S+config.yaml is missing or damaged/,
    advice: repair,
    afterwards: async (cluster) => {
      await kubeletRestarts('w1')(cluster);
      await cluster.ok('w1', 'grep containerRuntimeEndpoint /var/lib/kubelet/instance-config.yaml');
    },
  },
  {
    name: 'a lost manifest of the only etcd',
    breaks: on('cp1', 'kubectl create configmap lasting; rm /etc/kubernetes/manifests/etcd.yaml'),
    cause: /^cp1: \S+ has no manifest of etcd/,
    advice: repair,
    afterwards: on('cp1', 'kubectl delete configmap lasting'),
  },
  {
    name: 'a damaged record in the cluster',
    breaks: on('cp1', `kubectl -n kube-system patch configmap hlb-applied -p '{"data":{"coredns-patches":"x"}}'`),
    cause: /^cp1: the record in the ConfigMap hlb-applied is damaged/,
    advice: /^hlb play configure.yml$/,
  },
  {
    name: 'a damaged configuration of a running balancer',
    breaks: async (cluster) => {
      await cluster.ok('w1', 'echo garbage >/etc/kubernetes/haproxy/haproxy.cfg');
      await cluster.ok('w2', 'rm /etc/kubernetes/haproxy/*.lua');
    },
    cause: /^w1: its balancer cannot start again: \S+haproxy.cfg is missing or damaged/,
    advice: /^hlb play update-backends.yml$/,
    refuses: { 'reboot-nodes.yml -e reboot_all=true --limit w1': /blocked by balancer\/cannot-restart/ },
    afterwards: on('w2', 'crictl exec $(crictl ps -q --name haproxy) haproxy -c -f /usr/local/etc/haproxy/haproxy.cfg'),
  },
  {
    name: 'damaged files of the package manager',
    breaks: async (cluster) => {
      await cluster.ok('w1', 'truncate -s 40 /etc/apt/sources.list.d/hlb-kubernetes.list /etc/apt/apt.conf.d/52hlb-*');
      await cluster.ok('w2', 'rm /etc/apt/keyrings/hlb-kubernetes.asc /usr/sbin/policy-rc.d');
    },
    cause: /^w1: its package manager cannot use \S+hlb-kubernetes.list/,
    advice: /^hlb play bootstrap.yml$/,
    afterwards: async (cluster) => {
      for (const host of hosts.workers) await cluster.ok(host, 'apt-cache policy kubelet && ls /usr/sbin/policy-rc.d');
    },
  },
  {
    name: 'a CoreDNS that misses new Services',
    breaks: async (cluster) => {
      for (const host of ['cp1', 'w1', 'w2']) await cluster.ok(host, silenced('I', ofCoreDns));
      await kubectl(cluster, 'cp1', 'create service clusterip shop --tcp=80');
    },
    cause: /^cp1: the DNS of the cluster is out of date: .*shop.default does not exist/,
    advice: /^kubectl .* rollout restart deployment\/coredns/,
    byHand: async (cluster) => {
      for (const host of ['cp1', 'w1', 'w2']) await cluster.ok(host, silenced('D', ofCoreDns));
    },
    afterwards: on('cp1', 'kubectl delete service shop'),
  },
  {
    name: 'a worker with a new address',
    breaks: (cluster) => readdress(cluster, cluster.address('w1'), movedAddress(cluster)),
    cause: /^w1: its Node has the address \S+, and the host has \S+\.121/,
    advice: repair,
    afterwards: async (cluster) => {
      const routes = () => cluster.ok('cp1', 'ip route');
      await vi.waitFor(async () => expect(await routes()).toContain(`via ${movedAddress(cluster)}`), 30_000);
      await readdress(cluster, movedAddress(cluster), cluster.address('w1'));
      await exits(0, 'play repair-nodes.yml');
    },
  },
  {
    name: 'a reinstalled worker',
    breaks: on('w2', reinstall),
    cause: /^w2: it claims not to have joined, but its Node exists/,
    advice: /^hlb play add-worker.yml --allow node\/reinstalled=w2$/,
  },
  {
    name: 'an etcd that has started empty',
    breaks: async (cluster) => {
      await withBackup(cluster);
      await cutPower(cluster, ['cp1']);
      renameSync(join(etcdFolder(cluster, 'cp1'), 'member'), join(etcdFolder(cluster, 'cp1'), `member.${Date.now()}`));
      await powerOn(cluster);
    },
    cause: /^cp1: etcd has lost the data of the cluster/,
    advice: restore,
    refuses: { 'bootstrap.yml': /blocked by etcd\/lost-data/ },
    afterwards: hasItsData,
  },
  {
    name: 'the only etcd damaged by a power cut',
    breaks: async (cluster) => {
      await withBackup(cluster);
      await powerCut(cluster, ['cp1', 'w1', 'w2'], ['cp1']);
    },
    cause: /^cp1: the data of its etcd is damaged/,
    advice: restore,
    afterwards: hasItsData,
  },
];
