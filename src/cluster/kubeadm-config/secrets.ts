import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import type { Path } from './fields.ts';

// Hand edits come from no vault, so the redactor of a run does not know their secrets. Where Kubernetes accepts any text, a
// value therefore counts as a secret unless it is known to be harmless.

export const hidden = 'HIDDEN';
const oneOf = (words: string): string => `(${words.trim().split(/\s+/).join('|')})`;

/** A slash alone proves no path, since a key in base64 may begin with one. */
const switchOrPath =
  /^(|true|false|(unix:\/\/)?\/(etc|var|run|usr|opt|srv)\/[\w./-]*|\/[\w./-]+\.(key|crt|pem|ya?ml|json))$/;
const amount = /^(-?[\d.]{1,12}(ms|[smh%]|[KMGT]i?)?){1,3}$/;
const secretName = /(pass(wd|word|phrase)?|secret|token|credentials?|key|pin)([_-]?id)?$/i;

/** The last words of the flags of Kubernetes and etcd that take a name, an address or a choice. */
const harmlessFlag = new RegExp(
  `(^|-)${oneOf(`
    (ca|cert|key)?file path dir(ectory)? (kube)?config conf address(es)? ip cidrs? range dns domain urls? uri endpoint servers
    overrides? cluster (host)?names? namespace issuer audiences claim prefix client-id provider(-id)? modes? types? plugins
    gates controllers suites algs version format level outputs metrics policy driver cgroups? image labels taints reserved
    cpus hard soft sizes sysctls backend lock vmodule origins directives paths plugin root policy-options scope allocatable period
  `)}$|^requestheader-`,
);

/** The variables of Go, of proxies and of kube-vip. */
const harmlessVariable = new RegExp(
  `^${oneOf(`
    GO(GC|MAXPROCS|MEMLIMIT|DEBUG) TZ (https?|no)_proxy AWS_(DEFAULT_)?REGION address (lb_)?port dns_mode prometheus_server
    (vip|cp|svc)_(interface|address|cidr|subnet|namespace|leasename|leaseduration|renewdeadline|retryperiod) lb_fwdmethod
  `)}$`,
  'i',
);

/** A URL may have a secret as its login, its query or a long part of its path. */
export const withoutLogin = (text: string): string =>
  text
    .replaceAll(/:\/\/[^\s,]*@/g, `://${hidden}@`)
    .replaceAll(/\?(?!exclude=|serializable=)[^\s,]+/g, `?${hidden}`)
    .replaceAll(/(https?:\/\/[^\s,/]+\/)[^\s,]*[\w-]{20}[^\s,]*/g, `$1${hidden}`);

/** hlb knows nothing about the program of a sidecar, so only the names of its flags are harmless. "manager" is kube-vip's. */
function shownArgument(word: string): string {
  const [, flag = '', value = ''] = /^(--[a-z][a-z.-]*(?:=|$)|-[a-z](?:=|$)|manager$|)(.*)$/s.exec(word) ?? [];
  return switchOrPath.test(value) ? word : `${flag}${hidden}`;
}

/** The plugins of CoreDNS that take no credentials: https://coredns.io/plugins/ */
const harmlessPlugin = new RegExp(
  `^${oneOf(`
    acl any autopath bind bufsize cache cancel chaos debug dns64 errors file forward header health hosts import k8s_external
    kubernetes loadbalance local log loop metadata minimal multisocket nsid pprof prometheus ready reload rewrite root template
    timeouts tls transfer view whoami
  `)}$`,
);

