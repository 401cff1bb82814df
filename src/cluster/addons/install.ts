import { type JsonObject, textsIn } from '../../core/value.ts';
import type { Change, Run } from '../../host/change.ts';
import { quoteAll } from '../../host/quote.ts';
import { runShell } from '../../modules/contract/change.ts';
import type { Context, Plan, Seen, Stage } from '../../modules/contract/define.ts';
import { adminKubeconfig } from '../../modules/contract/kubernetes.ts';
import type { Inputs } from '../../modules/contract/need.ts';
import { plan, refuse, staged } from '../../modules/contract/plan.ts';
import { counted } from '../../report/counted.ts';
import { onCluster } from '../model/finding.ts';
import { refusalText } from '../model/finding-text.ts';
import { helmComplaint } from '../objects/helm.ts';
import { privateFolder, scriptRun } from '../objects/kube-access.ts';
import { titleOf } from '../objects/kube-objects.ts';
import { kubectlWords, serverSideApply } from '../objects/kubectl.ts';
import { type Addon, type AddonCluster, managerOf } from './addon.ts';
import type { Comparison } from './compare.ts';
import { originOf } from './files.ts';
import { trackedOf } from './hand-edits.ts';
import { adminAccess } from './host/helm.ts';
import { type Installed, placeOf, type Release, readOne } from './host/installed.ts';
import { askLive, sending, withoutProxy } from './host/kubectl.ts';
import { askRevisions, objectsOfRevision } from './host/releases.ts';
import { upgradeLine } from './host/render.ts';
import { explained, failingPod, firstDeadWebhook, firstUnready } from './host/unready.ts';
import {
  idOf,
  idsOf,
  indexBy,
  isCrd,
  isNamespace,
  namespaceId,
  type ObjectId,
  placed,
  streamOf,
  stubOf,
  type Wanted,
} from './ids.ts';
import { type Ask, answerOf, fail, questionsOf } from './inquiry.ts';
import { aroundOf, intentOf, type Writing } from './intent.ts';
import { canBeUnready } from './readiness.ts';
import { type AddonRecord, addonMark, secretOf } from './record.ts';

// The stages of an installation: helm and the definitions of kinds, the objects, the wait, and the record.
// Nothing here ever uninstalls or rolls back. After a failure the record keeps its attempt, so the next run goes on.

export interface Job {
  readonly addon: Addon;
  readonly cluster: AddonCluster;
  readonly node: { readonly allow: readonly string[] };
  readonly inputs: Inputs;
  readonly context: Pick<Context, 'host' | 'now' | 'hasSecret'>;
  /** False if its pods cannot become ready yet, as those of a network plugin before all nodes have joined. */
  readonly waits: boolean;
}

type After = NonNullable<Parameters<Stage['plan']>[1]>;

/** Makes a stage of an inquiry, whose answer `next` turns into a plan. */
function stageOf<T>(inquiry: (ask: Ask) => T, next: (answer: T, after: After | undefined) => Plan): Stage {
  return {
    observe: (seen: Seen) => questionsOf(seen, inquiry),
    plan: (seen, after) => {
      const answer = answerOf(seen, inquiry);
      return answer.ok ? next(answer.value, after) : refuse(answer.error);
    },
  };
}

/** Ends with the reason that an inquiry finds. The engine reports it as it is only after a stage that waits. */
function failing<T>(name: string, inquiry: (ask: Ask) => T, refusal: (answer: T) => Plan): Plan {
  return staged([], { ...stageOf(inquiry, refusal), waitsFor: `${name}: the reason of its failure` });
}

export function installation(job: Job, isPrepared = false): Stage {
  const { addon } = job;
  const inquiry = (ask: Ask) => {
    const around = aroundOf({ ...job, ask });
    const installed = readOne(ask, placeOf(addon), 'whole');
    return { installed, intent: intentOf(addon, installed, around) };
  };
  return stageOf(inquiry, ({ installed, intent }, after) => {
    const refusal = refusalText(onCluster(intent.obstacles));
    if (refusal !== undefined) return refuse(refusal);
    if (intent.kind === 'install helm') return staged(intent.changes, installation(job, isPrepared));
    if (intent.kind === 'write') return writing(job, installed, intent, isPrepared, after?.now ?? job.context.now);
    if (intent.kind === 'nothing')
      return intent.comparison.owner === undefined ? unchanged(job, installed, intent.comparison) : plan([]);
    const record = { ...recordOf(job), objects: intent.ids.map((id) => ({ ...id, fields: {} })) };
    return plan([storing(addon, record)], {
      warnings: [`${intent.owner} manages ${addon.name}, so hlb does not change it`],
    });
  });
}

