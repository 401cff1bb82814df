import { expect } from 'vitest';
import { type Cluster, until } from '../../rig/cluster.ts';
import { nodesOf } from '../objects.ts';
import { standard } from '../story.ts';

// Ways to damage cp1, the first host of the inventory. Each returns when the damage shows.

export const manifests = '/etc/kubernetes/manifests';

/** `state` is that of crictl, such as "running". */
export const containerIs = (cluster: Cluster, name: string, state: string, wanted = true): Promise<unknown> =>
  until(
    `${name} of cp1 ${wanted ? '' : 'not '}to be ${state}`,
    120_000,
    async () => ((await cluster.ok('cp1', `crictl ps -q --state ${state} --name '^${name}$'`)) !== '') === wanted,
  );

export const nodeNotReady = (cluster: Cluster): Promise<unknown> =>
  until('cp1 not to be ready', 120_000, async () =>
    (await nodesOf(cluster, 'cp2')).some(({ name, ready }) => name === 'cp1' && !ready),
  );

/**
 * Runs a script while etcd is stopped. The API server stops too: without etcd it would block each of kubelet's requests
 * for a mirror pod for 34 s, which can delay the start of etcd by minutes.
 */
export const withoutEtcd = (cluster: Cluster, script: string): Promise<unknown> =>
  cluster.ok(
    'cp1',
    `set -e; systemctl stop kubelet
ids=$(crictl ps -a -q --name '^(etcd|kube-apiserver)$'); crictl stop -t 0 $ids; crictl rm $ids
${script}
systemctl start kubelet`,
  );

/** Defines `expire FILE CA`, which signs the certificate in a file again, valid for no time. A key in the file stays. */
export const defineExpire = `cd /etc/kubernetes/pki
expire() {
openssl x509 -in $1 -pubkey -noout >/root/public
openssl x509 -x509toreq -in $1 -signkey $2.key -copy_extensions copyall |
openssl x509 -req -force_pubkey /root/public -CA $2.crt -CAkey $2.key -days 0 -copy_extensions copyall -out /root/crt
sed -n '/BEGIN.*KEY/,/END.*KEY/p' $1 >>/root/crt; cat /root/crt >$1; sleep 1
}`;

export const expiredServers = `${defineExpire}
expire apiserver.crt ca
for name in apiserver-etcd-client etcd/server etcd/peer; do expire $name.crt etcd/ca; done`;

const expiredKubelet = 'expire /var/lib/kubelet/pki/kubelet-client-current.pem ca';

/** As after a long time without power: kubelet starts with a certificate that has expired. */
export async function expireKubelet(cluster: Cluster): Promise<void> {
  await cluster.ok(
    'cp1',
    `set -e; systemctl stop kubelet\n${defineExpire}\n${expiredKubelet}; sleep 1; systemctl start kubelet`,
  );
}

/** A control plane starts after more than a year without power. */
export const yearLater = `systemctl stop kubelet; crictl rmp -f $(crictl pods -q)
${expiredServers}
${expiredKubelet}
expire apiserver-kubelet-client.crt ca; expire front-proxy-client.crt front-proxy-ca; expire etcd/healthcheck-client.crt etcd/ca
for file in $(grep -l client-certificate-data ../*.conf); do
sed -n 's/.*client-certificate-data: //p' $file | base64 -d >/root/client; expire /root/client ca
sed -i "s|client-certificate-data: .*|client-certificate-data: $(base64 -w0 /root/client)|" $file
done
systemctl start kubelet`;

/** Sends a request to the JSON gateway of etcd. `body` is an argument of curl. */
export const etcdPost = (path: string, body: string): string =>
  `(cd /etc/kubernetes/pki/etcd && curl -sSf -o /dev/null --cacert ca.crt --cert server.crt --key server.key -d ${body} https://127.0.0.1:2379/v3/${path})`;

const wastedBytes = 20_000_000;

/** Writes one key many times, and deletes it. */
export async function wasteSpace(cluster: Cluster): Promise<void> {
  await cluster.ok(
    'cp1',
    `set -e; printf '{"key": "${btoa('waste')}", "value": "%s"}' "$(head -c 1000000 /dev/zero | base64 -w0)" >/root/waste
for n in $(seq ${wastedBytes / 1_000_000}); do ${etcdPost('kv/put', '@/root/waste')}; done`,
  );
  expect(await cluster.etcdctl('cp1', 'del waste')).toMatchObject({ code: 0 });
}

export async function expectNoWaste(cluster: Cluster): Promise<void> {
  for (const host of standard.control)
    expect(Number(await cluster.ok(host, 'stat -c %s /var/lib/etcd/member/snap/db')), host).toBeLessThan(wastedBytes);
}
