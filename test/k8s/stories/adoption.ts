import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, vi } from 'vitest';
import { parseDocument } from 'yaml';
import { type ClusterClientOptions, measure } from '../../clients/cluster.ts';
import type { Measurement } from '../../clients/verdict.ts';
import { deployWorkload, namespace } from '../../clients/workload.ts';
import type { Hosts } from '../../rig/inventory-of.ts';
import { connectPods, expectOwnSettings, type HandMade, madeByHand } from '../by-hand/cluster.ts';
import { expectEtcd, namesOf } from '../final-state.ts';
import { expectNoLoss, figuresOf, linesOf } from '../losses.ts';
import { containersOf, kubectl, nodesOf } from '../objects.ts';
import { io } from '../operator.ts';
import { type LoneStory, standard, versions } from '../story.ts';

// The story of "Change the API endpoint" in docs/guide/ha-control-plane.md.

async function succeeds({ hlb }: HandMade, ...args: readonly string[]): Promise<string> {
  const ran = await hlb(args);
  expect(ran.code, ran.stdout + ran.stderr).toBe(0);
  return ran.stdout;
}

/** Makes the two changes of the guide: another placement, and two more control planes. */
function editInventory({ cluster, project }: HandMade): void {
  const file = join(project, 'inventory.yml');
  const document = parseDocument(readFileSync(file, 'utf8'));
  document.setIn(['all', 'vars', 'lb_placement'], 'static_pod');
  for (const host of ['cp2', 'cp3'])
    document.setIn(['control_plane', 'hosts', host], { ansible_host: cluster.address(host) });
  writeFileSync(file, document.toString());
}

/** The network of this cluster is static routes. Without them, a new API server could not answer the pods. */
async function routeToPods({ cluster, hosts }: HandMade, machines: readonly string[]): Promise<void> {
  for (const node of namesOf(hosts)) {
    const range = await kubectl(cluster, 'cp1', `get node ${node} --output=jsonpath={.spec.podCIDR}`);
    for (const machine of machines) await cluster.ok(machine, `ip route replace ${range} via ${cluster.address(node)}`);
  }
}

/** Returns the containers of the workload's Deployment, with their pods and the number of their restarts. */
const workloadOf = ({ cluster }: HandMade, host: string): Promise<string> =>
  kubectl(
    cluster,
    host,
    `get pods --namespace=${namespace} --selector=app=web --output=jsonpath='{.items[*].metadata.uid} {.items[*].status.containerStatuses[*].containerID} {.items[*].status.containerStatuses[*].restartCount}'`,
  );

async function underClients(
  { cluster }: HandMade,
  options: ClusterClientOptions,
  work: () => Promise<unknown>,
): Promise<Measurement> {
  const measurement = await measure(cluster.lab, options, io, work);
  process.stdout.write(`${linesOf(measurement).join('\n')}\n`);
  return measurement;
}

/** As a power cut does, this leaves its connections open and without an answer. */
const switchOff = 'ip link set host0 down; systemctl stop kubelet; crictl ps -q | xargs crictl stop --timeout 0';

async function expectServiceWithout(made: HandMade, dead: string, hosts: Hosts): Promise<void> {
  const [contact = ''] = hosts.control;
  // Until Kubernetes notices, the Service sends a share of the connections to the pod on the dead machine.
  const noticed = async (): Promise<void> =>
    expect(await nodesOf(made.cluster, contact)).toMatchObject(
      namesOf(standard).map((name) => ({ name, ready: name !== dead })),
    );
  await vi.waitFor(noticed, { timeout: 300_000, interval: 2000 });
  await sleep(5000);
  expectNoLoss(await underClients(made, { hosts: namesOf(hosts) }, () => sleep(15_000)));
}

export const adoption: LoneStory = {
  playbook: 'move-endpoint',
  does: 'gives balancers to an adopted control plane and worker, made by hand; with add-control-plane.yml, which joins two more',
  lab: 'stories-by-hand',
  run: async (evidence) => {
    const made = await madeByHand(adoption.lab, 'single', { controlPlanes: 1, workers: 1, spare: 2 });
    const { cluster, hosts } = made;
    evidence.kubernetes = [versions.older];
    evidence.runtime = (await nodesOf(cluster, 'cp1'))[0]?.runtime.replace('://', ' ');
    await deployWorkload(cluster.lab, io);
    const running = async () => [
      await workloadOf(made, 'cp1'),
      await containersOf(cluster, 'cp1', ['etcd', 'kube-apiserver']),
    ];
    const before = await running();

    await made.once('adopted', async () => {
      await succeeds(made, 'adopt', `ops@${cluster.address('cp1')}`, '.', '-e', `@${made.labVars}`);
      editInventory(made);
    });
    expect(await succeeds(made, 'plan')).toMatch(/1\. move-endpoint\.yml[^]*2\. add-control-plane\.yml/);

    evidence.seconds = 0;
    const play = (playbook: string) => async (): Promise<void> => {
      const start = Date.now();
      await succeeds(made, 'play', '--yes', playbook, '--view=lines');
      evidence.seconds = (evidence.seconds ?? 0) + Math.round((Date.now() - start) / 1000);
    };
    const nodes = namesOf(hosts);
    const endpoint = `${cluster.address('cp1')}:6443`;
    const moving = await underClients(made, { hosts: nodes, endpoint }, play('move-endpoint.yml'));
    await routeToPods(made, ['cp2', 'cp3']);
    const growing = await underClients(made, { hosts: nodes }, play('add-control-plane.yml'));
    evidence.clients = figuresOf([...moving.reports, ...growing.reports]);
    expect(await running(), 'the workload, etcd and the API server of cp1').toEqual(before);

    // This network is the operator's, and has no part that would notice a new node.
    await connectPods(cluster, namesOf(standard));
    // kubelet reports the new network only with its next status update.
    await kubectl(cluster, 'cp1', 'wait --for=condition=Ready --timeout=55s nodes --all');
    await expectEtcd(cluster, standard);
    await expectOwnSettings(cluster, standard);
    expect(await succeeds(made, 'status')).toContain('keeps 3 of 3 backends');
    await kubectl(cluster, 'cp1', `rollout status daemonset/probe --namespace=${namespace}`);

    await cluster.ok('cp1', switchOff);
    await expectServiceWithout(made, 'cp1', { ...standard, control: ['cp2', 'cp3'] });
    expect(await workloadOf(made, 'cp2'), 'the workload').toBe(before[0]);
    for (const measurement of [moving, growing]) expectNoLoss(measurement);
  },
};
