import type { Cluster } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { namesOf } from './final-state.ts';

const others = 'kube-apiserver kube-controller-manager kube-scheduler';

const restart = `cd /etc/kubernetes
stop() {
  for c; do mv manifests/$c.yaml .; done
  for c; do while [ -n "$(crictl ps -q --name "^$c$")" ]; do sleep 0.2; done; done
}
answers() { until curl -skf -m 3 -o /dev/null "$1"; do sleep 0.5; done; }
stop ${others}; stop etcd
mv etcd.yaml manifests; answers http://127.0.0.1:2381/health
for c in ${others}; do mv $c.yaml manifests; done
answers https://127.0.0.1:6443/readyz; answers https://127.0.0.1:10257/healthz; answers https://127.0.0.1:10259/healthz`;

/**
 * The yardstick for restart-control-plane.yml: the same steps in the same order, without checks, guards, logins or a rollback.
 * Returns its seconds.
 */
export async function plainRestart(cluster: Cluster, hosts: Hosts): Promise<number> {
  const began = Date.now();
  const ask = (order: string): string => `echo '${order}' | socat - /run/haproxy-apiserver-lb/admin.sock`;
  const everywhere = (script: string) => Promise.all(namesOf(hosts).map((host) => cluster.ok(host, script)));
  for (const [at, host] of hosts.control.entries()) {
    const members = (await cluster.etcdctl(host, 'member list')).stdout.split('\n').map((line) => line.split(', '));
    const [successor] = members.find(([, , name]) => name === hosts.control.at(at - 1)) ?? [];
    // etcdctl refuses on a member that does not lead.
    await cluster.etcdctl(host, `move-leader ${successor}`);
    await everywhere(ask(`set server apiservers/${host} state drain`));
    await cluster.ok(host, restart);
    await everywhere(`${ask(`set server apiservers/${host} state ready`)}
until curl -s http://127.0.0.1:16444/hlb-servers | grep -q ${host}=1; do sleep 0.5; done`);
  }
  return (Date.now() - began) / 1000;
}
