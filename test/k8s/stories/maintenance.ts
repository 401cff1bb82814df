import { expect } from 'vitest';
import type { Cluster } from '../../rig/cluster.ts';
import type { Ran } from '../../rig/hlb.ts';
import { offerUpdate } from '../../rig/lab-repository.ts';
import { isRecording } from '../cuts.ts';
import { expectCluster, namesOf } from '../final-state.ts';
import { expectKubeconfigWorks } from '../kubeconfig.ts';
import { leaderElection, replacedBalancers } from '../losses.ts';
import { containersOf, kubectl, nodesOf, podsOf } from '../objects.ts';
import { changes, changesNothing, exits, hlb, inventory, log, set, settings } from '../operator.ts';
import { edition, writeSettings } from '../settings.ts';
import { type Story, standard } from '../story.ts';
import { expectNoWaste, expireKubelet, wasteSpace } from '../worst-day/damage.ts';
import { expectClusterModulesWork } from './cluster-modules.ts';

const textOf = ({ stdout, stderr }: Ran): string => stdout + stderr;

/** Leaves cp1 as a run does whose controller was lost: cordoned by hlb, and drained in every balancer. */
async function leaveOutOfService(cluster: Cluster): Promise<void> {
  await kubectl(cluster, 'cp2', 'label node cp1 hlb.node-restriction.kubernetes.io/cordoned=true');
  await kubectl(cluster, 'cp2', 'cordon cp1');
  for (const host of namesOf(standard))
    await cluster.ok(
      host,
      "echo 'set server apiservers/cp1 state drain' | socat - /run/haproxy-apiserver-lb/admin.sock",
    );
}

const doctor: Story = {
  playbook: 'doctor',
  isLong: true,
  isCheckedLater: true,
  does: 'finds nothing missing, as `hlb doctor`; the story also checks `hlb kubeconfig`',
  run: async ({ cluster, measured }) => {
    // The hosts share the disk of this machine, which may be almost full.
    const args = ['doctor', '-e', 'doctor_free_percent=0'];
    await measured(async () => {
      const ran = await hlb(args);
      expect(ran, textOf(ran)).toMatchObject({ code: 0, stdout: expect.stringContaining('Nothing is missing.') });
    });
    const small = await hlb([...args, '-e', 'doctor_processors=10000']);
    expect(small, textOf(small)).toMatchObject({ code: 3, stdout: expect.stringContaining('kubeadm asks for 10000') });
    await expectKubeconfigWorks({ ...cluster.lab, inventory });
  },
};

/** Returns the milliseconds of the fastest of three runs, which other load on the machine has slowed least. */
async function fastest(...args: readonly string[]): Promise<number> {
  const times: number[] = [];
  while (times.length < 3) {
    const began = Date.now();
    const ran = await hlb(args);
    expect(ran.code, textOf(ran)).toBe(0);
    times.push(Date.now() - began);
  }
  return Math.min(...times);
}

const due: Story = {
  playbook: 'due',
  isCheckedLater: true,
  does: 'finds a node that needs a reboot, as `hlb plan`',
  isLong: true,
  run: async ({ cluster, measured }) => {
    await cluster.ok('cp1', 'touch /run/reboot-required');
    try {
      await measured(async () => {
        const ran = await hlb(['plan']);
        expect(ran.stdout, textOf(ran)).toMatch(/reboot-nodes\.yml: cp1: its packages ask for a reboot/);
      });
    } finally {
      await cluster.ok('cp1', 'rm /run/reboot-required');
    }
    const renderings = () => cluster.ok('cp1', 'ls -i /run/hlb-rendered');
    const before = await renderings();
    const [ofPlan, ofBalancers] = [await fastest('plan'), await fastest('status', '--balancers-only')];
    log(`hlb plan: ${ofPlan} ms, the balancers alone: ${ofBalancers} ms, ratio ${(ofPlan / ofBalancers).toFixed(1)}`);
    expect(await renderings(), 'kubeadm has rendered the same settings again').toBe(before);
    const unreleased = await hlb(['plan', '-e', `kubernetes_version=${settings().kubernetes_version}99`]);
    expect(unreleased, textOf(unreleased)).toMatchObject({
      code: 3,
      stdout: expect.stringContaining('would be refused now'),
    });
  },
};

