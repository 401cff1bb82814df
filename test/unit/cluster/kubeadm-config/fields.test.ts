import { describe, expect, it } from 'vitest';
import { linesThatKeep, valueText } from '../../../../src/cluster/kubeadm-config/describe.ts';
import {
  clusterEntries,
  fieldsOf,
  flagEntries,
  flagsIn,
  leaves,
  recordIn,
} from '../../../../src/cluster/kubeadm-config/fields.ts';

describe('The fields of a document', () => {
  it('lack what Go writes for an unset field, but have false and 0', () => {
    expect(leaves({ a: null, b: '', c: {}, d: [], e: '0s', f: false, g: 0 }, [])).toEqual([
      [['f'], false],
      [['g'], 0],
    ]);
  });

  it('do not depend on the order of named items', () => {
    const items = [
      { name: 'a', port: 1 },
      { name: 'b', port: 2 },
    ];
    expect(fieldsOf(leaves(items))).toEqual(fieldsOf(leaves(items.toReversed())));
  });

  it.each([
    ['90s', '1m30s'],
    ['60m', '1h0m0s'],
    ['1.5h', '1h30m0s'],
    ['1500ms', '1.5s'],
    ['0.1s', '100ms'],
    ['often', 'often'],
  ])('write the duration %s as kubelet reports it: %s', (given, reported) => {
    expect(leaves({ syncFrequency: given }, [])).toEqual([[['syncFrequency'], reported]]);
  });

  it('have one entry for a repeated flag, in every form of a command line', () => {
    expect(flagEntries(flagsIn(['etcd', '--a=1=2', '--b', '3', '--c', '-a=4']), [])).toEqual([
      [['a'], ['1=2', '4']],
      [['b'], '3'],
      [['c'], 'true'],
    ]);
  });

  it('of a ClusterConfiguration lack what other playbooks change', () => {
    const document = {
      kubernetesVersion: 'v1',
      controlPlaneEndpoint: 'a:1',
      scheduler: { extraArgs: [{ name: 'v', value: '2' }] },
    };
    expect(clusterEntries(document, [])).toEqual([[['scheduler', 'extraArgs', 'v'], '2']]);
  });

  it.each([undefined, '', '[[["flag"', '{}'])('are unknown if the record is %j', (text) => {
    expect(recordIn(text)).toBeUndefined();
  });
});

describe('A secret in a hand edit', () => {
  it.each([
    [['flag', 'oidc-client-secret'], 's3cret'],
    [['env', 'AWS_SECRET_ACCESS_KEY'], { name: 'AWS_SECRET_ACCESS_KEY', value: 's3cret' }],
    [['env', 'HTTPS_PROXY'], { name: 'HTTPS_PROXY', value: 'http://me:s3cret@proxy:3128' }],
    [['field', 'spec', 'containers', '[kms]', 'env', '[VAULT_TOKEN]', 'value'], 's3cret'],
    [['env', 'AWS_SECRET_ACCESS_KEY'], { name: 'AWS_SECRET_ACCESS_KEY', value: '/s3cret' }],
    [['env', 'APIKEY'], { name: 'APIKEY', value: 's3cret' }],
    [
      ['env', 'OTEL_EXPORTER_OTLP_HEADERS'],
      { name: 'OTEL_EXPORTER_OTLP_HEADERS', value: 'authorization=Bearer s3cret' },
    ],
    [['flag', 'manifest-url-header'], 'Authorization:Bearer s3cret'],
    [['flag', 'manifest-url'], 'https://s3cret@example.org/0123456789abcdefs3cret?sig=s3cret'],
    [['field', 'staticPodURLHeader', 'X-Auth'], ['s3cret']],
    [['field', 'metadata', 'annotations', 'login'], 's3cret'],
    [
      ['field', 'spec', 'containers', '[kms]', 'args'],
      ['--token', 's3cret', '-ps3cret', '--name=s3cret'],
    ],
    [
      ['field', 'spec', 'containers', '[kms]', 'livenessProbe', 'httpGet', 'httpHeaders', '[Cookie]', 'value'],
      's3cret',
    ],
  ])('is never printed: %j', (path, live) => {
    const field = JSON.stringify(path);
    const difference = { field, live, wanted: undefined, edited: true };
    for (const text of [
      valueText(live, field),
      linesThatKeep([{ target: 'kube-apiserver', difference }], {}).join('\n'),
    ]) {
      expect(text).toContain('HIDDEN');
      expect(text).not.toContain('s3cret');
    }
  });

  it('is not the path of a key', () => {
    expect(valueText('/pki/a.key', '["flag","kubelet-client-key"]')).toBe('/pki/a.key');
  });
});