function recordOf({ addon, inputs, context }: Job): Omit<AddonRecord, 'objects'> {
  const { source } = addon;
  const values = source.kind === 'chart' ? source.values : {};
  const secrets = textsIn(values).filter((text) => context.hasSecret?.(text));
  return { origin: originOf(source, inputs), values, releaseIn: placeOf(addon).releaseIn, secrets };
}

const summaryOf = ({ chart, version, revision, stamp }: Release) => ({ chart, version, revision, stamp });

function storing({ name, record: secret, isNetworkPlugin }: Addon, record: AddonRecord): Run {
  const entry = isNetworkPlugin ? undefined : name;
  return sending(serverSideApply(), [secretOf(secret, entry, record)], {
    summary: `write the record of ${name}`,
    quiet: true,
  });
}

/** Later add-ons wait for this one. A release that somebody has brought to the state of the inventory only lacks its record. */
function unchanged(job: Job, { objects }: Installed, { isUnrecorded }: Comparison): Plan {
  const last = isUnrecorded ? recording(job, [], undefined, 'as found') : undefined;
  const then = job.waits && objects.length > 0 ? waiting(job, objects, last) : last;
  return plan([], { why: `${job.addon.name} is as the inventory says`, ...(then && { then }) });
}

/** Repeats a command while a webhook that has just started is not reachable, or a new definition has no status yet. */
const patiently = `patiently() {
  tries=0
  until "$@" 2>"$d/said"; do
    grep -Eq 'failed calling webhook|accessor error' "$d/said" && [ $((tries += 1)) -le 5 ] || { cat "$d/said" >&2; return 1; }
    sleep $((tries * 2))
  done
}`;

const kubectl = (...words: readonly string[]): string => quoteAll(kubectlWords(adminKubeconfig, words));

/** Applies objects on the server, and waits until it serves the kinds that they define. */
function applying(
  addon: Addon,
  some: readonly Wanted[],
  marks: JsonObject = { [addonMark]: addon.name },
): readonly Run[] {
  if (some.length === 0) return [];
  const objects = some.map((one) => placed(one, marks));
  const crds = some.filter(({ id }) => isCrd(id)).map(({ id }) => `customresourcedefinition/${id.name}`);
  const script = [
    privateFolder,
    patiently,
    'cat >"$d/objects"',
    `send() { ${kubectl(...serverSideApply(managerOf(addon)))} <"$d/objects"; }`,
    'patiently send || exit',
    ...(crds.length === 0
      ? []
      : [`patiently ${kubectl('wait', '--for=condition=Established', '--timeout=60s', ...crds)}`]),
  ].join('\n');
  const what = counted(some.length, crds.length === some.length ? 'CustomResourceDefinition' : 'object');
  const options = { env: withoutProxy, stdin: streamOf(objects), touches: ['kubernetes'], timeoutMs: 900_000 };
  return [runShell(script, { ...options, summary: `apply ${what} of ${addon.name}` })];
}

export function deleting(objects: readonly JsonObject[], seconds: number): readonly Run[] {
  const words = ['delete', '--filename=-', '--ignore-not-found', `--timeout=${seconds}s`];
  return objects
    .toReversed()
    .map((one) =>
      sending(words, [stubOf(idOf(one))], { summary: `delete ${titleOf(one)}`, timeoutMs: (seconds + 60) * 1000 }),
    );
}

function namespaceCreation({ source }: Addon, { live, rendering }: Writing): readonly Run[] {
  const id = namespaceId(source.namespace);
  const isOwnObject =
    source.kind === 'manifest' && rendering.objects.some((one) => isNamespace(one.id) && one.id.name === id.name);
  return live(id) !== undefined || isOwnObject
    ? []
    : [sending(serverSideApply(), [stubOf(id)], { summary: `create Namespace ${id.name}` })];
}

