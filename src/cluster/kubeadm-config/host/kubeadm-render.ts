import { posix } from 'node:path';
import { z } from 'zod';
import { command } from '../../../host/ask.ts';
import type { Content } from '../../../host/change.ts';
import { hashOf } from '../../../host/content.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { quote } from '../../../host/quote.ts';
import type { Plan } from '../../../modules/contract/define.ts';
import type { Inputs, Need } from '../../../modules/contract/need.ts';
import { choice, optional } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { Finding, findingsOf, onHost, type Work } from '../../model/finding.ts';
import { withRemedy } from '../../model/finding-text.ts';
import { allows } from '../../model/finding-codes.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import type { FileTexts } from '../diffs.ts';
import { type Patch, patchesOf, type ShippedFile } from '../files.ts';
import { type Compared, refusedSetting, settingsObstacles, settingsWork } from '../rules.ts';

// What the modules kubeadm_config and cluster_config share. Both let the host's own kubeadm render the inventory, so that hlb
// needs no copy of kubeadm's defaults.

export const settingsParams = {
  before: optional(
    choice(['configure', 'upgrade', 'join']),
    'With `compared`: fail if a refused change, a hand edit or an unfinished change forbids this step',
  ),
  cluster: clusterParam(ClusterModel),
  node: nodeParam(NodeModel),
};

export const erasesEdits = (p: SettingsParams): boolean => allows(p.node, 'drift/settings');

export type SettingsParams = z.output<z.ZodObject<typeof settingsParams>>;

export const findingsField = z.array(Finding).meta({ description: 'With `compared`: what `hlb plan` lists' });

export const obstaclesField = z
  .array(Finding)
  .optional()
  .meta({ description: 'With `before`: what forbids that step' });

export const offeredField = z.array(z.string()).optional().meta({
  description:
    'With `compared`: what hlb adds to an adopted configuration that it has not changed yet; absent if nothing',
});

export const offeredIn = (compared: Compared | string | undefined) =>
  typeof compared === 'object' && compared.offered?.length ? { offered: [...compared.offered] } : {};

export const fileNeed = (cluster: Pick<ClusterModel, 'inventory_dir'>, path: string) =>
  ({ kind: 'file', src: posix.resolve(cluster.inventory_dir, path) }) as const;
export const shippedPath = (path: string): string => posix.join('/etc/kubernetes', path);
const patchesNeeds = ({ inventory_dir: base, kubeadm_patches: folder }: ClusterModel) =>
  folder === '' ? [] : [{ kind: 'tree', src: posix.resolve(base, folder) } as const];

/** The files beside the inventory that the settings name. */
export function sourceNeeds({ cluster }: SettingsParams): readonly Need[] {
  return [...cluster.control_plane_files.map((path) => fileNeed(cluster, path)), ...patchesNeeds(cluster)];
}

export interface Sources {
  readonly files: readonly (ShippedFile & { readonly content: Content })[];
  readonly patches: readonly Patch[];
  /** The name of a patch that is too large to be sent with a question. */
  readonly tooLarge: string | undefined;
}

const textOf = (content: Content): string => (content.kind === 'bytes' ? new TextDecoder().decode(content.bytes) : '');

export function sourcesOf({ cluster, node }: SettingsParams, inputs: Inputs): Sources {
  const files = (node.is_control_plane ? cluster.control_plane_files : []).map((path) => {
    const { content } = inputs(fileNeed(cluster, path));
    return { path: shippedPath(path), text: textOf(content), content };
  });
  // kubeadm reads no subfolders.
  const found = patchesNeeds(cluster).flatMap((need) =>
    inputs(need).files.filter(({ relative }) => /^[^/.][^/]*\.(yaml|json)$/.test(relative)),
  );
  const given = found.map(({ relative, content }) => ({ name: relative, text: textOf(content) }));
  const tooLarge = found.find(({ content }) => content.kind !== 'bytes')?.relative;
  return { files, patches: patchesOf(cluster, node, { patches: given, files }), tooLarge };
}

/** Exit code 127 stands for a host without kubeadm. */
export const kubeadmVersion = command(['kubeadm', 'version', '-o', 'short'], {
  answers: [{ code: 0, says: String.raw`^v1\.\d+\.\d+` }, { code: 127 }],
});

