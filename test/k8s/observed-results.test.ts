import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { stringify } from 'yaml';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { deploy, removeApplications } from './applications.ts';
import { labWith } from './new-cluster.ts';
import { kubectl } from './objects.ts';
import { exits, hasProject, hlb, labName, projectFolder } from './operator.ts';
import { versions } from './story.ts';

// Compares what hlb announces and reports with what the cluster does. With --keep, the lab of an earlier run is used, and stays.
const keeps = process.env['HLB_KEEP_LAB'] !== undefined;
const hosts = { control: ['cp1'], workers: ['w1', 'w2'] };
let cluster: Cluster;
const k = (words: string): Promise<string> => kubectl(cluster, 'cp1', words);

/** hlb wraps long lines. */
const unwrapped = (text: string): string => text.replace(/\s+/g, ' ');

/** These files sort after the others of the group, so their values win. */
const writeOwn = (name: string, values: object): void =>
  writeFileSync(join(projectFolder, `group_vars/all/z-${name}.yml`), stringify(values));

async function drainWithoutPlace(): Promise<void> {
  const constraint = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'spread' } },
  };
  const application = { replicas: 2, startSeconds: 1, budget: true } as const;
  try {
    await deploy(cluster, 'cp1', [
      { ...application, name: 'spread', pod: { topologySpreadConstraints: [constraint] } },
    ]);
    await deploy(cluster, 'cp1', [{ ...application, name: 'free' }], 'w1');
    // A drain that waited for the pod without a place would fail after this time.
    const text = unwrapped(await exits(0, 'drain w1 -e drain_timeout=180 --allow drain/emptydir-data'));
    expect(text).toContain(
      'Will have 1 of 2 replicas without its nodes, because its topology spread constraint allows no other node: default/spread',
    );
    expect(text).toMatch(/Will move while other replicas serve: (\S+, )*default\/free/);
    expect(text).toMatch(
      /Workloads: [1-9]\d* moved, .*default\/spread-\S+ is Pending: Unschedulable, .*topology spread/,
    );
    expect(text).toMatch(/Next: hlb uncordon w1(?!.*--allow)/);
    expect(await k('get pods --selector=app=spread')).toContain('Pending');
    expect(await k('get deployment spread free --output=jsonpath={.items[*].status.readyReplicas}')).toBe('1 2');
  } finally {
    await exits(0, 'uncordon w1');
    await removeApplications(cluster, 'cp1');
  }
}

async function signingIssuer(): Promise<unknown> {
  const [, claims = ''] = (await k('create token default')).split('.');
  return /"iss":"([^"]*)"/.exec(Buffer.from(claims, 'base64url').toString())?.[1];
}

async function issuersInOrder(): Promise<void> {
  // kubeadm would sort the new issuer after the old one.
  const [old, added] = ['https://kubernetes.default.svc.cluster.local', 'https://new.example.org'];
  const setIssuers = (...issuers: readonly string[]): void =>
    writeOwn('issuers', { kubeadm_config: { apiServer: { extraArgs: { 'service-account-issuer': issuers } } } });
  const configure = () => exits(0, 'play configure.yml --allow api/downtime');
  expect(await signingIssuer()).toBe(old);
  try {
    setIssuers(added, old);
    expect(unwrapped(await exits(0, 'plan --allow api/downtime'))).toContain(`-> [${added}, ${old}]`);
    await configure();
    expect(await signingIssuer()).toBe(added);
    expect(await exits(0, 'plan')).not.toContain('service-account-issuer');
    setIssuers(old);
    expect(unwrapped(await exits(3, 'plan'))).toContain('The tokens of all pods would be refused');
  } finally {
    // The new issuer stays in the inventory, since pods may have got its tokens meanwhile.
    setIssuers(old, added);
    await configure();
  }
  expect(await signingIssuer()).toBe(old);
}

/** A cluster that has no key yet and one whose key is due take the same way through the preview. */
async function planOfEncryption(): Promise<void> {
  const planned = async (...words: readonly string[]): Promise<string> => {
    const { stdout, stderr } = await hlb(['plan', '-e', '{encrypt_secrets: true, rotate_after: 0}', ...words]);
    expect(stdout, stderr).toContain('rotate-encryption-key.yml');
    return unwrapped(stdout);
  };
  expect(await planned('--allow', 'api/downtime')).not.toContain('would be refused');
  const manifest = await cluster.ok('cp1', 'cat /etc/kubernetes/manifests/kube-apiserver.yaml');
  const text = await planned();
  expect(text).not.toContain('encryption_plan');
  const restartsOnlyServer = !manifest.includes('encryption-provider-config') && (await controlPlanes()) === 1;
  expect(text.includes('The API will be down'), text).toBe(restartsOnlyServer);
}

const controlPlanes = async (): Promise<number> =>
  (await k('get nodes --selector=node-role.kubernetes.io/control-plane --output=name')).trim().split('\n').length;

async function rejectedKubelet(): Promise<void> {
  const path = '/etc/kubernetes/kubelet.conf';
  const pid = () => cluster.ok('w2', 'systemctl show --property MainPID --value kubelet');
  const before = await pid();
  // The running kubelet keeps the credentials that it has loaded, so only a restart would show the damage.
  await cluster.ok(
    'w2',
    `set -e; cd /root; cp -p ${path} kubelet.conf
openssl req -x509 -newkey rsa:2048 -nodes -subj /O=system:nodes/CN=system:node:w2 -days 365 -keyout foreign.key -out foreign.crt
cat foreign.crt foreign.key >foreign.pem
sed -i 's|/var/lib/kubelet/pki/kubelet-client-current.pem|/root/foreign.pem|' ${path}`,
  );
  try {
    expect(unwrapped(await exits(3, 'play configure.yml -e {"kubelet_config":{"podPidsLimit":4321}}'))).toMatch(
      /w2: .*found status 401|blocked by kubelet\/\S+ \(w2\)/,
    );
    expect(await pid()).toBe(before);
    await cluster.ok('cp1', '! grep 4321 /var/lib/kubelet/config.yaml');
  } finally {
    await cluster.ok('w2', `mv /root/kubelet.conf ${path} && rm /root/foreign.*`);
  }
}

const cases = [
  ['encryption', 'the plan of a new encryption key has no false refusal', planOfEncryption],
  ['drain', 'a drain neither promises nor reports the move of a replica that has no place', drainWithoutPlace],
  ['kubelet', 'a kubelet whose credentials the API rejects is not restarted', rejectedKubelet],
  ['issuers', 'the first of several issuers signs the tokens', issuersInOrder],
] as const;

describe('hlb reports what it has observed', skipFor(noKubernetesReason()), () => {
  const { lab, newHosts } = labWith([hosts]);

  beforeAll(async () => {
    if (keeps && hasProject()) {
      cluster = await lab(false);
      return;
    }
    cluster = await newHosts(hosts, versions.older);
    writeOwn('plain-secrets', { encrypt_secrets: false });
    await exits(0, 'apply');
  });

  afterAll(async () => {
    if (!keeps) await labGone(labName);
  });

  for (const [part, title, test] of selected(cases, ([name]) => name)) {
    it(title, { meta: { part } }, async () => {
      await test();
      await vi.waitFor(() => exits(0, 'status'), { timeout: 120_000, interval: 5000 });
    });
  }
});