/** Keeps the number of lines. Of the other plugins, only the first word of each line is shown. */
function shownCorefile(text: string): string {
  let [depth, plugin] = [0, ''];
  const shownLine = (line: string): string => {
    const [, indent = '', code = '', comment = ''] = /^(\s*)((?:[^#]|(?<=\S)#)*)(.*)$/s.exec(line) ?? [];
    const words = code.split(/\s+/).filter(Boolean);
    const [first = '', ...rest] = words;
    if (depth === 1) plugin = first;
    const isHarmless = depth <= 0 || harmlessPlugin.test(plugin) || rest.every((word) => word === '{');
    depth += words.filter((word) => word === '{').length - words.filter((word) => word === '}').length;
    if (!isHarmless) return `${indent}${first} ${hidden}${words.at(-1) === '{' ? ' {' : ''}`;
    const isSecretComment = /pass|secret|token|key|credential/i.test(comment);
    return withoutLogin(indent + code + (isSecretComment ? `# ${hidden}` : comment));
  };
  return text.split('\n').map(shownLine).join('\n');
}

export function shownText(text: string, path: Path): string {
  const isIn = (place: RegExp): boolean => path.some((part) => place.test(part));
  const name = (path.at(path.at(-1) === 'value' ? -2 : -1) ?? '').replace(/^\[|\]$/g, '');
  const shownIf = (isHarmless: boolean): string => (isHarmless ? withoutLogin(text) : hidden);
  if (switchOrPath.test(text)) return text;
  if (name === 'Corefile') return shownCorefile(text);
  if (isIn(/^(flag|extraArgs|kubelet_flags)$/))
    return shownIf(!secretName.test(name) && (amount.test(text) || harmlessFlag.test(name)));
  if (isIn(/^(args|command)$/)) return shownArgument(text);
  if (path.at(-1) === 'value' && !isIn(/^(tolerations|sysctls|registerWithTaints)$/))
    return shownIf(harmlessVariable.test(name));
  if (isIn(/^(annotations|staticPodURLHeader|flexVolume|volumeAttributes)$/))
    return shownIf(name.startsWith('kubeadm.kubernetes.io/'));
  // All other fields have a meaning that Kubernetes defines. "key" is that of a taint or a selector.
  return shownIf(name === 'key' || !secretName.test(name));
}

/** Replaces every text that may be a secret. `path` is that of the value, as a field or in the settings. */
export function withoutSecrets(value: Json, path: Path): Json {
  if (typeof value === 'string') return shownText(value, path);
  if (Array.isArray(value)) return value.map((one) => withoutSecrets(one, path));
  if (!isJsonObject(value)) return value;
  const { name } = value;
  const pathTo = (key: string): Path => [...path, ...(key === 'value' && typeof name === 'string' ? [name] : []), key];
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, withoutSecrets(one, pathTo(key))]));
}

export const mayHaveSecret = (document: Json): boolean =>
  JSON.stringify(withoutSecrets(document, [])) !== JSON.stringify(document);

const mapLeaves = (value: Json, map: (leaf: Json) => Json): Json => {
  if (Array.isArray(value)) return value.map((one) => mapLeaves(one, map));
  if (!isJsonObject(value)) return map(value);
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, mapLeaves(one, map)]));
};

/**
 * Hides the secrets of a kubeconfig, or of a configuration whose fields Kubernetes defines, such as an audit policy. Returns
 * undefined for any other document.
 */
export function fileWithoutSecrets(document: JsonObject): JsonObject | undefined {
  const { apiVersion, kind } = document;
  const isOfKubernetes = typeof apiVersion === 'string' && /\.k8s\.io\//.test(apiVersion);
  if (kind !== 'Config' && (!isOfKubernetes || kind === 'EncryptionConfiguration')) return undefined;
  const shown = (value: Json, path: Path): Json => {
    if (Array.isArray(value)) return value.map((one) => shown(one, path));
    // Everything about a login of a kubeconfig is secret, and so is what an extension stores.
    const isLogin = path.join() === 'users,user' || path.includes('extensions');
    if (isLogin) return mapLeaves(value, () => hidden);
    return isJsonObject(value) && kind === 'Config' ? fields(value, path) : withoutSecrets(value, path);
  };
  const fields = (object: JsonObject, path: Path): JsonObject =>
    Object.fromEntries(Object.entries(object).map(([key, one]) => [key, shown(one, [...path, key])]));
  return fields(document, []);
}

const leavesOf = (value: Json): readonly Json[] =>
  value !== null && typeof value === 'object' ? Object.values(value).flatMap(leavesOf) : [value];

/** Marks each hidden text of `shown` whose real value is not in `former`, so that a diff has a line for a changed secret. */
export function withNewSecretsMarked(shown: Json, real: Json, former: Json): Json {
  const [known, reals] = [new Set(leavesOf(former)), leavesOf(real).values()];
  return mapLeaves(shown, (leaf) => {
    const { value = null } = reals.next();
    return typeof leaf !== 'string' || leaf === value || known.has(value) ? leaf : `${leaf} (new)`;
  });
}
