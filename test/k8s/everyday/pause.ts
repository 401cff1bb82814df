import { expect, onTestFinished } from 'vitest';
import type { Cluster } from '../../rig/cluster.ts';
import { setupHlb } from '../../rig/hlb.ts';
import { exits, inventory } from '../operator.ts';

const watching = `- hosts: control_plane
  gather_facts: false
  rolling: {pause: 5m, guard: [api_backends, etcd_quorum, nodes_ready]}
  tasks: [ping: {}]
`;
const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const aside = '/root/kube-apiserver.yaml';

/** Declines a restart after its first control plane, and stops an API server during the pause of another rollout. */
export default async function ({ ok, run }: Cluster): Promise<void> {
  const { onTerminal, start } = await setupHlb({ 'watching.yml': watching });

  const restart = onTerminal(['restart', '-i', inventory, '--pause-after', 'first', '--yes'], 200);
  await restart.said('Continue with cp2? [y/n]');
  restart.child.stdin?.write('n\r');
  const declined = await restart.ended;
  expect(declined.code, declined.stdout).toBe(10);
  expect(declined.stdout).toMatch(/Pauses for a confirmation after the first control plane.*"hlb restart cp2 cp3 /s);
  await exits(0, 'status');

  const putBack = () => run('cp3', `mv ${aside} ${manifest}`);
  onTestFinished(async () => void (await putBack()));
  const rollout = start(['play', 'watching.yml', '-i', inventory]);
  await rollout.said('Pausing for 5m after cp1');
  await ok('cp3', `mv ${manifest} ${aside}`);
  const stopped = await rollout.ended;
  await putBack();
  await ok('cp3', 'for _ in $(seq 180); do curl -skf https://127.0.0.1:6443/readyz && exit; sleep 1; done; exit 1');
  expect([stopped.code, stopped.stdout]).toEqual([
    3,
    expect.stringMatching(/No longer ready: the API server of cp3.*Not begun: cp2, cp3/s),
  ]);
}
