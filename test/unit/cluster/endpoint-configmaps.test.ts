import { describe, expect, it } from 'vitest';
import { endpointManifest } from '../../../src/cluster/endpoint-configmaps.ts';

const place = { name: 'map', namespace: 'kube-system', key: 'text' };
const next = (text: string): unknown => JSON.parse(endpointManifest(place, text, '127.0.0.1:17443') ?? 'null');

describe('another port of the balancers', () => {
  it.each([
    'kind: ClusterConfiguration\ncontrolPlaneEndpoint: 127.0.0.1:PORT\n',
    'controlPlaneEndpoint: "127.0.0.1:PORT"\n',
    'clusters:\n- cluster:\n    server: https://127.0.0.1:PORT\n  name: ""\n',
  ])('is set in %j', (text) => {
    expect(next(text.replace('PORT', '16443'))).toMatchObject({ data: { text: text.replace('PORT', '17443') } });
  });

  it('changes no other setting with the loopback address', () => {
    const etcd =
      'etcd:\n  local:\n    extraArgs:\n    - name: listen-metrics-urls\n      value: http://127.0.0.1:2381\n';
    expect(next(`controlPlaneEndpoint: 127.0.0.1:16443\n${etcd}`)).toMatchObject({
      data: { text: `controlPlaneEndpoint: 127.0.0.1:17443\n${etcd}` },
    });
  });

  it('needs no manifest if the ConfigMap has it already, or is missing', () => {
    expect([next('controlPlaneEndpoint: 127.0.0.1:17443\n'), next('')]).toEqual([null, null]);
  });
});