const takeBack: Story = {
  playbook: 'return-to-service',
  isLong: true,
  isCheckedLater: true,
  does: 'puts cp1 back into service, which was left cordoned and drained; the story also checks the modules for nodes, objects and etcd',
  run: async ({ cluster, measured }) => {
    await leaveOutOfService(cluster);
    await measured(() => changes('return-to-service.yml'));
    await changesNothing('return-to-service.yml');
    await expectClusterModulesWork(cluster);
  },
};

const drain: Story = {
  playbook: 'drain-node',
  isLong: true,
  planned: ['--limit', 'w1'],
  isCheckedLater: true,
  drains: 'w1',
  does: 'drains a node and uncordons it, while cp1 refuses SSH',
  run: async ({ cluster, measured }) => {
    const evictable = async (): Promise<readonly (string | undefined)[]> =>
      (await podsOf(cluster, 'cp2')).filter(({ owner }) => owner === 'ReplicaSet').map(({ node }) => node);
    const node = 'w1';
    await cluster.ok('cp1', 'systemctl stop ssh');
    try {
      await measured(async () => {
        await changes('drain-node.yml', '--limit', node);
        expect(await evictable()).not.toContain(node);
        expect((await nodesOf(cluster, 'cp2')).filter(({ cordoned }) => cordoned)).toMatchObject([{ name: node }]);
        await changes('uncordon-node.yml', '--limit', node);
      });
    } finally {
      await cluster.ok('cp1', 'systemctl start ssh');
    }
  },
};

const uncordon: Story = {
  playbook: 'uncordon-node',
  isLong: true,
  does: 'uncordons a node that kubectl has cordoned, while the kubelet of cp1 is stopped',
  run: async ({ cluster, measured }) => {
    await kubectl(cluster, 'cp2', 'cordon w1');
    await measured(async () => {
      await cluster.ok('cp1', 'systemctl stop kubelet');
      try {
        await changes('uncordon-node.yml', '--limit', 'w1');
      } finally {
        await cluster.ok('cp1', 'systemctl start kubelet');
      }
    });
    expect((await nodesOf(cluster, 'cp2')).filter(({ cordoned }) => cordoned)).toEqual([]);
    await changesNothing('uncordon-node.yml', '--limit', 'w1');
  },
};

/** With `restart_all`, every run visits every host. The cut points need a reason that ends with the restart. */
const restartOptions = isRecording ? [] : ['-e', 'restart_all=true'];
const outdateComponents =
  'cd /etc/kubernetes && touch pki/etcd/server.crt pki/apiserver.crt controller-manager.conf scheduler.conf';

const restart: Story = {
  playbook: 'restart-control-plane',
  planned: restartOptions,
  does: 'restarts every component of all three control planes',
  isLong: true,
  stops: standard.control,
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    const parts = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
    const running = async (): Promise<readonly string[]> =>
      (await Promise.all(standard.control.map((host) => containersOf(cluster, host, parts)))).flat();
    const before = await running();
    if (isRecording) for (const host of standard.control) await cluster.ok(host, outdateComponents);
    await measured(() => changes('restart-control-plane.yml', ...restartOptions));
    expect((await running()).filter((id) => before.includes(id))).toEqual([]);
  },
};

