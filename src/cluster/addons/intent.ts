import { limits, limitText } from '../../core/limits.ts';
import { createMemo } from '../../core/memo.ts';
import { someOf } from '../../core/some-of.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Change } from '../../host/change.ts';
import type { Context } from '../../modules/contract/define.ts';
import type { Inputs } from '../../modules/contract/need.ts';
import type { Work } from '../model/finding.ts';
import { allows } from '../model/finding-codes.ts';
import { versionIn, versionText } from '../model/versions.ts';
import { textAt, titleOf } from '../objects/kube-objects.ts';
import { type Addon, type AddonCluster, type Chart, managerOf } from './addon.ts';
import { type Comparison, compare, type ObjectEdit, objectEdits, recordedEdits } from './compare.ts';
import { filesOf, originOf } from './files.ts';
import { isSpecOfPerson } from './hand-edits.ts';
import { askHelm, type ChartInput, chartInput, type Helm } from './host/helm.ts';
import type { Installed } from './host/installed.ts';
import { askDryRun, askLines, askLive, get } from './host/kubectl.ts';
import { askContents, isKept, isPrunable, lossByScaling, lossWith } from './host/losses.ts';
import { objectsOfRevision } from './host/releases.ts';
import { type HelmCall, type Rendering, readChart, readManifest } from './host/render.ts';
import {
  existing,
  type Find,
  idOf,
  idsOf,
  indexBy,
  isCrd,
  isNamespace,
  namespaceId,
  type ObjectId,
  placed,
  type Wanted,
} from './ids.ts';
import { type Ask, fail } from './inquiry.ts';
import {
  editObstacles,
  lossObstacles,
  movedObstacles,
  namesakeObstacles,
  pendingObstacles,
  skewObstacles,
  takeoverObstacles,
  versionObstacles,
} from './obstacles.ts';
import { gitOpsToolOf, ownerOf } from './owner.ts';
import { addonMark } from './record.ts';

// Decides what hlb does to one add-on, and what forbids that. The check before the confirmation and the installation both use it.

/** What all add-ons of a run share. */
export interface Around {
  readonly ask: Ask;
  readonly cluster: AddonCluster;
  readonly node: { readonly allow: readonly string[] };
  readonly inputs: Inputs;
  readonly context: Pick<Context, 'host' | 'now'>;
  /** Set in the check before the confirmation. */
  readonly check?: { readonly showsDiffs: boolean };
  readonly helm: () => Helm;
  /** The versions of the API servers, each once. */
  readonly servers: () => readonly string[];
}

const serverImages = get(
  'pods',
  '--namespace=kube-system',
  '--selector=component=kube-apiserver,tier=control-plane',
  String.raw`--output=jsonpath={range .items[*]}{.spec.containers[0].image}{"\n"}{end}`,
);

export function aroundOf(given: Omit<Around, 'helm' | 'servers'>): Around {
  const images = askLines(given.ask, 'the API servers', serverImages);
  const versions = () => images().flatMap((image) => versionIn(image.slice(image.lastIndexOf('/'))) ?? []);
  return {
    ...given,
    helm: askHelm(given.ask, given.cluster),
    servers: () => [...new Set(versions().map(versionText))],
  };
}

/** An installation or an upgrade. */
export interface Writing {
  readonly kind: 'write';
  readonly rendering: Rendering;
  /** Undefined for a manifest. */
  readonly call: HelmCall | undefined;
  /** Finds the objects of the rendering, and the namespace. */
  readonly live: Find<JsonObject>;
  /** The definitions of `rendering.crds` that belong to this add-on. */
  readonly crds: readonly Wanted[];
  /** The objects that the add-on no longer has. */
  readonly leaving: readonly JsonObject[];
  readonly edits: readonly ObjectEdit[];
  /** With `check`: the objects of a manifest as the API would store them. */
  readonly applied: readonly JsonObject[];
}

export type Intent = { readonly comparison: Comparison; readonly obstacles: readonly Work[] } & (
  | { readonly kind: 'nothing' }
  /** Another tool has the objects, which shows only in the rendering. */
  | { readonly kind: 'yield'; readonly owner: string; readonly ids: readonly ObjectId[] }
  | { readonly kind: 'install helm'; readonly changes: readonly Change[] }
  | Writing
);

