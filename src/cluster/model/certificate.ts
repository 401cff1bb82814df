import { createHash, X509Certificate } from 'node:crypto';
import { tried } from '../../core/result.ts';
import { file } from '../../host/ask.ts';
import { fileText } from '../../host/content.ts';
import type { FileFact } from '../../host/observation.ts';

/** The path where kubeadm stores the cluster's CA on every node, including workers. */
export const clusterCa = '/etc/kubernetes/pki/ca.crt';
export const clusterCaQuery = file(clusterCa, { contentLimit: 256 * 1024 });

/**
 * Makes a condition accept only API servers of this cluster: their certificate must be signed by its CA and contain the
 * name that kubeadm adds to all of them, whatever their addresses.
 */
export const ofThisCluster = { verifyTls: true, caFile: clusterCa, serverName: 'kubernetes' } as const;

/** Returns the PEM text of a CA; empty if there is none. */
export function caText(fact: FileFact | undefined): string {
  const text = fileText(fact) ?? '';
  return certificateFingerprints(text).length > 0 ? text : '';
}

/** Returns the SHA-256 fingerprints of the certificates in a PEM text, in order. */
export function certificateFingerprints(pem: string): readonly string[] {
  return [...pem.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g)].map(([, body = '']) =>
    createHash('sha256').update(Buffer.from(body, 'base64')).digest('hex'),
  );
}

/** Returns the names and addresses for which a certificate is valid. */
export function certificateNames(pem: string | undefined): readonly string[] {
  // The rule about certificates reports a damaged one.
  const names = tried(() => new X509Certificate(pem ?? '').subjectAltName) ?? '';
  return names.split(', ').flatMap((one) => /^(?:DNS|IP Address):(.+)/.exec(one)?.[1] ?? []);
}

/**
 * Groups hosts by the cluster that their CA belongs to. During a CA rotation, a host has a bundle of the old and the
 * new CA, so hosts that share any certificate belong together. Hosts without a CA are in no group.
 */
export function clustersByCa(
  hosts: Iterable<readonly [name: string, fingerprints: readonly string[]]>,
): readonly (readonly string[])[] {
  const clusters: { readonly names: string[]; readonly ca: Set<string> }[] = [];
  for (const [name, ca] of hosts) {
    if (ca.length === 0) continue;
    const known = clusters.find((one) => ca.some((fingerprint) => one.ca.has(fingerprint)));
    if (known === undefined) clusters.push({ names: [name], ca: new Set(ca) });
    else {
      known.names.push(name);
      for (const fingerprint of ca) known.ca.add(fingerprint);
    }
  }
  return clusters.map((one) => one.names);
}
