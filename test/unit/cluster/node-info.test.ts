import { describe, expect, it } from 'vitest';
import { expirationWords } from '../../../src/cluster/certificates/host/certificates.ts';
import { NodeState } from '../../../src/cluster/model/snapshot.ts';
import nodeInfo from '../../../src/cluster/survey/steps/node_info.ts';
import { renderConfig, sessionsScript } from '../../../src/cluster/balancer/haproxy/config.ts';
import { podLayout } from '../../../src/cluster/model/balancer-layout.ts';
import { runCase } from '../../../src/modules/testing/api.ts';
import { Case } from '../../../src/modules/testing/case.ts';
import { credentialsQuery, superAdminQuery } from '../../../src/cluster/certificates/host/credentials.ts';
import { fileFact, noFile, printed } from './kubeadm-config/recorded.ts';
import { inventory } from './rules/states.ts';

const [config, instance, flags] = ['config.yaml', 'instance-config.yaml', 'kubeadm-flags.env'].map(
  (name) => `/var/lib/kubelet/${name}`,
);
const expiry = JSON.stringify({
  certificates: [{ name: 'apiserver', expirationDate: '2030-01-01T00:00:00Z' }],
  certificateAuthorities: [],
});
const kubeletIs = (version: string) => printed(['kubelet', '--version'], `Kubernetes ${version}\n`);

