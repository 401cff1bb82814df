import { describe, expect, it } from 'vitest';
import { apiService } from '../../../src/cluster/balancer/api-service.ts';

const cluster = {
  kube_proxy: true,
  kubeadm_config: {},
  kubeadm_skip_phases: [],
  network_plugin: 'bridge',
  service_subnet: '10.96.0.0/12',
};

describe('the Service of the API', () => {
  it.each([
    ['10.96.0.0/12', 'https://10.96.0.1:443'],
    ['10.100.3.7/12', 'https://10.96.0.1:443'],
    ['192.0.2.128/25,fd00::/112', 'https://192.0.2.129:443'],
    ['fd00:10:96::/112,10.96.0.0/12', 'https://[fd00:10:96::1]:443'],
    ['fd00::3:1234/108', 'https://[fd00::1]:443'],
  ])('has the first address of %s', (service_subnet, url) => {
    expect(apiService({ ...cluster, service_subnet })).toEqual({ url, isCertain: true });
  });

  it.each([
    ['bridge', undefined],
    ['cilium', true],
    ['none', false],
  ])('without kube-proxy depends on the plugin %s', (network_plugin, isCertain) => {
    expect(apiService({ ...cluster, kube_proxy: false, network_plugin })?.isCertain).toBe(isCertain);
  });
});
