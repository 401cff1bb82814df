import { isDeepStrictEqual } from 'node:util';
import type { LimitFunction } from 'p-limit';
import { type Draft, firstDraft, type Models, modelsOf } from '../../cluster/adoption/draft.ts';
import type { FoundCluster } from '../../cluster/adoption/found.ts';
import {
  type Proof,
  patchesFolder,
  withPatches,
  withRunning,
  withStored,
} from '../../cluster/adoption/import-steps.ts';
import { namedPaths, type ReadFiles, withFiles, withKeys } from '../../cluster/adoption/named-files.ts';
import { erasedByKubeadm, type Outcome, outcomeOf, storedOnly } from '../../cluster/adoption/outcome.ts';
import { patchesOf } from '../../cluster/kubeadm-config/files.ts';
import type { NodeModel } from '../../cluster/model/settings/model.ts';
import type { Compared } from '../../cluster/kubeadm-config/rules.ts';
import { textOf } from '../../core/bytes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import { contentOf } from '../../host/content.ts';
import * as ofStored from '../../cluster/configuration/steps/cluster_config.ts';
import * as observed from '../../cluster/configuration/steps/kubeadm_config/observed.ts';
import { kubeadmVersion, type Sources, shippedPath } from '../../cluster/kubeadm-config/host/kubeadm-render.ts';
import { ask, type Questions } from '../read-only/ask.ts';
import { contents } from './installation.ts';

/** The nodes that were reached. The first is the control plane that the operator named. */
export interface Hosts {
  readonly shells: ReadonlyMap<string, Shell>;
  readonly limit: LimitFunction;
}

function sourcesOf(draft: Draft, { cluster }: Models, node: NodeModel): Sources {
  const files = draft.files
    .filter(({ path }) => node.is_control_plane && cluster.control_plane_files.includes(path))
    .map(({ path, bytes }) => ({ path: shippedPath(path), text: textOf(bytes), content: contentOf(bytes) }));
  const patches = draft.files
    .filter(({ path }) => path.startsWith(`${patchesFolder}/`) && !cluster.control_plane_files.includes(path))
    .map(({ path, bytes }) => ({ name: path.slice(patchesFolder.length + 1), text: textOf(bytes) }));
  return { files, patches: patchesOf(cluster, node, { patches, files }), tooLarge: undefined };
}

/** The comparisons of `hlb plan`, for a draft instead of an inventory. A string says why there is none. */
function comparisons(draft: Draft, models: Models, node: NodeModel) {
  // With "before", the rendering is not cached on the host, where adopt must leave no file.
  const p = { state: 'compared', before: 'configure', cluster: models.cluster, node } as const;
  const sources = sourcesOf(draft, models, node);
  const ofNode: Questions<Compared | string> = {
    observe: (seen) => {
      const live = [...observed.fileQueries(p, sources, seen), ...observed.liveQueries(p)];
      const canRender = live.every((one) => seen.maybe(one) !== undefined) && seen(kubeadmVersion).code === 0;
      return canRender
        ? [...live, observed.renderQueryOf(p, observed.withKubeletDefaults(p, sources, seen), seen)]
        : live;
    },
    read: (seen) => observed.comparedNode(p, observed.withKubeletDefaults(p, sources, seen), seen),
  };
  const ofCluster: Questions<Compared | string> = {
    observe: (seen) => ofStored.queries(p, sources, seen),
    read: (seen) => ofStored.compared(p, sources, seen),
  };
  return { ofNode, ofCluster };
}

