import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { imageConfiguration } from '../../../../src/cluster/offline/kubeadm.ts';
import { credentialsIn, rivalManifests } from '../../../../src/cluster/control-plane/rules.ts';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { kubeletHealthUrl } from '../../../../src/cluster/kubelet/host/health.ts';
import { type Case, down, everywhere, found, having, judged, starting } from './judged.ts';
import { certificates, etcd, fresh, inventory, lacking, withStranger } from './states.ts';

const ports = (port: number, ...names: readonly string[]) => names.map((name) => ({ name, port }));

describe("kubelet's configuration", () => {
  it('may repeat a key, and the last value counts', () => {
    expect(kubeletHealthUrl('healthzPort: 1\nhealthzPort: 2')).toBe('http://127.0.0.1:2/healthz');
  });

  it('counts as unreadable if an alias has no anchor', () => {
    expect(kubeletHealthUrl('healthzPort: *port')).toBe(kubeletHealthUrl(''));
  });
});

describe('the survey names', () => {
  it.each<readonly [string, Case, string]>([
    [
      'a Node that the inventory lacks',
      { api: { nodes: withStranger } },
      'broken w2 .*group "workers".*kubectl delete node w2',
    ],
    [
      'an allowed fault as a warning',
      { api: { nodes: withStranger }, vars: { allow: ['node/unknown=w2'] } },
      'warning w2',
    ],
    [
      'a webhook without a backend',
      {
        api: {
          webhooks: answered([
            { name: 'policy.example.org', configuration: 'policy', namespace: 'ops', service: 'policy' },
          ]),
        },
      },
      'broken cp1 .*policy.example.org',
    ],
    [
      'a webhook without a Service',
      {
        api: {
          webhooks: answered([
            { name: 'a.example.org', configuration: 'policy', namespace: 'ops', service: 'a', lacks_service: true },
          ]),
        },
      },
      'broken cp1 .*its Service ops/a does not exist',
    ],
    [
      'a copy of a manifest',
      { states: { cp1: having({ rival_manifests: ['etcd.yaml', 'etcd.yaml.bak'] }) } },
      'broken cp1 .*etcd.yaml.bak',
    ],
    [
      'a deleted key, before a restart needs it',
      { states: { cp1: having({ missing_files: ['/etc/kubernetes/pki/sa.key'] }) } },
      'broken cp1 remove-control-plane.yml: it lacks /etc/kubernetes/pki/sa.key',
    ],
    [
      'a control plane without kubelet.conf, and advises no join',
      { states: { cp1: { joined: false } } },
      'broken cp1 remove-control-plane.yml: it lacks /etc/kubernetes/kubelet.conf',
    ],
    [
      'the damaged configuration of a kubelet, which a restart would not repair',
      { states: { w1: { ...having({ kubelet_config_damaged: true }), kubelet_healthy: false } } },
      'broken w1 repair-nodes.yml: .*/var/lib/kubelet/config.yaml is missing or damaged',
    ],
    [
      'a kubeadm that is stuck',
      { states: { w1: having({ kubeadm_seconds: 265 }) } },
      'warning w1 -: kubeadm has been running there for 265 s',
    ],
    [
      'a partition, and advises no restart',
      { states: { cp1: down }, blocked: { cp1: ports(2380, 'cp2', 'cp3') } },
      'broken cp1 -: a network partition .*cp2:2380, cp3:2380',
    ],
    [
      'a worker that claims to be new, and leaves its join to the operator',
      { states: { w1: fresh('w1') } },
      'broken w1 add-worker.yml',
    ],
    [
      'a rotation that only a worker claims, and does not begin one',
      { states: { w1: { rotates_ca: true } } },
      'warning w1 -',
    ],
    [
      'a deleted object of kubeadm, with its repair',
      { api: { objects: lacking('clusterrolebinding/kubeadm:cluster-admins') } },
      'broken cp1 repair-nodes.yml: .*kubeadm:cluster-admins',
    ],
    [
      'a fault of the cluster on the control plane that it has asked',
      { api: { objects: lacking('configmap/kubeadm-config') }, states: { cp1: { endpoint_answers: false } } },
      'broken cp2 repair-nodes.yml',
    ],
    ['a node without a margin', { blocked: { w1: ports(6443, 'cp1', 'cp2') } }, 'broken w1 -: it reaches only 1 of 3'],
    ['a node with less margin as a warning', { blocked: { w1: ports(6443, 'cp1') } }, 'warning w1'],
    [
      'a CA a year before it expires',
      { states: { cp1: { certificates: certificates(300, { ca: 364 }) } } },
      'optional cp1 rotate-ca.yml',
    ],
    [
      'an expired CA, and advises no restart',
      { states: { cp1: { ...down, certificates: certificates(300, { ca: -1 }) } } },
      'broken cp1 -: the CA "ca" has expired.* by hand: https://kubernetes.io/.*manual-rotation-of-ca-certificates',
    ],
    [
      'the CA of etcd',
      { states: { cp1: { certificates: answered({ leaves: [], authorities: [{ name: 'etcd-ca', days: 19 }] }) } } },
      'optional cp1 -: the CA "etcd-ca" expires in 19 days',
    ],
    [
      'expired kubeconfigs beside a ready API server',
      {
        api: { nodes: unanswered('Unauthorized') },
        states: {
          cp1: {
            certificates: answered({ leaves: [{ name: 'admin.conf', days: -1, renewable: true }], authorities: [] }),
          },
        },
      },
      'broken cp1 renew-certificates.yml',
    ],
  ])('%s', async (_, one, line) => {
    expect(await found(one)).toEqual([starting(line)]);
  });

  it('the fault of a control plane, although a worker claims to belong to Kubespray', async () => {
    expect(await found({ states: { w1: { kubespray: true }, cp1: down } })).toContainEqual(starting('broken cp1'));
  });

  it('a dead DNS, although a different fault is allowed', async () => {
    const noDns = everywhere(() => having({ dns: { server: '10.96.0.10', answers: false } }));
    const states = { ...noDns, cp1: { kubelet_healthy: false } };
    expect(await found({ states, vars: { allow: ['kubelet/down=cp1'] } })).toContainEqual(starting('broken w1 .*DNS'));
  });

  it('a later fault of a host whose copied manifest is allowed', async () => {
    const states = { cp1: { ...down, ...having({ rival_manifests: ['etcd.yaml', 'etcd.yaml.bak'] }) } };
    expect(await found({ states, vars: { allow: ['manifest/duplicate=cp1'] } })).toEqual([
      starting('warning cp1'),
      starting('broken cp1 restart-control-plane.yml'),
    ]);
  });

  it('no kubeadm that only reads, as that of a second survey', async () => {
    expect(await found({ states: { cp1: having({ kubeadm_seconds: 2 }) } })).toEqual([]);
  });

  it.each([
    ['etcd-ca', 'etcd/ca'],
    ['front-proxy-ca', 'front-proxy-ca'],
  ])('the command that extends %s, before and after it expires', async (name, file) => {
    for (const days of [19, -1]) {
      const state = { certificates: answered({ leaves: [], authorities: [{ name, days }] }) };
      const { findings } = await judged({ states: { cp1: state } });
      expect(findings).toMatchObject([
        { command: expect.stringContaining(`-signkey /etc/kubernetes/pki/${file}.key`) },
      ]);
    }
  });

  it("the controller's clock only if all hosts agree", async () => {
    const advice = 'the clock of this machine';
    expect((await found({ states: everywhere(() => ({ clock_offset: 7200 })) })).join()).toContain(advice);
    expect((await found({ states: { cp1: { clock_offset: 7200 } } })).join()).not.toContain(advice);
  });
});

