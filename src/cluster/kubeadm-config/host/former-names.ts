import { file } from '../../../host/ask.ts';
import { fileText } from '../../../host/content.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import type { ClusterModel } from '../../model/settings/model.ts';
import { hlbDirectory } from '../files.ts';

// Clients that hlb cannot see may still use an old endpoint, so move-endpoint.yml lists its name in a file on every
// control plane. Until the operator drops these names, they count as "certSANs" of the inventory.

export const formerNamesQuery = file(`${hlbDirectory}/former-names`, { contentLimit: 64 * 1024 });

export function formerNames(seen: Seen): string[] {
  const fact = seen.maybe(formerNamesQuery);
  return ((fact && fileText(fact))?.match(/^[\w.:-]+$/gm) ?? []).toSorted();
}

export function withFormerNames(cluster: ClusterModel, seen: Seen): ClusterModel {
  const { apiServer } = cluster.kubeadm_config;
  const certSANs = [...(apiServer?.certSANs ?? []), ...formerNames(seen)];
  return { ...cluster, kubeadm_config: { ...cluster.kubeadm_config, apiServer: { ...apiServer, certSANs } } };
}
