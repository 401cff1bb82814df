import { createPublicKey, type KeyObject, X509Certificate } from 'node:crypto';
import { z } from 'zod';
import { createCache } from '../../core/memo.ts';
import { tried } from '../../core/result.ts';
import { clusterCa } from '../model/certificate.ts';
import { hashOf } from '../../host/content.ts';
import { kubeletCertificate, kubeletKubeconfig } from '../../host/kubelet-files.ts';
import { documentIn } from '../kubeadm-config/fields.ts';

// Programs keep their certificates, keys and kubeconfigs in memory, so a damaged file shows only at their next start. These
// checks are those that the program would make then.

/** The public parts of one file. Private keys stay on the host. */
export interface Credential {
  /** PEM: its certificates, or the public keys of sa.pub. */
  readonly certificates: string;
  /** PEM: the public half of its private key. */
  readonly key: string;
  /** Of a kubeconfig: its text without secrets, and the PEM of the CAs that it trusts. */
  readonly text: string;
  readonly ca: string;
}

/** By path. A missing file has no entry. */
export type Credentials = ReadonlyMap<string, Credential>;

export const pki = '/etc/kubernetes/pki';
export const kubeletServingFiles = ['crt', 'key'].map((ending) => `/var/lib/kubelet/pki/kubelet.${ending}`);

/** Reports whether only kubelet reads a file. */
export const isOfKubelet = (path: string): boolean =>
  path === kubeletKubeconfig || path.startsWith('/var/lib/kubelet/');

/** The certificates that kubeadm issues on a control plane, each with its CA. The names are relative to `pki`. */
export const issuers: Readonly<Record<string, string>> = {
  apiserver: 'ca',
  'apiserver-kubelet-client': 'ca',
  'apiserver-etcd-client': 'etcd/ca',
  'front-proxy-client': 'front-proxy-ca',
  'etcd/server': 'etcd/ca',
  'etcd/peer': 'etcd/ca',
  'etcd/healthcheck-client': 'etcd/ca',
};

/** Returns the name in `issuers` that a certificate or a key would have. */
export const stemOf = (path: string): string => path.slice(pki.length + 1).replace(/\.\w+$/, '');

const blocksIn = (pem: string): readonly string[] => pem.match(/-----BEGIN [^]*?-----END [A-Z ]+-----/g) ?? [];

/** OpenSSL takes about a millisecond for a block, and each check of each node reads the CA. */
const [certificates, keys] = [createCache<X509Certificate[]>(256), createCache<KeyObject[]>(256)];

const certificatesIn = (pem = ''): readonly X509Certificate[] =>
  certificates(pem, () => blocksIn(pem).flatMap((block) => tried(() => new X509Certificate(block)) ?? []));

/** A certificate counts as its public key. */
const keysIn = (pem = ''): readonly KeyObject[] =>
  keys(pem, () => blocksIn(pem).flatMap((block) => tried(() => createPublicKey(block)) ?? []));

const isSigned = (chain: readonly X509Certificate[], authorities: readonly X509Certificate[]): boolean =>
  chain.some((one) => authorities.some((ca) => one.raw.equals(ca.raw) || one.verify(ca.publicKey)));

function keyProblem(key: string, owner: Credential | undefined, ownerName: string): string | undefined {
  const [own] = keysIn(key);
  if (own === undefined) return 'has no private key';
  // A missing or damaged certificate has its own finding.
  const published = keysIn(owner?.certificates);
  const fits = published.length === 0 || published.some((one) => one.equals(own));
  return fits ? undefined : `does not have the key of ${ownerName}`;
}

function certificateProblem(pem: string, issuer: string | undefined, all: Credentials): string | undefined {
  const chain = certificatesIn(pem);
  if (chain.length === 0) return 'has no certificate';
  const authorities = certificatesIn(all.get(issuer ?? '')?.certificates);
  return authorities.length === 0 || isSigned(chain, authorities) ? undefined : `is not signed by ${issuer}`;
}

const clientProblem = (file: Credential, all: Credentials): string | undefined =>
  certificateProblem(file.certificates, clusterCa, all) ?? keyProblem(file.key, file, 'its certificate');

