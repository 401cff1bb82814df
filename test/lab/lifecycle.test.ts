import { afterAll, beforeAll, describe, expect, it, onTestFailed } from 'vitest';
import { type Cluster, clusterOn, giveNetwork, until } from '../rig/cluster.ts';
import { type Ran, ranHlb, setupHlb } from '../rig/hlb.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { losesNone } from '../rig/lose-none.ts';
import { skipFor } from '../rig/selection.ts';
import { savingIn, play, playShipped, type Recap, shipped } from '../rig/shipped.ts';

const nextVersion = 'v1.35.1';

// Maintenance of a cluster of doubles, in the cases that test/k8s does not run: refusals, repairs and `hlb plan`. The tests
// use one lab, and each needs the state that the one before it leaves.

const name = 'lifecycle';
const reason = noLabReason();

const nodes = ['cp1', 'cp2', 'cp3', 'w1'];
/** The doubles are programs of Node, and more clients would starve their API servers on a slow machine. */
const withClients = ['cp2', 'w1'];

describe('a running cluster', skipFor(reason), () => {
  let cluster: Cluster;

  const playbook = (file: string, ...args: readonly string[]): Promise<Recap> =>
    playShipped(file, cluster.lab.inventory, ...args);

  /** Runs a playbook, expects that it changes something and loses no request, then that a second run changes nothing. */
  async function losesNothing(file: string, args: readonly string[] = []): Promise<void> {
    const changes = async (): Promise<void> => {
      const first = await playbook(file, ...args);
      expect(first, first.text).toMatchObject({ code: 0 });
      expect(first.changed, first.text).toBeGreaterThan(0);
    };
    await losesNone(cluster.lab, withClients, changes);
    const second = await playbook(file, ...args);
    expect(second, second.text).toMatchObject({ code: 0, changed: 0 });
  }

  const ready = (host: string): Promise<number> => cluster.status(host, `https://${cluster.address(host)}:6443/readyz`);

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { controlPlanes: 3, workers: 1 }, fresh: true }));
    await cluster.quicken(0.1);
    // kubeadm only upgrades control planes that are ready, for which they need a pod network.
    await giveNetwork(cluster);
    const made = await playbook('bootstrap.yml');
    expect(made, made.text).toMatchObject({ code: 0 });
  });
  afterAll(() => labGone(name));

  it('drains the API server for an operation of your own, also with "balancer_hosts: []" in the inventory', async () => {
    const states = "echo 'show stat' | socat - /run/haproxy-apiserver-lb/admin.sock";
    const record = (step: string): object => ({
      shell: `echo ${step} $(${states} | grep '^apiservers,cp2,' | cut -d, -f18) >> /root/steps`,
      delegate_to: 'w1',
      disrupts: 'nothing',
    });
    const role = { role: shipped('roles/maintenance'), maintenance_operation: '{{ playbook_dir }}/{{ step }}.yml' };
    const rolling = { batch: 1, guard: ['api_backends', 'etcd_quorum'] };
    const rig = await setupHlb({
      'site.yml': JSON.stringify([{ hosts: 'cp2', gather_facts: false, rolling, roles: [role] }]),
      'before.yml': JSON.stringify([record('before')]),
      'works.yml': JSON.stringify([record('operation')]),
      'fails.yml': JSON.stringify([{ name: 'Break', shell: 'echo no space >&2; false', disrupts: 'nothing' }]),
      'after.yml': JSON.stringify([record('after')]),
    });
    // None of these names may replace a value that the role computes.
    const vars = { balancer_hosts: [], maintenance_contact: 'nowhere', maintenance_serves_api: false };
    const hooks = { before_node: `${rig.dir}/before.yml`, after_node: `${rig.dir}/after.yml` };
    await rig.write('more.yml', JSON.stringify({ all: { vars }, control_plane: { vars: hooks } }));
    const run = (step: string): Promise<Recap> =>
      play('site.yml', cluster.lab.inventory, ['-i', 'more.yml', '-e', `step=${step}`], rig);

    const worked = await run('works');
    expect(worked, worked.text).toMatchObject({ code: 0 });
    expect(await cluster.ok('w1', 'cat /root/steps')).toBe('before UP\noperation DRAIN\nafter UP\n');

    const failed = await run('fails');
    expect(failed, failed.text).toMatchObject({ code: 2 });
    expect(failed.text.split(/\n */)).toEqual(
      expect.arrayContaining([
        'The task "Break" failed on cp2.',
        'The last line of its error output was "no space".',
        'The API server of cp2 is ready, and back in service.',
        'Fix the cause and run the playbook again, which continues with this node.',
      ]),
    );
    expect(await cluster.ok('w1', states)).not.toContain('DRAIN');
  });

  it('stores no flag that no API server has tried, which a control plane that joins would get', async () => {
    const broken = JSON.stringify({ kubeadm_config: { apiServer: { extraArgs: { 'etcd-cafile': '/nowhere' } } } });
    for (const args of [['-e', broken, '--limit', 'w1'], []]) {
      const ran = await playbook('configure.yml', ...args);
      expect(ran, ran.text).toMatchObject({ code: 0, changed: 0 });
    }
  });

  it('drains only named nodes, and returns nodes to service while the first control plane is unreachable', async () => {
    const unnamed = await playbook('drain-node.yml');
    expect(unnamed).toMatchObject({ code: 5, changed: 0, text: expect.stringContaining('--limit NAME') });
    const schedulable = async (): Promise<boolean> =>
      !(await cluster.kubectl('get node w1 --no-headers')).stdout.includes('SchedulingDisabled');
    // The first control plane of the inventory may be down.
    await cluster.ok('cp1', 'systemctl stop ssh');
    onTestFailed(async () => void (await cluster.run('cp1', 'systemctl start ssh')));
    await losesNothing('drain-node.yml', ['--limit', 'w1']);
    // Nor does it keep the others out of service.
    await cluster.ok(
      'cp3',
      "echo 'set server apiservers/cp2 state drain' | socat - /run/haproxy-apiserver-lb/admin.sock",
    );
    const returned = await playbook('return-to-service.yml');
    expect(returned, returned.text).toMatchObject({ code: 4 });
    expect((await ranHlb(['status', '-i', cluster.lab.inventory])).stdout).not.toContain('DRAIN');
    await cluster.ok('cp1', 'systemctl start ssh');
    expect(await schedulable()).toBe(false);
    await losesNothing('uncordon-node.yml', ['--limit', 'w1']);
    expect(await schedulable()).toBe(true);
  });

  it('has playbooks pending in hlb plan, and none after hlb apply', async () => {
    const hlb = (...args: readonly string[]): Promise<Ran> => ranHlb([...args, '-i', cluster.lab.inventory]);
    const idle = await hlb('plan');
    expect(idle, idle.stderr).toMatchObject({ code: 0, stdout: 'No pending changes.\n' });
    // An inventory that does not fit the cluster.
    expect((await hlb('plan', '-e', 'lb_port=17443')).stdout).toContain('1. move-endpoint.yml: cp1, cp2, cp3, w1: ');
    expect((await hlb('plan', '-e', 'lb_placement=kube_vip', '-e', 'vip_address=198.19.0.9')).stdout).toContain(
      '1. move-endpoint.yml',
    );
    const older = await hlb('plan', '-e', 'kubernetes_version=v1.33.0');
    expect(older).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^No pending changes\.[^]*set kubernetes_version: v1/),
    });

    await cluster.ok('w1', 'kubeadm reset -f');
    await cluster.kubectl('delete node w1');
    const site = [
      {
        hosts: 'cp3',
        gather_facts: false,
        tasks: [
          { haproxy_config: { servers: [{ name: 'cp1', address: cluster.address('cp1'), port: 6443 }], min_up: 1 } },
        ],
      },
    ];
    const rig = await setupHlb({ 'site.yml': JSON.stringify(site) });
    const alone = await rig.hlb(['play', 'site.yml', '-i', cluster.lab.inventory]);
    expect(alone, alone.stdout + alone.stderr).toMatchObject({ code: 0 });
    await cluster.ok(
      'cp2',
      `cd /etc/kubernetes/pki && openssl x509 -x509toreq -in apiserver.crt -signkey apiserver.key -copy_extensions copyall -out /tmp/csr &&
       openssl x509 -req -in /tmp/csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 40 -copy_extensions copyall -out apiserver.crt`,
    );
    await cluster.ok('cp3', 'kubeadm certs renew apiserver');
    // The state that a run on a lost machine has left.
    await cluster.kubectl('label node cp1 hlb.node-restriction.kubernetes.io/cordoned=true');
    await cluster.kubectl('cordon cp1');
    await cluster.ok(
      'cp1',
      "echo 'set server apiservers/cp2 state drain' | socat - /run/haproxy-apiserver-lb/admin.sock",
    );

    const due = await hlb('plan');
    const listed = [...due.stdout.matchAll(/^\d\. (\S+): (\S+): /gm)].map(([, file, hosts]) => `${file} ${hosts}`);
    expect(listed, due.stdout).toEqual([
      'add-worker.yml w1',
      'update-backends.yml cp3',
      'return-to-service.yml cp1',
      'renew-certificates.yml cp2',
      'restart-control-plane.yml cp3',
    ]);
    const apply = async (): Promise<void> => {
      const applied = await hlb('apply', '--yes');
      const text = applied.stdout + applied.stderr;
      expect(applied, text).toMatchObject({ code: 0, stdout: expect.stringContaining('No pending changes.') });
    };
    await losesNone(cluster.lab, ['cp1', 'cp3'], apply);
  });

  it('has its broken parts in hlb plan, with the playbooks that repair them', async () => {
    const plan = (): Promise<Ran> => ranHlb(['plan', '-i', cluster.lab.inventory]);
    // As after a power failure in the middle of a restart.
    await cluster.ok('cp1', 'cd /etc/kubernetes && mv manifests/kube-apiserver.yaml .hlb-stopped-kube-apiserver.yaml');
    await cluster.ok('w1', 'systemctl stop kubelet');
    await until('the API server to go', 30_000, async () => (await ready('cp1')) !== 200);
    const broken = await plan();
    expect(broken, broken.stdout).toMatchObject({ code: 3 });
    expect(broken.stdout).toContain('restart-control-plane.yml: cp1: its API server is not ready');
    expect(broken.stdout).toContain('w1: its kubelet does not run');
    await cluster.ok(
      'w1',
      'systemctl start kubelet && curl -sf --retry 20 --retry-delay 1 --retry-connrefused 127.0.0.1:10248/healthz',
    );
    await losesNothing('restart-control-plane.yml');
    await cluster.kubectl('delete node w1');
    expect((await plan()).stdout).toContain('repair-nodes.yml: w1: The cluster has no node "w1"');
    await cluster.ok('w1', 'systemctl restart kubelet');
  });

  it('refuses a minor version that it cannot reach, and a cluster with a member of etcd that is down', async () => {
    const tooNew = 'v1.50.0';
    const skipped = await playbook('upgrade.yml', '-e', `kubernetes_version=${tooNew}`);
    const text = expect.stringContaining(`comes before ${tooNew}`);
    expect(skipped, skipped.text).toMatchObject({ code: 3, changed: 0, text });
    await cluster.ok('cp3', 'mv /etc/kubernetes/manifests/etcd.yaml /root');
    await until('the member to go', 30_000, async () => (await ready('cp3')) !== 200);
    const sick = await playbook('upgrade.yml', '-e', `kubernetes_version=${nextVersion}`);
    await cluster.ok('cp3', 'mv /root/etcd.yaml /etc/kubernetes/manifests');
    expect(sick).toMatchObject({ code: 3, changed: 0, text: expect.stringContaining('cp3') });
    await until('the API server of cp3', 60_000, async () => (await ready('cp3')) === 200);
  });

  it('is upgraded to the next minor version, the control planes first and the worker another day', async () => {
    // The doubles read their version from this file.
    const install = `- copy: {dest: /etc/hlb-lab/version, content: "${nextVersion}\\n"}\n`;
    const { dir } = await setupHlb({ 'install.yml': install });
    const args = [
      '-e',
      `kubernetes_version=${nextVersion} before_node=${dir}/install.yml ${savingIn(`${dir}/snapshots`)}`,
    ];
    await losesNothing('upgrade.yml', [...args, '--limit', 'control_plane']);
    await losesNothing('upgrade.yml', args);
    const { stdout } = await cluster.kubectl('get nodes --no-headers');
    expect(
      stdout
        .trim()
        .split('\n')
        .map((line) => / (v\d+\.\d+\.\d+)/.exec(line)?.[1]),
    ).toEqual(nodes.map(() => nextVersion));
  });
});
