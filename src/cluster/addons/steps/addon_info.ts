import { z } from 'zod';
import type { Inputs } from '../../../modules/contract/need.ts';
import { withDefault } from '../../../modules/contract/params.ts';
import { advised } from '../../model/advised.ts';
import { Finding, onCluster, type Work } from '../../model/finding.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { type Addon, AddonCluster, addonsOf } from '../addon.ts';
import { addonWork, compare } from '../compare.ts';
import { fileNeeds, filesOf, originOf } from '../files.ts';
import { askAllRecords, type Installed, placeOf, readInstalled, recordedSecrets } from '../host/installed.ts';
import { explained, firstUnready } from '../host/unready.ts';
import { type Ask, answerOf, inquireEach, questionsOf } from '../inquiry.ts';
import { secretsField } from '../record.ts';
import { AddonRow } from '../row.ts';

const params = z.strictObject({
  cluster: clusterParam(AddonCluster),
  survey: withDefault(computed(z.array(Finding)), [], 'The findings of the survey'),
});
type Params = z.output<typeof params>;

interface Report {
  readonly row: AddonRow;
  readonly work: readonly Work[];
}

/** These faults block `hlb apply`, and an add-on that has lost an object or has failed may be their cause. */
const faultsOfAddons = ['pods/api-service', 'pods/webhook'];

function reportOf(addon: Addon, installed: Installed, ask: Ask, inputs: Inputs, { survey }: Params): Report {
  const { name, source } = addon;
  const row = (state: AddonRow['state'], detail = ''): AddonRow => ({
    name,
    version: installed.release?.version ?? null,
    state,
    detail,
  });
  const unreadable = filesOf(source, inputs).find((one) => !one.ok);
  if (unreadable?.ok === false)
    return {
      row: row('unknown', unreadable.error),
      work: [{ playbook: 'addons.yml', reason: `${name} cannot be read` }],
    };
  const comparison = compare(addon, installed, originOf(source, inputs));
  const work = addonWork(addon, installed, comparison);
  if (comparison.owner !== undefined) return { row: row('handed over', comparison.owner), work };
  if ((installed.release ?? installed.record) === undefined) return { row: row('not installed'), work };
  const unready = firstUnready(installed.objects, installed.live);
  const { reason, command } =
    unready === undefined ? { reason: undefined, command: undefined } : explained(ask, unready);
  const fault = survey.find(({ code = '' }) => faultsOfAddons.includes(code));
  const isCause = fault?.code !== undefined && (comparison.missing.length > 0 || reason !== undefined);
  const repairs = isCause ? work.map((one): Work => (one.kind === undefined ? { ...one, kind: 'broken' } : one)) : work;
  if (reason === undefined)
    return { row: comparison.changes.length > 0 ? row('pending', comparison.changes[0]) : row('ready'), work: repairs };
  return {
    row: row('not ready', reason),
    work: [...repairs, { kind: 'optional', reason: `${name} is not ready: ${reason}`, ...(command && { command }) }],
  };
}

const removed = (name: string): Report => ({
  row: { name, version: null, state: 'removed', detail: 'it is no longer in the inventory' },
  work: [
    {
      kind: 'optional',
      reason: `the add-on ${name} is no longer in the inventory, and hlb has left it in the cluster`,
      advice: advised`Run "hlb addon uninstall ${name}" to delete it, or "hlb addon forget ${name}" to keep it without hlb`,
    },
  ],
});

const unknown = (name: string, detail: string): Report => ({
  row: { name, version: null, state: 'unknown', detail },
  work: [{ kind: 'optional', reason: `hlb cannot compare the add-on ${name}: ${detail}` }],
});

function reportsOf(p: Params, ask: Ask, inputs: Inputs): readonly Report[] {
  const recorded = askAllRecords(ask);
  const places = addonsOf(p.cluster).map((addon) => ({ ...placeOf(addon), addon }));
  const all = readInstalled(ask, places, () => recorded().records, 'brief');
  return [
    ...inquireEach(all, ({ place, installed }) => reportOf(place.addon, installed, ask, inputs, p)).map(
      ({ item, outcome }) => (outcome.ok ? outcome.value : unknown(item.place.name, outcome.error)),
    ),
    ...recorded()
      .names.filter((name) => !Object.hasOwn(p.cluster.addons, name))
      .map(removed),
  ];
}

/** Runs on a control plane, and downloads nothing. */
export default defineStep({
  name: 'addon_info',
  summary: 'Compares the add-ons with the inventory, for `hlb plan` and `hlb status`',
  params,
  returns: z.object({
    addons: z.array(AddonRow).meta({ description: 'The state of each add-on, also of those whose entry was removed' }),
    findings: z.array(Finding).meta({ description: 'What `hlb plan` lists, for the module `due`' }),
    secrets: secretsField,
  }),
  needs: ({ cluster }) => addonsOf(cluster).flatMap(({ source }) => fileNeeds(source)),
  observe: (p, seen, inputs) => questionsOf(seen, (ask) => reportsOf(p, ask, inputs)),
  result: (p, seen, _plan, _done, inputs) => {
    const answer = answerOf(seen, (ask) => reportsOf(p, ask, inputs));
    if (answer.ok)
      return {
        secrets: recordedSecrets(seen),
        addons: answer.value.map(({ row }) => row),
        findings: onCluster(answer.value.flatMap(({ work }) => work)),
      };
    const addons = addonsOf(p.cluster).map(({ name }) => unknown(name, answer.error).row);
    // addons.yml repeats the question, and is refused with this reason.
    const work: Work = { playbook: 'addons.yml', reason: `hlb cannot compare the add-ons: ${answer.error}` };
    return {
      secrets: [],
      addons,
      findings: onCluster([addons.length > 0 ? work : { kind: 'warning', reason: work.reason }]),
    };
  },
});
