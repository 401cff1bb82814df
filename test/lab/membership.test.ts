import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn, until } from '../rig/cluster.ts';
import { ranHlb } from '../rig/hlb.ts';
import { type Hosts, inventoryOf } from '../rig/inventory-of.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { losesNone } from '../rig/lose-none.ts';
import { detectionMs } from '../rig/losses.ts';
import { skipFor } from '../rig/selection.ts';
import { playShipped, type Recap } from '../rig/shipped.ts';

// The playbooks that add and remove nodes on doubles, in the cases that test/k8s does not run. The tests use one lab, and each
// needs the state that the one before it leaves.

const name = 'membership';
const reason = noLabReason();

describe('the playbooks that change membership', skipFor(reason), () => {
  const dir = mkdtempSync(join(tmpdir(), 'hlb-membership-'));
  let cluster: Cluster;

  function inventoryWith(hosts: Hosts): string {
    const inventory = join(dir, 'hosts.yml');
    writeFileSync(inventory, inventoryOf(cluster.lab, hosts));
    return inventory;
  }

  const play = (hosts: Hosts, file: string, ...args: readonly string[]): Promise<Recap> =>
    playShipped(file, inventoryWith(hosts), ...args);

  /** Runs a playbook while these hosts send 50 requests a second, and expects that a second run changes nothing. */
  async function converges(clients: readonly string[], hosts: Hosts, file: string, ...args: readonly string[]) {
    const changes = async (): Promise<void> => {
      const first = await play(hosts, file, ...args);
      expect(first, first.text).toMatchObject({ code: 0 });
      expect(first.changed, first.text).toBeGreaterThan(0);
    };
    await losesNone(cluster.lab, clients, changes, { perSecond: 50 });
    const second = await play(hosts, file, ...args);
    expect(second, second.text).toMatchObject({ code: 0, changed: 0 });
  }

  /** Expects that etcd has these members, all healthy, and the cluster these nodes. */
  async function consistsOf({ control, workers }: Hosts): Promise<void> {
    const [host = ''] = control;
    const members = (await cluster.etcdctl(host, 'member list')).stdout.split('\n').map((line) => line.split(', ')[2]);
    expect(members.filter((one) => one !== undefined).toSorted()).toEqual(control.toSorted());
    expect((await cluster.etcdctl(host, 'endpoint health --cluster')).code).toBe(0);
    const nodes = (await cluster.kubectl('get nodes -o name', host)).stdout.trim().split('\n');
    expect(nodes.toSorted()).toEqual([...control, ...workers].map((one) => `node/${one}`).toSorted());
  }

  /** Expects that a playbook refuses before its first change, with these words in the message. */
  async function refuses(words: readonly string[], hosts: Hosts, file: string, ...args: readonly string[]) {
    const ran = await play(hosts, file, ...args);
    expect(ran, ran.text).toMatchObject({ changed: 0 });
    expect(ran.code, ran.text).not.toBe(0);
    for (const word of words) expect(ran.text).toContain(word);
  }

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { controlPlanes: 4, workers: 1 }, fresh: true }));
    await cluster.quicken(0.1);
    const made = await play({ control: ['cp1', 'cp2', 'cp3'], workers: ['w1'] }, 'bootstrap.yml');
    expect(made, made.text).toMatchObject({ code: 0 });
  });
  afterAll(async () => {
    rmSync(dir, { recursive: true });
    await labGone(name);
  });

  it('refuse before the first change if etcd would lose its quorum, or a host does not answer', async () => {
    const hosts = { control: ['cp1', 'cp2', 'cp3', 'cp4'], workers: ['w1'] };
    await cluster.ok('cp1', 'mv /etc/kubernetes/manifests/etcd.yaml /root/');
    await until(
      'the end of a member',
      60_000,
      async () => (await cluster.ok('cp1', 'crictl ps -q --name "^etcd$"')) === '',
    );
    await refuses(
      ['1 of 2 voting members without cp2', 'quorum is then 2'],
      hosts,
      'remove-control-plane.yml',
      '--limit',
      'cp2',
      '--allow',
      'manifest/invalid',
    );
    await refuses(
      ['2 healthy of 3 voting members', 'cp1: '],
      hosts,
      'add-control-plane.yml',
      '--allow',
      'manifest/invalid',
    );
    await cluster.ok('cp1', 'mv /root/etcd.yaml /etc/kubernetes/manifests/');
    await until(
      'the member',
      180_000,
      async () => (await cluster.etcdctl('cp2', 'endpoint health --cluster')).code === 0,
    );
    await cluster.ok('w1', 'systemctl stop ssh');
    await refuses(['w1'], hosts, 'add-control-plane.yml');
    await refuses(['w1: it cannot be reached', 'host/lost=w1'], hosts, 'remove-worker.yml', '--limit', 'w1');
    await cluster.ok('w1', 'systemctl start ssh');
    await refuses(
      ['w1 answers, so it is not gone'],
      hosts,
      'remove-worker.yml',
      '--limit',
      'w1',
      '--allow',
      'host/lost=w1',
    );
  });

  it('replace-control-plane.yml replaces the first control plane, whose machine is alive', async () => {
    const hosts = { control: ['cp1', 'cp2', 'cp3', 'cp4'], workers: ['w1'] };
    await converges(['cp2', 'cp3', 'w1'], hosts, 'replace-control-plane.yml', '--limit', 'cp1');
    await consistsOf({ control: ['cp2', 'cp3', 'cp4'], workers: ['w1'] });
  });

  it('remove-control-plane.yml finishes a removal that somebody has begun, which hlb plan finds', async () => {
    const hosts = { control: ['cp2', 'cp3', 'cp4'], workers: ['w1'] };
    const members = (await cluster.etcdctl('cp4', 'member list')).stdout.split('\n');
    const id = members.find((line) => line.includes(' cp2,'))?.split(',')[0];
    expect(await cluster.etcdctl('cp4', `member remove ${id}`)).toMatchObject({ code: 0 });
    await new Promise((resolve) => setTimeout(resolve, detectionMs));
    const plan = await ranHlb(['plan', '-i', inventoryWith(hosts)]);
    expect(plan, plan.stderr).toMatchObject({ code: 3 });
    expect(plan.stdout).toContain('remove-control-plane.yml: cp2: its member has left etcd');
    await converges(['cp3', 'cp4', 'w1'], hosts, 'remove-control-plane.yml', '--limit', 'cp2');
    await consistsOf({ control: ['cp3', 'cp4'], workers: ['w1'] });
  });

  it('remove-control-plane.yml passes over a worker that is allowed to be down, which hlb plan finds on its return', async () => {
    const hosts = { control: ['cp3', 'cp4'], workers: ['w1'] };
    const removal = ['remove-control-plane.yml', '--limit', 'cp3'] as const;
    await cluster.ok('w1', 'systemctl stop ssh');
    await refuses(['--allow host/unreachable=w1'], hosts, ...removal);
    const ran = await play(hosts, ...removal, '--allow', 'host/unreachable=w1');
    expect(ran, ran.text).toMatchObject({ code: 0 });
    await cluster.ok('w1', 'systemctl start ssh');
    const left = { ...hosts, control: ['cp4'] };
    await consistsOf(left);
    expect((await ranHlb(['plan', '-i', inventoryWith(left)])).stdout).toContain('update-backends.yml: w1');
  });
});
