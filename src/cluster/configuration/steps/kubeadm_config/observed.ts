import { err, ok, type Result } from '../../../../core/result.ts';
import type { JsonObject } from '../../../../core/value.ts';
import { command, directory, file } from '../../../../host/ask.ts';
import { contentOf, fileText } from '../../../../host/content.ts';
import type { CommandQuery, FileQuery, Observation } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { kubeletConfig, kubeletFlagsFile, kubeletKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import type { Inputs } from '../../../../modules/contract/need.ts';
import { imageIn, manifestQueryOf, manifestText, stoppedQueryOf } from '../../../control-plane/host/control-plane.ts';
import { withAdopted } from '../../../kubeadm-config/adopted.ts';
import type { Comparison, NodeTarget } from '../../../kubeadm-config/comparison.ts';
import type { FileTexts } from '../../../kubeadm-config/diffs.ts';
import { kubeadmInput, rejection, type Situation } from '../../../kubeadm-config/documents.ts';
import { dropsDefaultThresholds, evictionPatch, wantsDefaultThresholds } from '../../../kubeadm-config/eviction.ts';
import {
  documentIn,
  flagsOfPod,
  isFlagOfJoin,
  isKubeletConfig,
  Mapping,
  pathOf,
  podIn,
  recordIn,
} from '../../../kubeadm-config/fields.ts';
import { hlbDirectory, type Patch, patchesDirectory, type ShippedFile } from '../../../kubeadm-config/files.ts';
import { kubeletOrderProblem } from '../../../kubeadm-config/flag-order.ts';
import { filesOfRoot, isProfiling, staysUnrestricted } from '../../../kubeadm-config/hardening.ts';
import { formerNamesQuery, withFormerNames } from '../../../kubeadm-config/host/former-names.ts';
import {
  fileNeed,
  kubeadmVersion,
  onlyReports,
  rejected,
  renderQuery,
  type SettingsParams,
  type Sources,
  sourcesOf,
} from '../../../kubeadm-config/host/kubeadm-render.ts';
import { keysFileOf, keysPathOfManifest } from '../../../kubeadm-config/keys-path.ts';
import {
  compareNode,
  type Documents,
  foreignKubeletFlags,
  kubeletFlagsIn,
  namedCertificates,
  nodeFields,
  recordPath,
  runningKubeletFlags,
  wantedCertificateNames,
  wantedKubeletFlags,
} from '../../../kubeadm-config/node.ts';
import { hasOwnReserve, reservePatch } from '../../../kubeadm-config/reserve.ts';
import type { Compared } from '../../../kubeadm-config/rules.ts';
import { unsupportedChanges } from '../../../kubeadm-config/unsupported.ts';
import { kubeletCommandLine } from '../../../kubelet/host/kubelet-process.ts';
import { certificateNames } from '../../../model/certificate.ts';
import { type Component, componentsIn } from '../../../model/components.ts';
import { configuredEndpoint } from '../../../model/settings/topology.ts';
import { versionIn, versionText } from '../../../model/versions.ts';
import { emulationFlag } from '../../../releases/emulation.ts';

const withText = (path: string): FileQuery => file(path, { follow: true, contentLimit: 256 * 1024 });
const withHash = (path: string): FileQuery => file(path, { follow: true, hashes: ['sha256'] });

export const joined = file(kubeletKubeconfig);
const patchFiles = directory(patchesDirectory, { depth: 1, hashes: ['sha256'] });
const kubeletVersion = command(['kubelet', '--version'], {
  answers: [{ code: 0, says: String.raw`^Kubernetes v1\.\d+\.\d+` }],
});

const componentsOf = (p: SettingsParams): readonly Component[] =>
  p.node.is_control_plane ? componentsIn(p.cluster) : [];
const targetsOf = (p: SettingsParams): readonly NodeTarget[] => [...componentsOf(p), 'kubelet', 'files'];

const textAt = (seen: Seen, path: string): string | undefined => fileText(seen(withText(path)));

/** The files of the inventory, and those that hlb shipped earlier. */
function shippedPaths(sources: Sources, seen: Seen): readonly string[] {
  const recorded = [...(recordIn(textAt(seen, recordPath('files')))?.keys() ?? [])].map((one) => pathOf(one)[1] ?? '');
  const earlier = recorded.filter((path) => path.startsWith('/etc/kubernetes/') && !path.startsWith(patchesDirectory));
  return [...new Set([...sources.files.map(({ path }) => path), ...earlier])];
}

/** The questions about the files that hlb ships. Hosts that have not joined answer them too. */
export function fileQueries(p: SettingsParams, sources: Sources, seen: Seen): readonly Observation[] {
  const record = withText(recordPath('files'));
  const names = p.node.is_control_plane ? [formerNamesQuery] : [];
  const first = [joined, kubeadmVersion, patchFiles, record, file(p.cluster.encryption_file), ...names];
  return seen.maybe(record) === undefined ? first : [...first, ...shippedPaths(sources, seen).map(withHash)];
}

/** The files of `control_plane_files` as the project stores them, which may be in a vault. */
export const storedFileNeeds = ({ cluster, node }: SettingsParams) =>
  (node.is_control_plane ? cluster.control_plane_files : []).map(
    (path) => ({ ...fileNeed(cluster, path), decrypt: false }) as const,
  );

/** The questions of `--diff`: the texts of the shipped files that differ from the inventory. */
export const textQueries = (sources: Sources, seen: Seen): readonly FileQuery[] =>
  seen.maybe(withText(recordPath('files'))) === undefined
    ? []
    : shippedPaths(sources, seen)
        .filter((path) => {
          const fact = seen.maybe(withHash(path));
          const wanted = sources.files.find((one) => one.path === path)?.content.sha256;
          return fact?.exists === true && fact.hashes.sha256 !== wanted;
        })
        .map(withText);

/** Leaves out the files that the project keeps in a vault. */
export function fileTexts(p: SettingsParams, inputs: Inputs, seen: Seen): FileTexts {
  const sources = sourcesOf(p, inputs);
  const stored = new Set(storedFileNeeds(p).map((need) => inputs(need).content.sha256));
  const secret = sources.files.filter(({ content }) => !stored.has(content.sha256)).map(({ path }) => path);
  const live = textQueries(sources, seen).map((query) => ({ path: query.path, text: fileText(seen(query)) ?? '' }));
  const byPath = (all: readonly ShippedFile[]) =>
    new Map(all.filter(({ path }) => !secret.includes(path)).map(({ path, text }) => [path, text]));
  return { live: byPath(live), wanted: byPath(sources.files) };
}

function isNewOrHas({ name }: Patch, seen: Seen): boolean {
  const record = seen.maybe(withText(recordPath('files')));
  return (
    seen.maybe(joined)?.exists === false ||
    seen.maybe(patchFiles)?.entries.some(({ path }) => path === name) === true ||
    (record && fileText(record))?.includes(name) === true
  );
}

/** A running kubelet gets the patch only together with its first threshold, which restarts it anyway. */
function mergesThresholds({ cluster, node }: SettingsParams, { patches }: Sources, seen: Seen): boolean {
  if (!wantsDefaultThresholds(node.kubelet_config, patches, cluster.kubernetes_version)) return false;
  if (isNewOrHas(evictionPatch, seen)) return true;
  const [fact, kubelet] = [seen.maybe(withText(kubeletConfig)), seen.maybe(kubeletVersion)];
  const text = (fact && fileText(fact)) ?? '';
  const live = isKubeletConfig(text) ? documentIn(text, Mapping) : undefined;
  return (
    live !== undefined &&
    !dropsDefaultThresholds(live) &&
    wantsDefaultThresholds(node.kubelet_config, patches, kubelet?.stdout ?? '')
  );
}

/** Adds hlb's reserve of CPU and memory, and the default thresholds of eviction, to the patches of a node that is new or has them. */
export function withKubeletDefaults(p: SettingsParams, sources: Sources, seen: Seen): Sources {
  const patches = [
    ...sources.patches,
    ...(isNewOrHas(reservePatch, seen) && !hasOwnReserve(p.node, sources.patches) ? [reservePatch] : []),
    ...(mergesThresholds(p, sources, seen) ? [evictionPatch] : []),
  ];
  return { ...sources, patches };
}

/** Leaves out the encryption keys, so that no playbook removes them because an earlier inventory has shipped them. */
export function liveHashes(p: SettingsParams, sources: Sources, seen: Seen): Documents['hashes'] {
  const runs = p.node.is_control_plane && seen(joined).exists;
  const keys = [keysFileOf(p.cluster), runs ? keysPathOfManifest(manifestText('kube-apiserver', seen)) : ''];
  const facts = [
    ...shippedPaths(sources, seen).map((path) => ({ path, file: seen(withHash(path)) })),
    ...seen(patchFiles).entries.map((one) => ({ ...one, path: `${patchesDirectory}/${one.path}` })),
  ];
  return new Map(
    facts.flatMap(({ path, file: fact }) =>
      fact.exists && !keys.includes(path) ? [[path, fact.hashes.sha256 ?? '']] : [],
    ),
  );
}

/** Returns the shipped files and the patches, by their path on the host. */
export const wantedFiles = ({ files, patches }: Sources) =>
  new Map([
    ...files.map(({ path, content }) => [path, content] as const),
    ...patches.map(({ name, text }) => [`${patchesDirectory}/${name}`, contentOf(text)] as const),
  ]);

export const modeQueries = ({ node }: SettingsParams) =>
  filesOfRoot(node.runs_etcd === true).map(({ path }) => file(path));

/** Follows no link: that of a masked unit leads to /dev/null. */
export const openFiles = ({ node }: SettingsParams, seen: Seen) =>
  filesOfRoot(node.runs_etcd === true).filter(({ path, mode }) => {
    const fact = seen(file(path));
    return fact.exists && fact.type !== 'link' && (fact.mode & 0o777 & ~mode) !== 0;
  });

/** A default of hlb must not make every "hlb apply" on a cluster with one API server ask for a downtime. */
function keepsProfiling({ cluster, node }: SettingsParams, seen: Seen): boolean {
  if (!node.is_control_plane || cluster.control_planes.length > 1 || cluster.accept_downtime) return false;
  const pod = podIn(manifestText('kube-apiserver', seen) ?? '');
  return (
    pod !== undefined && ![...flagsOfPod(pod), ...(cluster.kubeadm_config.apiServer?.extraArgs ?? [])].some(isProfiling)
  );
}

function apiServerFlags({ node }: SettingsParams, seen: Seen) {
  const pod = node.is_control_plane ? podIn(manifestText('kube-apiserver', seen) ?? '') : undefined;
  return pod === undefined ? [] : flagsOfPod(pod);
}

export function liveQueries(p: SettingsParams): readonly Observation[] {
  const certificates = p.node.is_control_plane ? namedCertificates.map(({ base }) => `${base}.crt`) : [];
  return [
    kubeletVersion,
    kubeletCommandLine,
    ...modeQueries(p),
    ...componentsOf(p).flatMap((one) => [manifestQueryOf(one), stoppedQueryOf(one)]),
    ...[kubeletConfig, kubeletFlagsFile, ...certificates, ...targetsOf(p).map(recordPath)].map(withText),
  ];
}

export function liveDocuments(p: SettingsParams, sources: Sources, seen: Seen): Documents {
  return {
    manifests: new Map(componentsOf(p).map((one) => [one, manifestText(one, seen) ?? ''])),
    kubeletConfig: textAt(seen, kubeletConfig) ?? '',
    kubeletFlags: kubeletFlagsIn(textAt(seen, kubeletFlagsFile) ?? ''),
    certificateNames: new Map(
      p.node.is_control_plane
        ? namedCertificates.map(({ phase, base }) => [phase, certificateNames(textAt(seen, `${base}.crt`))])
        : [],
    ),
    hashes: liveHashes(p, sources, seen),
  };
}

function versionsOf(p: SettingsParams, seen: Seen): Pick<Compared, 'versions' | 'isBetweenVersions'> {
  const kubeadm = versionIn(seen(kubeadmVersion).stdout);
  const ofPods = componentsOf(p).flatMap((one) =>
    one === 'etcd' ? [] : (versionIn(imageIn(manifestText(one, seen) ?? '') ?? '') ?? []),
  );
  const kubelet = versionIn(seen(kubeletVersion).stdout);
  const isEmulating = componentsOf(p).some((one) => manifestText(one, seen)?.includes(`--${emulationFlag}=`));
  const isChosen = p.cluster.kubeadm_config.apiServer?.extraArgs?.some(({ name }) => name === emulationFlag);
  const running = ofPods[0] ?? kubelet;
  const text = (version: typeof running): string => (version === undefined ? 'missing' : versionText(version));
  return {
    versions: { kubeadm: text(kubeadm), running: text(running), wanted: p.cluster.kubernetes_version },
    // An upgrade replaces etcd before it installs kubelet.
    isBetweenVersions:
      (isEmulating && !isChosen) ||
      [kubeadm, kubelet].some((one) => one?.minor !== running?.minor) ||
      ofPods.some((one) => text(one) !== text(running)),
  };
}

/** The situation of a cluster that does not exist yet. */
export const newSituation = ({ cluster }: SettingsParams, { files }: Sources, seen: Seen): Situation => ({
  version: cluster.kubernetes_version,
  endpoint: configuredEndpoint(cluster),
  files,
  hasEncryptionFile: seen(file(cluster.encryption_file)).exists,
});

/**
 * A worker has the certificate of the CA without its key. The phases of "kubeadm init" take that for an external CA and ask
 * for the certificates of a control plane, so they are shown this directory, which does not exist.
 */
const noCertificates = `${hlbDirectory}/no-pki`;

/** In the state `upgraded`, kubeadm chooses the version of etcd. In all others, etcd keeps its version. */
type Rendering = SettingsParams & { readonly state: string };

/** Returns kubeadm's input for a node that has joined. Between two versions, it is the one of the upgrade. */
export function inputOf(p: Rendering, sources: Sources, seen: Seen): string {
  const { versions, isBetweenVersions } = versionsOf(p, seen);
  const hasEtcd = componentsOf(p).includes('etcd');
  const pod = hasEtcd ? podIn(manifestText('etcd', seen) ?? '') : undefined;
  // Without its manifest, only the record knows the version of etcd that has written the data.
  const image = pod?.spec.containers[0].image ?? (hasEtcd && recordIn(recordedText(seen, 'etcd'))?.get('["image"]'));
  const imageTag = p.state === 'upgraded' || typeof image !== 'string' ? undefined : /:([^:/]+)$/.exec(image)?.[1];
  const situation = {
    ...newSituation(p, sources, seen),
    version:
      p.state === 'upgraded' ? p.cluster.kubernetes_version : isBetweenVersions ? versions.kubeadm : versions.running,
    keepsProfiling: keepsProfiling(p, seen),
    apiServerFlags: apiServerFlags(p, seen),
    ...(p.node.is_control_plane ? {} : { certificatesDir: noCertificates }),
    ...(hasEtcd && { etcd: { imageTag, flags: pod === undefined ? [] : flagsOfPod(pod).filter(isFlagOfJoin) } }),
  };
  return kubeadmInput(withFormerNames(p.cluster, seen), p.node, situation, { kubelet: 'node', patches: 'patches' });
}

/** On a host that has not joined, kubeadm only validates, since the host may lack what its phases need. */
export function renderQueryOf(p: Rendering, sources: Sources, seen: Seen): CommandQuery {
  if (!seen(joined).exists) {
    const situation = { ...newSituation(p, sources, seen), version: seen(kubeadmVersion).stdout.trim() };
    const input = kubeadmInput(p.cluster, p.node, situation, { kubelet: 'node', patches: 'patches' });
    return renderQuery(input, [], '', '^$');
  }
  const phases = [
    ...(p.node.is_control_plane ? ['control-plane all'] : []),
    ...(componentsOf(p).includes('etcd') ? ['etcd local'] : []),
    'kubelet-start',
  ];
  const body = `${phases.map((one) => `phase ${one} --dry-run >/dev/null\n`).join('')}\
for name in config ${componentsOf(p).join(' ')}; do printf '%s ' $name; base64 <out/$name.yaml | tr -d '\\n'; echo; done`;
  return renderQuery(inputOf(p, sources, seen), sources.patches, body, '^[a-z-]+ [A-Za-z0-9+/=]+$', onlyReports(p));
}

/** Returns why kubeadm rejects the settings; undefined if it accepts them or is not installed. */
export function rejectionOf(p: Rendering, sources: Sources, seen: Seen): string | undefined {
  if (sources.tooLarge !== undefined) return `Expected patches of at most 64 KiB, found the larger ${sources.tooLarge}`;
  const unsorted = seen(joined).exists ? undefined : kubeletOrderProblem(p.node.kubelet_flags);
  if (unsorted !== undefined) return unsorted;
  if (seen(kubeadmVersion).code !== 0) return undefined;
  const { code, stderr } = seen(renderQueryOf(p, sources, seen));
  return code === rejected ? rejection(stderr, { ...p.cluster.places, ...p.node.places }) : undefined;
}

function renderedFile(output: string, name: string): string {
  const line = output.split('\n').find((one) => one.startsWith(`${name} `));
  return Buffer.from(line?.slice(name.length + 1) ?? '', 'base64').toString();
}

/** Returns the manifest that the inventory gives a component in the running version, whatever its present one holds. */
export function wantedManifest(p: Rendering, sources: Sources, seen: Seen, part: Component): Result<string, string> {
  const { versions, isBetweenVersions } = versionsOf(p, seen);
  if (isBetweenVersions)
    return err(
      `Expected kubeadm, kubelet and the static pods in one version, found kubeadm ${versions.kubeadm} beside ${versions.running}. Correct the manifest by hand, and finish the upgrade`,
    );
  const refusal = rejectionOf(p, sources, seen);
  if (refusal !== undefined) return err(refusal);
  const manifest = renderedFile(seen(renderQueryOf(p, sources, seen)).stdout, part);
  return podIn(manifest) === undefined ? err(`kubeadm did not render the manifest of ${part}`) : ok(manifest);
}

export const wantedKubeletConfig = (p: Rendering, sources: Sources, seen: Seen): string =>
  renderedFile(seen(renderQueryOf(p, sources, seen)).stdout, 'config').replaceAll(
    noCertificates,
    '/etc/kubernetes/pki',
  );

export interface ComparedNode extends Compared {
  readonly comparisons: readonly Comparison<NodeTarget>[];
  readonly wanted: Documents;
}

export const unreadable = (what: string): string =>
  `Expected ${what} to be the YAML that kubeadm writes, but it is missing or damaged`;

/** Compares a node that has joined. Returns a string if the settings are rejected or the node is damaged. */
export function comparedNode(
  p: Rendering & { readonly effective_kubelet?: JsonObject | undefined },
  sources: Sources,
  seen: Seen,
): ComparedNode | string {
  const refusal = rejectionOf(p, sources, seen);
  if (refusal !== undefined) return refusal;
  if (seen(kubeadmVersion).code !== 0) return 'Expected kubeadm on a node of the cluster, found none';
  const rendered = (name: string): string => renderedFile(seen(renderQueryOf(p, sources, seen)).stdout, name);
  const live = liveDocuments(p, sources, seen);
  const recorded = new Map(targetsOf(p).map((target) => [target, recordIn(textAt(seen, recordPath(target)))]));
  const commandLine = seen(kubeletCommandLine).stdout.trimEnd().split('\n');
  // A flag that was in kubeadm's file when kubelet started is still in the record.
  const elsewhere = runningKubeletFlags(commandLine).filter(
    ({ name }) =>
      !live.kubeletFlags.some((one) => one.name === name) &&
      recorded.get('kubelet')?.has(JSON.stringify(['flag', name])) !== true,
  );
  const wanted: Documents = {
    manifests: new Map(componentsOf(p).map((one) => [one, rendered(one)])),
    kubeletConfig: wantedKubeletConfig(p, sources, seen),
    kubeletFlags: wantedKubeletFlags(p.node, live.kubeletFlags, elsewhere),
    certificateNames: wantedCertificateNames(withFormerNames(p.cluster, seen)),
    hashes: new Map([...wantedFiles(sources)].map(([path, { sha256 }]) => [path, sha256])),
  };
  const subject = { cluster: p.cluster, node: p.node, files: sources.files };
  const [ofLive, ofWanted] = [nodeFields(subject, live), nodeFields(subject, wanted)];
  if (!ofLive.ok) return unreadable(ofLive.error);
  if (!ofWanted.ok) return `kubeadm did not render ${ofWanted.error}`;
  const { offered, ...fields } = withAdopted(p.cluster, {
    live: ofLive.value,
    wanted: ofWanted.value,
    applied: recorded,
  });
  const comparisons = compareNode(fields);
  return {
    of: p.node.is_control_plane ? 'control plane' : 'worker',
    comparisons,
    unsupported: unsupportedChanges(p, comparisons, versionsOf(p, seen).versions.running),
    offered,
    openFiles: openFiles(p, seen),
    keepsProfiling: keepsProfiling(p, seen),
    staysUnrestricted: staysUnrestricted(p.cluster.kubeadm_config.apiServer?.extraArgs ?? [], apiServerFlags(p, seen)),
    dropsThresholds:
      wantsDefaultThresholds(p.node.kubelet_config, sources.patches, versionsOf(p, seen).versions.running) &&
      !sources.patches.includes(evictionPatch),
    places: { ...p.cluster.places, ...p.node.places },
    ...versionsOf(p, seen),
    kubelet: {
      given: p.node.kubelet_config,
      effective: p.effective_kubelet,
      foreignFlags: foreignKubeletFlags(p.node, commandLine, live.kubeletFlags),
    },
    wanted,
  };
}

export const recordedText = (seen: Seen, target: NodeTarget): string | undefined => textAt(seen, recordPath(target));
