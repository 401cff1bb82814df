import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { AnyConfiguration, keyDigests } from '../../../../src/cluster/encryption/keys.ts';
import { hashOf } from '../../../../src/host/content.ts';
import { keysFile, keysText } from '../../../k8s/by-hand/keys.ts';
import { fileFact, noFile, onCluster, onNode, recorded } from './recorded.ts';

const version = 'v1.34.3';
const naming = (path: string) => ({
  kubeadm_config: { apiServer: { extraArgs: { 'encryption-provider-config': path } } },
});
const byHand = ['    - --allow-', `    - --encryption-provider-config=${keysFile}\n$&`] as const;

describe('The file of the encryption keys', () => {
  const shipped = [
    fileFact(keysFile, keysText(2)),
    fileFact(
      '/etc/kubernetes/hlb/applied/files.json',
      JSON.stringify([[['file', keysFile], hashOf('sha256', keysText(1))]]),
    ),
  ];

  it.each([
    ['the inventory', { vars: naming(keysFile) }, true],
    ['only the manifest', { edit: ['kube-apiserver.yaml', ...byHand] }, true],
    ['nothing', {}, false],
  ] as const)('that hlb once shipped stays and is no drift as long as it is named: by %s', async (_, more, stays) => {
    const on = (params: object, erases = false) => onNode({ version, host: shipped, erases, ...more }, params);
    const { changes } = await on({ state: 'applied', part: 'files' }, true);
    expect(changes.some(({ path }) => path === keysFile)).toBe(!stays);
    expect((await on({ state: 'compared' })).reasons.join().includes(`file ${keysFile}`)).toBe(!stays);
  });

  it('is mounted if the inventory has only the flag', async () => {
    const host = [noFile('/etc/kubernetes/kubelet.conf')];
    const { changes } = await onNode({ version, host, vars: naming('/srv/keys/a.yaml') }, { state: 'staged' });
    expect(changes.at(-1)?.['content']).toContain('"hostPath": "/srv/keys"');
  });

  const manifest = recorded(version, 'plain', 'kube-apiserver.yaml').replace(...byHand);
  const host = [fileFact('/etc/kubernetes/manifests/kube-apiserver.yaml', manifest)];

  it('stops an upgrade and a new control plane if the cluster does not store its path', async () => {
    const on = (before: string) => onCluster({ version, host, erases: true }, { state: 'compared', before });
    expect((await on('upgrade')).refusal).toContain('kubeadm would give the next one none');
    expect((await on('join')).result['keys_problem']).toContain(keysFile);
  });

  it('is not among the files that the operator must bring to a new control plane', async () => {
    const edit = [
      'kubeadm-config',
      '  extraArgs:\n',
      `$&  - {name: encryption-provider-config, value: ${keysFile}}\n`,
    ] as const;
    const { result } = await onCluster({ version, host, edit }, { state: 'compared', before: 'join' });
    expect(Object.keys(result)).toEqual(['findings', 'obstacles']);
  });

  it('has a digest for each key, whatever their order', () => {
    const of = (text: string) => keyDigests(AnyConfiguration.parse(parse(text)));
    expect(of(keysText(2, 1))).toEqual([...of(keysText(2)), ...of(keysText(1))]);
    expect(of(keysText(2).replace('key2', 'key1'))).not.toEqual(of(keysText(1)));
    expect(of('resources: [{providers: [{kms: {name: a}}, {identity: {}}]}]')).toHaveLength(1);
  });
});