/** Lets the kubeadm of each node render a draft. With `before`, only the control planes do so again. */
async function prove(draft: Draft, { shells, limit }: Hosts, before?: Proof): Promise<Result<Proof, string>> {
  const models = modelsOf(draft);
  const nodes = new Map(before?.nodes);
  const problems: string[] = [];
  let cluster: Compared | undefined;
  const compare = async ([name, shell]: readonly [string, Shell], at: number): Promise<void> => {
    const node = models.nodes.get(name);
    if (node === undefined || (before !== undefined && !node.is_control_plane)) return;
    const { ofNode, ofCluster } = comparisons(draft, models, node);
    for (const questions of at === 0 ? [ofNode, ofCluster] : [ofNode]) {
      const answer = await ask(shell, questions);
      const found = answer.ok ? answer.value : answer.error.message;
      if (typeof found === 'string') problems.push(`${name}: ${found}`);
      else if (questions === ofCluster) cluster = found;
      else nodes.set(name, found);
    }
  };
  await limit.map([...shells], compare);
  if (cluster === undefined || problems.length > 0) return err(problems.toSorted()[0] ?? 'no node has answered');
  const inOrder = [...shells.keys()].flatMap((name) =>
    [nodes.get(name) ?? []].flat().map((one) => [name, one] as const),
  );
  return ok({ cluster, nodes: new Map(inOrder) });
}

async function withNamedFiles(found: FoundCluster, draft: Draft, { shells }: Hosts) {
  const controlPlanes = [...shells].filter(([name]) =>
    draft.hosts.some((one) => one.name === name && one.isControlPlane),
  );
  let read: ReadFiles = new Map();
  let paths: readonly string[] = [];
  for (let next = namedPaths(found, draft, read); next.length > paths.length; next = namedPaths(found, draft, read)) {
    paths = next;
    const questions = contents(paths);
    const answers = controlPlanes.map(async ([name, shell]) => {
      const answer = await ask(shell, questions);
      return [name, answer.ok ? answer.value : new Map<string, Uint8Array>()] as const;
    });
    read = new Map(await Promise.all(answers));
  }
  return withFiles(withKeys(found, draft, read), paths, read);
}

export interface Imported extends Outcome {
  readonly draft: Draft;
  /** What "kubeadm upgrade" without hlb would erase. */
  readonly erased: readonly string[];
  /** The flags that it would bring from the ConfigMap. */
  readonly storedOnly: readonly string[];
  /** The files that stay only on the hosts, and patches that kubeadm has rejected. */
  readonly left: readonly string[];
}

interface Step {
  readonly draft: Draft;
  readonly proof: Proof;
}

async function advanced(now: Step, draft: Draft, hosts: Hosts, before?: Proof): Promise<Result<Step, string>> {
  if (isDeepStrictEqual(draft, now.draft)) return ok(now);
  const proof = await prove(draft, hosts, before);
  return proof.ok ? ok({ draft, proof: proof.value }) : proof;
}

/** Turns what runs into a draft, and compares the two a last time. */
export async function importCluster(found: FoundCluster, hosts: Hosts): Promise<Result<Imported, string>> {
  const draft = firstDraft(found);
  const first = await prove(draft, hosts);
  if (!first.ok) return first;
  const stored = await advanced({ draft, proof: first.value }, withStored(draft, first.value), hosts);
  if (!stored.ok) return stored;
  const ofKubeadm = { erased: erasedByKubeadm(stored.value.proof), storedOnly: storedOnly(stored.value.proof) };
  const files = await withNamedFiles(found, withRunning(stored.value.draft, stored.value.proof), hosts);
  const running = await advanced(stored.value, files.draft, hosts);
  if (!running.ok) return running;
  // Without the patches, their edits stay drift. A project without the settings above would erase those from the ConfigMaps.
  const { proof } = running.value;
  const patched = await advanced(running.value, withPatches(running.value.draft, proof), hosts, proof);
  const now = patched.ok ? patched.value : running.value;
  const left = patched.ok ? [] : [`The project has no patches, because of ${patched.error}`];
  const outcome = outcomeOf(modelsOf(now.draft).cluster, now.proof);
  return ok({ draft: now.draft, ...outcome, ...ofKubeadm, left: [...files.left, ...left] });
}