export function intentOf(addon: Addon, installed: Installed, around: Around): Intent {
  const { name, source } = addon;
  const comparison = compare(addon, installed, originOf(source, around.inputs));
  const erases = allows(around.node, addon.remedy.allow) && comparison.owner === undefined;
  const hasEdits = comparison.releaseEdits.length + recordedEdits(addon, installed).length > 0;
  // The record of a network plugin may lack its objects, and only the manifest names them.
  const lacksObjects = source.kind === 'manifest' && installed.record?.releaseIn === undefined;
  if (comparison.changes.length === 0 && !(erases && hasEdits) && !lacksObjects)
    return { kind: 'nothing', comparison, obstacles: [] };
  const early = [
    ...movedObstacles(addon, installed),
    ...(!addon.isNetworkPlugin && around.cluster.addons[name]?.namespace === undefined
      ? namesakeObstacles(addon, installed)
      : []),
    ...pendingObstacles(name, installed, around.context),
    ...skewObstacles(around.servers()),
  ];
  if (early.length > 0) return { kind: 'nothing', comparison, obstacles: early };

  const files = filesOf(source, around.inputs, around.cluster.offline_folder).map((one) =>
    one.ok ? one.value : fail(one.error),
  );
  if (source.kind === 'manifest')
    return judged(addon, installed, around, comparison, readManifest(around.ask, source, files[0]), undefined);
  const helm = around.helm();
  if ('install' in helm) {
    const obstacles = [
      ...(comparison.isForeign ? takeoverObstacles(addon, around.node, 'a release') : []),
      ...editObstacles(addon, around.node, comparison.releaseEdits),
    ];
    return { kind: 'install helm', changes: helm.install, comparison, obstacles };
  }
  const contents = files.flatMap((one) => one.files.map(({ bytes }) => bytes));
  const input = packed(source, contents, () => chartInput(source, files));
  const call = helmCallOf(addon, source, helm, around, input);
  return judged(addon, installed, around, comparison, readChart(around.ask, call), call);
}

/** An inquiry runs in each round, and the archive of a chart takes a while to pack. */
const packed = createMemo<ChartInput>();

function helmCallOf(
  { name }: Addon,
  chart: Chart,
  { isAtLeast }: Extract<Helm, { isAtLeast: unknown }>,
  { node, cluster, servers }: Around,
  input: ChartInput,
): HelmCall {
  return {
    release: name,
    chart,
    input,
    options: [
      // Without it, Helm keeps the old values if the new ones are empty.
      '--reset-values',
      // On the server, Helm 4 conflicts with each field that an operator has written, such as the ipPools of Calico. Forcing
      // that would delete what the operator has added, so it patches only what has changed, as Helm 3 does.
      ...(isAtLeast(4, 0) ? ['--server-side=false'] : []),
      ...(isAtLeast(3, 17) && allows(node, `addon/takeover:${name}`) ? ['--take-ownership'] : []),
    ],
    dryRun: isAtLeast(3, 13) ? '--dry-run=server' : '--dry-run',
    kubernetesVersion: servers()[0] ?? cluster.kubernetes_version,
  };
}

