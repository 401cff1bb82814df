import { z } from 'zod';
import type { Diff } from '../../../core/events.ts';
import { someOf } from '../../../core/some-of.ts';
import type { Context, Seen } from '../../../modules/contract/define.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { obstacle, onCluster, type Work } from '../../model/finding.ts';
import { allowancesFor, refusalText } from '../../model/finding-text.ts';
import { clusterParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { titleOf } from '../../objects/kube-objects.ts';
import { type Addon, AddonCluster, addonsOf } from '../addon.ts';
import { diffsOf } from '../diffs.ts';
import { fileNeeds } from '../files.ts';
import { askAllRecords, type Installed, placeOf, readInstalled, recordedSecrets } from '../host/installed.ts';
import { type Ask, answerOf, fail, inquireEach, questionsOf } from '../inquiry.ts';
import { type Around, aroundOf, intentOf } from '../intent.ts';
import { secretsField } from '../record.ts';
import { allowingParam } from '../step.ts';

const params = z.strictObject({ cluster: clusterParam(AddonCluster), node: allowingParam() });
type Params = z.output<typeof params>;

interface Checked {
  readonly name: string;
  readonly isPending: boolean;
  readonly obstacles: readonly Work[];
  /** The reasons of the change. */
  readonly report: readonly string[];
  /** What `hlb plan` could not know without the chart or the manifest. */
  readonly impact: readonly string[];
  readonly diffs: readonly Diff[];
}

const idle = { isPending: false, obstacles: [], report: [], impact: [], diffs: [] };

function check(addon: Addon, installed: Installed, around: Around): Checked {
  const showsDiffs = around.check?.showsDiffs === true;
  const { name } = addon;
  const intent = intentOf(addon, installed, around);
  const { obstacles, comparison } = intent;
  const common = {
    ...idle,
    name,
    obstacles,
    isPending: intent.kind !== 'nothing' || comparison.isUnrecorded === true,
    report: comparison.changes,
  };
  if (intent.kind === 'yield')
    return { ...common, impact: [`${intent.owner} manages ${name}, so hlb will not change it`] };
  if (intent.kind === 'install helm' && showsDiffs)
    return { ...common, impact: [`The objects of ${name} are not shown, because the control plane has no helm yet`] };
  if (intent.kind !== 'write') return common;
  const { leaving, edits, rendering, crds } = intent;
  const { rejection } = rendering;
  const others = rendering.crds.filter((one) => !crds.includes(one)).map(({ id }) => id.name);
  // New definitions, or the end of a pending revision, may be all that Helm lacks.
  const isRejected =
    rejection !== undefined && installed.newest?.status.startsWith('pending') !== true && crds.length === 0;
  if (isRejected && obstacles.length === 0) fail(`Helm rejects the chart: ${rejection}`);
  return {
    ...common,
    report: [
      ...comparison.changes,
      ...[...comparison.releaseEdits, ...edits].map(({ reason }) => `Will erase: ${reason}`),
    ],
    impact: [
      ...(leaving.length === 0 ? [] : [`Will delete from ${name}: ${someOf(leaving.map(titleOf))}`]),
      ...(others.length === 0
        ? []
        : [`Will leave these definitions of ${name} as they are, because they came from elsewhere: ${someOf(others)}`]),
    ],
    diffs: showsDiffs ? diffsOf(addon, installed, intent) : [],
  };
}

function checkAll({ cluster, node }: Params, ask: Ask, inputs: Inputs, context: Context): readonly Checked[] {
  const around = aroundOf({ ask, cluster, node, inputs, context, check: { showsDiffs: context.diff } });
  const recorded = askAllRecords(ask);
  const places = addonsOf(cluster).map((addon) => ({ ...placeOf(addon), addon }));
  const all = readInstalled(ask, places, () => recorded().records, 'whole');
  const pending = new Set<string>();
  return inquireEach(all, ({ place, installed }) => check(place.addon, installed, around)).map(({ item, outcome }) => {
    const { name } = item.place.addon;
    // A chart may need the kinds of an earlier add-on. Its own step checks it again.
    const isEarly = !outcome.ok && /^Helm (cannot render|rejects)/.test(outcome.error) && pending.size > 0;
    const checked = outcome.ok
      ? outcome.value
      : {
          ...idle,
          name,
          isPending: true,
          obstacles: isEarly ? [] : [obstacle('addon/invalid', `${name}: ${outcome.error}`)],
        };
    if (checked.isPending) pending.add(name);
    return checked;
  });
}

const checkedBy = (p: Params, seen: Seen, inputs: Inputs, context: Context) =>
  answerOf(seen, (ask) => checkAll(p, ask, inputs, context));

const texts = (description: string) => z.array(z.string()).meta({ description });

/** Runs on a control plane, before the first change to any add-on. It downloads only the add-ons that change. */
export default defineStep({
  name: 'addon_preflight',
  summary: 'Lists the add-ons that are pending, and refuses if one of them must not be changed',
  downloads: true,
  params,
  returns: z.object({
    names: texts('The pending add-ons and those that they wait for, in their order'),
    report: texts('What the run will do, in lines'),
    impact: texts('The lines of the report that only the charts and manifests show'),
    diffs: z.array(z.looseObject({})).meta({ description: 'With `--diff`: the changes to objects' }),
    secrets: secretsField,
  }),
  needs: ({ cluster }) => addonsOf(cluster).flatMap(({ source }) => fileNeeds(source, cluster.offline_folder)),
  observe: (p, seen, inputs, context) => questionsOf(seen, (ask) => checkAll(p, ask, inputs, context)),
  plan: (p, seen, inputs, context) => {
    const all = checkedBy(p, seen, inputs, context);
    const checked = all.ok ? all.value : [];
    const obstacles = onCluster(checked.flatMap((one) => one.obstacles));
    const refusal = all.ok ? refusalText(obstacles) : all.error;
    // The operator needs the diffs to decide about the obstacles.
    const shown = { diffs: checked.flatMap(({ diffs }) => diffs), allowances: [...allowancesFor(obstacles)] };
    return refusal === undefined
      ? plan([], { why: 'checking changes nothing' })
      : refuse(refusal, { result: { ...shown, secrets: recordedSecrets(seen) } });
  },
  result: (p, seen, _plan, _done, inputs, context) => {
    const answer = checkedBy(p, seen, inputs, context);
    const all = answer.ok ? answer.value : [];
    const pending = all.filter(({ isPending }) => isPending).map(({ name }) => name);
    const awaited = pending.flatMap((name) => p.cluster.addons[name]?.after ?? []);
    return {
      names: all.map(({ name }) => name).filter((name) => pending.includes(name) || awaited.includes(name)),
      report: all.flatMap(({ report, impact }) => [...report, ...impact]),
      impact: all.flatMap(({ impact }) => impact),
      diffs: all.flatMap(({ diffs }) => diffs),
      secrets: recordedSecrets(seen),
    };
  },
});
