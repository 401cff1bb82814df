import { z } from 'zod';
import { someOf } from '../../../core/some-of.ts';
import { didYouMean } from '../../../core/suggest.ts';
import type { Change } from '../../../host/change.ts';
import { quoteAll } from '../../../host/quote.ts';
import { choice, filledText, required } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { onCluster, type Work } from '../../model/finding.ts';
import { refusalText } from '../../model/finding-text.ts';
import { clusterParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { scriptRun } from '../../objects/kube-access.ts';
import { titleOf } from '../../objects/kube-objects.ts';
import { AddonCluster, recordNameOf } from '../addon.ts';
import { adminAccess, askHelm } from '../host/helm.ts';
import { askAllRecords } from '../host/installed.ts';
import { askLive, sending } from '../host/kubectl.ts';
import { askContents, isKept, isPrunable, lossWith } from '../host/losses.ts';
import { askRevisions, objectsOfRevision } from '../host/releases.ts';
import { existing, idsOf, stubOf } from '../ids.ts';
import { type Ask, answerOf, fail, questionsOf } from '../inquiry.ts';
import { deleting } from '../install.ts';
import { lossObstacles } from '../obstacles.ts';
import { ownerOf } from '../owner.ts';
import { recordId } from '../record.ts';
import { allowingParam } from '../step.ts';

const params = z.strictObject({
  cluster: clusterParam(AddonCluster),
  node: allowingParam(),
  name: required(filledText(), 'The former key in `addons`'),
  state: required(
    choice(['checked', 'uninstalled', 'forgotten']),
    '`checked` only refuses what `uninstalled` would refuse; `forgotten` deletes only the record',
  ),
});
type Params = z.output<typeof params>;

interface Removal {
  readonly obstacles: readonly Work[];
  readonly report: string;
  readonly changes: readonly Change[];
}

function removalOf({ cluster, node, name, state }: Params, ask: Ask): Removal {
  if (Object.hasOwn(cluster.addons, name))
    fail(`The inventory still has the add-on ${name}, so "hlb apply" would install it again. Remove its entry first`);
  const helm = askHelm(ask, cluster);
  const { names, records } = askAllRecords(ask)();
  if (!names.includes(name))
    fail(
      `The cluster has no add-on "${name}" that hlb has installed. ${didYouMean(name, names) ?? '"hlb status" lists the add-ons'}`,
    );
  const record = recordNameOf(name);
  const forget = sending(['delete', '--filename=-'], [stubOf(recordId(record))], {
    summary: `delete the record of ${name}`,
  });
  if (state === 'forgotten') return { obstacles: [], report: `${name} stays in the cluster`, changes: [forget] };

  const { releaseIn = null, objects = [] } = records(record) ?? {};
  // Helm deletes the objects of the newest revision, even of a failed one, and reads their annotations from its manifest.
  const newest = askRevisions(ask, releaseIn === null ? [] : [name])().find(({ namespace }) => namespace === releaseIn);
  const ofRelease = newest === undefined ? [] : objectsOfRevision(newest).filter(({ object }) => !isKept(object));
  const ids = releaseIn === null ? objects : idsOf(ofRelease);
  const live = askLive(ask, ids)();
  const owner = ownerOf(ids, live);
  if (owner !== undefined) fail(`${owner} manages ${name} now. Remove it there, and run "hlb addon forget ${name}"`);
  const leaving = existing(ids, live).filter((one) => releaseIn !== null || isPrunable(name, one));
  const contents = askContents(ask, leaving);
  const keeping = releaseIn === null ? undefined : `To keep the add-on without hlb, run "hlb addon forget ${name}"`;
  const seconds = 300 * cluster.timeout_factor;
  const uninstall = (): readonly Change[] => {
    const program = helm();
    const line = `helm ${quoteAll(['uninstall', name, `--namespace=${releaseIn}`, '--wait', `--timeout=${seconds}s`])}`;
    const run = scriptRun(adminAccess, line, {
      summary: `helm uninstall ${name}`,
      detach: true,
      timeoutMs: 4 * seconds * 1000,
    });
    return [...('install' in program ? program.install : []), run];
  };
  return {
    obstacles: lossObstacles(
      name,
      node,
      'The removal',
      leaving.flatMap((one) => lossWith(one, contents()) ?? []),
      keeping,
    ),
    report: `Will delete from ${name}: ${someOf(leaving.map(titleOf)) || 'no object'}`,
    changes: [...(newest === undefined ? deleting(leaving, seconds) : uninstall()), forget],
  };
}

const removalIn = (p: Params, seen: Seen) => answerOf(seen, (ask) => removalOf(p, ask));

/** Runs on a control plane. */
export default defineStep({
  name: 'addon_removal',
  summary: 'Uninstalls an add-on whose entry was removed, or only deletes its record',
  downloads: true,
  params,
  returns: z.object({ report: z.string().meta({ description: 'What the removal deletes' }) }),
  convergence: ({ state }) => (state === 'checked' ? 'reads' : 'always'),
  observe: (p, seen) => questionsOf(seen, (ask) => removalOf(p, ask)),
  plan: (p, seen) => {
    const removal = removalIn(p, seen);
    if (!removal.ok) return refuse(removal.error);
    const refusal = refusalText(onCluster(removal.value.obstacles));
    return refusal === undefined ? plan(p.state === 'checked' ? [] : removal.value.changes) : refuse(refusal);
  },
  result: (p, seen) => {
    const removal = removalIn(p, seen);
    return { report: removal.ok ? removal.value.report : '' };
  },
});