const healthy = [
  printed(['date', '+%s'], '1700000000\n'),
  printed(expirationWords, expiry),
  printed(credentialsQuery.of.argv, '== end\n'),
  kubeletIs('v1.34.9'),
  fileFact(config, 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n'),
  fileFact(instance, 'containerRuntimeEndpoint: "unix:///run/containerd/containerd.sock"\n'),
  fileFact('/etc/kubernetes/manifests/kube-apiserver.yaml', ''),
  fileFact('/etc/kubernetes/kubelet.conf', ''),
  { ask: { kind: 'command' }, fact: { stdout: 'server: https://127.0.0.1:16443\n' } },
  { ask: { kind: 'file' }, fact: { exists: false } },
  { ask: { kind: 'http' }, fact: { status: 200 } },
  { ask: { kind: 'hostname' }, fact: { current: 'cp1' } },
  { ask: { kind: 'glob' }, fact: { matches: [] } },
  { ask: { kind: 'port' }, fact: { listeners: [] } },
  ...['wait', 'unit', 'containers'].map((kind) => ({ ask: { kind } })),
];

/** Surveys a control plane whose answers differ from those of a healthy one. */
async function surveyed(...facts: readonly object[]) {
  const { cluster, node } = await inventory();
  const params = JSON.parse(JSON.stringify({ cluster, node: node('cp1'), gather: ['certificates', 'health'] }));
  const { rounds, result } = runCase(nodeInfo, Case.parse({ params, host: [...facts, ...healthy] }));
  return { rounds, ...NodeState.parse(result) };
}

it('a healthy control plane answers in two round trips', async () => {
  const { rounds, health, certificates } = await surveyed();
  expect([rounds, certificates.answered]).toEqual([2, true]);
  for (const key of ['kubelet_config_damaged', 'instance_config_damaged']) expect(health).not.toHaveProperty(key);
});

describe('without an API', () => {
  const silent = { ask: { kind: 'http', url: 'https://127.0.0.1:16443/readyz' }, fact: { status: 0 } };
  const waiting = (timeoutMs: number, met: boolean) => ({ ask: { kind: 'wait', timeoutMs }, fact: { met } });

  it.each([0, 500])('kubeadm does not ask an endpoint that has the status %d', async (status) => {
    const offline = printed([...expirationWords, '--kubeconfig=/dev/null'], expiry);
    const { certificates } = await surveyed({ ...silent, fact: { status } }, offline, printed(expirationWords, ''));
    expect(certificates.answered).toBe(true);
  });

  it('the endpoint gets one more try after the API server has had its ten seconds', async () => {
    const { health } = await surveyed(silent, waiting(10_000, false), waiting(0, false), waiting(5000, true));
    expect(health?.endpoint_silent).toBe(true);
  });

  it('the endpoint gets its own time after an API server has started', async () => {
    const { health } = await surveyed(silent, waiting(10_000, true), waiting(0, false), waiting(5000, true));
    expect(health?.endpoint_silent).toBe(false);
  });
});

it('super-admin.conf is read only if kubeadm cannot report the certificates', async () => {
  const path = '/etc/kubernetes/super-admin.conf';
  const garbage = printed(superAdminQuery.of.argv, `== text ${path}\ngarbage\n== end\n`);
  const failed = { ask: { kind: 'command', argv: expirationWords }, fact: { code: 1 } };
  expect((await surveyed(garbage, failed)).health?.damaged_files).toEqual({ [path]: 'is not a kubeconfig' });
  expect((await surveyed(garbage)).health?.damaged_files).toBeUndefined();
});

it.each([noFile(config), fileFact(config, 'garbage')])('a running kubelet can lose its configuration', async (fact) => {
  expect(await surveyed(fact)).toMatchObject({ kubelet_healthy: true, health: { kubelet_config_damaged: true } });
});

it.each([
  ['is garbage', [fileFact(instance, 'garbage')], true],
  ['is missing', [noFile(instance)], true],
  ['is missing before 1.34', [noFile(instance), kubeletIs('v1.33.4')], undefined],
  [
    'is missing, and kubeadm can make it from a flag',
    [noFile(instance), fileFact(flags, 'KUBELET_KUBEADM_ARGS="--container-runtime-endpoint=unix:///a"\n')],
    undefined,
  ],
])('instance-config.yaml %s', async (_, facts, isDamaged) => {
  expect((await surveyed(...facts)).health?.instance_config_damaged).toBe(isDamaged);
});

it.each([
  ['0', undefined],
  ['2', ['kubelet']],
])('a kubelet that has exited after %s restarts is said to keep exiting: %j', async (NRestarts, names) => {
  const exited = {
    ask: { kind: 'unit', name: 'kubelet.service' },
    fact: { subState: 'auto-restart', properties: { NRestarts } },
  };
  expect((await surveyed(exited)).health?.keeps_exiting).toEqual(names);
});

describe('of a running balancer', () => {
  const path = `${podLayout.directory}/haproxy.cfg`;
  const script = `${podLayout.directory}/${sessionsScript.name}`;
  const text = renderConfig({
    servers: [{ name: 'cp1', address: '192.0.2.1', port: 6443 }],
    bind: '127.0.0.1',
    port: 16_443,
    healthPort: 16_444,
    socket: '/run/admin.sock',
    stateFile: '/servers.state',
    maxConnections: 10,
    aliveStatuses: [200],
    scriptFile: `${podLayout.inside}/${sessionsScript.name}`,
  });
  const running = [
    fileFact(`${podLayout.socketDirectory}/admin.sock`, ''),
    {
      ask: { kind: 'haproxy' },
      fact: {
        answers: [
          '1\n# be_id be_name srv_id srv_name srv_addr srv_op_state srv_admin_state\n3 apiservers 1 cp1 192.0.2.1 2 0\n',
        ],
      },
    },
  ];

  it.each([
    ['nothing', [fileFact(path, text), fileFact(script, sessionsScript.text)], undefined],
    ['a missing configuration', [], [path]],
    ['a truncated configuration', [fileFact(path, text.slice(0, text.length / 2))], [path]],
    ['a missing script', [fileFact(path, text)], [script]],
    ['an emptied script', [fileFact(path, text), fileFact(script, '')], [script]],
  ])('the survey reports %s in two round trips', async (_, files, unusable) => {
    const { rounds, health } = await surveyed(...running, ...files);
    expect([rounds, health?.drained, health?.balancer_files]).toEqual([2, [], unusable]);
  });
});
