import { z } from 'zod';
import { endpointText } from '../../../core/address.ts';
import { jsonOf } from '../../../core/json-of.ts';
import { namedSecretsIn } from '../../../core/redact-forms.ts';
import { err, ok, type Result } from '../../../core/result.ts';
import { splitLogin } from '../../../core/url-secrets.ts';
import { crictl } from '../../../host/crictl.ts';
import { quote } from '../../../host/quote.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { outputOf, probe } from '../../../modules/lib/probe.ts';
import type { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { kubectlList, kubectlQuery } from '../../objects/kubectl.ts';

// The secrets of a cluster that its logs may quote. They are read only so that the redactor knows them. The private keys of the
// hosts are not read, because their form gives them away.

/** A shorter value would hide ordinary words and numbers. A longer one is a document, of which only the credentials count. */
const isSearchable = ({ length }: string): boolean => length >= 4 && length <= 512;

/** Returns the passwords in URLs, and the values of names such as "password", unless they are paths. */
export function credentialsIn(text: string): readonly string[] {
  const logins = (text.match(/:\/\/[^\s"'/]{1,600}/g) ?? []).flatMap((rest) => splitLogin(`https${rest}`) ?? []);
  const named = namedSecretsIn(text).filter((one) => !/^\/(etc|var|run)\//.test(one));
  // The "auth" of a registry is USER:PASSWORD in base64.
  const decoded = named.flatMap((one) => /^[!-9;-~]+:([ -~]+)$/.exec(Buffer.from(one, 'base64').toString())?.[1] ?? []);
  return [...logins.map(({ username, password }) => password || username), ...named, ...decoded].filter(isSearchable);
}

/** The keys under which Kubernetes stores public values in Secrets. */
const publicKey = /^(namespace|token-id|expiration|description|auth-extra-groups|usage-bootstrap-\w+|(ca|tls)\.crt)$/;

/** Returns the texts to hide of one entry of a Secret. */
export function secretsOfEntry(key: string, base64: string): readonly string[] {
  if (publicKey.test(key)) return [];
  const text = Buffer.from(base64, 'base64').toString();
  const isBinary = text.includes('\uFFFD');
  // The redactor finds the lines of a short value by itself, and the other spellings of each.
  const parts = isSearchable(text) ? [text] : text.split('\n').filter((line) => line.trim().length >= 8);
  const own = isBinary ? [base64] : parts.filter((part) => !/^(true|false)$/.test(part));
  return [...own.filter(isSearchable), ...credentialsIn(text)];
}

/** Asks the control plane's own API server, since the balancer may be what is broken. Helm's releases are large, and compressed. */
export const secretsQuery = ({ api_port }: ClusterModel, { node_address }: NodeModel) =>
  kubectlQuery(adminKubeconfig, [
    `--server=https://${endpointText(node_address, api_port)}`,
    'get',
    'secrets',
    '--all-namespaces',
    '--field-selector=type!=helm.sh/release.v1',
    '--output=json',
  ]);

const Secrets = z.object({ items: z.array(z.object({ data: z.record(z.string(), z.string()).nullish() })) });

export function secretsOfApi(seen: Seen, query: ReturnType<typeof secretsQuery>): Result<readonly string[], string> {
  const listed = kubectlList(seen(query), Secrets);
  if (!listed.ok) return err(listed.error);
  const entries = listed.value.items.flatMap(({ data }) => Object.entries(data ?? {}));
  return ok(entries.flatMap(([key, base64]) => secretsOfEntry(key, base64)));
}

/** The files that may have the password of a proxy or a registry. */
const settingsFiles = `/etc/environment /etc/default/kubelet /etc/sysconfig/kubelet /var/lib/kubelet/config.json
  /etc/containerd/config.toml /etc/containerd/conf.d/*.toml /etc/containerd/certs.d/*/hosts.toml
  /etc/systemd/system/containerd.service.d/*.conf /etc/systemd/system/kubelet.service.d/*.conf`.replaceAll(/\s+/g, ' ');

const bounded = (script: string) => probe('/bin/sh', '-c', `{ ${script}\n} 2>/dev/null | head -c 4000000`);

/** What a host has of the secrets, also while the API is down. */
export const hostSecretQueries = ({ encryption_file }: ClusterModel) => ({
  settings: bounded(`for file in ${quote(encryption_file)} ${settingsFiles}; do cat "$file"; echo; done`),
  volumes:
    bounded(`for volume in /var/lib/kubelet/pods/*/volumes/kubernetes.io~secret /var/lib/kubelet/pods/*/volumes/kubernetes.io~projected; do
find "$volume" -type f -size -128; done | while IFS= read -r file; do echo "\${file##*/} $(base64 <"$file" | tr -d '\\n')"; done | sort -u`),
  variables: bounded(
    `${crictl} ps -a -q | xargs -r ${crictl} inspect | grep -E '^ *"[A-Za-z_][A-Za-z0-9_.-]*=' | sort -u`,
  ),
});

/** Variables that describe the place of a container, and values that are a word, a path or an address. */
const harmlessVariable =
  /^\w*(NAME|NAMESPACE|VERSION|PATH|HOST|PORT|ADDR|PROTO|TCP|UDP|IP|DIR|HOME|LANG)=|^[^=]*=(.{0,7}|[a-z]+|\/.*|[\d.:/,]+)$/s;

function variablesIn(output: string): readonly string[] {
  return output.split('\n').flatMap((line) => z.string().safeParse(jsonOf(line.replace(/,$/, ''))).data ?? []);
}

/** A host cannot make the redactor arbitrarily slow. */
const mostOfHost = 5000;

/** Without `knowsSecrets`, any variable of a container may come from a Secret. */
export function secretsOfHost(
  seen: Seen,
  { settings, volumes, variables }: ReturnType<typeof hostSecretQueries>,
  knowsSecrets: boolean,
): readonly string[] {
  const all = variablesIn(outputOf(seen, variables));
  const suspects = knowsSecrets ? [] : all.filter((one) => !harmlessVariable.test(one));
  const found = [
    ...[outputOf(seen, settings), ...all].flatMap(credentialsIn),
    ...suspects.map((one) => one.slice(one.indexOf('=') + 1)).filter(isSearchable),
    ...outputOf(seen, volumes)
      .split('\n')
      .flatMap((line) => secretsOfEntry(line.slice(0, line.lastIndexOf(' ')), line.slice(line.lastIndexOf(' ') + 1))),
  ];
  return [...new Set(found)].slice(0, mostOfHost);
}
