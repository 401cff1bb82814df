import { expect, onTestFinished } from 'vitest';
import { z } from 'zod';
import { revokedGroupsFile } from '../../../src/cluster/certificates/access.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { operatorOf } from '../kubeconfig.ts';
import { kubectl as asRoot } from '../objects.ts';
import { standard } from '../story.ts';

const Listed = z.array(z.object({ name: z.string(), role: z.string().nullable(), expires: z.string().nullable() }));

/** Limits, lists and revokes access with a real kubectl. */
export default async function (cluster: Cluster): Promise<void> {
  const { hlb, kubectl } = operatorOf(cluster.lab);
  onTestFinished(async () => {
    await asRoot(cluster, 'cp1', 'delete clusterrolebinding hlb:view:dora dora-deploys --ignore-not-found');
    await asRoot(cluster, 'cp1', 'delete configmap hlb-access --namespace=kube-system --ignore-not-found');
    await asRoot(cluster, 'cp1', 'delete clusterrole hlb:view hlb:view-cluster --ignore-not-found');
    for (const host of [...standard.control, ...standard.workers]) await cluster.ok(host, `rm -f ${revokedGroupsFile}`);
  });
  const exits = async (code: number, words: string): Promise<string> => {
    const ran = await hlb(...words.split(' '));
    expect(ran.code, ran.stderr).toBe(code);
    return ran.stdout + ran.stderr;
  };
  const listed = async () => Listed.parse(JSON.parse(await exits(0, '--json'))).filter(({ name }) => name === 'dora');
  const expectRefused = (words: string) =>
    expect.poll(async () => (await kubectl(words)).stderr, { timeout: 20_000 }).toContain('is forbidden');

  expect(await exits(0, '--name dora --output admin.conf')).toContain('Its rights: admin (cluster-admin');
  const issued = await exits(0, '--name dora --role view --valid-for 2d --context view --output view.conf');
  expect(issued).toMatch(/Its rights: view [^]*an earlier kubeconfig of "dora" keeps the role admin/);
  for (const host of standard.control) {
    const { stdout, stderr } = await kubectl(
      `--kubeconfig=view.conf --context=view-${host} get nodes,deployments -A -v=6`,
    );
    expect(stdout, stderr).toMatch(/node\/w1[^]*deployment.apps\/coredns/);
    expect(stderr).toContain(`https://${cluster.address(host)}:6443/api/v1/nodes`);
  }
  for (const words of ['get secrets -A', 'create configmap dora', 'get --raw=/api/v1/nodes/w1/proxy/pods'])
    await expectRefused(`--kubeconfig=view.conf ${words}`);
  const hoursLeft = (await listed()).map(({ role, expires }) => [
    role,
    Math.round((Date.parse(expires ?? '') - Date.now()) / 3_600_000),
  ]);
  expect(hoursLeft).toEqual([
    ['admin', 8],
    ['view', 48],
  ]);

  expect((await kubectl('--kubeconfig=admin.conf get secrets -A')).code).toBe(0);
  await exits(0, '--revoke dora');
  expect(await listed()).toEqual([]);
  await exits(0, '--name dora --role view --output new.conf');
  expect((await kubectl('--kubeconfig=new.conf get nodes')).stdout).toContain('w1');
  for (const file of ['admin.conf', 'view.conf']) await expectRefused(`--kubeconfig=${file} get nodes`);

  await asRoot(cluster, 'cp1', 'create clusterrolebinding dora-deploys --clusterrole=edit --group=deployers');
  const ofGroup = 'group deployers: edit (binding dora-deploys)';
  expect(await exits(0, '--name dora --group deployers --valid-for 10m --output group.conf')).toContain(ofGroup);
  expect(await exits(2, '--revoke dora')).toContain(ofGroup);
  await expectRefused('--kubeconfig=new.conf get nodes');
}
