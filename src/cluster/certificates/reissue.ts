import { clusterCa } from '../model/certificate.ts';
import { kubeletCertificate, kubeletKubeconfig } from '../../host/kubelet-files.ts';
import { isOfKubelet, issuers, pki, stemOf } from './credentials.ts';

/** Returns the phase of "kubeadm init" that makes a certificate with its key, or a kubeconfig. */
export function phaseOf(path: string): string | undefined {
  const kubeconfig = /^\/etc\/kubernetes\/(admin|super-admin|scheduler|controller-manager)\.conf$/.exec(path)?.[1];
  if (kubeconfig !== undefined) return `kubeconfig ${kubeconfig}`;
  return path.startsWith(pki) && stemOf(path) in issuers ? `certs ${stemOf(path).replace('/', '-')}` : undefined;
}

/** Reports whether a host can make all these files again from the others. `lacking` are all that it lacks or cannot use. */
export function canReissue(paths: readonly string[], lacking: readonly string[]): boolean {
  const has = (path: string): boolean => !lacking.includes(path);
  return paths.every((path) => {
    // kubelet.conf embeds the CA, and is itself written from it.
    if (path === clusterCa) return has(kubeletKubeconfig);
    if (path === `${pki}/sa.pub`) return has(`${pki}/sa.key`);
    if (isOfKubelet(path)) return path !== kubeletCertificate;
    return phaseOf(path) !== undefined && has(`${pki}/${issuers[stemOf(path)] ?? 'ca'}.key`);
  });
}
