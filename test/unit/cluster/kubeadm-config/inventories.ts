import { stringify } from 'yaml';
import type { JsonObject } from '../../../../src/core/value.ts';

export const versions = ['v1.33.4', 'v1.34.3'] as const;
export type Version = (typeof versions)[number];

/** Returns an inventory with the hosts cp1 and w1. The first of these variables is on line 3. */
export const inventoryWith = (vars: JsonObject, version: Version = 'v1.34.3'): string =>
  stringify({
    all: {
      vars: { ...vars, cluster_name: 'prod', kubernetes_version: version },
      children: {
        control_plane: { hosts: { cp1: { node_address: '192.0.2.11' } } },
        workers: { hosts: { w1: { node_address: '192.0.2.21' } } },
      },
    },
  });

const withVolume = (changed: JsonObject): JsonObject => ({
  kubeadm_config: {
    apiServer: { extraVolumes: [{ name: 'sso', hostPath: '/srv/sso', mountPath: '/sso', readOnly: true, ...changed }] },
  },
});

/** The settings for which test/fixtures/kubeadm has the output of kubeadm. */
export const accepted = {
  plain: {},
  flagAndName: {
    kubeadm_config: { apiServer: { extraArgs: { 'audit-log-maxage': 30 }, certSANs: ['api.example.org'] } },
  },
  volume: withVolume({}),
  movedVolume: withVolume({ hostPath: '/opt/sso' }),
  writableVolume: withVolume({ readOnly: false }),
  tuned: {
    kubeadm_config: {
      etcd: { local: { extraArgs: { 'quota-backend-bytes': 8589934592 } } },
      scheduler: { extraEnvs: [{ name: 'GOGC', value: '50' }] },
    },
    kubelet_config: { maxPods: 200, shutdownGracePeriod: '90s' },
    kube_proxy_config: { mode: 'nftables' },
  },
} satisfies Record<string, JsonObject>;
export type Accepted = keyof typeof accepted;

/** The settings for which it has the error of `kubeadm config validate`. */
export const rejected = {
  unknownField: { kubeadm_config: { apiServer: { certSans: ['a'] } } },
  unknownOfKubelet: { kubelet_config: { maxPod: 200 } },
  unknownOfProxy: { kube_proxy_config: { mod: 'ipvs' } },
  unknownInList: {
    kubeadm_config: { apiServer: { extraVolumes: [{ name: 'a', hostPath: '/a', mountPath: '/a', readonly: true }] } },
  },
  wrongType: { kubelet_config: { maxPods: 'many' } },
  wrongInnerType: { kube_proxy_config: { conntrack: { min: 'many' } } },
  wrongDuration: { kubelet_config: { syncFrequency: 'often' } },
  invalidName: { kubeadm_config: { apiServer: { certSANs: ['not_a_name'] } } },
  invalidAlgorithm: { kubeadm_config: { encryptionAlgorithm: 'ROT13' } },
} satisfies Record<string, JsonObject>;
