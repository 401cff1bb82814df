import { describe, expect, it } from 'vitest';
import {
  apiServerNames,
  clusterConfiguration,
  kubeadmInput,
  rejection,
} from '../../../../src/cluster/kubeadm-config/documents.ts';
import { addedVolumes, filesReadBy, patchesOf } from '../../../../src/cluster/kubeadm-config/files.ts';
import { kubeletOrderProblem } from '../../../../src/cluster/kubeadm-config/flag-order.ts';
import { kubeletFlagsIn, kubeletFlagsText, wantedKubeletFlags } from '../../../../src/cluster/kubeadm-config/node.ts';
import type { JsonObject } from '../../../../src/core/value.ts';
import { modelOf } from '../described.ts';
import { inventoryWith, rejected, versions } from './inventories.ts';
import { recorded } from './recorded.ts';

const described = (vars: JsonObject) => modelOf(inventoryWith(vars));
const withFlags = async (extraArgs: JsonObject, more: JsonObject = {}) =>
  (await described({ kubeadm_config: { apiServer: { extraArgs, ...more } } })).cluster;
const shipped = (path: string, text = '') => ({ path: `/etc/kubernetes/${path}`, text });
const situation = { version: 'v1.34.3', endpoint: '127.0.0.1:16443', files: [], hasEncryptionFile: false };

