import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn } from '../rig/cluster.ts';
import { setupHlb } from '../rig/hlb.ts';
import { type Hosts, inventoryOf } from '../rig/inventory-of.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';
import { joinSecretsOf, kubectl } from './objects.ts';
import { versions } from './story.ts';

// The tests use one lab, and each needs the state that the one before it leaves.

const name = 'secrets';
const secret = 't0ken-of-the-cloud';
const settings = { kubeadm_config: { controllerManager: { extraEnvs: [{ name: 'CLOUD_TOKEN', value: secret }] } } };
const ofOperator = ['secret/bootstrap-token-abcdef'];
const small: Hosts = { control: ['cp1'], workers: ['w1'] };

describe('on real Kubernetes', skipFor(noLabReason()), () => {
  let cluster: Cluster;
  const left = () => joinSecretsOf(cluster, 'cp1');

  /** Each call stands for another controller, which has no journal of the earlier runs. */
  async function controller(hosts: Hosts, vars: object = settings) {
    const rig = await setupHlb({ 'hosts.yml': inventoryOf(cluster.lab, hosts) });
    const start = (...args: readonly string[]) => rig.start([...args, '-i', 'hosts.yml', '-e', JSON.stringify(vars)]);
    const ends = async (expected: number, ...args: readonly string[]): Promise<string> => {
      const { code, stdout, stderr } = await start(...args).ended;
      expect(code, stdout + stderr).toBe(expected);
      return stdout;
    };
    const killedAtJoin = async (playbook: string, host: string): Promise<void> => {
      await beforeKubeadm(host, '[ "$1" != join ] || { rm "$0"; sleep 5; exit 1; }');
      const run = start('play', '--yes', playbook);
      await expect
        .poll(() => cluster.ok(host, 'ls /usr/local/sbin'), { timeout: 300_000, interval: 500 })
        .not.toContain('kubeadm');
      run.child.kill('SIGKILL');
      await run.ended;
    };
    return { start, ends, killedAtJoin };
  }

  const beforeKubeadm = (host: string, script: string) =>
    cluster.ok(
      host,
      `cd /usr/local/sbin; printf '%s\\n' '#!/bin/sh' '${script}' 'exec /usr/bin/kubeadm "$@"' >kubeadm; chmod +x kubeadm`,
    );

  beforeAll(async () => {
    const shape = { controlPlanes: 2, workers: 3 };
    cluster = clusterOn(await labFor(name, { shape, fresh: true, k8sVersions: [versions.newer.slice(1)] }));
  });
  afterAll(() => labGone(name));

  it('a finished bootstrap.yml leaves no token and no uploaded certificates', async () => {
    await (await controller(small)).ends(0, 'play', 'bootstrap.yml');
    expect(await left()).toEqual([]);
    await cluster.ok('cp1', 'kubeadm token create abcdef.0123456789abcdef');
  });

  it("the balancer's pod does not run as root, and cannot gain a privilege", async () => {
    const status = await cluster.ok('w1', 'cat /proc/$(pgrep -ox haproxy)/status');
    for (const line of [/^Uid:\s99\s/m, /^CapBnd:\s0+$/m, /^NoNewPrivs:\s1$/m]) expect(status).toMatch(line);
  });

  it('a variable of the control plane is in its pod, but in no ConfigMap and not on a worker', async () => {
    await beforeKubeadm('w1', 'cat config.yaml >>/tmp/seen 2>&1; env >>/tmp/seen');
    expect(await (await controller(small)).ends(0, 'plan')).toContain('No pending changes');
    const seen = await cluster.ok('w1', 'find /tmp/seen /etc/kubernetes -type f -exec cat {} +');
    expect(seen).toContain('HLB_INPUT');
    expect(seen).not.toContain(secret);
    expect(await kubectl(cluster, 'cp1', 'get configmaps -A -o yaml')).not.toContain(secret);
    expect(await kubectl(cluster, 'cp1', 'get pods -A -o yaml')).toContain(secret);
  });

  it('hlb plan reports a kubeadm that is stuck, and does not wait for it', async () => {
    await cluster.ok('cp1', 'cp /bin/sleep /opt/kubeadm && systemd-run --unit=stuck /opt/kubeadm 240 && sleep 10');
    const { code, stderr } = await (await controller(small)).start('plan').ended;
    expect(stderr).toContain('cp1: kubeadm has been running there');
    expect(code).toBe(0);
    await cluster.ok('cp1', 'systemctl is-active stuck && systemctl stop stuck');
  });

  it('a defragmentation of the only member of etcd is refused before it compacts', async () => {
    const { ends } = await controller(small);
    const printed = await ends(
      3,
      'play',
      '--yes',
      '--view',
      'lines',
      'defragment-etcd.yml',
      '-e',
      'defragment_all=true',
    );
    expect(printed).toContain('Check that the API stays available');
    expect(printed).not.toContain('Drop the old revisions');
  });

  it("hlb plan lists what a killed join has left, and hlb apply deletes it but not the operator's token", async () => {
    await (await controller({ ...small, control: ['cp1', 'cp2'] })).killedAtJoin('add-control-plane.yml', 'cp2');
    expect(await left()).toHaveLength(4);
    const { ends } = await controller(small);
    expect(await ends(0, 'plan')).toContain('has left a join token');
    await ends(0, 'apply', '--yes');
    expect(await left()).toEqual(ofOperator);
  });

  it('a join that fails leaves no token', async () => {
    await beforeKubeadm('w2', '[ "$1" != join ] || { rm "$0"; echo made to fail >&2; exit 1; }');
    const { ends } = await controller({ ...small, workers: ['w1', 'w2'] });
    expect(await ends(2, 'play', 'add-worker.yml')).toContain('made to fail');
    expect(await left()).toEqual(ofOperator);
  });

  it("the token lasts until the slowest worker has joined, and the operator's uploaded certificates stay", async () => {
    await cluster.ok('cp1', 'kubeadm init phase upload-certs --upload-certs');
    const before = await left();
    await beforeKubeadm('w3', '[ "$1" != join ] || sleep 15');
    await (await controller({ ...small, workers: ['w1', 'w2', 'w3'] })).ends(0, 'play', 'add-worker.yml');
    expect(await left()).toEqual(before);
  });

  it('a resumed run joins a control plane with a new token, and leaves none', async () => {
    const before = (await left()).filter((one) => one !== 'secret/kubeadm-certs');
    const { ends, killedAtJoin } = await controller({ control: ['cp1', 'cp2'], workers: ['w1', 'w2', 'w3'] });
    await killedAtJoin('add-control-plane.yml', 'cp2');
    await ends(0, 'play', 'add-control-plane.yml', '--resume');
    expect(await left()).toEqual(before);
    expect(await cluster.ok('cp2', 'cat /etc/kubernetes/manifests/kube-controller-manager.yaml')).toContain(secret);
  });

  it('two control planes get a new flag of the API server, and etcd keeps running', async () => {
    const hosts = { control: ['cp1', 'cp2'], workers: ['w1', 'w2', 'w3'] };
    const apiServer = { extraArgs: { 'max-requests-inflight': '401' } };
    const { ends } = await controller(hosts, { kubeadm_config: { ...settings.kubeadm_config, apiServer } });
    const processes = (program: string) =>
      Promise.all(hosts.control.map((host) => cluster.ok(host, `pgrep -ax ${program}`)));
    const before = await processes('etcd');
    expect(await ends(0, 'apply', '--yes')).not.toMatch(/downtime|would be down/i);
    expect(await processes('etcd')).toEqual(before);
    for (const line of await processes('kube-apiserver')) expect(line).toContain('--max-requests-inflight=401');
  });
});