const named = <Shape extends z.ZodRawShape>(shape: Shape) => z.array(z.object({ name: z.string(), ...shape }));
const Kubeconfig = z.object({
  'current-context': z.string(),
  contexts: named({ context: z.object({ cluster: z.string(), user: z.string() }) }),
  clusters: named({ cluster: z.object({ server: z.url() }) }),
  users: named({ user: z.record(z.string(), z.unknown()) }),
});

function kubeconfigProblem(file: Credential, all: Credentials): string | undefined {
  const config = documentIn(file.text, Kubeconfig);
  const context = config?.contexts.find(({ name }) => name === config['current-context'])?.context;
  const login = config?.users.find(({ name }) => name === context?.user)?.user;
  if (config === undefined || login === undefined || !config.clusters.some(({ name }) => name === context?.cluster))
    return 'is not a kubeconfig';
  // The host reports only the first certificate of a file, which need not be that of the context.
  if (config.users.length > 1 || config.clusters.length > 1) return undefined;
  const authorities = certificatesIn(all.get(clusterCa)?.certificates);
  if (authorities.length > 0 && !isSigned(authorities, certificatesIn(file.ca))) return `does not trust ${clusterCa}`;
  if (['token', 'tokenFile', 'exec'].some((way) => way in login)) return undefined;
  // The file of kubelet's certificate has its own finding.
  return login['client-certificate'] === kubeletCertificate && login['client-key'] === kubeletCertificate
    ? undefined
    : clientProblem(file, all);
}

function problemOf(path: string, file: Credential, all: Credentials): string | undefined {
  if (path.endsWith('.conf')) return kubeconfigProblem(file, all);
  if (path.endsWith('.pem')) return clientProblem(file, all);
  if (path.endsWith('.pub')) return keysIn(file.certificates).length === 0 ? 'has no public key' : undefined;
  if (path.endsWith('.key')) {
    const owner = path.replace(/key$/, stemOf(path) === 'sa' ? 'pub' : 'crt');
    return keyProblem(file.key, all.get(owner), owner);
  }
  const issuer = issuers[stemOf(path)];
  return certificateProblem(file.certificates, issuer && `${pki}/${issuer}.crt`, all);
}

/** Returns the files that kubelet reads when it starts. It makes a serving certificate only if both of its files are absent. */
export const kubeletFilesIn = (all: Credentials): readonly string[] => [
  clusterCa,
  kubeletKubeconfig,
  ...(all.has(kubeletCertificate) || all.get(kubeletKubeconfig)?.text.includes(kubeletCertificate)
    ? [kubeletCertificate]
    : []),
  ...(kubeletServingFiles.some((path) => all.has(path)) ? kubeletServingFiles : []),
];

/** Returns what is wrong with each of these files that exists and cannot be used. */
export const damagedAmong = (paths: readonly string[], all: Credentials): Readonly<Record<string, string>> =>
  Object.fromEntries(
    paths.flatMap((path) => {
      const file = all.get(path);
      const problem = file && problemOf(path, file, all);
      return problem === undefined ? [] : [[path, problem]];
    }),
  );

/** Returns when the first client certificate of kubelet ends. One in its kubeconfig is not renewed with the other. */
export const kubeletValidUntil = (all: Credentials): number =>
  Math.min(
    ...[kubeletKubeconfig, kubeletCertificate]
      .flatMap((path) => certificatesIn(all.get(path)?.certificates).slice(0, 1))
      .map(({ validTo }) => Date.parse(validTo)),
  );

/** Returns the fingerprints of the keys that all control planes must share, by the file that publishes each. */
export const sharedKeysIn = (all: Credentials): Record<string, string[]> =>
  Object.fromEntries(
    ['sa.pub', 'front-proxy-ca.crt', 'etcd/ca.crt'].map((name) => [
      `${pki}/${name}`,
      keysIn(all.get(`${pki}/${name}`)?.certificates).map((key) =>
        hashOf('sha256', key.export({ type: 'spki', format: 'der' })),
      ),
    ]),
  );