/** Helm needs up to its timeout for each of its two groups of hooks, and `patiently` may repeat it. */
const helmSeconds = ({ seconds }: Addon): number => 2 * seconds + 300;

function attemptOf(
  job: Job,
  { record, release, newest, objects }: Installed,
  { rendering, call }: Writing,
  now: number,
): AddonRecord {
  const { values, releaseIn, secrets = [] } = recordOf(job);
  const known = indexBy(objects, (id) => id);
  // A later run must find what this one has created, to delete it if the manifest no longer has it.
  const added = call === undefined ? rendering.objects.filter(({ id }) => known(id) === undefined) : [];
  const isPending = newest?.status.startsWith('pending') === true;
  return {
    origin: record?.origin ?? '',
    values: release?.values ?? {},
    releaseIn,
    secrets: [...new Set([...secrets, ...(record?.secrets ?? [])])],
    release: release && summaryOf(release),
    attempt: {
      revision: (newest?.revision ?? 0) + (isPending ? 0 : 1),
      version: rendering.version,
      values,
      host: job.context.host,
      until: now + helmSeconds(job.addon),
    },
    objects: [...objects, ...added.map(({ id }) => ({ ...id, fields: {} }))],
  };
}

function writing(job: Job, installed: Installed, intent: Writing, isPrepared: boolean, now: number): Plan {
  const { addon } = job;
  const { call, rendering, crds } = intent;
  const attempt = storing(addon, attemptOf(job, installed, intent, now));
  const recorded = recording(job, crds, call === undefined ? rendering.objects : undefined);
  const ids = idsOf(rendering.objects);
  const last = job.waits ? waiting(job, ids, recorded) : recorded;
  if (call === undefined)
    return staged([attempt, ...namespaceCreation(addon, intent), ...manifestChanges(job, installed, intent)], last);

  const { newest, current } = installed;
  // Only the Helm that was killed could have ended this revision. Its objects stay, and the next revision takes them.
  const pending = newest?.status.startsWith('pending')
    ? [{ apiVersion: 'v1', kind: 'Secret', metadata: { name: newest.secret, namespace: newest.namespace } }]
    : [];
  const begin = [...deleting(pending, 60), attempt];
  const preparations = isPrepared ? [] : [...namespaceCreation(addon, intent), ...applying(addon, crds)];
  // Only a dry run in the cluster shows what Helm deletes. It may need the preparations.
  if (rendering.rejection !== undefined)
    return !isPrepared && pending.length + preparations.length > 0
      ? staged([...begin, ...preparations], installation(job, true))
      : refuse(`Helm rejects the chart of ${addon.name}: ${rendering.rejection}`);

  const script = `${call.input.script}\n${patiently}\npatiently ${upgradeLine(call)} --timeout=${addon.seconds}s >/dev/null`;
  const upgrade = scriptRun(adminAccess, script, {
    summary: `helm ${current === undefined ? 'install' : 'upgrade'} ${addon.name} ${rendering.version}`,
    stdin: call.input.stdin,
    touches: ['kubernetes'],
    // A Helm that ends with the connection would leave its release pending.
    detach: true,
    timeoutMs: helmSeconds(addon) * 1000,
    allowed: 'any',
  });
  return staged([...begin, ...preparations, upgrade], afterHelm(addon, erasing(addon, intent), last));
}

/** Helm does not reset the fields of a custom resource. A Secret may have random values, which Helm has just written. */
function erasing(addon: Addon, { rendering, edits }: Writing): readonly Run[] {
  const edited = indexBy(edits, ({ id }) => id);
  const some = rendering.objects.filter(({ id }) => edited(id) !== undefined && id.kind !== 'Secret');
  return applying(addon, some, {});
}

