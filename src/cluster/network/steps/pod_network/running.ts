import { gunzipSync } from 'node:zlib';
import { z } from 'zod';
import type { PluginRecord, PluginRelease } from '../../installed.ts';
import type { PluginSource } from '../../source.ts';
import { err, ok, type Result, tried } from '../../../../core/result.ts';
import type { CommandQuery } from '../../../../host/observation.ts';
import { clusterEnvironment } from '../../../../host/proxy.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import { nodesOf, nodesQuery } from '../../../objects/kube-nodes.ts';
import { ParsedObject, parseJson } from '../../../objects/kube-objects.ts';
import { complaintOf, kubectlList, kubectlObject, kubectlQuery } from '../../../objects/kubectl.ts';
import type { RunningNetwork } from './decide.ts';

/** The questions to a running cluster about its network. They need no helm, which only one control plane may have. */

/** A Secret, because values may be secret. */
export const recordName = 'hlb-network-plugin';

/** The task may have a proxy for the download of a manifest. */
const direct = (query: CommandQuery): CommandQuery => ({ ...query, env: { ...clusterEnvironment, NO_PROXY: '*' } });
export const get = (...words: readonly string[]) => direct(kubectlQuery(adminKubeconfig, ['get', ...words]));

const nodes = direct(nodesQuery(adminKubeconfig));
const daemons = get('daemonsets', '--all-namespaces', '--output=json');
const config = get('configmap', 'kubeadm-config', '--namespace=kube-system', '--output=jsonpath={.data.*}');
// playbooks/roles/network/files/read-nodes.yaml
const binding = get('clusterrolebinding', 'hlb:pod-network', '--ignore-not-found', '--output=name');
const deployments = get('deployments', '--all-namespaces', '--output=json');
const record = get('secret', recordName, '--namespace=kube-system', '--ignore-not-found', '--output=json');

function releasesQuery(source: PluginSource): CommandQuery | undefined {
  if (source.kind !== 'chart') return undefined;
  const selector = `--selector=owner=helm,name=${source.release},status!=superseded`;
  return get('secrets', `--namespace=${source.namespace}`, selector, '--output=json');
}

export function clusterQueries(source: PluginSource): readonly CommandQuery[] {
  const own = source.kind === 'bridge' ? [] : [record, releasesQuery(source) ?? deployments];
  return [nodes, daemons, config, binding, ...own];
}

const volume = z.object({ hostPath: z.object({ path: z.string() }).optional() });
const workloadList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({
        name: z.string(),
        namespace: z.string(),
        annotations: z.record(z.string(), z.string()).default({}),
      }),
      spec: z.object({ template: z.object({ spec: z.object({ volumes: z.array(volume).default([]) }) }) }),
    }),
  ),
});

const recordSecret = z.object({ data: z.object({ record: z.string() }) });
const Recorded = z.object({ origin: z.string(), values: ParsedObject });
const releaseList = z.object({ items: z.array(z.object({ data: z.object({ release: z.string() }) })) });

const Revision = z.object({
  version: z.int(),
  info: z.object({ status: z.string() }),
  chart: z.object({ metadata: z.object({ name: z.string(), version: z.string() }) }),
  config: ParsedObject.nullish(),
});

const fromBase64 = (text: string): Buffer => Buffer.from(text, 'base64');

/** helm stores a revision as JSON with gzip and base64: https://github.com/helm/helm/blob/main/pkg/storage/driver/util.go */
function revisionIn(data: string): z.output<typeof Revision> | undefined {
  return tried(() => parseJson(gunzipSync(fromBase64(fromBase64(data).toString())).toString(), Revision));
}

function releaseOf(source: PluginSource, seen: Seen): Result<PluginRelease | undefined, string> {
  const query = releasesQuery(source);
  const secrets = query === undefined ? ok({ items: [] }) : kubectlList(seen(query), releaseList);
  if (!secrets.ok) return secrets;
  const revisions = secrets.value.items.flatMap(({ data }) => revisionIn(data.release) ?? []);
  if (revisions.length < secrets.value.items.length) return err('a Secret of helm holds no release that hlb can read');
  const newestFirst = revisions.toSorted((one, other) => other.version - one.version);
  const [last] = newestFirst;
  if (last === undefined || last.info.status === 'uninstalled') return ok(undefined);
  // hlb records no values of an upgrade that has failed, so they would pass for hand edits.
  const { chart, config: values } = newestFirst.find(({ info }) => info.status === 'deployed') ?? last;
  const { name, version } = chart.metadata;
  return ok({ chart: name, version, status: last.info.status, values: values ?? {} });
}

export interface RunningPlugin extends RunningNetwork {
  readonly release: PluginRelease | undefined;
  readonly record: PluginRecord | undefined;
  /** The DaemonSets, and for a manifest also the Deployments. `id` is NAMESPACE/NAME. */
  readonly workloads: readonly { readonly id: string; readonly release: string | undefined }[];
}

export function runningPlugin(source: PluginSource, seen: Seen): Result<RunningPlugin, string> {
  const failed = clusterQueries(source).find((one) => seen(one).code !== 0);
  if (failed !== undefined) return err(complaintOf(seen(failed)));
  const found = nodesOf(seen(nodes));
  if (!found.ok) return found;
  const sets = kubectlList(seen(daemons), workloadList);
  if (!sets.ok) return sets;
  const others = source.kind === 'manifest' ? kubectlList(seen(deployments), workloadList) : ok({ items: [] });
  if (!others.ok) return others;
  const release = releaseOf(source, seen);
  if (!release.ok) return release;
  const secret = source.kind === 'bridge' ? ok(undefined) : kubectlObject(seen(record), recordSecret);
  if (!secret.ok) return secret;
  const [settings, bound] = [seen(config).stdout, seen(binding).stdout.trim()];
  if (!/^networking:/m.test(settings)) return err('the ConfigMap kubeadm-config has no section "networking"');
  if (bound !== '' && !bound.endsWith('/hlb:pod-network'))
    return err('it printed something else than the name of the binding hlb:pod-network');
  const idOf = ({ metadata }: (typeof sets.value.items)[number]): string => `${metadata.namespace}/${metadata.name}`;
  return ok({
    nodes: found.value,
    podSubnet: /^\s*podSubnet: *["']?([^\s"']*)/m.exec(settings)?.[1] ?? '',
    hasBridge: bound !== '',
    hasKubeProxy: sets.value.items.some((one) => one.metadata.name === 'kube-proxy'),
    installers: sets.value.items
      .filter((one) => one.spec.template.spec.volumes.some(({ hostPath }) => hostPath?.path.startsWith('/etc/cni')))
      .map(idOf),
    release: release.value,
    record: secret.value && parseJson(fromBase64(secret.value.data.record).toString(), Recorded),
    workloads: [...sets.value.items, ...others.value.items].map((one) => ({
      id: idOf(one),
      release: one.metadata.annotations['meta.helm.sh/release-name'],
    })),
  });
}
