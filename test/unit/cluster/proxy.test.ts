import { describe, expect, it } from 'vitest';
import { createRedactor } from '../../../src/core/redact.ts';
import { readCluster } from '../../../src/project/inventory/cluster/read-cluster.ts';
import { load } from '../project/inventory/fixture.ts';
import { modelOf, nothingAround } from './described.ts';

const inventory = (settings: string) => `
control_plane: {hosts: {cp1: {node_address: 10.0.0.11, node_ips: "10.0.0.11,fd00::11"}}}
workers: {hosts: {w1: {ansible_host: 10.0.0.21, node_name: one}}}
all: {vars: {${settings}}}
`;
const clusterWith = async (settings: string) => (await modelOf(inventory(settings))).cluster;

describe('The proxy of the inventory', () => {
  it("is bypassed for the cluster's own names and addresses, and for those of the operator", async () => {
    const { no_proxy } = await clusterWith(
      'lb_placement: none, control_plane_endpoint: "api.example.org:443", no_proxy: ".example.org, 10.0.0.21", kubeadm_config: {networking: {dnsDomain: k8s.test}}',
    );
    expect(no_proxy).toBe(
      'localhost,127.0.0.1,::1,10.0.0.11,fd00::11,cp1,10.0.0.21,one,api.example.org,10.244.0.0/16,10.96.0.0/12,.svc,.k8s.test,.example.org',
    );
  });

  it('serves HTTPS too, unless that has its own', async () => {
    expect((await clusterWith('http_proxy: "http://a:1"')).proxy_environment).toMatchObject({
      http_proxy: 'http://a:1',
      HTTPS_PROXY: 'http://a:1',
      NO_PROXY: expect.stringContaining('10.0.0.11'),
    });
    const { proxy_environment } = await clusterWith('https_proxy: "http://b:2"');
    expect(Object.keys(proxy_environment)).toEqual(['https_proxy', 'HTTPS_PROXY', 'no_proxy', 'NO_PROXY']);
  });

  it('sets no variable if there is none', async () => {
    expect((await clusterWith('no_proxy: [a]')).proxy_environment).toEqual({});
  });

  it('has a password that no output shows', async () => {
    const cluster = await clusterWith('http_proxy: "http://me:s3cr%2Fet!$@proxy:3128"');
    expect(createRedactor().text(JSON.stringify(cluster))).not.toContain('s3cr');
  });

  it.each(['me:s3cret@proxy:3128', 'http://me:s3cret/x@proxy:3128'])(
    'is refused without its value: %s',
    async (url) => {
      const loaded = await load({ 'hosts.yml': inventory(`http_proxy: "${url}"`) });
      const { diagnostics } = readCluster(loaded.inventory, nothingAround);
      expect(diagnostics).toMatchObject([{ code: 'cluster/bad-value' }]);
      expect(JSON.stringify(diagnostics)).not.toContain('s3cret');
    },
  );
});
