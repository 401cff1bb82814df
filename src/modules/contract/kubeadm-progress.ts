import { command, file } from '../../host/ask.ts';
import { fileText } from '../../host/content.ts';
import { kubeletCertificate } from '../../host/kubelet-files.ts';
import type { FileQuery, Observation } from '../../host/observation.ts';
import type { Seen } from './define.ts';
import { adminKubeconfig, bootstrapKubeconfig, kubeletConfig, kubeletKubeconfig } from './kubernetes.ts';

/** Recognizes a `kubeadm init` or `join` that has not finished. It runs again without a reset, which could lose data. */

/**
 * hlb writes `init` or `join` into this file before kubeadm starts, and removes it when kubeadm has succeeded. It is in a
 * directory that `kubeadm reset` empties, so it cannot outlive the attempt.
 */
export const unfinishedMark = '/var/lib/kubelet/hlb-kubeadm-unfinished';

const markQuery = file(unfinishedMark, { contentLimit: 64 });
export const certificateQuery = file(kubeletCertificate);
export const kubeletKubeconfigQuery = file(kubeletKubeconfig);
export const adminQuery = file(adminKubeconfig);
export const caKeyQuery = file('/etc/kubernetes/pki/ca.key');
const bootstrap = file(bootstrapKubeconfig);
/** Only `kubeadm init` writes it. */
const superAdmin = file('/etc/kubernetes/super-admin.conf');
const ca = file('/etc/kubernetes/pki/ca.crt');
/** Prints no key. */
const credentials = command(
  ['grep', '-shoE', 'client-certificate(-data:|: .*)|^rotateCertificates: true', kubeletKubeconfig, kubeletConfig],
  { answers: 'any' },
);

type Known = Seen['maybe'];

const has = (known: Known, query: FileQuery): boolean => known(query)?.exists === true;

export function markOf(known: Known): 'init' | 'join' | undefined {
  const text = fileText(known(markQuery))?.trim();
  return text === 'init' || text === 'join' ? text : undefined;
}

/** A kubelet that works may keep its certificate in its kubeconfig, or in another directory. */
const needsCredentials = (known: Known): boolean =>
  markOf(known) === undefined &&
  has(known, kubeletKubeconfigQuery) &&
  known(certificateQuery)?.exists === false &&
  (has(known, superAdmin) || has(known, bootstrap));

export const progressQueries = (known: Known): readonly Observation[] => [
  markQuery,
  certificateQuery,
  kubeletKubeconfigQuery,
  adminQuery,
  caKeyQuery,
  bootstrap,
  superAdmin,
  ca,
  ...(needsCredentials(known) ? [credentials] : []),
];

/** Returns the command of kubeadm that has not finished, or an empty text. Without hlb's mark, kubeadm's files decide. */
export function unfinishedOf(known: Known): '' | 'init' | 'join' {
  const mark = markOf(known);
  if (mark !== undefined) return mark;
  if (known(certificateQuery)?.exists !== false) return '';
  const begun = has(known, superAdmin) ? 'init' : 'join';
  if (!has(known, kubeletKubeconfigQuery)) {
    // A control plane may get its CA from the operator before kubeadm runs, but then it has the key, too.
    const hasOnlyCa = has(known, ca) && !has(known, caKeyQuery);
    return has(known, bootstrap) || has(known, adminQuery) || hasOnlyCa ? begun : '';
  }
  const said = needsCredentials(known) ? (known(credentials)?.stdout ?? '') : '';
  if (begun === 'join') return said.includes(kubeletCertificate) ? 'join' : '';
  return said.includes('client-certificate-data') && said.includes('rotateCertificates') ? 'init' : '';
}

/** Reports whether kubelet belongs to a cluster, and kubeadm has finished. */
export const hasJoined = (known: Known): boolean => has(known, kubeletKubeconfigQuery) && unfinishedOf(known) === '';

/** Reports whether the cluster has accepted the kubelet, so that pods may run on the host. */
export const isRegistered = (known: Known): boolean =>
  has(known, kubeletKubeconfigQuery) && has(known, certificateQuery);