/** The exit code with which a script says that kubeadm has rejected its input. */
export const rejected = 3;

/**
 * Returns a script that runs `body` in a temporary directory with "config.yaml" and the folder "patches". In `body`, the
 * function `phase` runs a phase of "kubeadm init" with them. Their texts are in the environment, which other users cannot
 * read.
 */
export function withKubeadmInput(input: string, patches: readonly Patch[], body: string) {
  const script = `umask 077
d=$(mktemp -d /run/hlb-kubeadm.XXXXXX) || exit
trap 'rm -rf "$d"' EXIT
cd "$d" && mkdir patches out && printf %s "$HLB_INPUT" >config.yaml || exit
${patches.map(({ name }, index) => `printf %s "$HLB_PATCH_${index}" >${quote(`patches/${name}`)} || exit\n`).join('')}\
phase() { KUBEADM_INIT_DRYRUN_DIR="$d/out" kubeadm init phase "$@" --config config.yaml || exit ${rejected}; }
${body}`;
  const env = { HLB_INPUT: input, ...Object.fromEntries(patches.map(({ text }, at) => [`HLB_PATCH_${at}`, text])) };
  return { script, env };
}

/** In memory, and only for root, since manifests may hold secrets. */
export const renderCache = '/run/hlb-rendered';

/** Only a report may use an earlier rendering. A check before a change, and the change itself, always ask kubeadm. */
export const onlyReports = (p: SettingsParams & { readonly state: string }): boolean =>
  p.state === 'compared' && p.before === undefined;

/** Reuses the output of the same kubeadm for the same input. It expires after an hour, since kubeadm also looks at the host. */
const cached = (body: string): string => `kept=${renderCache}/$({ echo ${hashOf('sha256', body)}
  stat -Lc '%i %s %z' "$(command -v kubeadm)"; tail -n +1 config.yaml patches/*; } 2>/dev/null | sha256sum | cut -c 1-64)
find ${renderCache} -type f -mmin +60 -delete 2>/dev/null
! cat "$kept" 2>/dev/null || exit 0
{ ${body}
} >rendered && cat rendered || exit
{ mkdir -p ${renderCache} && mv rendered "$kept"; } 2>/dev/null; exit 0`;

/** Validates the input with kubeadm, and then runs `body`, which must print lines that match `lines`. */
export function renderQuery(
  input: string,
  patches: readonly Patch[],
  body: string,
  lines = '',
  reuses = false,
): CommandQuery {
  const whole = `kubeadm config validate --config config.yaml >/dev/null || exit ${rejected}\n${body}`;
  // Otherwise a later report could contradict this rendering.
  const { script, env } = withKubeadmInput(input, patches, reuses ? cached(whole) : `rm -rf ${renderCache}\n${whole}`);
  return command(['sh', '-c', script], {
    env,
    answers: [
      { code: 0, lines },
      { code: rejected, says: String.raw`\S` },
    ],
  });
}

/** Returns what forbids the step that `before` names. A string stands for settings that kubeadm has rejected. */
export function obstaclesBefore(p: SettingsParams, compare: () => Compared | string | undefined): Finding[] {
  const compared = p.before === undefined ? undefined : compare();
  if (p.before === undefined || compared === undefined) return [];
  return onHost(
    p.node.name,
    typeof compared === 'string' ? [refusedSetting(compared)] : settingsObstacles(p.before, compared, erasesEdits(p)),
  );
}

export const refusalOf = (obstacles: readonly Work[]): Plan => refuse(obstacles.map(withRemedy).join('\n'));

/** The plan of the state `compared`. */
export const comparedPlan = (obstacles: readonly Work[]): Plan =>
  obstacles.length === 0 ? plan([], { why: 'comparing changes nothing' }) : refusalOf(obstacles);

export function findingsFor(
  { node }: SettingsParams,
  compared: Compared | string | undefined,
  texts?: FileTexts,
): Finding[] {
  if (compared === undefined) return [];
  const work =
    typeof compared === 'string' ? [{ kind: 'refused', reason: compared } as const] : settingsWork(compared, texts);
  return [...findingsOf([() => work], [{ node }])];
}
