import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it, vi } from 'vitest';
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
import { exits, hasProject, io, labName, log } from '../test/k8s/operator.ts';
import { standard, versions } from '../test/k8s/story.ts';
import type { Cluster } from '../test/rig/cluster.ts';
import type { Hosts } from '../test/rig/inventory-of.ts';
import { labGone, noKubernetesReason } from '../test/rig/lab.ts';
import { selected, skipFor } from '../test/rig/selection.ts';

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

const { lab, newHosts } = labWith([standard]);
const keeps = process.env['HLB_KEEP_LAB'] !== undefined;

type Timed = Partial<Measurement> & Pick<Measurement, 'seconds'>;

const figuresOf = ({ seconds, reports }: Timed): string =>
  `${seconds.toFixed(seconds < 20 ? 1 : 0)} s${reports ? `, ${lostBy(reports)} of ${sentBy(reports)} requests lost` : ''}`;

async function timed(work: () => Promise<unknown>): Promise<Timed> {
  const began = Date.now();
  await work();
  return { seconds: (Date.now() - began) / 1000 };
}

/** The cluster that hlb has made last, as long as it has the older version. */
let current: Cluster | undefined;

/** Times a creation until a pod answers. */
async function created(work: (cluster: Cluster) => Promise<unknown>): Promise<Timed & { cluster: Cluster }> {
  const cluster = await newHosts(standard, versions.older);
  return { cluster, ...(await timed(() => work(cluster).then(() => deployWorkload(cluster.lab, io)))) };
}

async function applied(): Promise<Timed & { cluster: Cluster }> {
  const made = await created(() => exits(0, 'apply --verbose'));
  current = made.cluster;
  return made;
}

const running = async (): Promise<Cluster> =>
  current ?? (keeps && hasProject() ? await lab(false) : (await applied()).cluster);

/** The clients run only on the worker. Those of four nodes saturate two slow cores, which can double the time of hlb. */
async function measured(cluster: Cluster, work: () => Promise<unknown>): Promise<Measurement> {
  const measurement = await measure(cluster.lab, { hosts: ['w1'] }, io, work);
  for (const line of linesOf(measurement)) log(line);
  return measurement;
}

async function medianOfFive(words: string): Promise<Timed> {
  const all: number[] = [];
  while (all.length < 5) all.push((await timed(() => exits(0, words))).seconds);
  return { seconds: all.toSorted((one, other) => one - other)[2] ?? 0 };
}

interface Comparison {
  readonly name: string;
  readonly baseline: string;
  /** It only catches a large regression: the scripts mostly wait, whereas hlb needs the cores that the hosts share. */
  readonly limit: number;
  readonly run: () => Promise<readonly [hlb: Timed, baseline: Timed]>;
}

const comparisons: readonly Comparison[] = [
  {
    name: 'creation',
    baseline: 'the script',
    limit: 1.8,
    run: async () => {
      const script = await created((cluster) => {
        const driver = /cgroup_driver: (\w+)/.exec(readFileSync(cluster.lab.vars, 'utf8'))?.[1] ?? 'systemd';
        return create(cluster, kinds.named, standard, driver);
      });
      return [await applied(), script];
    },
  },
  {
    name: 'plan',
    baseline: '`hlb status --balancers-only`',
    limit: 10,
    run: async () => {
      await running();
      return [await medianOfFive('plan --exit-code'), await medianOfFive('status --balancers-only')];
    },
  },
  {
    name: 'restart',
    baseline: 'the script',
    limit: 2.6,
    run: async () => {
      const cluster = await running();
      const script = await measured(cluster, () => plainRestart(cluster, standard));
      const own = await measured(cluster, () => exits(0, 'restart --verbose'));
      expectNoLoss(own, leaderElection);
      return [own, script];
    },
  },
  {
    name: 'upgrade',
    baseline: 'the documented procedure',
    limit: 1.2,
    run: async () => {
      const own = await measured(await running(), () => exits(0, `upgrade ${versions.newer} --verbose`));
      const ofHlb = await configurationOf(await running());
      const { cluster } = await applied();
      const script = await measured(cluster, () => plainUpgrade(cluster));
      // kubeadm skips the add-ons while a mirror pod still shows the old image.
      await cluster.ok(
        'cp3',
        `kubeadm upgrade node --skip-phases=preflight,control-plane --patches=${patchesDirectory}`,
      );
      expect.soft(ofHlb).toEqual(await configurationOf(cluster));
      expectNoLoss(own, leaderElection);
      expect.soft(lostBy(script.reports), 'the control').toBeGreaterThan(leaderElection.most);
      return [own, script];
    },
  },
];

describe('hlb keeps pace with its baseline', skipFor(noKubernetesReason()), () => {
  afterAll(() => (keeps ? undefined : labGone(labName)));

  for (const { name, baseline, limit, run } of selected(comparisons, (one) => one.name)) {
    it(name, { meta: { part: name } }, async ({ task }) => {
      const [own, other] = await run();
      const ratio = own.seconds / other.seconds;
      const row = `| ${figuresOf(own)} | ${figuresOf(other)} | ${ratio.toFixed(2)} x |`;
      log(`=== ${name} ${row}`);
      task.meta.evidence = { table: `| hlb | ${baseline} | ratio |\n| --- | --- | --- |\n${row}` };
      expect(ratio).toBeLessThanOrEqual(limit);
    });
  }
});