describe.each(versions)('An error of kubeadm %s', (version) => {
  it.each([
    ['unknownField', 'kubeadm does not know the field kubeadm_config.apiServer.certSans (hosts.yml:5)'],
    ['unknownOfKubelet', 'kubeadm does not know the field kubelet_config.maxPod (hosts.yml:4)'],
    ['unknownOfProxy', 'kubeadm does not know the field kube_proxy_config.mod (hosts.yml:4)'],
    ['unknownInList', 'kubeadm does not know the field kubeadm_config.apiServer.extraVolumes.0.readonly (hosts.yml:9)'],
    ['wrongType', 'kubeadm expected int32 for kubelet_config.maxPods (hosts.yml:4), found string'],
    ['wrongInnerType', 'kubeadm expected int32 for kube_proxy_config.conntrack.min (hosts.yml:5), found string'],
    ['wrongDuration', 'kubeadm rejects kubelet_config: time: invalid duration "often"'],
    ['invalidName', 'kubeadm rejects kubeadm_config.apiServer.certSANs (hosts.yml:5): '],
    ['invalidAlgorithm', 'kubeadm rejects kubeadm_config.encryptionAlgorithm (hosts.yml:4): '],
  ] as const)('names the setting and its line: %s', async (name, start) => {
    const { cluster, node } = await described(rejected[name]);
    const said = rejection(recorded(version, 'rejected', `${name}.txt`), { ...cluster.places, ...node('cp1').places });
    expect(said.replace(/\([^(]*(hosts\.yml:\d+):\d+\)/, '($1)').slice(0, start.length)).toBe(start);
    expect(said).not.toContain('stack trace');
  });

  it('names the patches, and not kubeadm_config, if a patch gives an invalid manifest', () => {
    // From v1.34.3, with a shorter manifest.
    const stderr =
      'error: error execution phase etcd/local: error creating local etcd static pod manifest file: failed to patch static Pod manifest file for "etcd": failed to unmarshal patched manifest: failed to decode {"kind":"Pod","spec":{"containers":3}} into runtime.Object: json: cannot unmarshal number into Go struct field PodSpec.spec.containers of type []v1.Container\n';
    expect(rejection(stderr, {})).toMatch(/^kubeadm cannot apply a file of "kubeadm_patches": [^{]*"etcd"[^{]*PodSpec/);
  });
});

describe('The configuration for kubeadm', () => {
  it('has every name of the API server once, without brackets and port', async () => {
    const cluster = await withFlags({}, { certSANs: ['localhost', 'api.example.org'] });
    expect(apiServerNames({ ...cluster, endpoint: '[fd00::10]:6443' })).toEqual([
      '127.0.0.1',
      '::1',
      'localhost',
      'fd00::10',
      'api.example.org',
    ]);
  });

  it('names the file of encryption only if the host has it, and the operator names no other', async () => {
    const textOf = async (flags: JsonObject, hasEncryptionFile: boolean) =>
      JSON.stringify(clusterConfiguration(await withFlags(flags), { ...situation, hasEncryptionFile }));
    expect(await textOf({}, false)).not.toContain('encryption-provider-config');
    expect(await textOf({}, true)).toContain('encryption-provider-config-automatic-reload');
    const own = await textOf({ 'encryption-provider-config': '/own.yaml' }, true);
    expect(own.match(/encryption-provider-config/g)).toHaveLength(1);
  });

  it('gives a worker no setting of the control plane, and stores no variable in the cluster', async () => {
    const own = { extraEnvs: [{ name: 'CLOUD_TOKEN', value: 's3cret' }], extraArgs: { 'a-flag': '1' } };
    const { cluster, node } = await described({
      kubeadm_config: { apiServer: own, controllerManager: own, scheduler: own, etcd: { local: own } },
    });
    const input = (host: string) => kubeadmInput(cluster, node(host), situation, { kubelet: 'node', patches: 'p' });
    const patches = (host: string) => patchesOf(cluster, node(host), { patches: [], files: [] });
    expect(JSON.stringify([input('w1'), patches('w1')])).not.toMatch(/s3cret|a-flag/);
    expect(input('cp1')).not.toContain('s3cret');
    expect(patches('cp1').filter(({ text }) => text.includes('s3cret'))).toHaveLength(4);
  });

  it('restores the order of a repeated flag, which kubeadm would sort', async () => {
    const patchesFor = async (...issuers: string[]) => {
      const extraArgs = { 'service-account-issuer': issuers, 'tls-sni-cert-key': ['a', 'b'], v: 2 };
      const { cluster, node } = await described({ kubeadm_config: { apiServer: { extraArgs } } });
      return patchesOf(cluster, node('cp1'), { patches: [], files: [] })
        .filter(({ name }) => name.includes('order'))
        .map(({ name, text }): unknown => [name, JSON.parse(text)]);
    };
    const words = ['--service-account-issuer=new', '--service-account-issuer=kubernetes'];
    expect(await patchesFor('new', 'kubernetes')).toEqual([
      [
        'kube-apiserver~hlb-order1+strategic.json',
        { spec: { containers: [{ name: 'kube-apiserver', '$deleteFromPrimitiveList/command': words }] } },
      ],
      [
        'kube-apiserver~hlb-order2+json.json',
        words.map((value) => ({ op: 'add', path: '/spec/containers/0/command/-', value })),
      ],
    ]);
    expect(await patchesFor('kubernetes', 'new')).toEqual([]);
  });

  it('is refused for a new kubelet whose repeated flag kubeadm would sort', async () => {
    const problemOf = async (servers: string | string[]) =>
      kubeletOrderProblem((await described({ kubelet_flags: { 'cluster-dns': servers } })).node('w1').kubelet_flags);
    expect(await problemOf(['10.0.0.2', '10.0.0.1'])).toContain('"cluster-dns" in kubelet_flags');
    expect(await problemOf(['10.0.0.1', '10.0.0.2'])).toBeUndefined();
    expect(await problemOf('10.0.0.2,10.0.0.1')).toBeUndefined();
  });

  it('stores only the fields of kubelet that all nodes share, and patches the others', async () => {
    const text = inventoryWith({ kubelet_config: { podPidsLimit: 9 } }).replace(
      /^( +)node_address: 192.0.2.21/m,
      '$&\n$1kubelet_config: {maxPods: 7}',
    );
    const { cluster, node } = await modelOf(text);
    const input = (kubelet: 'common' | 'node') =>
      kubeadmInput(cluster, node('w1'), situation, { kubelet, patches: 'p' });
    expect(input('common')).toContain('"podPidsLimit": 9');
    expect(input('common')).not.toContain('maxPods');
    expect(input('node')).toContain('"maxPods": 7');
    const given = [
      { name: 'etcd.yaml', text: '' },
      { name: 'kubeletconfiguration.yaml', text: '' },
    ];
    expect(patchesOf(cluster, node('w1'), { patches: given, files: [] })).toEqual([
      given[1],
      { name: 'kubeletconfiguration~hlb+merge.json', text: expect.stringContaining('"maxPods": 7') },
    ]);
  });

  it("keeps the flags of kubelet that kubeadm computed, and replaces the others by the inventory's", async () => {
    const { node } = await described({ kubelet_flags: { v: 2 } });
    const live = kubeletFlagsIn('KUBELET_KUBEADM_ARGS="--node-ip=192.0.2.21 --max-pods=5"\n');
    expect(kubeletFlagsText(wantedKubeletFlags(node('w1'), live))).toBe(
      'KUBELET_KUBEADM_ARGS="--node-ip=192.0.2.21 --v=2"\n',
    );
    const moved = wantedKubeletFlags({ ...node('w1'), node_ips: '192.0.2.99' }, live);
    expect(kubeletFlagsText(moved)).toBe('KUBELET_KUBEADM_ARGS="--node-ip=192.0.2.99 --v=2"\n');
  });
});

describe('A shipped file', () => {
  it('is read by the component whose flag names it, or names a file that names it', async () => {
    const cluster = await withFlags({ 'admission-control-config-file': '/etc/kubernetes/admission/all.yaml' });
    const files = [
      shipped('other.yaml'),
      shipped('admission/pods.yaml'),
      shipped('admission/all.yaml', 'path: pods.yaml'),
    ];
    expect(filesReadBy(cluster, 'kube-apiserver', files)).toEqual(files.slice(1));
    expect(filesReadBy(cluster, 'kube-scheduler', files)).toEqual([]);
  });

  it.each([
    ['audit/policy.yaml', [{ name: 'hlb-audit', hostPath: '/etc/kubernetes/audit', readOnly: true }]],
    ['policy.yaml', [{ hostPath: '/etc/kubernetes/policy.yaml', pathType: 'FileOrCreate' }]],
    ['pki/policy.yaml', []],
  ])('%s is mounted once, and never with all of /etc/kubernetes', async (path, volumes) => {
    const file = shipped(path);
    expect(addedVolumes(await withFlags({ 'audit-policy-file': file.path }), 'kube-apiserver', [file])).toMatchObject(
      volumes,
    );
  });

  it('is mounted into etcd by a patch', async () => {
    const file = shipped('etcd/crl.pem');
    const { cluster, node } = await described({
      kubeadm_config: { etcd: { local: { extraArgs: { 'client-crl-file': file.path } } } },
    });
    expect(patchesOf(cluster, node('cp1'), { patches: [], files: [file] })).toEqual([
      { name: 'etcd~hlb+strategic.json', text: expect.stringContaining('"mountPath": "/etc/kubernetes/etcd"') },
    ]);
  });
});

describe('The audit log', () => {
  it.each([
    ['/var/log/kubernetes/audit.log', [{ mountPath: '/var/log/kubernetes', readOnly: false }]],
    ['/audit.log', [{ mountPath: '/audit.log', readOnly: false }]],
    ['-', []],
  ])('at %s gets a volume that can be written, but never the root directory', async (path, volumes) => {
    expect(addedVolumes(await withFlags({ 'audit-log-path': path }), 'kube-apiserver', [])).toMatchObject(volumes);
  });
});
