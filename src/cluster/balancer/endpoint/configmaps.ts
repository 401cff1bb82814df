import { parseDocument } from 'yaml';
import { z } from 'zod';
import { valueIn } from '../../kubeadm-config/fields.ts';
import { endpointOfServer } from './node.ts';

/** A place in a ConfigMap that names the endpoint of the cluster. */
export interface EndpointKey {
  readonly name: string;
  readonly namespace: string;
  readonly key: string;
  readonly form: 'kubeconfig' | 'kubeadm';
}

/**
 * The places where kubeadm stores the endpoint: for kube-proxy, for joins, and for upgrades. They change in this order, so
 * a run that is interrupted before kube-proxy has restarted leaves the last one outdated.
 */
export const endpointConfigMaps: readonly EndpointKey[] = [
  { name: 'kube-proxy', namespace: 'kube-system', key: 'kubeconfig.conf', form: 'kubeconfig' },
  { name: 'cluster-info', namespace: 'kube-public', key: 'kubeconfig', form: 'kubeconfig' },
  { name: 'kubeadm-config', namespace: 'kube-system', key: 'ClusterConfiguration', form: 'kubeadm' },
];

/** Returns the endpoint in the text of a kubeconfig, such as "api.example.org:6443"; empty if it has none. */
export function endpointInKubeconfig(text: string): string {
  const [, server] = /\bserver: *["']?(https:\/\/[^\s"']+)/.exec(text) ?? [];
  return server === undefined || !URL.canParse(server) ? '' : endpointOfServer(server);
}

export interface WantedEndpoint {
  readonly endpoint: string;
  /** False for a cluster whose only control plane is its endpoint. kubeadm needs no `controlPlaneEndpoint` there. */
  readonly isConfigured: boolean;
}

/** Returns the text of a key with the wanted endpoint; undefined if it needs no change, and null if it is damaged. */
export function withEndpoint({ form }: EndpointKey, text: string, wanted: WantedEndpoint): string | undefined | null {
  const document = parseDocument(text, { logLevel: 'silent' });
  const path = form === 'kubeadm' ? ['controlPlaneEndpoint'] : ['clusters', 0, 'cluster', 'server'];
  if (!valueIn(document, z.unknown()) || !document.hasIn(form === 'kubeadm' ? ['kind'] : path)) return null;
  const value = document.getIn(path);
  const stored = typeof value === 'string' ? value : '';
  if (
    stored === '' ? !wanted.isConfigured : endpointOfServer(stored, form === 'kubeadm' ? 6443 : 443) === wanted.endpoint
  )
    return undefined;
  document.setIn(path, form === 'kubeadm' ? wanted.endpoint : `https://${wanted.endpoint}`);
  return document.toString({ lineWidth: 0, indentSeq: false });
}