function judged(
  addon: Addon,
  installed: Installed,
  around: Around,
  comparison: Comparison,
  rendering: Rendering,
  call: HelmCall | undefined,
): Intent {
  const { objects, crds: allCrds, replacedHooks } = rendering;
  const count = objects.length + allCrds.length;
  if (count > limits.addonObjects)
    fail(`Expected at most ${limitText('addonObjects')} objects, found ${count}. Split the add-on`);
  const former = formerObjects(addon, installed, objects);
  const ids = idsOf([...objects, ...allCrds, ...replacedHooks]);
  const answer = askLive(around.ask, [namespaceId(addon.source.namespace), ...ids, ...former]);
  const mayLeave = existing(former, installed.live);
  const contents = mayLeave.length + replacedHooks.length > 0 ? askContents(around.ask, mayLeave) : undefined;
  const triesManifest = around.check !== undefined && call === undefined;
  const applied = triesManifest
    ? askDryRun(
        around.ask,
        managerOf(addon),
        objects.map((one) => placed(one)),
      )()
    : [];
  const live = answer();

  // `hlb plan` does not read the marks of definitions, so one of those is an obstacle instead.
  const owner = ownerOf(
    idsOf(objects).filter((id) => !isCrd(id)),
    live,
  );
  if (owner !== undefined) return { kind: 'yield', owner, ids: idsOf(objects), comparison, obstacles: [] };

  const recorded = indexBy(installed.objects, (id) => id);
  const crds = allCrds.filter(({ id }) => isOwnCrd(addon, around.node, live(id)));
  const leaving = existing(former, live).filter((one) =>
    call === undefined ? isPrunable(addon.name, one) : !isKept(one),
  );
  const replaced = existing(idsOf(replacedHooks), live);
  const losses = [
    ...[...leaving, ...replaced].map((one) => contents && lossWith(one, contents())),
    ...(addon.once ? [] : objects.map((one) => lossByScaling(one, live(one.id)))),
  ].filter((one) => one !== undefined);
  const isChanging = installed.record?.attempt !== undefined;
  const edits = objects
    .filter(({ id }) => !isCrd(id))
    .flatMap(({ id, object }) =>
      objectEdits(addon, id, live(id), { recorded: recorded(id), wanted: object, isChanging }),
    );
  const foreign = existing(
    idsOf(objects).filter((id) => !isNamespace(id)),
    live,
  ).filter((one) => gitOpsToolOf(one) !== undefined || !(recorded(idOf(one)) || isMarkedAs(addon, one)));
  const taken = comparison.isForeign ? 'a release' : someOf(foreign.map(titleWithOwner));
  const obstacles = [
    ...(taken === '' || (addon.once && call === undefined) ? [] : takeoverObstacles(addon, around.node, taken)),
    ...editObstacles(addon, around.node, [...comparison.releaseEdits, ...edits]),
    ...(addon.once && call === undefined
      ? []
      : [...objects, ...crds].flatMap((one) => versionObstacles(addon, one, live(one.id)))),
    ...lossObstacles(addon.name, around.node, 'The change', losses),
  ];
  return { kind: 'write', comparison, obstacles, rendering, call, live, crds, leaving, edits, applied };
}

/** Returns the objects that the add-on had, and that the rendering lacks. */
function formerObjects(
  { source, once }: Addon,
  { current, objects, live }: Installed,
  wanted: readonly Wanted[],
): readonly ObjectId[] {
  const stays = indexBy(wanted, ({ id }) => id);
  const ofRelease = current === undefined ? [] : idsOf(objectsOfRevision(current));
  const before = source.kind === 'chart' ? ofRelease : once ? [] : objects;
  // The live object says whether its kind has a namespace.
  return existing(before, live)
    .map((one) => idOf(one))
    .filter((id) => stays(id) === undefined);
}

const annotationOf = (live: JsonObject, name: string): string => textAt(live, 'metadata', 'annotations', name);

function titleWithOwner(live: JsonObject): string {
  const mark = annotationOf(live, addonMark);
  return mark === '' ? titleOf(live) : `${titleOf(live)} of the add-on ${mark}`;
}

function isMarkedAs({ name, source }: Addon, live: JsonObject): boolean {
  if (source.kind === 'manifest') return annotationOf(live, addonMark) === name;
  return (
    annotationOf(live, 'meta.helm.sh/release-name') === name &&
    annotationOf(live, 'meta.helm.sh/release-namespace') === source.namespace
  );
}

/** Many charts bring the same definitions, such as those of the Gateway API. One that came from elsewhere may be newer. */
function isOwnCrd({ name, isNetworkPlugin }: Addon, node: Around['node'], live: JsonObject | undefined): boolean {
  if (live === undefined) return true;
  const mark = annotationOf(live, addonMark);
  const isOfOthers =
    gitOpsToolOf(live) !== undefined ||
    annotationOf(live, 'meta.helm.sh/release-name') !== '' ||
    (mark !== '' && mark !== name);
  if (isOfOthers) return false;
  return isNetworkPlugin === true || allows(node, `addon/takeover:${name}`) || (mark === name && !isSpecOfPerson(live));
}