const renew: Story = {
  playbook: 'renew-certificates',
  planned: [],
  does: 'renews a certificate of cp1 that expires in 40 days, and restarts its API server',
  isLong: true,
  stops: ['cp1'],
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    await cluster.ok(
      'cp1',
      `cd /etc/kubernetes/pki &&
       openssl x509 -x509toreq -in apiserver.crt -signkey apiserver.key -copy_extensions copyall -out /root/csr &&
       openssl x509 -req -in /root/csr -CA ca.crt -CAkey ca.key -days 40 -copy_extensions copyall -out /root/crt &&
       mv /root/crt apiserver.crt`,
    );
    const untouched = await containersOf(cluster, 'cp2', ['etcd', 'kube-apiserver']);
    await measured(() => changes('renew-certificates.yml'));
    const served = `echo | openssl s_client -connect ${cluster.address('cp1')}:6443 2>/dev/null`;
    await cluster.ok('cp1', `${served} | openssl x509 -noout -checkend ${300 * 86_400}`);
    expect(await containersOf(cluster, 'cp2', ['etcd', 'kube-apiserver'])).toEqual(untouched);
  },
};

const repair: Story = {
  playbook: 'repair-nodes',
  isLong: true,
  does: 'gives the kubelet of cp1 a new certificate after its own has expired, cp2 its lost sa.pub, and the kubelet of w1 its lost flags',
  run: async ({ cluster, measured }) => {
    await expireKubelet(cluster);
    await cluster.ok('cp2', 'mv /etc/kubernetes/pki/sa.pub /root');
    await cluster.ok('w1', 'rm /var/lib/kubelet/kubeadm-flags.env');
    await measured(() => changes('repair-nodes.yml'));
    await cluster.ok('cp2', 'cmp /etc/kubernetes/pki/sa.pub /root/sa.pub');
    await cluster.ok('w1', `grep -e --node-ip=${cluster.address('w1')} /proc/$(pidof kubelet)/cmdline`);
    await kubectl(cluster, 'cp1', '--kubeconfig=/etc/kubernetes/kubelet.conf get node cp1');
    await changesNothing('repair-nodes.yml');
  },
};

const defragment: Story = {
  playbook: 'defragment-etcd',
  does: 'shrinks all members after 20 MB were written and deleted',
  isLong: true,
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    await changesNothing('defragment-etcd.yml');
    await wasteSpace(cluster);
    await measured(() => changes('defragment-etcd.yml', '-e', 'defragment_all=true'));
    await expectNoWaste(cluster);
  },
};

const configure: Story = {
  playbook: 'configure',
  does: 'changes a setting of all six components, the audit policy and a patch, as `hlb apply`; before, it takes back a flag that the API server rejects',
  isLong: true,
  stops: standard.control,
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    const others = (): Promise<unknown> =>
      Promise.all(['cp2', 'cp3'].map((host) => containersOf(cluster, host, ['etcd', 'kube-apiserver'])));
    const before = await others();
    const wrong = { kubeadm_config: { apiServer: { extraArgs: { 'audit-log-maxaeg': 7 } } } };
    const began = Date.now();
    const failed = await hlb(['apply', '--yes', '-e', JSON.stringify(wrong)]);
    expect(Date.now() - began, 'the crash is noticed before the time limit').toBeLessThan(280_000);
    expect(failed.code, textOf(failed)).toBe(2);
    expect(textOf(failed)).toMatch(
      /runs with its old ones again\. It reported: Error: unknown flag: --audit-log-maxaeg/,
    );
    expect(await others()).toEqual(before);
    await expectCluster(cluster, standard);

    const n = edition();
    writeSettings(n + 1);
    const { code, stdout } = await hlb(['plan']);
    expect(code, stdout).toBe(0);
    expect(stdout).toContain(`kubelet maxPods: ${100 + n} -> ${101 + n} on 3 control planes; restarts kubelet`);
    await measured(async () => {
      const ran = await hlb(['apply', '--yes', '--verbose']);
      expect(ran.code, textOf(ran)).toBe(0);
    });
    await changesNothing('configure.yml');
  },
};

