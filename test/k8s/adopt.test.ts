import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import { type Cluster, until } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { onlyInAll, skipFor } from '../rig/selection.ts';
import { unchanged } from '../rig/unchanged.ts';
import { expectOwnSettings, type HandMade, madeByHand } from './by-hand/cluster.ts';
import { kubectl } from './objects.ts';
import { versions } from './story.ts';

// What years leave on a cluster that was made by hand. adoptions.ts has the kinds of endpoints.

const key = 'bm90IGEgcmVhbCBrZXksIGJ1dCAzMiBieXRlcyBsb24=';
const token = 'a-token-in-a-variable';
const manifests = '/etc/kubernetes/manifests';

const edit = (component: string, script: string): string =>
  `sed '${script}' ${manifests}/${component}.yaml > /root/edited.yaml; chmod 600 /root/edited.yaml; mv /root/edited.yaml ${manifests}/${component}.yaml`;

/** As kubeadm before v1.31 stored it. */
const v1beta3 = (stored: string): string => {
  const { apiServer, controllerManager, networking, kubernetesVersion } = parse(stored);
  const asMapping = (flags: readonly { name: string; value: string }[]) =>
    Object.fromEntries(flags.map(({ name, value }) => [name, value]));
  return stringify({
    apiVersion: 'kubeadm.k8s.io/v1beta3',
    kind: 'ClusterConfiguration',
    apiServer: { ...apiServer, extraArgs: asMapping(apiServer.extraArgs), timeoutForControlPlane: '4m0s' },
    controllerManager: { extraArgs: asMapping(controllerManager.extraArgs) },
    etcd: { local: { dataDir: '/var/lib/etcd' } },
    networking,
    kubernetesVersion,
  });
};

async function age(cluster: Cluster): Promise<void> {
  const providers = [{ aescbc: { keys: [{ name: 'first', secret: key }] } }, { identity: {} }];
  const encryption = {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'EncryptionConfiguration',
    resources: [{ resources: ['secrets'], providers }],
  };
  await cluster.write('cp1', '/etc/kubernetes/enc/enc.yaml', JSON.stringify(encryption));
  await kubectl(cluster, 'cp1', 'label --overwrite node w1 topology.kubernetes.io/zone=a');
  await kubectl(cluster, 'cp1', 'taint --overwrite node w1 spot=true:PreferNoSchedule');
  const stored = await kubectl(cluster, 'cp1', '-n kube-system get cm kubeadm-config -o jsonpath={.data.*}');
  await cluster.write('cp1', '/root/old.json', JSON.stringify({ data: { ClusterConfiguration: v1beta3(stored) } }));
  await kubectl(cluster, 'cp1', '-n kube-system patch cm kubeadm-config --patch-file /root/old.json');
  await cluster.ok(
    'w1',
    `echo 'KUBELET_EXTRA_ARGS=--hostname-override=w1 --node-labels=disk=ssd --v=1' > /etc/default/kubelet
hostname machine-7; echo machine-7 > /etc/hostname; systemctl restart kubelet`,
  );
  await cluster.ok(
    'cp1',
    [
      edit(
        'kube-apiserver',
        String.raw`/^    - kube-apiserver$/a\    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml
/^    volumeMounts:$/a\    - {name: enc, mountPath: /etc/kubernetes/enc, readOnly: true}
/^  volumes:$/a\  - {name: enc, hostPath: {path: /etc/kubernetes/enc}}`,
      ),
      edit(
        'kube-controller-manager',
        String.raw`s/cpu: 200m/cpu: 150m/
/^    image: /a\    env: [{name: CLOUD_TOKEN, value: ${token}}]`,
      ),
      edit('etcd', 's|--listen-metrics-urls=http://127.0.0.1|--listen-metrics-urls=http://0.0.0.0|'),
    ].join('\n'),
  );
  const encrypts = async () =>
    (await cluster.run('cp1', "sleep 2; pgrep -f 'enc/enc.yam[l]' && pgrep -f 'urls=http://0.0.0.[0]'")).code === 0 &&
    (await cluster.kubectl('create secret generic kept --from-literal=word=encrypted')).code === 0;
  await until('an API server that encrypts', 240_000, encrypts);
  const isSettled = async () => {
    await cluster.run('cp1', 'sleep 10');
    const pods = await cluster.kubectl('get pods --all-namespaces --no-headers');
    return pods.code === 0 && !/ 0\/1 /.test(pods.stdout);
  };
  await until('all pods', 240_000, isSettled);
}