function manifestChanges(
  job: Job,
  { record }: Installed,
  { rendering, live, leaving, edits }: Writing,
): readonly Change[] {
  const { addon } = job;
  const edited = indexBy(edits, ({ id }) => id);
  // An operator writes its defaults into objects. They give way only to a changed manifest.
  const isChanged = record?.origin !== recordOf(job).origin || record.attempt !== undefined;
  const due = rendering.objects.filter(
    ({ id }) => live(id) === undefined || edited(id) !== undefined || (isChanged && !addon.once),
  );
  const isFirst = ({ id }: Wanted): boolean => isCrd(id) || isNamespace(id);
  return [
    ...applying(addon, due.filter(isFirst)),
    ...applying(
      addon,
      due.filter((one) => !isFirst(one)),
    ),
    ...deleting(leaving, addon.seconds),
  ];
}

const nothingRemoved = 'hlb has uninstalled nothing. Correct the cause, and run "hlb apply" again';

function afterHelm({ name, source }: Addon, changes: readonly Change[], next: Stage): Stage {
  const hookPods = { namespace: source.namespace, selector: 'batch.kubernetes.io/job-name' };
  return {
    observe: () => [],
    plan: (_, after) => {
      const outcome = after?.outcomes.at(-1);
      if (outcome?.status !== 'done' || outcome.code === 0) return staged(changes, next);
      const said = `Helm has failed on ${name}: ${helmComplaint(outcome)}`;
      const isOfHook = /hook|pre-|post-/i.test(outcome.stderr);
      return failing(
        name,
        (ask) => (isOfHook ? failingPod(ask, hookPods) : undefined),
        (pod) => refuse([said, pod?.reason ?? []].flat().join('; '), { help: nothingRemoved }),
      );
    },
  };
}

/** Polls until the objects are ready, and then goes on with `next`. */
function waiting(
  job: Job,
  all: readonly ObjectId[],
  next: Stage | undefined,
  deadline?: number,
  waitsFor?: string,
): Stage {
  const { name, seconds } = job.addon;
  const ids = all.filter(canBeUnready);
  const inquiry = (ask: Ask) => {
    const live = askLive(ask, ids)();
    return firstUnready(ids, live) ?? firstDeadWebhook(ask, ids, live);
  };
  const stage: Stage = {
    observe: (seen) => questionsOf(seen, inquiry),
    plan: (seen, after) => {
      const answer = answerOf(seen, inquiry);
      // An API server may be restarting, so a question that fails is repeated.
      const unready = answer.ok ? answer.value : { text: answer.error };
      if (unready === undefined) return next === undefined ? plan([]) : staged([], next);
      const now = after?.now ?? job.context.now;
      const end = deadline ?? now + seconds;
      if (now < end) return staged([], waiting(job, ids, next, end, `${name}: ${unready.text}`));
      return failing(
        name,
        (ask) => explained(ask, unready),
        ({ reason, command }) =>
          refuse(`${name} is not ready after ${seconds} s: ${reason}`, {
            help: [command && `"${command}" shows more`, nothingRemoved].filter(Boolean).join('. '),
          }),
      );
    },
  };
  return waitsFor === undefined ? stage : { ...stage, waitsFor };
}

/** Reads back what is in effect. Without `given`, the objects are those of the new revision. */
function recording(
  job: Job,
  crds: readonly Wanted[],
  given: readonly Wanted[] | undefined,
  state: 'as applied' | 'as found' = 'as applied',
): Stage {
  const { addon } = job;
  const { name, source } = addon;
  const inquiry = (ask: Ask): AddonRecord => {
    const revisions = askRevisions(ask, source.kind === 'chart' ? [name] : [])();
    const release = revisions.find(({ namespace }) => namespace === source.namespace);
    if (source.kind === 'chart' && release?.status !== 'deployed')
      fail(`Expected the release ${name} to be deployed, found it ${release?.status ?? 'missing'}. Run "hlb plan"`);
    const objects = [...(given ?? (release ? objectsOfRevision(release) : [])), ...crds];
    const live = askLive(
      ask,
      idsOf(objects).filter((id) => !isCrd(id)),
    )();
    return {
      ...recordOf(job),
      release: release && summaryOf(release),
      objects: objects.map(({ id, object }) => trackedOf(id, object, live(id), state)),
    };
  };
  return stageOf(inquiry, (record) => plan([storing(addon, record)]));
}
