import { z } from 'zod';
import { command } from '../../host/ask.ts';
import type { Run } from '../../host/change.ts';
import type { CommandQuery } from '../../host/observation.ts';
import { clusterEnvironment } from '../../host/proxy.ts';
import { quote, quotePath, quotePaths } from '../../host/quote.ts';
import { runShell } from '../../modules/contract/change.ts';
import { adminKubeconfig } from '../../modules/contract/kubernetes.ts';
import { bool, json, list, optional, path, text } from '../../modules/contract/params.ts';

/** How the modules of kubernetes.core reach a cluster: by their parameters, or else by the variables `K8S_AUTH_*`. */

const kubeconfig = z.union([z.string(), z.record(z.string(), json())], { error: 'Expected a path or a mapping' });

const commonParams = {
  kubeconfig: optional(
    kubeconfig,
    `Path on the host of the kubeconfig, or its content as a mapping. By default \`K8S_AUTH_KUBECONFIG\`, \`KUBECONFIG\`, ~/.kube/config, or else ${adminKubeconfig}`,
    { aliases: ['kubeconfig_path'] },
  ),
  context: optional(text(), 'Context of the kubeconfig', { aliases: ['kube_context'] }),
  host: optional(text(), 'URL of the API server, instead of that of the kubeconfig'),
  api_key: optional(text(), 'Bearer token, instead of the user of the kubeconfig', { secret: true }),
  validate_certs: optional(bool(), 'Verify the certificate of the API server', { aliases: ['verify_ssl'] }),
  ca_cert: optional(path(), 'CA of the API server, on the host', { aliases: ['ssl_ca_cert'] }),
};

export const helmAccessParams = {
  binary_path: optional(path(), 'Path of helm on the host; by default it is searched in `PATH` and /usr/local/bin'),
  ...commonParams,
};
export type HelmAccess = Partial<z.output<z.ZodObject<typeof helmAccessParams>>>;

export const kubectlAccessParams = {
  ...commonParams,
  client_cert: optional(path(), 'Certificate of the user, on the host', { aliases: ['cert_file'] }),
  client_key: optional(path(), 'Key of that certificate, on the host', { aliases: ['key_file'] }),
  impersonate_user: optional(text(), 'User to act as'),
  impersonate_groups: optional(list(text()), 'Groups to act as'),
  proxy: optional(text(), 'URL of a proxy to the API server; the proxy of the environment is not used'),
  no_proxy: optional(text(), 'Hosts that are reached without `proxy`'),
};
export type KubectlAccess = z.output<z.ZodObject<typeof kubectlAccessParams>>;

/** A script and its environment. Credentials are in the environment, because every user of a host can read arguments. */
export interface Access {
  /** Defines the shell function `kubectl` or `helm`. */
  readonly prelude: string;
  readonly env: Readonly<Record<string, string>>;
}

function environmentOf(p: HelmAccess | KubectlAccess): Record<string, string> {
  const given = {
    K8S_AUTH_KUBECONFIG: typeof p.kubeconfig === 'string' ? p.kubeconfig : undefined,
    HLB_KUBECONFIG: typeof p.kubeconfig === 'object' ? JSON.stringify(p.kubeconfig) : undefined,
    K8S_AUTH_CONTEXT: p.context,
    K8S_AUTH_HOST: p.host,
    K8S_AUTH_API_KEY: p.api_key,
    K8S_AUTH_VERIFY_SSL: p.validate_certs === undefined ? undefined : String(p.validate_certs),
    K8S_AUTH_SSL_CA_CERT: p.ca_cert,
  };
  return Object.fromEntries(Object.entries(given).flatMap(([name, value]) => (value ? [[name, value]] : [])));
}

/** sudo on RHEL leaves /usr/local/bin out of `PATH`. */
export const programPath = 'PATH=$PATH:/usr/local/bin';

/** Creates the folder `$d`, which only the user can read, and which is removed when the script ends. */
export const privateFolder = `d=$(mktemp -d) || exit; trap 'rm -rf -- "$d"' EXIT; trap 'exit 1' HUP INT TERM`;

