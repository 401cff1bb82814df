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