const rotate: Story = {
  playbook: 'rotate-encryption-key',
  does: 'encrypts the Secrets with a new key',
  isLong: true,
  run: async ({ cluster, measured }) => {
    const key = async (): Promise<string | undefined> => {
      const { stdout } = await cluster.etcdctl('cp1', 'get /registry/secrets/default/old --print-value-only');
      return /^k8s:enc:secretbox:v1:(hlb-\w+):/.exec(stdout)?.[1];
    };
    await kubectl(cluster, 'cp1', 'delete secret old --ignore-not-found');
    await kubectl(cluster, 'cp1', 'create secret generic old --from-literal=word=kept');
    const before = await key();
    await measured(() => changes('rotate-encryption-key.yml', '-e', 'rotate_after=0'));
    expect([undefined, before]).not.toContain(await key());
    for (const host of standard.control) {
      const words = `--server=https://${cluster.address(host)}:6443 get secret old --output=jsonpath={.data.word}`;
      expect(atob(await kubectl(cluster, host, words)), host).toBe('kept');
    }
    await changesNothing('rotate-encryption-key.yml');
  },
};

const migrate: Story = {
  playbook: 'migrate-balancers',
  does: 'replaces the image of every balancer, which ends its open connections',
  isLong: true,
  tolerates: replacedBalancers,
  run: async ({ cluster, measured }) => {
    // A kept lab has the image of the last run.
    const image = `docker.io/library/haproxy:${settings().lb_image?.endsWith(':3.0') === true ? 'lts' : '3.0'}`;
    const running = async (): Promise<readonly string[]> =>
      (await Promise.all(namesOf(standard).map((host) => containersOf(cluster, host, ['haproxy'])))).flat();
    const before = await running();
    set({ lb_image: image });
    await measured(() => changes('migrate-balancers.yml'));
    expect((await running()).filter((id) => before.includes(id))).toEqual([]);
    for (const host of namesOf(standard))
      expect(await cluster.ok(host, 'cat /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml'), host).toContain(image);
  },
};

const reboot: Story = {
  playbook: 'reboot-nodes',
  planned: [],
  drains: 'w1',
  does: 'reboots cp1 and the worker',
  isLong: true,
  stops: ['cp1'],
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    // A reboot empties /run.
    for (const host of ['cp1', 'w1']) await cluster.ok(host, 'touch /run/reboot-required');
    for (const host of namesOf(standard)) await cluster.ok(host, 'touch /run/same-boot');
    await measured(() => changes('reboot-nodes.yml'), ['cp2', 'cp3']);
    const boots = namesOf(standard).map((host) => cluster.ok(host, 'test -e /run/same-boot && echo same || echo new'));
    expect((await Promise.all(boots)).map((boot) => boot.trim())).toEqual(['new', 'same', 'same', 'new']);
  },
};

const patch: Story = {
  playbook: 'patch-nodes',
  planned: [],
  drains: 'w1',
  does: 'updates a package on cp1, and one that requires a reboot on the worker',
  isLong: true,
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    await cluster.ok('cp1', offerUpdate('ethtool'));
    const dead = '/etc/apt/sources.list.d/dead.list';
    await cluster.write('w1', dead, 'deb http://127.0.0.1:1/dead ./\n');
    try {
      expect(await exits(3, 'patch')).toMatch(/127\.0\.0\.1:1[^]*packages\/unreachable-repository/);
    } finally {
      await cluster.ok('w1', `rm ${dead}`);
    }
    await cluster.ok('w1', offerUpdate('ethtool', 'touch /run/reboot-required'));
    for (const host of namesOf(standard)) await cluster.ok(host, 'touch /run/same-boot');
    await measured(() => changes('patch-nodes.yml'), ['cp2', 'cp3']);
    const state = `dpkg-query -W ethtool | grep -q '+1$' && echo patched; test -e /run/same-boot || echo rebooted`;
    const states = await Promise.all(namesOf(standard).map((host) => cluster.ok(host, state)));
    expect(states).toEqual(['patched\n', '', '', 'patched\nrebooted\n']);
    await changesNothing('patch-nodes.yml');
  },
};

/** Each starts from the standard cluster and leaves it. */
export const maintenance: readonly Story[] = [
  doctor,
  due,
  takeBack,
  drain,
  uncordon,
  restart,
  renew,
  repair,
  defragment,
  configure,
  rotate,
  migrate,
  reboot,
  patch,
];
