import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { patchesDirectory } from '../src/cluster/kubeadm-config/files.ts';
import { seriesOf } from '../src/cluster/model/versions.ts';
import { measure } from '../test/clients/cluster.ts';
import { lostBy, type Measurement, sentBy } from '../test/clients/verdict.ts';
import { deployWorkload } from '../test/clients/workload.ts';
import { create } from '../test/k8s/by-hand/cluster.ts';
import { kinds } from '../test/k8s/by-hand/kinds.ts';
import { namesOf } from '../test/k8s/final-state.ts';
import { expectNoLoss, leaderElection, linesOf } from '../test/k8s/losses.ts';
import { labWith } from '../test/k8s/new-cluster.ts';
import { containersOf, kubectl, nodesOf, podsOf } from '../test/k8s/objects.ts';
import { changes, exits, io, labName, log } from '../test/k8s/operator.ts';
import { standard, versions } from '../test/k8s/story.ts';
import type { Cluster } from '../test/rig/cluster.ts';
import type { Hosts } from '../test/rig/inventory-of.ts';
import { labGone, noKubernetesReason } from '../test/rig/lab.ts';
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

/** https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/ */
async function plainUpgrade(cluster: Cluster): Promise<void> {
  const install = (names: string): string =>
    `apt-get install -qy --allow-change-held-packages ${names} && apt-mark hold ${names}`;
  for (const host of namesOf(standard)) {
    const other = host === 'cp1' ? 'cp2' : 'cp1';
    const command = host === 'cp1' ? `apply ${versions.newer} --yes` : 'node';
    await cluster.ok(
      host,
      `sed -i s/v${seriesOf(versions.older)}/v${seriesOf(versions.newer)}/ /etc/apt/sources.list.d/*kubernetes* && apt-get update -qq && ${install('kubeadm')}`,
    );
    await cluster.ok(host, `kubeadm upgrade ${command} --patches=${patchesDirectory}`);
    const drain = `kubectl --kubeconfig=/etc/kubernetes/admin.conf drain ${host} --ignore-daemonsets --timeout=120s`;
    await vi.waitFor(() => cluster.ok(other, drain), 300_000);
    const containers = () => containersOf(cluster, host, host === 'w1' ? [] : ['etcd', 'kube-apiserver']);
    const before = await containers();
    await cluster.ok(host, `${install('kubelet kubectl')} && systemctl daemon-reload && systemctl restart kubelet`);
    await vi.waitFor(() => kubectl(cluster, other, `uncordon ${host}`), 120_000);
    // The new kubelet restarts the static pods, and the next kubeadm needs a healthy etcd.
    const isBack = async () => {
      for (const id of await containers()) expect(['', ...before]).not.toContain(id);
      expect(await nodesOf(cluster, other)).toContainEqual(
        expect.objectContaining({ name: host, ready: true, version: versions.newer }),
      );
      expect((await podsOf(cluster, other)).filter(({ owner, ready }) => owner === 'Node' && !ready)).toEqual([]);
    };
    await vi.waitFor(isBack, { timeout: 300_000, interval: 1000 });
  }
}

/** Returns the manifests, ConfigMaps, add-ons and RBAC, without what differs between any two clusters. */
async function configurationOf(cluster: Cluster): Promise<readonly string[]> {
  const files =
    'cat /var/lib/kubelet/*config.yaml /var/lib/kubelet/kubeadm-flags.env; cat /etc/kubernetes/manifests/[ek]*.yaml; true';
  const output = `--output='jsonpath={range .items[*]}{.kind} {.metadata.name} {.data}{.spec}{.rules}{.roleRef}{.subjects}{"\\n"}{end}'`;
  const texts = await Promise.all([
    ...namesOf(standard).map((host) => cluster.ok(host, files)),
    kubectl(
      cluster,
      'cp1',
      `get -n kube-system cm/kubeadm-config cm/kubelet-config cm/kube-proxy cm/coredns ds/kube-proxy deploy/coredns ${output}`,
    ),
    kubectl(cluster, 'cp1', `get -A roles,rolebindings,clusterroles,clusterrolebindings ${output}`),
  ]);
  // etcd reads these flags only at its first start. hlb keeps those of the join, and kubeadm lists the member alone.
  return texts
    .join('')
    .split(/\n|\\n/)
    .filter((line) => !line.includes('--initial-cluster'));
}

