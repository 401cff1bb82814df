import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import clusterConfig from '../../../../src/cluster/configuration/steps/cluster_config.ts';
import { runCase } from '../../../../src/modules/testing/api.ts';
import { Case } from '../../../../src/modules/testing/case.ts';
import { modelOf } from '../described.ts';
import { inventoryWith } from './inventories.ts';
import { allMaps, dryRun, got, kubeadmIs, proxyPods, recorded, storedFor } from './recorded.ts';

const Changes = z.array(z.looseObject({ stdin: z.string().optional() })).default([]);

/** The cluster has the objects of the recorded kubeadm 1.34 under another version. */
async function applied(version: string, patch: string | undefined, record = '') {
  const { cluster, node } = await modelOf(inventoryWith({ kubeadm_skip_phases: ['addon/coredns'] }));
  const { clusterConfiguration, kubeletConfiguration, kubeProxy } = storedFor('v1.34.3', 'plain');
  const { resources, ...pods } = kubeProxy?.overridable ?? {};
  const spec = { ...pods, containers: [{ name: 'kube-proxy', image: kubeProxy?.image, resources }] };
  const facts = [
    got('configmap', 'kubeadm-config', { data: { ClusterConfiguration: clusterConfiguration } }),
    got('configmap', 'kubelet-config', { data: { kubelet: kubeletConfiguration } }),
    got('configmap', 'kube-proxy', { data: { 'config.conf': kubeProxy?.configuration } }),
    got('configmap', 'hlb-applied', record === '' ? undefined : JSON.parse(record)),
    got('daemonset', 'kube-proxy', { spec: { template: { spec } } }),
    ...proxyPods({ cp1: true }),
    kubeadmIs(version),
    dryRun({ stdout: recorded('v1.34.3', 'plain', 'cluster.txt') }),
    { ask: { kind: 'file' }, fact: { exists: false } },
  ];
  const files = patch === undefined ? [] : [{ relative: 'kubeproxydaemonset.yaml', content: patch }];
  const given = {
    params: { state: 'applied', cluster: { ...cluster, kubeadm_patches: 'patches' }, node: node('cp1') },
    inputs: [{ need: { kind: 'tree' }, input: { files } }],
    host: [...facts, allMaps(facts)],
  };
  const came = runCase(clusterConfig, Case.parse(JSON.parse(JSON.stringify(given).replaceAll('v1.34.3', version))));
  expect(came).toMatchObject({ plan: { kind: 'plan' } });
  const changes = Changes.parse(came.changes);
  return { restart: changes.find((one) => one['kind'] === 'transaction'), record: changes.at(-1)?.stdin };
}

describe('A patch of the DaemonSet of kube-proxy', () => {
  const patch = 'spec: {minReadySeconds: 5}\n';

  it('is applied by kubeadm 1.37, and a failure brings the old DaemonSet back', async () => {
    const { restart } = await applied('v1.37.1', patch);
    expect(JSON.stringify(restart?.['do'])).toMatch(
      /get daemonset kube-proxy .*minReadySeconds.*restart kube-proxy on cp1/,
    );
    expect(JSON.stringify(restart?.['undo'])).toMatch(/patch daemonset kube-proxy .*restart kube-proxy on cp1/);
  });

  it('is applied again only if it has changed or is gone', async () => {
    const { record } = await applied('v1.37.1', patch);
    expect((await applied('v1.37.1', patch, record)).restart).toBeUndefined();
    for (const other of ['spec: {}\n', undefined])
      expect(JSON.stringify((await applied('v1.37.1', other, record)).restart)).toContain('phase addon kube-proxy');
  });

  it('waits for the upgrade on a cluster whose kubeadm would skip it', async () => {
    expect((await applied('v1.36.3', patch)).restart).toBeUndefined();
  });
});
