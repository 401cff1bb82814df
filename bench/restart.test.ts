import { expect, it, onTestFinished } from 'vitest';
import { measure } from '../src/lab/clients/cluster.ts';
import { lostBy, sentBy } from '../src/lab/clients/verdict.ts';
import { namesOf } from '../test/k8s/final-state.ts';
import { labWith } from '../test/k8s/new-cluster.ts';
import { changes, io } from '../test/k8s/operator.ts';
import { standard, versions } from '../test/k8s/story.ts';
import type { Cluster } from '../test/rig/cluster.ts';
import type { Hosts } from '../test/rig/inventory-of.ts';
import { noKubernetesReason } from '../test/rig/lab.ts';
import { skipFor } from '../test/rig/selection.ts';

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

/** The baseline: the same steps in the same order, without checks, guards, logins or a rollback. */
async function plainRestart(cluster: Cluster, hosts: Hosts): Promise<void> {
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
}

it(
  'restart-control-plane.yml takes at most 2.2 times as long as a plain script',
  skipFor(noKubernetesReason()),
  async () => {
    const cluster = await labWith([standard]).newCluster(standard, versions.newer);
    onTestFinished(() => cluster.lab.down());
    const secondsOf = async (name: string, work: () => Promise<unknown>): Promise<number> => {
      const { seconds, reports } = await measure(cluster.lab, { hosts: namesOf(standard) }, io, work);
      process.stdout.write(
        `${name}: ${Math.round(seconds)} s, ${lostBy(reports)} of ${sentBy(reports)} requests lost\n`,
      );
      return seconds;
    };
    const script = await secondsOf('the plain script', () => plainRestart(cluster, standard));
    const hlb = await secondsOf('hlb', () => changes('restart-control-plane.yml', '-e', 'restart_all=true'));
    // The goal of 1.3 is not met: docs/benchmarks.md has 1.7, and the reasons. This limit only catches a regression.
    expect(hlb / script).toBeLessThanOrEqual(2.2);
  },
);