const { newHosts } = labWith([standard]);

function report(line: string): void {
  log(`=== ${line}`);
  process.stdout.write(`${line}\n`);
}

const figuresOf = ({ seconds, reports }: Partial<Measurement> & Pick<Measurement, 'seconds'>): string =>
  `${Math.round(seconds)} s${reports ? `, ${lostBy(reports)} of ${sentBy(reports)} requests lost` : ''}`;

async function created(name: string, work: (cluster: Cluster) => Promise<unknown>) {
  const cluster = await newHosts(standard, versions.older);
  const began = Date.now();
  await work(cluster);
  await deployWorkload(cluster.lab, io);
  const seconds = (Date.now() - began) / 1000;
  report(`${name}: ${Math.round(seconds)} s`);
  return { cluster, seconds };
}

/** The clients run only on the worker. Those of four nodes saturate two slow cores, which can double the time of hlb. */
async function measured(name: string, { lab }: Cluster, work: () => Promise<unknown>): Promise<Measurement> {
  const measurement = await measure(lab, { hosts: ['w1'] }, io, work);
  report(`${name}: ${figuresOf(measurement)}`);
  for (const line of linesOf(measurement)) log(line);
  return measurement;
}

it(
  'hlb keeps pace with plain scripts, and its upgrade ends as that of kubeadm does',
  skipFor(noKubernetesReason()),
  async ({ task }) => {
    onTestFinished(() => labGone(labName));
    const { cluster, seconds } = await created('creation by hlb', () => changes('bootstrap.yml'));
    const upgrade = await measured('upgrade by hlb', cluster, () => exits(0, `upgrade ${versions.newer} --verbose`));
    const ofHlb = await configurationOf(cluster);
    const scriptRestart = await measured('restart by the script', cluster, () => plainRestart(cluster, standard));
    const restarted = await measured('restart by hlb', cluster, () => exits(0, 'restart --verbose'));

    const driver = /cgroup_driver: (\w+)/.exec(readFileSync(cluster.lab.vars, 'utf8'))?.[1] ?? 'systemd';
    const byHand = await created('creation by the script', (hosts) => create(hosts, kinds.named, standard, driver));

    const second = await created('creation by hlb', () => changes('bootstrap.yml'));
    const scriptUpgrade = await measured('upgrade by the script', second.cluster, () => plainUpgrade(second.cluster));
    // kubeadm skips the add-ons while a mirror pod still shows the old image.
    await second.cluster.ok(
      'cp3',
      `kubeadm upgrade node --skip-phases=preflight,control-plane --patches=${patchesDirectory}`,
    );
    expect.soft(ofHlb).toEqual(await configurationOf(second.cluster));

    // These limits only catch a large regression: the scripts mostly wait, whereas the checks of hlb
    // need the cores that the hosts share, so the ratios under clients grow on a slower machine.
    const table = ['| what | hlb | script | ratio |', '| --- | --- | --- | --- |'];
    for (const [what, own, baseline, limit] of [
      ['upgrade', upgrade, scriptUpgrade, 1.2],
      ['creation', { seconds }, byHand, 1.8],
      ['restart', restarted, scriptRestart, 2.6],
    ] as const) {
      const ratio = own.seconds / baseline.seconds;
      table.push(`| ${what} | ${figuresOf(own)} | ${figuresOf(baseline)} | ${ratio.toFixed(2)} x |`);
      expect.soft(ratio, what).toBeLessThanOrEqual(limit);
    }
    task.meta.evidence = { table: table.join('\n') };

    for (const one of [upgrade, restarted]) expectNoLoss(one, leaderElection);
    expect(lostBy(scriptUpgrade.reports), 'the control').toBeGreaterThan(leaderElection.most);
  },
);
