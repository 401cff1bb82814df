import { dirname } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn } from '../../rig/cluster.ts';
import { serveContainerd } from '../../rig/containerd-release.ts';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { unchanged } from '../../rig/unchanged.ts';

// The hosts have the real dnf, rpm and firewalld, no apt, and the secure_path of RHEL. They have no SELinux.

const name = 'rhel-like';
const reason = noKubernetesReason();

describe('hosts of the RHEL family', skipFor(reason), () => {
  let cluster: Cluster;
  let release: Awaited<ReturnType<typeof serveContainerd>>;

  async function hlb(code: number, args: readonly string[], vars: object = {}): Promise<string> {
    const settings = JSON.stringify({ ...release.settings, lb_placement: 'service', ...vars });
    const ran = await ranHlb([...args, '-i', dirname(cluster.lab.inventory), '-e', settings]);
    expect(ran.code, ran.stdout + ran.stderr).toBe(code);
    return (ran.stdout + ran.stderr).replace(/\s+/g, ' ');
  }

  beforeAll(async () => {
    const shape = { controlPlanes: 1, workers: 1 };
    cluster = clusterOn(await labFor(name, { fresh: true, rhelLike: true, shape, k8sVersions: ['1.34.3'] }));
    release = await serveContainerd(cluster.lab);
  });
  afterAll(async () => {
    release?.close();
    await labGone(name);
  });

  it('are refused without the modules of their kernel, or with firewall rules that a reload would drop', async () => {
    await cluster.ok('w1', 'firewall-cmd --add-port=2222/tcp');
    const vars = { node_kernel_modules: ['br_netfilter'] };
    const text = await unchanged(cluster.lab, () => hlb(3, ['play', 'bootstrap.yml'], vars));
    expect(text).toMatch(/its kernel lacks the modules .* no repository has kernel-modules-extra-/);
    expect(text).toContain('port 2222/tcp in the zone public');
    await cluster.ok('w1', 'firewall-cmd --query-port=2222/tcp && firewall-cmd --runtime-to-permanent');
  });

  it('become a cluster whose pods reach each other, with packages on hold', async () => {
    await hlb(0, ['play', 'bootstrap.yml']);
    expect(await cluster.ok('w1', 'rpm -q kubelet conntrack-tools iptables-nft haproxy')).toContain('kubelet-1.34.3-');
    expect(await cluster.ok('w1', 'dnf -q repoquery --available kubelet')).toBe('');
    expect(await hlb(0, ['plan', '--exit-code'])).toContain('No pending changes.');
  });

  it('keep a firewalld that lets the control plane reach pods, and closes other ports', async () => {
    const pod = 'kubectl --kubeconfig /etc/kubernetes/admin.conf';
    await cluster.ok(
      'cp1',
      `${pod} run web --image=busybox:1.37 -- httpd -f -p 8080 && ${pod} wait --for=condition=Ready pod/web --timeout=120s`,
    );
    const address = await cluster.ok('cp1', `${pod} get pod web -o 'jsonpath={.status.podIP}'`);
    await cluster.ok('w1', 'systemctl restart firewalld && firewall-cmd --query-port=2222/tcp');
    expect(await cluster.status('cp1', `http://${address}:8080/`)).toBe(404);
    expect(await cluster.status('cp1', `https://${cluster.address('w1')}:10250/pods`)).toBe(401);
    expect(await cluster.ok('w1', 'firewall-cmd --info-service=hlb')).not.toContain('10250');
    expect(await cluster.status('w1', `https://${cluster.address('cp1')}:10250/pods`)).toBe(401);
    expect(await cluster.run('w1', `timeout 5 bash -c '</dev/tcp/${cluster.address('cp1')}/2379'`)).toMatchObject({
      code: 1,
    });
    // kube-proxy listens there on all addresses.
    expect(await cluster.status('w1', `http://${cluster.address('w1')}:10256/healthz`)).toBe(200);
    expect(await cluster.status('cp1', `http://${cluster.address('w1')}:10256/healthz`)).toBe(0);
  });

  it('are not changed by a second bootstrap', async () => {
    await cluster.ok('cp1', 'kubectl --kubeconfig /etc/kubernetes/admin.conf delete pod web --grace-period=1');
    const tasks = () =>
      Promise.all(['cp1', 'w1'].map((host) => cluster.ok(host, 'ctr -n k8s.io tasks list | grep RUNNING | sort')));
    await unchanged(cluster.lab, async () => {
      const before = await tasks();
      await hlb(0, ['play', 'bootstrap.yml']);
      // The pods of the smoke test have no grace period, so their containers end a moment after their deletion.
      await expect.poll(tasks, { timeout: 30_000, interval: 1000 }).toEqual(before);
    });
  });
});