const commonPrelude = `${programPath}
k=\${K8S_AUTH_KUBECONFIG:-$KUBECONFIG} ca=$K8S_AUTH_SSL_CA_CERT insecure=
case $k in [~]/*) k=$HOME/\${k#??};; esac
case $ca in [~]/*) ca=$HOME/\${ca#??};; esac
case $K8S_AUTH_VERIFY_SSL in [fFnN0]*|[oO][fF]*) insecure=true;; esac
if [ -n "$HLB_KUBECONFIG$K8S_AUTH_API_KEY" ]; then ${privateFolder}; fi
if [ -n "$HLB_KUBECONFIG" ]; then k=$d/config; printf %s "$HLB_KUBECONFIG" >"$k"; chmod 600 "$k"; fi
case $k in
'') k=$HOME/.kube/config; [ -e "$k" ] || [ -n "$K8S_AUTH_HOST" ] || [ ! -r ${adminKubeconfig} ] || k=${adminKubeconfig};;
*:*) ;;
*) [ -r "$k" ] || unreadable=$k;;
esac
export KUBECONFIG="$k"`;

/** Without its kubeconfig, a client would try localhost:8080 and report that. */
const needsKubeconfig = `[ -z "$unreadable" ] || { echo "cannot read the kubeconfig $unreadable" >&2; exit 1; }`;

const tokenConfig = '{"apiVersion": "v1", "kind": "Config", "users": [{"name": "hlb-token", "user": {"token": "%s"}}]}';

export function kubectlAccess(p: KubectlAccess): Access {
  const flags = quotePaths([
    ...(p.client_cert === undefined ? [] : ['--client-certificate', p.client_cert]),
    ...(p.client_key === undefined ? [] : ['--client-key', p.client_key]),
    ...(p.impersonate_user === undefined ? [] : [`--as=${p.impersonate_user}`]),
    ...(p.impersonate_groups ?? []).map((group) => `--as-group=${group}`),
  ]);
  const proxy = p.proxy === undefined ? {} : { HTTPS_PROXY: p.proxy, NO_PROXY: p.no_proxy ?? '' };
  return {
    env: { ...clusterEnvironment, ...environmentOf(p), ...proxy },
    prelude: `${commonPrelude}
${needsKubeconfig}
if [ -n "$K8S_AUTH_API_KEY" ]; then printf ${quote(tokenConfig)} "$K8S_AUTH_API_KEY" >"$d/token"; KUBECONFIG=$k:$d/token; fi
kubectl() { command kubectl --request-timeout=60s \${K8S_AUTH_CONTEXT:+"--context=$K8S_AUTH_CONTEXT"} \${K8S_AUTH_HOST:+"--server=$K8S_AUTH_HOST"} \${K8S_AUTH_API_KEY:+--user=hlb-token} \${ca:+"--certificate-authority=$ca"} \${insecure:+--insecure-skip-tls-verify} ${flags} "$@"; }`,
  };
}

const helmFunction = (p: HelmAccess): string => `helm() { command ${quotePath(p.binary_path ?? 'helm')} "$@"; }`;

/** helm has one proxy for charts and for the API, and no proxy reaches the API of the cluster that the host belongs to. */
const directToOwnCluster = `[ "$k" != ${adminKubeconfig} ] || { NO_PROXY="\${NO_PROXY:-$no_proxy},$(sed -n 's|^ *server: *https://||p' "$k")"; export NO_PROXY; }`;

export function helmAccess(p: HelmAccess): Access {
  return {
    env: environmentOf(p),
    prelude: `${commonPrelude}
${needsKubeconfig}
export KUBECONFIG \${K8S_AUTH_CONTEXT:+"HELM_KUBECONTEXT=$K8S_AUTH_CONTEXT"} \${K8S_AUTH_HOST:+"HELM_KUBEAPISERVER=$K8S_AUTH_HOST"} \${K8S_AUTH_API_KEY:+"HELM_KUBETOKEN=$K8S_AUTH_API_KEY"} \${ca:+"HELM_KUBECAFILE=$ca"} \${insecure:+HELM_KUBEINSECURE_SKIP_TLS_VERIFY=true}
${directToOwnCluster}
${helmFunction(p)}`,
  };
}

/** For commands of helm that ask no cluster. */
export const helmAlone = (p: HelmAccess): Access => ({ env: {}, prelude: `${programPath}\n${helmFunction(p)}` });

/** Returns a query whose every exit code is an answer. */
export function scriptQuery(
  { prelude, env }: Access,
  script: string,
  options: { readonly about?: string; readonly stdin?: string; readonly timeoutMs?: number } = {},
): CommandQuery {
  return command(['sh', '-c', `${prelude}\n${script}`], { env, timeoutMs: 180_000, answers: 'any', ...options });
}

export function scriptRun({ prelude, env }: Access, script: string, options: Partial<Run>): Run {
  return runShell(`${prelude}\n${script}`, { env, ...options });
}
