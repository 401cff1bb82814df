import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { components } from '../../../../src/cluster/model/components.ts';
import { type AddOn, renderedByKubeadm, type Stored } from '../../../../src/cluster/kubeadm-config/stored.ts';
import { Finding } from '../../../../src/cluster/model/finding.ts';
import { getOrAdd } from '../../../../src/core/memo.ts';
import type { JsonObject } from '../../../../src/core/value.ts';
import type { Module } from '../../../../src/modules/contract/define.ts';
import clusterConfig from '../../../../src/cluster/configuration/steps/cluster_config.ts';
import kubeadmConfig from '../../../../src/cluster/configuration/steps/kubeadm_config.ts';
import { runCase } from '../../../../src/modules/testing/api.ts';
import { Case } from '../../../../src/modules/testing/case.ts';
import { modelOf } from '../described.ts';
import { type Accepted, accepted, inventoryWith, type Version } from './inventories.ts';

/** Returns what kubeadm wrote for these settings. "npm run record:kubeadm" keeps only the files that differ from "plain". */
export function recorded(version: Version, settings: Accepted | 'rejected', file: string): string {
  const path = (name: string): string => join(import.meta.dirname, '../../../fixtures/kubeadm', version, name, file);
  return readFileSync(existsSync(path(settings)) ? path(settings) : path('plain'), 'utf8');
}

export const plainCluster = { addon_overrides: {}, dns_upstreams: [], dns_stub_domains: {} };

export function storedFor(version: Version, settings: Accepted): Stored {
  const stored = renderedByKubeadm(recorded(version, settings, 'cluster.txt'), '', plainCluster);
  if (stored === undefined) throw new Error(`Expected ConfigMaps in the dry run of ${version}`);
  return stored;
}

export interface Situation {
  readonly version: Version;
  /** The settings with which the cluster was made and recorded, and those that the inventory has now. */
  readonly made?: Accepted;
  readonly wanted?: Accepted;
  /** Further variables of the inventory, which do not change what kubeadm renders. */
  readonly vars?: JsonObject;
  /** Whether the operator allows `drift/settings`. */
  readonly erases?: boolean;
  /** A hand edit: in the named file or ConfigMap, a text and its replacement. */
  readonly edit?: readonly [name: string, from: string, to: string];
  /** Answers that replace those of the healthy host. */
  readonly host?: readonly object[];
  readonly done?: readonly object[];
}

export const fileFact = (path: string, content: string) => ({
  ask: { kind: 'file', path },
  fact: { exists: true, content, mode: '0600' },
});
export const noFile = (path: string) => ({ ask: { kind: 'file', path }, fact: { exists: false } });
export const printed = (argv: readonly string[], stdout: string) => ({
  ask: { kind: 'command', argv },
  fact: { stdout },
});
export const dryRun = (fact: object) => ({ ask: { kind: 'command', answers: [{ code: 0 }, { code: 3 }] }, fact });
export const kubeadmIs = (version: string) => printed(['kubeadm', 'version', '-o', 'short'], `${version}\n`);

function edited(name: string, text: string, edit: Situation['edit']): string {
  if (edit?.[0] !== name) return text;
  if (!text.includes(edit[1])) throw new Error(`Expected "${edit[1]}" in ${name}`);
  return text.replace(edit[1], edit[2]);
}

const Ran = z.object({
  changes: z.array(z.record(z.string(), z.unknown())).default([]),
  disrupts: z.array(z.string()).default([]),
  result: z.looseObject({ findings: z.array(Finding).default([]) }).default({ findings: [] }),
});

async function ran(module: Module, settings: Accepted, situation: Situation, params: object, host: readonly object[]) {
  const { cluster, node } = await modelOf(
    inventoryWith(
      { ...accepted[settings], ...situation.vars, ...(situation.erases && { allow: ['drift/settings'] }) },
      situation.version,
    ),
  );
  const all = JSON.parse(JSON.stringify({ cluster, node: node('cp1'), ...params }));
  const came = runCase(module, Case.parse({ params: all, host, done: situation.done, later: [{}] }));
  if (came.invalid !== undefined) throw new Error(came.invalid);
  const { changes, disrupts, result } = Ran.parse(came);
  const refusal = came.plan?.kind === 'refuse' ? came.plan.reason : undefined;
  return {
    changes,
    disrupts,
    result,
    refusal,
    reasons: result.findings.map(({ kind, reason }) => `${kind}: ${reason}`),
  };
}

const recordings = new Map<string, ReturnType<typeof ran>>();

/** Lets a module record the settings of a healthy host. Most cases start from the same record. */
const recordedBy = (module: Module, version: Version, made: Accepted, host: () => readonly object[]) =>
  getOrAdd(recordings, `${module.name} ${version} ${made}`, () =>
    ran(module, made, { version }, { state: 'recorded' }, host()),
  );

const kubeletPatch = {
  path: 'kubeletconfiguration~hlb+merge.json',
  content: `${JSON.stringify(accepted.tuned.kubelet_config, null, 2)}\n`,
};

const scheduler = { name: 'kube-scheduler', env: [{ name: 'GOGC', value: '50' }] };
const schedulerPatch = {
  path: 'kube-scheduler~hlb-env+strategic.json',
  content: `${JSON.stringify({ spec: { containers: [scheduler] } }, null, 2)}\n`,
};

