import { spawnSync } from 'node:child_process';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { type Cluster, clusterOn } from '../rig/cluster.ts';
import { ranHlb, setupHlb } from '../rig/hlb.ts';
import { io, labFor, labGone, noKubernetesReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';
import { play, type Recap } from '../rig/shipped.ts';
import { project } from '../runner/suites.ts';

// The README's first command, and then modules that are applied twice to its cluster.

const name = 'demo';
const options = skipFor(noKubernetesReason());

it('"npm run demo" changes every balancer twice, and only the usual way loses requests', options, ({ task }) => {
  const { status, stdout, stderr } = spawnSync('npm', ['run', 'demo', '--', '--keep'], {
    cwd: project,
    env: io.env,
    encoding: 'utf8',
  });
  process.stdout.write(stdout);
  expect(status, stderr).toBe(0);
  expect(stdout.match(/^ +\w+ +(cp1 cp2 cp3 +cp2 cp3|cp2 cp3 +cp1 cp2 cp3)$/gm)).toHaveLength(8);
  const rows = [...stdout.matchAll(/^ +(the usual way|hlb) +(\d+) +(\d+)$/gm)].map(
    ([, ...cells]) => `| ${cells.join(' | ')} |`,
  );
  expect(rows).toEqual([expect.stringMatching(/usual way .* [1-9]\d* \|$/), expect.stringMatching(/hlb .* 0 \|$/)]);
  task.meta.evidence = { table: ['| how | requests | lost |', '| --- | --- | --- |', ...rows].join('\n') };
});

describe('on the cluster of the demo, the modules', options, () => {
  let cluster: Cluster;

  /** Runs tasks on a host; those with `assert` see what the others registered. */
  async function runs(hosts: string, tasks: readonly object[]): Promise<Recap> {
    const rig = await setupHlb();
    const path = await rig.write('site.yml', stringify([{ hosts, gather_facts: false, tasks }]));
    return play(path, cluster.lab.inventory, [], rig);
  }

  /** Runs them twice: the first time so many tasks change something, the second time none does. */
  async function converges(hosts: string, changes: number, tasks: readonly object[]): Promise<void> {
    const first = await runs(hosts, tasks);
    expect(first, first.text).toMatchObject({ code: 0, changed: changes });
    const second = await runs(hosts, tasks);
    expect(second, second.text).toMatchObject({ code: 0, changed: 0 });
  }

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { controlPlanes: 3, workers: 1 }, k8sVersions: [] }));
    expect(await ranHlb(['plan', '-i', cluster.lab.inventory])).toMatchObject({
      code: 0,
      stdout: 'No pending changes.\n',
    });
  });
  afterAll(() => labGone(name));

  it('cordon, label and taint a node, and uncordon only what hlb cordoned', async () => {
    await converges('cp1', 4, [
      { kube_node: { name: 'w1', state: 'cordoned' }, register: 'w1' },
      { kube_node: { name: 'cp2', state: 'cordoned' } },
      { kube_node: { name: 'w1', labels: { disk: 'ssd' } } },
      { kube_node: { name: 'w1', taints: ['dedicated=db:NoSchedule'] } },
      { assert: { that: ['w1.unschedulable', 'w1.own', 'w1.exists'] } },
    ]);
    await cluster.kubectl('label node cp2 hlb.node-restriction.kubernetes.io/cordoned-');
    await converges('cp1', 2, [
      { kube_node: { name: 'w1', state: 'uncordoned', only_own: true } },
      { kube_node: { name: 'cp2', state: 'uncordoned', only_own: true }, register: 'cp2' },
      { assert: { that: 'cp2.unschedulable' } },
      { kube_node: { name: 'w1', taints: ['dedicated:NoSchedule-'], labels: { disk: null } } },
    ]);
    await converges('cp1', 1, [{ kube_node: { name: 'cp2', state: 'uncordoned' } }]);
  });

  it('apply a manifest where the cluster differs, and wait for objects', async () => {
    const map = (value: string): string =>
      stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { value } });
    await converges('cp1', 1, [
      { k8s: { apply: true, definition: `${map('a')}---\n${map('a').replace('settings', 'other')}` } },
      { kube_wait: { kind: 'configmap', name: 'settings', for: 'jsonpath={.data.value}=a', timeout: 20 } },
      { k8s_info: { kind: 'ConfigMap', name: 'settings', namespace: 'default' }, register: 'found' },
      { assert: { that: "found.resources[0].data.value == 'a'" } },
      { kube_wait: { kind: 'node', all: true, for: 'condition=MemoryPressure=False', timeout: 20 } },
    ]);
    await converges('cp1', 1, [{ k8s: { apply: true, definition: map('b') } }]);
    const missed = await runs('cp1', [{ kube_wait: { kind: 'configmap', name: 'none', timeout: 3 } }]);
    expect(missed).toMatchObject({
      code: 2,
      text: expect.stringContaining('configmap/none: no condition=Ready within 3 s'),
    });
  });

  it('move the leadership of etcd, and report who votes', async () => {
    const seen = await runs('cp1', [
      { etcd_member: {}, register: 'etcd' },
      { assert: { that: ['etcd.healthy == 3', 'etcd.spare == 1'] } },
      { etcd_member: { member: '{{ etcd.leader }}', leader: false }, register: 'moved' },
      { etcd_member: {}, register: 'then' },
      { assert: { that: ['moved is changed', 'then.leader != etcd.leader', "then.leader != ''"] } },
    ]);
    expect(seen, seen.text).toMatchObject({ code: 0, changed: 1 });
  });
});