describe('hlb adopt on a cluster with years of hand edits', skipFor(noKubernetesReason()), () => {
  let made: HandMade;
  const adopt = (host: string, ...more: readonly string[]) =>
    made.hlb(['adopt', `ops@${made.cluster.address(host)}`, ...more, '-e', `@${made.labVars}`]);
  const emptyFolder = (): string => {
    const folder = mkdtempSync(join(tmpdir(), 'hlb-adopted-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    return folder;
  };
  const textOf = (path: string): string => readFileSync(join(made.project, path), 'utf8');

  beforeAll(async () => {
    made = await madeByHand('adopt', 'single', { controlPlanes: 1, workers: 1 });
    await made.once('aged', () => age(made.cluster));
  });
  afterAll(async () => {
    if (process.env['HLB_KEEP_LAB'] === undefined) await labGone('adopt');
  });

  it('names a worker as no control plane', async () => {
    const folder = emptyFolder();
    const ran = await adopt('w1', folder);
    expect(ran).toMatchObject({ code: 2, stderr: expect.stringContaining('it is the worker w1 of the cluster at') });
    expect(readdirSync(folder)).toEqual([]);
  });

  it('names a node whose address leads to another host, with the line to fill in', async () => {
    const folder = emptyFolder();
    const ran = await adopt('cp1', folder, '--node', `w1=${made.cluster.address('cp1')}`);
    expect(ran).toMatchObject({ code: 4, stdout: expect.stringContaining('that host is cp1') });
    expect(readFileSync(join(folder, 'inventory.yml'), 'utf8')).toMatch(/w1:\n +ansible_host: \S+ # FILL IN/);
  });

  it('gives a cluster with an external CA only the report', async () => {
    const folder = emptyFolder();
    await made.cluster.ok('cp1', 'mv /etc/kubernetes/pki/ca.key /root');
    onTestFinished(async () => void (await made.cluster.ok('cp1', 'mv /root/ca.key /etc/kubernetes/pki')));
    const ran = await adopt('cp1', folder);
    expect(ran).toMatchObject({ code: 3, stdout: expect.stringContaining('The cluster has an external CA') });
    expect(readdirSync(folder)).toEqual(['cluster-report.html']);
  });

  it('changes no host, and writes a project without drift or a readable secret', () =>
    made.once('adopted', async () => {
      rmSync(made.project, { recursive: true });
      mkdirSync(made.project);
      const ran = await unchanged(made.cluster.lab, () => adopt('cp1'));
      expect(ran.code, ran.stderr).toBe(0);
      expect(ran.stdout).toContain('cp1: all 2 nodes reach the API only through cp1');
      expect(ran.stdout).toContain('the project has all of them');
      expect(ran.stdout).toMatch(/would erase these hand edits[^]*--encryption-provider-config/);
      const files = readdirSync(made.project, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
      const texts = files.map((one) => readFileSync(join(one.parentPath, one.name), 'utf8'));
      for (const secret of [key, token]) expect([...texts, ran.stdout, ran.stderr].join()).not.toContain(secret);
      expect(parse(textOf('inventory.yml'), { logLevel: 'silent' })).toMatchObject({
        workers: {
          hosts: {
            w1: {
              node_labels: { 'topology.kubernetes.io/zone': 'a' },
              node_taints: [{ key: 'spot' }],
              kubelet_config: { maxPods: 88 },
              kubelet_flags: { v: '1' },
            },
          },
        },
        all: { vars: { ansible_become: true, control_plane_files: ['audit/policy.yaml'] } },
      });
      const plan = await made.hlb(['plan', '--json']);
      expect(plan.code, plan.stderr).toBe(0);
      expect(plan.stdout).not.toContain('"drift"');
    }));

  it('names the command that installs crictl, which the package of kubeadm does not bring', async () => {
    await made.cluster.ok('cp1', 'systemctl stop hlb-crictl; dpkg --purge cri-tools');
    const { code, stdout } = await made.hlb(['plan']);
    expect(code, stdout).toBe(3);
    const [, words = ''] = /Install it with: hlb (.*cri-tools)/.exec(stdout.replace(/\s+/g, ' ')) ?? [];
    expect(await made.hlb(words.split(' ')), stdout).toMatchObject({ code: 0 });
    await made.cluster.ok('cp1', 'crictl --version');
  });

  it('writes nothing over that project', async () => {
    expect(await adopt('cp1')).toMatchObject({ code: 5, stderr: expect.stringContaining('"hlb.yml" already exists') });
  });

  it('takes a change of an imported setting or file for a change, although no host has a record', async () => {
    const before = textOf('audit/policy.yaml');
    writeFileSync(join(made.project, 'audit/policy.yaml'), before.replace('Metadata', 'Request'));
    onTestFinished(() => writeFileSync(join(made.project, 'audit/policy.yaml'), before));
    const { stdout } = await made.hlb(['plan', '-e', '{"kubelet_config": {"maxPods": 99}}']);
    expect(stdout).toContain('kubelet maxPods: 88 -> 99');
    expect(stdout).toContain('file /etc/kubernetes/audit/policy.yaml: changed');
    expect(stdout).not.toContain('Drift');
  });

  it('gives a cluster with the files of Kubespray the report, and playbooks refuse it', async () => {
    const folder = emptyFolder();
    const onAll = (script: string) => Promise.all(['cp1', 'w1'].map((host) => made.cluster.ok(host, script)));
    await onAll('touch /etc/kubernetes/kubelet.env');
    onTestFinished(async () => void (await onAll('rm /etc/kubernetes/kubelet.env')));
    const reason = /Kubespray has made this cluster/;
    expect(await adopt('cp1', folder)).toMatchObject({ code: 3, stdout: expect.stringMatching(reason) });
    expect(existsSync(join(folder, 'inventory.yml'))).toBe(false);
    await unchanged(made.cluster.lab, async () => {
      const playbooks = [
        'bootstrap',
        'reset',
        'configure',
        'upgrade',
        'reboot-nodes',
        'rotate-encryption-key',
        'schedule-backups',
      ];
      for (const playbook of playbooks) {
        const ran = await made.hlb(['play', '--yes', `${playbook}.yml`]);
        expect(ran.code, playbook).toBe(3);
        expect(ran.stdout + ran.stderr, playbook).toMatch(reason);
      }
    });
  });

  it('keeps all of it in an upgrade that is the first playbook', onlyInAll, async () => {
    const { cluster, hosts } = made;
    const newer = ['-e', `kubernetes_version=${versions.newer}`];
    const ran = await made.hlb(['play', '--yes', 'upgrade.yml', ...newer, '--allow', 'api/downtime']);
    expect(ran.code, ran.stdout + ran.stderr).toBe(0);
    await expectOwnSettings(cluster, hosts);
    expect(await kubectl(cluster, 'cp1', 'get secret kept -o jsonpath={.data.word}')).toBe(btoa('encrypted'));
    expect(await cluster.ok('cp1', 'ps -eww -o args')).toContain('--listen-metrics-urls=http://0.0.0.0:2381');
    expect(await cluster.ok('w1', 'ps -eww -o args')).toMatch(/kubelet .*--v=1/);
    const pod = await kubectl(cluster, 'cp1', '-n kube-system get pod kube-controller-manager-cp1 -o yaml');
    for (const text of [versions.newer, 'cpu: 150m', token]) expect(pod).toContain(text);
    const plan = await made.hlb(['plan', ...newer]);
    expect(plan.code, plan.stdout + plan.stderr).toBe(0);
    expect(plan.stdout).not.toMatch(/Drift|Broken|restarts kube/);
  });
});
