import { z } from 'zod';
import { changesOf, compare, type Comparison, editsOf, type NodeTarget } from '../../kubeadm-config/comparison.ts';
import { kubeadmInput, nodeRegistration } from '../../kubeadm-config/documents.ts';
import { fieldsOf, isKubeletConfig, Mapping, pathOf, recordText } from '../../kubeadm-config/fields.ts';
import { type Component, components } from '../../model/components.ts';
import { hlbDirectory, patchesDirectory } from '../../kubeadm-config/files.ts';
import type { Restricted } from '../../kubeadm-config/hardening.ts';
import {
  type Documents,
  invalidCheckpoints,
  kubeletFlagsText,
  namedCertificates,
  nodeFields,
  recordPath,
} from '../../kubeadm-config/node.ts';
import { overriddenFields, settingsObstacles } from '../../kubeadm-config/rules.ts';
import { containers, file, wait } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { crictl } from '../../../host/crictl.ts';
import type { Observation } from '../../../host/observation.ts';
import { quote } from '../../../host/quote.ts';
import { removePath, runShell, writeFile } from '../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { kubeletConfig, kubeletFlagsFile } from '../../../modules/contract/kubernetes.ts';
import { choice, optional, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import {
  cleanedUp,
  componentDisrupts,
  flagOnHost,
  healthOf,
  imageIn,
  manifestQueryOf,
  manifestText,
  puttingBack,
  starting,
  stoppedQueryOf,
  stopping,
} from '../../control-plane/host/control-plane.ts';
import {
  comparedPlan,
  erasesEdits,
  findingsField,
  findingsFor,
  kubeadmVersion,
  obstaclesBefore,
  obstaclesField,
  offeredField,
  offeredIn,
  onlyReports,
  refusalOf,
  settingsParams,
  sourceNeeds,
  type Sources,
  sourcesOf,
  withKubeadmInput,
} from '../../kubeadm-config/host/kubeadm-render.ts';
import { rollbackMessage } from '../../model/rollback-message.ts';
import { withFormerNames } from '../../kubeadm-config/host/former-names.ts';
import { databaseIn, defaultData } from '../../etcd/host/etcd-files.ts';
import { kubeletHealthUrl } from '../../kubelet/host/health.ts';
import { defineStep } from '../../model/step.ts';
import * as observed from './kubeadm_config/observed.ts';
import * as reconfigure from './kubeadm_config/reconfigure.ts';

const params = z
  .strictObject({
    state: required(
      choice(['compared', 'staged', 'applied', 'recorded', 'recovered', 'rewritten', 'restricted']),
      '`compared` only reports. `staged` writes the files and patches that a node needs before kubeadm runs on it. `applied` changes one `part` of a running node. `recorded` notes what kubeadm has just written, so that it is no hand edit. `recovered` restores a `part` whose change was interrupted. `rewritten` replaces the broken manifest or kubelet configuration with that of the inventory, and does not restart kubelet. `restricted` gives the configuration and the unit of kubelet the mode 0600, and /var/lib/etcd 0700',
    ),
    part: optional(
      choice([...components, 'kubelet', 'files']),
      'What to change. `files` are the patches, and the files that nothing reads',
    ),
    image: optional(
      text(),
      'With `applied` and a static pod: changes only its image, whatever the inventory and the version of kubeadm',
    ),
    node_ips: withDefault(text(), '', 'With `staged`: the addresses of the Node, as `node_network` reports them'),
    effective_kubelet: optional(
      z.unknown().pipe(Mapping.nullable()),
      'With `compared`: the `config` that `kubelet_info` reports',
    ),
    ...settingsParams,
  })
  .refine((p) => (p.part !== undefined) === ['applied', 'recovered', 'rewritten'].includes(p.state), {
    error: 'The states "applied", "recovered" and "rewritten" need "part", and the others take none',
    path: ['part'],
  });
type Params = z.output<typeof params>;

const initFile = `${hlbDirectory}/kubeadm.yaml`;
const initQuery = file(initFile, { hashes: ['sha256'] });
const isComponent = (part: NodeTarget | undefined): part is Component => components.some((one) => one === part);
function savedQuery(program: Component | 'kubelet') {
  const path = program === 'kubelet' ? kubeletConfig : manifestQueryOf(program).path;
  return file(`${reconfigure.savedPath(program)}${path}`, { contentLimit: 256 * 1024 });
}
const healthQuery = (component: Component, seen: Seen) =>
  wait(healthOf(component, manifestText(component, seen) ?? ''), { timeoutMs: 30_000, intervalMs: 500 });

/** Returns the API server if etcd is to restart under it. `manifest` is undefined if the API server is to stay stopped. */
const dependentsOf = (part: Component, manifest: string | undefined): reconfigure.Dependents =>
  new Map(part === 'etcd' && manifest !== undefined ? [['kube-apiserver', manifest]] : []);

function recoveryQueries({ part }: Params, seen: Seen): readonly Observation[] {
  if (!isComponent(part)) return [savedQuery('kubelet')];
  const manifests = [part, 'kube-apiserver' as const].flatMap((one) => [manifestQueryOf(one), stoppedQueryOf(one)]);
  const first = [savedQuery(part), ...manifests];
  return seen.maybe(savedQuery(part))?.exists === true ? [...first, healthQuery(part, seen)] : first;
}

function queries(p: Params, sources: Sources, seen: Seen): readonly Observation[] {
  if (p.state === 'restricted') return observed.modeQueries(p);
  if (p.state === 'recovered') return recoveryQueries(p, seen);
  const files = observed.fileQueries(p, sources, seen);
  const isJoined = seen.maybe(observed.joined)?.exists;
  // Most nodes have joined, and asking at once saves them a round trip.
  const isNew = p.state === 'staged' || p.before === 'join';
  if (isJoined === undefined) return isNew ? files : [...files, ...observed.liveQueries(p)];
  const live = [...files, ...(isJoined ? observed.liveQueries(p) : [initQuery])];
  // A restart and its rollback need crictl, so the step fails before any change if crictl does not answer.
  const own = [...live, ...(isJoined && isComponent(p.part) ? [containers(p.part)] : [])];
  const renders = p.state !== 'recorded' && !(p.state === 'staged' && isJoined);
  if (!renders || live.some((one) => seen.maybe(one) === undefined) || seen(kubeadmVersion).code !== 0) return own;
  return [...own, observed.renderQueryOf(p, sources, seen)];
}

/** Returns a string if the settings are rejected or the node is damaged, and undefined if it has not joined. */
function compared(p: Params, sources: Sources, seen: Seen): observed.ComparedNode | string | undefined {
  return seen(observed.joined).exists
    ? observed.comparedNode(p, sources, seen)
    : observed.rejectionOf(p, sources, seen);
}

function fileChanges(sources: Sources, paths: readonly string[]): readonly Change[] {
  const wanted = observed.wantedFiles(sources);
  return paths.flatMap((path) => {
    const content = wanted.get(path);
    return content === undefined ? [removePath(path)] : reconfigure.written(path, content);
  });
}

function staging(p: Params, sources: Sources, seen: Seen): Plan {
  if (seen(observed.joined).exists) return plan([], { why: 'the node has joined, so configure.yml changes it' });
  const rejection = observed.rejectionOf(p, sources, seen);
  if (rejection !== undefined) return refuse(rejection);
  const [live, wanted] = [observed.liveHashes(p, sources, seen), observed.wantedFiles(sources)];
  const stale = [...new Set([...live.keys(), ...wanted.keys()])].filter(
    (one) => live.get(one) !== wanted.get(one)?.sha256,
  );
  const options = { kubelet: 'common', patches: patchesDirectory, nodeIps: p.node_ips } as const;
  const cluster = withFormerNames(p.cluster, seen);
  const input = contentOf(kubeadmInput(cluster, p.node, observed.newSituation(p, sources, seen), options));
  const present = seen(initQuery);
  if (stale.length === 0 && present.exists && present.hashes.sha256 === input.sha256) return plan([]);
  return plan([
    { kind: 'make-directory', path: patchesDirectory, parents: true, quiet: true },
    ...fileChanges(sources, stale),
    ...reconfigure.written(initFile, input),
  ]);
}

function record(target: NodeTarget, fields: Comparison['live'], seen: Seen): readonly Change[] {
  const next = recordText(fields);
  if (next === observed.recordedText(seen, target)) return [];
  return reconfigure.written(recordPath(target), contentOf(next)).map((one) => ({ ...one, quiet: true }));
}

function recording(p: Params, sources: Sources, seen: Seen): Plan {
  if (!seen(observed.joined).exists) return plan([], { why: 'the node has not joined' });
  const fields = nodeFields({ ...p, files: sources.files }, observed.liveDocuments(p, sources, seen));
  if (!fields.ok) return refuse(observed.unreadable(fields.error));
  return plan([...fields.value].flatMap(([target, live]) => record(target, live, seen)));
}

const restricted = (one: Restricted): Change => ({ kind: 'set-attributes', ...one, recursive: false, follow: false });

function changing(
  p: Params,
  sources: Sources,
  seen: Seen,
  node: observed.ComparedNode,
  own: Comparison,
): readonly Change[] {
  const changes = changesOf(own, erasesEdits(p));
  const named = (kind: string): readonly string[] =>
    changes.map(({ field }) => pathOf(field)).flatMap(([first, name = '']) => (first === kind ? [name] : []));
  const seconds = p.cluster.return_seconds;
  if (p.part === 'kubelet') {
    const files = new Map([
      [kubeletConfig, node.wanted.kubeletConfig],
      [kubeletFlagsFile, kubeletFlagsText(node.wanted.kubeletFlags)],
    ]);
    const former = kubeletHealthUrl(observed.liveDocuments(p, sources, seen).kubeletConfig);
    const health = { former, next: kubeletHealthUrl(node.wanted.kubeletConfig) };
    return [reconfigure.kubeletReconfigured({ files, checkpoints: invalidCheckpoints(changes), health, seconds })];
  }
  if (!isComponent(p.part)) return fileChanges(sources, named('file'));
  const manifest = node.wanted.manifests.get(p.part) ?? '';
  const certificates = namedCertificates.filter(({ phase }) => named('certificate').includes(phase));
  const phases = certificates.map(({ phase }) => `phase certs ${phase}`).join('\n');
  const { script, env } = withKubeadmInput(observed.inputOf(p, sources, seen), [], phases);
  const image = imageIn(manifest) ?? '';
  const pull = runShell(`${crictl} inspecti ${quote(image)} >/dev/null 2>&1 || ${crictl} pull ${quote(image)}`, {
    summary: `pull ${image} if it is missing`,
    timeoutMs: 900_000,
  });
  const apiServer = seen(manifestQueryOf('kube-apiserver')).exists ? manifestText('kube-apiserver', seen) : undefined;
  return [
    // Before the component stops, so that a wrong repository costs nothing.
    ...(named('image').length === 0 ? [] : [pull]),
    reconfigure.componentReconfigured(p.part, {
      former: manifestText(p.part, seen) ?? '',
      manifest,
      dependents: dependentsOf(p.part, apiServer),
      files: new Map([...observed.wantedFiles(sources)].filter(([path]) => named('file').includes(path))),
      certificates: {
        bases: certificates.map(({ base }) => base),
        create: runShell(script, { env, summary: 'create certificates with the new names' }),
      },
      seconds,
    }),
  ];
}

/** The manifest is edited, since the kubeadm of the next version may be installed, which would render other flags. */
function changingImage(p: Params, sources: Sources, seen: Seen, node: observed.ComparedNode, image: string): Plan {
  const own = node.comparisons.find(({ target }) => target === p.part);
  if (own === undefined || !isComponent(p.part)) return refuse('Expected a static pod of this host as "part"');
  const withImage = (fields: Comparison['live']) => new Map([...fields, ...fieldsOf([[['image'], image]])]);
  const change = compare(p.part, { live: own.live, wanted: withImage(own.live), applied: own.live });
  if (change.differences.length === 0) return plan([], { why: `${p.part} has this image` });
  const former = manifestText(p.part, seen) ?? '';
  const manifests = new Map([[p.part, former.replace(`image: ${imageIn(former)}`, `image: ${image}`)]]);
  return plan([
    ...changing(p, sources, seen, { ...node, wanted: { ...node.wanted, manifests } }, change),
    ...record(p.part, withImage(own.applied ?? own.live), seen),
  ]);
}

function applying(p: Params, sources: Sources, seen: Seen): Plan {
  const node = compared(p, sources, seen);
  if (typeof node === 'string') return refuse(node);
  if (node !== undefined && p.image !== undefined) return changingImage(p, sources, seen, node, p.image);
  const own = node?.comparisons.find(({ target }) => target === p.part);
  if (node === undefined || own === undefined) return plan([], { why: `the host has no ${p.part}` });
  const obstacles = settingsObstacles('configure', { ...node, comparisons: [own] }, erasesEdits(p));
  if (obstacles.length > 0) return refusalOf(obstacles);
  if (changesOf(own, erasesEdits(p)).length > 0)
    return plan([...changing(p, sources, seen, node, own), ...record(own.target, own.wanted, seen)]);
  if (editsOf(own).length > 0) return plan([], { why: `the hand edits of ${p.part} stay` });
  return plan(recordOfUnchanged(own, seen), { why: 'the settings are in effect' });
}

/** Updates the record of a part that has the settings of the inventory already. */
function recordOfUnchanged(own: Comparison<NodeTarget>, seen: Seen): readonly Change[] {
  // The hand edit of a file that a component reads is listed with that component.
  const isWhole = own.target !== 'files' || recordText(own.live) === recordText(own.wanted);
  return isWhole && editsOf(own).length === 0 ? record(own.target, own.wanted, seen) : [];
}

/** The old file is kept, as it may have hand edits. */
function keepBroken(part: NodeTarget, path: string): Change {
  const kept = `${hlbDirectory}/broken-${part}.yaml`;
  const keep = `mkdir -p ${hlbDirectory} && { [ ! -e ${path} ] || cp -pL ${path} ${kept}; }`;
  return runShell(keep, { summary: `keep the broken file as ${kept}` });
}

/** A repair restores only what hlb last applied. A pending change may need a drain and a rollback, which it does not have. */
function isLastApplied(
  p: Params,
  sources: Sources,
  seen: Seen,
  target: NodeTarget,
  rendered: Partial<Documents>,
): boolean {
  const documents = {
    ...observed.liveDocuments(p, sources, seen),
    manifests: new Map(),
    kubeletConfig: '{}',
    ...rendered,
  };
  const fields = nodeFields({ ...p, files: sources.files }, documents);
  const restored = fields.ok ? fields.value.get(target) : undefined;
  return restored !== undefined && recordText(restored) === observed.recordedText(seen, target);
}

function rewritingKubelet(p: Params, sources: Sources, seen: Seen): Plan {
  const live = observed.liveDocuments(p, sources, seen);
  if (isKubeletConfig(live.kubeletConfig)) return plan([], { why: 'the file is not damaged' });
  const rejection = observed.rejectionOf(p, sources, seen);
  if (rejection !== undefined) return refuse(rejection);
  const wanted = seen(kubeadmVersion).code === 0 ? observed.wantedKubeletConfig(p, sources, seen) : '';
  if (!isLastApplied(p, sources, seen, 'kubelet', { kubeletConfig: wanted }))
    return refuse(
      `Expected the inventory to give kubelet the settings that hlb last applied, but ${recordPath('kubelet')} differs or is missing. Revert any pending change of kubelet's settings, or restore ${kubeletConfig} from a similar node or from the ConfigMap kubelet-config in kube-system`,
    );
  return plan([keepBroken('kubelet', kubeletConfig), writeFile(kubeletConfig, contentOf(wanted), { mode: 0o600 })]);
}

const dataOf = (manifest: string | undefined): string | undefined => flagOnHost(manifest, 'data-dir') || undefined;

/** A rendered manifest lists no other member, so without data it would begin an empty cluster. */
function needsEtcdData(manifest: string): Change {
  const database = databaseIn(dataOf(manifest) ?? defaultData);
  const missing = `Expected the data of etcd in ${database}. Put it back or mount it. If it is lost, replace this control plane, or see "hlb doc restore-cluster.yml" if it is the only one`;
  return runShell(`[ -s ${quote(database)} ] || { echo ${quote(missing)} >&2; exit 1; }`, {
    summary: 'check that etcd has its data',
  });
}

/** Compares no manifest, since it may be unreadable. */
function rewriting(p: Params, sources: Sources, seen: Seen): Plan {
  const { part } = p;
  if (part === 'kubelet' && seen(observed.joined).exists) return rewritingKubelet(p, sources, seen);
  if (!isComponent(part) || !p.node.is_control_plane || !seen(observed.joined).exists)
    return refuse('Expected the kubelet or a component of the control plane of a joined node as "part"');
  const manifest = observed.wantedManifest(p, sources, seen, part);
  if (!manifest.ok) return refuse(manifest.error);
  const { path } = manifestQueryOf(part);
  if (manifestText(part, seen) === manifest.value) return plan([], { why: 'the manifest is that of the inventory' });
  if (part === 'etcd' && !isLastApplied(p, sources, seen, part, { manifests: new Map([[part, manifest.value]]) }))
    return refuse(
      `Expected the inventory to give etcd the settings that hlb last applied, but ${recordPath(part)} differs or is missing. Revert any pending change of etcd's settings, or restore ${path} from a copy`,
    );
  const usedData = part === 'etcd' ? dataOf(manifestText(part, seen)) : undefined;
  if (usedData !== undefined && usedData !== dataOf(manifest.value))
    return refuse(
      `Expected ${path} to keep the data of etcd in ${dataOf(manifest.value)}, as the inventory says, found ${usedData}. Correct the file by hand`,
    );
  const seconds = p.cluster.return_seconds;
  // An API server without its etcd lets kubelet's requests hang, and finds the new etcd only after minutes.
  const dependents: readonly Component[] =
    part === 'etcd' && seen(manifestQueryOf('kube-apiserver')).exists ? ['kube-apiserver'] : [];
  // kubelet starts the new pod only after the old one has ended, which may still run with the last manifest that it could read.
  const away = stoppedQueryOf(part).path;
  return plan([
    ...(part === 'etcd' ? [needsEtcdData(manifest.value)] : []),
    keepBroken(part, path),
    ...stopping([part, ...dependents], seconds),
    writeFile(away, contentOf(manifest.value), { mode: 0o600 }),
    cleanedUp(part),
    ...starting(new Map([[part, manifest.value]]), seconds),
    // Its manifest may be the next one to repair, so nothing waits for it.
    ...dependents.map((one) => puttingBack([one])),
  ]);
}

function recovering({ part, cluster }: Params, seen: Seen): Plan {
  const saved = seen(savedQuery(isComponent(part) ? part : 'kubelet'));
  if (!saved.exists || part === 'files') return plan([], { why: 'no change was interrupted' });
  const former = new TextDecoder().decode(saved.content);
  if (!isComponent(part)) return plan(reconfigure.kubeletRestored(kubeletHealthUrl(former), cluster.return_seconds));
  const seconds = cluster.return_seconds;
  const dependents = dependentsOf(part, manifestText('kube-apiserver', seen));
  // The manifest is written last, so a component that works with it has all of its files.
  if (seen(manifestQueryOf(part)).exists && seen(healthQuery(part, seen)).met) {
    const saves = [reconfigure.savedPath(part), stoppedQueryOf(part).path];
    return plan([...starting(dependents, seconds), ...saves.map(removePath)]);
  }
  return plan(reconfigure.componentRestored(part, { former, dependents, seconds }));
}

export default defineStep({
  name: 'kubeadm_config',
  summary: 'Compares the static pods and the kubelet of a node with the inventory, and changes them with a rollback',
  params,
  returns: z.object({
    joined: z.boolean().meta({ description: 'Whether the host has joined a cluster' }),
    findings: findingsField,
    obstacles: obstaclesField,
    offered: offeredField,
    due: z.array(z.string()).meta({ description: 'With `compared`: the parts that `applied` would change' }),
    outdated: z.boolean().meta({ description: 'With `compared`: whether `applied` would change a part or its record' }),
    evicts: z
      .boolean()
      .meta({ description: 'With `compared`: whether the change of kubelet needs a node without pods' }),
    overridden: z
      .array(z.string())
      .meta({ description: "With `compared`: settings in kubelet's file that are not in effect" }),
    config: z.string().meta({ description: 'With `staged`: the path of the configuration for `kubeadm_init`' }),
    patches: z.string().meta({ description: 'With `staged`: the directory of the patches, for `kubeadm_join`' }),
    node_registration: z.record(z.string(), z.json()).meta({ description: 'With `staged`: for `kubeadm_join`' }),
  }),
  convergence: (p) => (p.state === 'compared' ? 'reads' : 'converges'),
  needs: (p: Params) => [...sourceNeeds(p), ...(onlyReports(p) ? observed.storedFileNeeds(p) : [])],
  observe: (p, seen, inputs, { diff }) => {
    const sources = observed.withKubeletDefaults(p, sourcesOf(p, inputs), seen);
    return [...queries(p, sources, seen), ...(diff && onlyReports(p) ? observed.textQueries(sources, seen) : [])];
  },
  plan: (p, seen, inputs) => {
    const sources = observed.withKubeletDefaults(p, sourcesOf(p, inputs), seen);
    if (p.state === 'compared') return comparedPlan(obstaclesBefore(p, () => compared(p, sources, seen)));
    if (p.state === 'restricted') return plan(observed.openFiles(p, seen).map(restricted));
    if (p.state === 'recovered') return recovering(p, seen);
    return { staged: staging, recorded: recording, applied: applying, rewritten: rewriting }[p.state](p, sources, seen);
  },
  result: (p, seen, made, done, inputs, { diff }) => {
    const found =
      p.state === 'compared'
        ? compared(p, observed.withKubeletDefaults(p, sourcesOf(p, inputs), seen), seen)
        : undefined;
    const node = typeof found === 'object' && !found.isBetweenVersions ? found : undefined;
    const due = node?.comparisons.filter((one) => changesOf(one, erasesEdits(p)).length > 0) ?? [];
    const ofKubelet = due.flatMap((one) => (one.target === 'kubelet' ? changesOf(one, erasesEdits(p)) : []));
    const failed = done.find(
      (one, at) => one.status === 'failed' && made.kind === 'plan' && made.changes[at]?.kind === 'transaction',
    );
    return {
      joined: seen.maybe(observed.joined)?.exists ?? true,
      findings: findingsFor(p, found, diff && onlyReports(p) ? observed.fileTexts(p, inputs, seen) : undefined),
      ...(p.before !== undefined && { obstacles: obstaclesBefore(p, () => found) }),
      ...offeredIn(node),
      due: due.map(({ target }) => target),
      outdated:
        due.length > 0 ||
        (node?.openFiles ?? []).length > 0 ||
        (node?.comparisons ?? []).some((one) => recordOfUnchanged(one, seen).length > 0),
      evicts: invalidCheckpoints(ofKubelet).length > 0,
      overridden: node === undefined ? [] : [...overriddenFields(node)],
      config: initFile,
      patches: patchesDirectory,
      node_registration: p.state === 'staged' ? nodeRegistration(p.cluster, p.node, p.node_ips) : {},
      ...(failed?.status === 'failed' ? { failed: true, msg: rollbackMessage(p.part ?? '', failed.stderr) } : {}),
    };
  },
  interim: ({ state, part }) =>
    part === undefined || part === 'files' || state === 'rewritten'
      ? undefined
      : {
          state: `${part} with untried settings`,
          ...(state !== 'recovered' ? { end: { state: 'recovered', part } } : {}),
          isOver: true,
        },
  disrupts: ({ part, state }, made) =>
    isComponent(part) &&
    made.kind === 'plan' &&
    made.changes.some(({ kind }) => kind === 'transaction' || state === 'rewritten')
      ? componentDisrupts(part)
      : ['nothing'],
  mayDisrupt: (p) =>
    p === undefined
      ? ['etcd', 'api_server']
      : p.state !== 'recovered' && isComponent(p.part)
        ? componentDisrupts(p.part)
        : ['nothing'],
});
