import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, noKubernetesReason, type TestLab } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { savingIn, playShipped } from '../../rig/shipped.ts';
import { unchanged } from '../../rig/unchanged.ts';

/**
 * One real cluster, whose kubeadm is killed at several phases. Its hosts are behind a proxy, have their default route on a
 * second interface, and have other host names than their Nodes.
 */

const reason = noKubernetesReason();

/** Kills the next init or join a moment after it has printed the text in /run/cut. */
const wrapper = `#!/bin/bash
[[ -e /run/cut && "$1 $2" =~ ^(init|join)' --config' ]] || exec /usr/bin/kubeadm "$@"
mv /run/cut /run/cutting
exec 3< <(exec /usr/bin/kubeadm "$@" 2>&1); pid=$!
grep -qFf /run/cutting <&3 && kill -KILL $pid && echo 'kubeadm was cut' >&2; exit 1`;

describe('A cluster whose kubeadm fails at one phase after another', skipFor(reason), () => {
  let lab: TestLab;
  const sh = async (host: string, script: string): Promise<string> => (await lab.sh(host, script)).stdout.trim();
  const kubectl = (words: string) =>
    sh('cp1', `NO_PROXY='*' kubectl --kubeconfig /etc/kubernetes/super-admin.conf ${words}`);
  const hlb = (...words: readonly string[]) => ranHlb([...words, '-i', lab.inventory]);
  const cut = (host: string, text: string) => sh(host, `printf '%s\\n' '${text}' > /run/cut`);
  const failedBootstrap = async (): Promise<void> => {
    const { code, text } = await playShipped('bootstrap.yml', lab.inventory);
    expect(text).toContain('kubeadm was cut');
    expect(code).not.toBe(0);
  };

  beforeAll(async () => {
    lab = await labFor('networks', {
      fresh: true,
      k8sVersions: ['1.34.3'],
      shape: { controlPlanes: 2, workers: 1 },
      proxy: true,
      secondInterface: true,
    });
    for (const { name } of lab.hosts)
      await sh(
        name,
        `hostname machine-${name}\ncat > /usr/local/bin/kubeadm <<'END'\n${wrapper}\nEND\nchmod 755 /usr/local/bin/kubeadm`,
      );
    // The sudo of Ubuntu passes that file on, and that of Debian does not. So the worker has only the inventory's proxy.
    for (const name of ['cp1', 'cp2'])
      await sh(name, "echo 'Defaults env_file=/etc/environment' > /etc/sudoers.d/proxy");
  }, 400_000);
  afterAll(() => lab.down(), 120_000);

  it('repeats an init that ended before etcd ran, and shows one that ended later', async () => {
    await cut('cp1', 'Writing "scheduler.conf"');
    await failedBootstrap();
    await cut('cp1', '[upload-config]');
    await failedBootstrap();
    const [status, plan] = await Promise.all([hlb('status'), hlb('plan')]);
    expect(status.stdout).toContain('cp1: "kubeadm init" has not finished; bootstrap.yml completes it');
    expect(status.code).toBe(3);
    expect(plan.stdout).toContain('"kubeadm init" has begun there and has not finished');
    const refused = await unchanged(lab, () => playShipped('add-worker.yml', lab.inventory), ['w1']);
    expect(refused.text).toContain('has not finished: run "hlb play bootstrap.yml"');
  });

  // The nodes of a new cluster join together.
  it('completes that init with the data that etcd has, and shows the unfinished joins of a worker and a learner', async () => {
    expect(await kubectl('create namespace in-use')).toContain('created');
    await cut('w1', 'Waiting for the kubelet to perform the TLS Bootstrap');
    await cut('cp2', 'Creating static Pod manifest for "etcd"');
    await failedBootstrap();
    expect(await kubectl('get namespace in-use -o name')).toBe('namespace/in-use');
    const { stdout } = await hlb('status');
    expect(stdout).toContain('w1: "kubeadm join" has not finished; add-worker.yml completes it');
    expect(stdout).not.toContain('cp1: "kubeadm');
    expect(stdout).toContain('(learner)');
    expect(stdout).toContain('cp2: "kubeadm join" has not finished; add-control-plane.yml completes it');
  });

  it('completes the learner and the worker, and runs the proof pods', async () => {
    const { code, text } = await playShipped('bootstrap.yml', lab.inventory);
    expect(code, text).toBe(0);
    const status = await hlb('status');
    expect(status.stdout).toContain('2 of 2 voting members healthy');
    expect(status.code, status.stdout).toBe(0);
  });

  it('has Nodes with the names and addresses of the inventory, and no proxy in its pods', async () => {
    const listed = await kubectl(
      `get nodes -o 'jsonpath={range .items[*]}{.metadata.name} {.status.addresses[?(@.type=="InternalIP")].address}{"\\n"}{end}'`,
    );
    expect(listed.split('\n')).toEqual(lab.hosts.map(({ name, address }) => `${name} ${address}`));
    const pods = await kubectl('get pods --namespace kube-system -o yaml');
    expect(pods).toContain('kube-proxy');
    expect(pods).not.toMatch(/(https?|no)_proxy/i);
  });

  it('finds the etcd of a Node that has another name than its host', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'hlb-snapshots-'));
    const { code, text } = await playShipped('etcd-snapshot.yml', lab.inventory, '-e', savingIn(folder));
    expect(await sh('cp1', 'hostname')).toContain('machine-cp1');
    expect(readdirSync(folder), text).toContainEqual(expect.stringMatching(/\.age$/));
    rmSync(folder, { recursive: true });
    expect(code, text).toBe(0);
  });
});
