import { attempt, command } from '../../../host/ask.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletCertificate } from '../../../host/kubelet-files.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { complaintOf } from '../../objects/kubectl.ts';
import { type Answer, answered, unanswered } from '../../model/snapshot.ts';
import { credentialsIn } from '../../control-plane/rules.ts';
import {
  type Credential,
  type Credentials,
  damagedAmong,
  issuers,
  kubeletFilesIn,
  kubeletServingFiles,
  pki,
} from '../credentials.ts';

/** Defines `inner FIELD`, which prints what the kubeconfig `$f` embeds or names, such as its certificate-authority. */
export const innerFunction = String.raw`field() { sed -n "s/^ *$1: *//p" "$f" | tr -d "\"'\r" | head -n 1; }
inner() { data=$(field $1-data); if [ -n "$data" ]; then echo "$data" | base64 -d; else cat "$(field $1)"; fi 2>/dev/null; }`;

/** Prints a heading before each part of a file. No private key, token or password leaves the host. */
const scriptFor = (
  paths: readonly string[],
): string => String.raw`cd /etc/kubernetes 2>/dev/null || { echo '== end'; exit; }
${innerFunction}
part() { printf '\n== %s %s\n' $1 "$f"; }
certificates() { part $1; sed -nE '/^-----BEGIN (CERTIFICATE|(RSA )?PUBLIC KEY)/,/^-----END/p'; }
key() { part key; openssl pkey -pubout -passin pass: 2>/dev/null; [ $? != 127 ] || part no-openssl; }
for f in ${paths.join(' ')}; do
[ -f "$f" ] || continue
case $f in
*.conf)
part text; sed -E 's/(-data|token|password|value|secret):.*/\1: hidden/' "$f" | tr -d '\0' | head -c 65536
inner certificate-authority | certificates ca; inner client-certificate | certificates certificates; inner client-key | key;;
*.crt | *.pub) certificates certificates <"$f";;
*.key) key <"$f";;
*.pem) certificates certificates <"$f"; key <"$f";;
esac
done
printf '\n== end\n'`;

const queryFor = (paths: readonly string[]) =>
  attempt(command(['/bin/sh', '-c', scriptFor(paths)], { answers: 'any' }));

export const credentialsQuery = queryFor([
  ...['admin', 'kubelet', 'scheduler', 'controller-manager'].map((name) => `/etc/kubernetes/${name}.conf`),
  `${pki}/*.*`,
  `${pki}/etcd/*.*`,
  kubeletCertificate,
  ...kubeletServingFiles,
]);

const superAdmin = '/etc/kubernetes/super-admin.conf';

/** Nothing that runs needs super-admin.conf, but kubeadm neither reports nor renews certificates while it is damaged. */
export const superAdminQuery = queryFor([superAdmin]);

/** Includes super-admin.conf if that has been asked for. */
export function credentialsOf(seen: Seen): Answer<Credentials> {
  const found = seen(credentialsQuery);
  if (!found.answered) return unanswered(found.reason);
  const { stdout } = found.fact;
  if (/^== no-openssl /m.test(stdout)) return unanswered('openssl is not installed');
  if (!stdout.trimEnd().endsWith('== end')) return unanswered(complaintOf(found.fact));
  const files = new Map<string, Credential>();
  const further = seen.maybe(superAdminQuery);
  for (const section of `${stdout}\n${further?.answered === true ? further.fact.stdout : ''}`.split(/^== /m)) {
    const [, part, path, content] = /^(certificates|key|text|ca) (.+)\n([^]*)/.exec(section) ?? [];
    if (part === undefined || path === undefined) continue;
    files.set(path, { certificates: '', key: '', text: '', ca: '', ...files.get(path), [part]: content });
  }
  return answered(files);
}

/** Returns the files that a control plane with these manifests needs: for its components, for hlb, and for joins and renewals. */
function controlPlaneFilesIn(manifests: readonly string[]): readonly string[] {
  if (manifests.length === 0) return [];
  const named = credentialsIn(manifests);
  const uses = (name: string): boolean => named.includes(`${pki}/${name}`);
  const hasEtcd = uses('etcd/server.crt');
  const further = [
    ...(hasEtcd ? ['etcd/healthcheck-client.crt', 'etcd/healthcheck-client.key'] : []),
    // With an external CA, the controller manager has no key either.
    ...(uses('ca.key') ? ['front-proxy-ca.key', ...(hasEtcd ? ['etcd/ca.key'] : [])] : []),
  ];
  return [adminKubeconfig, ...named, ...further.map((name) => `${pki}/${name}`)];
}

/** `manifests` are the texts of the control plane's static pods; none on a worker. */
export function unusableCredentials(files: Credentials, manifests: readonly string[]) {
  const optional = files.has(superAdmin) ? [superAdmin] : [];
  const needed = [...new Set([...controlPlaneFilesIn(manifests), ...optional, ...kubeletFilesIn(files)])];
  const signingKeys =
    manifests.length === 0 ? [] : [...new Set(Object.values(issuers))].map((ca) => `${pki}/${ca}.key`);
  return {
    missing: needed.filter((path) => !files.has(path)),
    damaged: damagedAmong(needed, files),
    externalKeys: signingKeys.filter((path) => !files.has(path) && !needed.includes(path)),
  };
}