it('manifests are duplicates only with the same name and namespace', () => {
  const pod = (namespace: string): string => `metadata: {name: etcd, namespace: ${namespace}}`;
  expect(rivalManifests({ 'etcd.yaml': pod('a'), 'etcd.yaml~': pod('a'), other: pod('b'), notes: ': [' })).toEqual([
    'etcd.yaml',
    'etcd.yaml~',
  ]);
});

it("only kubeadm's own credentials in a manifest are expected on the host", () => {
  const command = [
    '--tls-private-key-file=/etc/kubernetes/pki/apiserver.key',
    '--oidc-ca-file=/oidc/ca.crt',
    '--cluster-signing-key-file=',
  ];
  const pod = { spec: { containers: [{ name: 'a', image: 'a', command: ['kube-apiserver', ...command] }] } };
  expect(credentialsIn([JSON.stringify(pod), ': ['])).toEqual(['/etc/kubernetes/pki/apiserver.key']);
});

it('a stale member of etcd comes with the whole command that removes it', async () => {
  const { findings } = await judged({ api: { etcd: etcd([1, 2, 3, 4], [4]) } });
  expect(findings).toMatchObject([{ command: expect.stringMatching(/exec etcd-cp1 -- etcdctl .* member remove 4f$/) }]);
});

it('so does a stale learner', async () => {
  const four = etcd([1, 2, 3, 4], [4]);
  const members = four.answered ? four.value.members.map((one) => ({ ...one, learner: !one.healthy })) : [];
  const { findings } = await judged({ api: { etcd: { answered: true, value: { members, voting: 3, healthy: 3 } } } });
  expect(findings).toMatchObject([{ command: expect.stringMatching(/exec etcd-cp1 -- etcdctl .* member remove 4f$/) }]);
});

it('kubelet is asked at its own healthzPort', () => {
  expect(kubeletHealthUrl('healthzPort: 10249')).toBe('http://127.0.0.1:10249/healthz');
});

it('kubeadm lists the images with the repositories of CoreDNS and etcd', async () => {
  const own = { dns: { imageRepository: 'proxy/coredns' }, etcd: { local: { imageRepository: 'proxy/etcd' } } };
  const { cluster } = await inventory({ kubeadm_config: { imageRepository: 'proxy', ...own } });
  expect(parseAllDocuments(imageConfiguration(cluster))[1]?.toJS()).toMatchObject(own);
});
