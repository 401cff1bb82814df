import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { imageConfiguration } from '../../../src/cluster/offline/kubeadm.ts';
import { imagesOfSteps } from '../../../src/cluster/upgrade/route.ts';
import { modelOf } from './described.ts';

const inventory = `
control_plane: {hosts: {cp1: {ansible_host: 192.0.2.11}}}
all:
  vars:
    kubernetes_version: v1.34.13
    kubeadm_config: {imageRepository: mirror.example.org, dns: {imageRepository: mirror.example.org/coredns}}
`;

describe('an upgrade with its own image repository', () => {
  it('takes the images of all steps from there', async () => {
    const { cluster } = await modelOf(inventory);
    expect(imagesOfSteps(cluster, ['v1.34.13', 'v1.35.0']).worker).toEqual([
      'mirror.example.org/kube-proxy:v1.34.13',
      'mirror.example.org/kube-proxy:v1.35.0',
    ]);
  });

  it('lets kubeadm list the others with the repository of CoreDNS', async () => {
    const { cluster } = await modelOf(inventory);
    expect(parseAllDocuments(imageConfiguration(cluster)).map((document): unknown => document.toJS())).toMatchObject([
      { kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: '192.0.2.1' } },
      {
        kind: 'ClusterConfiguration',
        kubernetesVersion: 'v1.34.13',
        imageRepository: 'mirror.example.org',
        dns: { imageRepository: 'mirror.example.org/coredns', disabled: false },
      },
    ]);
  });
});
