import { describe, expect, it } from 'vitest';
import { components } from '../../../../src/cluster/model/components.ts';
import type { Version } from './inventories.ts';
import { dryRun, onCluster, onNode, recorded } from './recorded.ts';

const [plan, check] = [{ state: 'compared' }, { state: 'compared', before: 'configure' }];

describe('Another "imageTag" of etcd', () => {
  /** kubeadm 1.33 has made etcd 3.5.21, and kubeadm 1.34 etcd 3.6.5. */
  function tagged(version: Version, imageTag: string, allow: readonly string[] = []) {
    const lines = ['config', ...components].map((name) => {
      const text = recorded(version, 'plain', `${name}.yaml`).replace(/(?<=image: .*\/etcd:).*/, imageTag);
      return `${name} ${Buffer.from(text).toString('base64')}\n`;
    });
    const vars = { kubeadm_config: { etcd: { local: { imageTag } } }, allow: [...allow] };
    return { version, vars, host: [dryRun({ stdout: lines.join('') })] };
  }

  it.each([
    ['v1.33.4', '3.6.5-0', /safe only from 3\.5\.32 on.* 3\.5\.32-0/],
    ['v1.33.4', '3.7.0-0', /one series at a time/],
    ['v1.34.3', '3.5.32-0', /etcd 3\.5 cannot use its data/],
  ] as const)('is refused on %s with %s, in the plan and before the first change', async (version, tag, reason) => {
    expect((await onNode(tagged(version, tag), check)).refusal).toMatch(reason);
    expect((await onNode(tagged(version, tag), plan)).reasons).toEqual([expect.stringMatching(/^refused: /)]);
  });

  it('is applied within a series, or if the operator allows it', async () => {
    for (const situation of [tagged('v1.33.4', '3.5.32-0'), tagged('v1.33.4', '3.6.5-0', ['unsupported/etcd'])])
      expect(await onNode(situation, check)).toMatchObject({ refusal: undefined, result: { due: ['etcd'] } });
  });
});

describe('A name that the running version rejects', () => {
  const flag = { kubelet_flags: { 'register-schedulable': 'true' } };

  it.each([
    [flag, 'kubelet_flags has the flag register-schedulable, which kubelet rejects from Kubernetes v1.34 on'],
    [
      { kubelet_flags: { 'feature-gates': 'KMSv2=true' } },
      'the feature gate KMSv2, which Kubernetes v1.32 has removed',
    ],
    [{ kubelet_flags: { 'feature-gates': 'SidecarContainers=false' } }, 'Kubernetes v1.34 has locked it to true'],
  ])('is refused in the plan and before the first change: %j', async (vars, reason) => {
    expect((await onNode({ version: 'v1.34.3', vars }, check)).refusal).toContain(reason);
    expect((await onNode({ version: 'v1.34.3', vars }, plan)).reasons).toEqual([expect.stringMatching(/^refused: /)]);
  });

  it('is applied on an earlier version, or if the operator allows it', async () => {
    const applied = { refusal: undefined, result: { due: ['kubelet'] } };
    expect(await onNode({ version: 'v1.33.4', vars: flag }, check)).toMatchObject(applied);
    const vars = { ...flag, allow: ['unsupported/flags'] };
    expect(await onNode({ version: 'v1.34.3', vars }, check)).toMatchObject(applied);
  });

  it('is refused for kube-proxy, but only if that would restart', async () => {
    const vars = { kube_proxy_config: { featureGates: { KMSv2: true } } };
    expect((await onCluster({ version: 'v1.34.3', wanted: 'tuned', vars }, check)).refusal).toContain(
      'kube_proxy_config has the feature gate KMSv2',
    );
    expect((await onCluster({ version: 'v1.34.3', vars }, check)).refusal).toBeUndefined();
  });
});