function nodeFacts({ version, made = 'plain', wanted = made, edit }: Situation): readonly object[] {
  const live = (file: string): string => edited(file, recorded(version, made, file), edit);
  const rendered = ['config', ...components].map(
    (name) => `${name} ${Buffer.from(recorded(version, wanted, `${name}.yaml`)).toString('base64')}\n`,
  );
  return [
    ...components.map((one) => fileFact(`/etc/kubernetes/manifests/${one}.yaml`, live(`${one}.yaml`))),
    fileFact('/var/lib/kubelet/config.yaml', live('config.yaml')),
    fileFact('/etc/kubernetes/pki/apiserver.crt', live('apiserver.crt')),
    fileFact('/etc/kubernetes/kubelet.conf', ''),
    kubeadmIs(version),
    printed(['kubelet', '--version'], `Kubernetes ${version}\n`),
    dryRun({ stdout: rendered.join('') }),
    {
      ask: { kind: 'command' },
      fact: { stdout: edited('command line', 'words:\n/usr/bin/kubelet\n--config=/c\n', edit) },
    },
    { ask: { kind: 'file' }, fact: { exists: false } },
    { ask: { kind: 'directory' }, fact: { entries: made === 'tuned' ? [schedulerPatch, kubeletPatch] : [] } },
    { ask: { kind: 'containers' } },
  ];
}

/** Runs `kubeadm_config` on a control plane whose settings the module itself has recorded. */
export async function onNode(situation: Situation, params: object, module = kubeadmConfig) {
  const { version, made = 'plain', wanted = made, host = [] } = situation;
  const first = await recordedBy(kubeadmConfig, version, made, () => nodeFacts({ version, made }));
  const records = first.changes.flatMap(({ path, content }) =>
    typeof path === 'string' && typeof content === 'string' ? [fileFact(path, content)] : [],
  );
  return ran(module, wanted, situation, params, [...host, ...records, ...nodeFacts(situation)]);
}

export const kubectl = [
  'kubectl',
  '--kubeconfig=/etc/kubernetes/admin.conf',
  '--request-timeout=20s',
  '--namespace=kube-system',
];

/** The answer of kubectl about an object; without one, the object does not exist. */
export const got = (kind: string, name: string, object?: object) =>
  printed([...kubectl, 'get', kind, name, '--ignore-not-found', '-o', 'json'], object ? JSON.stringify(object) : '');

export function proxyPods(ready: Readonly<Record<string, boolean>>, deleted?: string) {
  const items = Object.entries(ready).map(([nodeName, isReady]) => ({
    spec: { nodeName },
    status: { conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }] },
  }));
  const nodes = Object.keys(ready).flatMap((name) => (name === deleted ? [] : { metadata: { name }, status: {} }));
  return [
    printed([...kubectl, 'get', 'pods', '-l', 'k8s-app=kube-proxy', '-o', 'json'], JSON.stringify({ items })),
    printed([...kubectl.slice(0, -1), 'get', 'nodes', '--output=json'], JSON.stringify({ items: nodes })),
  ];
}

function clusterFacts({ version, made = 'plain', wanted = made, edit }: Situation): readonly object[] {
  const stored = storedFor(version, made);
  const map = (name: string, key: string, text = '') =>
    got('configmap', name, { data: { [key]: edited(name, text, edit) } });
  const workload = (kind: string, name: string, addOn: AddOn | undefined) => {
    const { resources, ...pods } = addOn?.overridable ?? {};
    const spec = { ...pods, containers: [{ name, image: addOn?.image, resources }] };
    return got(kind, name, JSON.parse(edited(kind, JSON.stringify({ spec: { template: { spec } } }), edit)));
  };
  return [
    map('kubeadm-config', 'ClusterConfiguration', stored.clusterConfiguration),
    map('kubelet-config', 'kubelet', stored.kubeletConfiguration),
    map('kube-proxy', 'config.conf', stored.kubeProxy?.configuration),
    workload('daemonset', 'kube-proxy', stored.kubeProxy),
    workload('deployment', 'coredns', stored.coreDns),
    map('coredns', 'Corefile', z.string().parse(stored.coreDns?.overridable['Corefile'])),
    got('configmap', 'hlb-applied'),
    ...proxyPods({ cp1: true, w1: true }),
    kubeadmIs(version),
    dryRun({ stdout: edited('dry run', recorded(version, wanted, 'cluster.txt'), edit) }),
    { ask: { kind: 'file' }, fact: { exists: false } },
  ];
}

/** One kubectl reads all ConfigMaps. Its answer has the first fact about each. */
export function allMaps(facts: readonly object[]) {
  const names = ['kubeadm-config', 'kubelet-config', 'kube-proxy', 'coredns', 'hlb-applied'];
  const items = names.flatMap((name) => {
    const stdout = facts.find(({ ask }) => ask.argv?.join(' ').includes(`get configmap ${name} `))?.fact.stdout;
    return stdout ? { metadata: { name }, ...JSON.parse(stdout) } : [];
  });
  const argv = [...kubectl, 'get', 'configmap', ...names, '--ignore-not-found', '-o', 'json'];
  return printed(argv, JSON.stringify({ items }));
}

const withAllMaps = (facts: readonly object[]): readonly object[] => [...facts, allMaps(facts)];

/** Runs `cluster_config` on a cluster whose settings the module itself has recorded. */
export async function onCluster(situation: Situation, params: object) {
  const { version, made = 'plain', wanted = made, host = [] } = situation;
  const first = await recordedBy(clusterConfig, version, made, () => withAllMaps(clusterFacts({ version, made })));
  const record = got('configmap', 'hlb-applied', JSON.parse(z.string().parse(first.changes[0]?.['stdin'])));
  return ran(clusterConfig, wanted, situation, params, withAllMaps([...host, record, ...clusterFacts(situation)]));
}
