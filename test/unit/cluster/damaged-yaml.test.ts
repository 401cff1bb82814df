import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parseConfig } from '../../../src/cli/kubeconfig/config-text.ts';
import { endpointConfigMaps, withEndpoint } from '../../../src/cluster/balancer/endpoint/configmaps.ts';
import { flagOnHost } from '../../../src/cluster/control-plane/host/control-plane.ts';

describe('an alias without an anchor', () => {
  it('makes a kubeconfig invalid, and is not quoted', () => {
    expect(parseConfig('token: *secret')).toEqual({ ok: false, error: expect.not.stringContaining('secret') });
  });

  it('counts as a syntax error in a static pod', () => {
    const dataIn = (value: string) => flagOnHost(`command:\n  - --data-dir=/data\nspec: ${value}`, 'data-dir');
    expect(dataIn('*lost')).toBe(dataIn('['));
  });

  it.each(endpointConfigMaps)('marks the ConfigMap $name as damaged', (key) => {
    const text = 'kind: *lost\nclusters: [{cluster: {server: "https://old:6443"}}]';
    expect(withEndpoint(key, text, { endpoint: 'new:6443', isConfigured: true })).toBeNull();
  });
});

it('finds the true data directory or none in a manifest of etcd that is truncated after any line', () => {
  const lines = readFileSync('test/fixtures/kubeadm/v1.34.3/plain/etcd.yaml', 'utf8')
    .replace(' path: /var/lib/etcd', ' path: /srv/restored')
    .split('\n');
  const found = lines.map((_, count) => flagOnHost(lines.slice(0, count).join('\n'), 'data-dir'));
  expect(new Set(found)).toEqual(new Set([undefined, '/srv/restored']));
});
