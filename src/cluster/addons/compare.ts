import { isDeepStrictEqual } from 'node:util';
import { someOf } from '../../core/some-of.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Work } from '../model/finding.ts';
import { titleOf } from '../objects/kube-objects.ts';
import type { Addon, Chart } from './addon.ts';
import { additionsTo, editsOf } from './hand-edits.ts';
import { type Installed, placeOf, type Release } from './host/installed.ts';
import { type ObjectId, stubOf } from './ids.ts';
import { ownerOf } from './owner.ts';
import type { AddonRecord } from './record.ts';
import { changeText, compareValues, editText, keepLines, pathText } from './values.ts';

// Compares an add-on with the inventory. It needs neither the chart nor the manifest, so `hlb plan` downloads nothing.

export interface HandEdit {
  readonly reason: string;
  /** The lines of inventory that would keep it. */
  readonly keep?: readonly string[];
}

export interface Comparison {
  /** Flux or Argo CD, if hlb must not write. All lists are then empty. */
  readonly owner?: string;
  /** Why it must be installed or upgraded. */
  readonly changes: readonly string[];
  /** The objects that were deleted. */
  readonly missing: readonly ObjectId[];
  /** The values and the version that were set with Helm. */
  readonly releaseEdits: readonly HandEdit[];
  /** Set if somebody else has installed its release. */
  readonly isForeign?: boolean;
  /** Set if its release is as the inventory says, but hlb has not recorded that revision. */
  readonly isUnrecorded?: boolean;
}

const unchanged: Comparison = { changes: [], missing: [], releaseEdits: [] };

const isSameVersion = (one: string, other: string): boolean => one.replace(/^v/, '') === other.replace(/^v/, '');

/** Reports whether the unfinished installation of hlb has made a revision. */
export function isOfAttempt(record: AddonRecord | undefined, { revision, version, values }: Release): boolean {
  const attempt = record?.attempt;
  return (
    attempt !== undefined &&
    revision >= attempt.revision &&
    version === attempt.version &&
    isDeepStrictEqual(values, attempt.values)
  );
}

/**
 * Reports whether the entry now names a manifest instead of a chart, a chart instead of a manifest, or another namespace.
 * The step `pod_network` judges such a change of the network plugin.
 */
export const hasMoved = (addon: Addon, record: AddonRecord | undefined): boolean =>
  !addon.isNetworkPlugin && record?.releaseIn !== undefined && record.releaseIn !== placeOf(addon).releaseIn;

function compareRelease({ name, valuesPath }: Addon, chart: Chart, release: Release, record: AddonRecord | undefined) {
  const isOwn = isOfAttempt(record, release);
  const { changes, edits } = compareValues(release.values, chart.values, isOwn ? release.values : record?.values);
  const keep = keepLines(valuesPath, edits);
  const version = { path: ['version'], live: release.version, wanted: chart.version };
  const hasVersion = chart.version === '' || isSameVersion(release.version, chart.version);
  // Without this, hlb would downgrade what somebody has upgraded with Helm.
  const isEdited = !hasVersion && !isOwn && record?.release !== undefined && record.release.version !== release.version;
  return {
    changes: [...(hasVersion || isEdited ? [] : [version]), ...changes].map((one) => `${name} ${changeText(one)}`),
    releaseEdits: [
      ...(isEdited ? [{ reason: `${name} ${editText(version)}` }] : []),
      ...edits.map((one) => ({ reason: `${name} ${editText(one)}`, keep })),
    ],
  };
}

/** These may delete themselves when they have ended. */
export const isTransient = ({ kind }: ObjectId): boolean => kind === 'Job' || kind === 'Pod';

function unfinishedText(name: string, { record, newest }: Installed): string | undefined {
  if (newest !== undefined && newest.status !== 'deployed') return `the release ${name} is ${newest.status}`;
  return record?.attempt && `the last installation of ${name} has not finished`;
}

export function compare(addon: Addon, installed: Installed, origin: string): Comparison {
  const { name, source, once } = addon;
  const { record, release, objects, live } = installed;
  if (hasMoved(addon, record))
    return { ...unchanged, changes: [`${name} has another namespace or kind of source now`] };
  const owner = ownerOf(objects, live);
  if (owner !== undefined) return { ...unchanged, owner };
  if ((source.kind === 'chart' ? release : record) === undefined)
    return { ...unchanged, changes: [`${name} is not installed`] };
  if (once && source.kind === 'chart' && record?.attempt === undefined) return unchanged;

  const unfinished = unfinishedText(name, installed);
  const missing = unfinished === undefined ? objects.filter((id) => !isTransient(id) && live(id) === undefined) : [];
  const ofRelease = source.kind === 'chart' && release ? compareRelease(addon, source, release, record) : unchanged;
  const isForeign = record === undefined && addon.isNetworkPlugin !== true;
  // For a chart of a repository, the record of a network plugin may be missing or have an empty origin.
  const recorded = record?.origin ?? '';
  const hasOtherSource = !isForeign && recorded !== origin && recorded + source.location !== '';
  const changes = [
    ...(isForeign ? [`${name} has a release that hlb has not installed`] : []),
    ...(unfinished === undefined ? [] : [unfinished]),
    ...(hasOtherSource && unfinished === undefined ? [`the ${source.kind} of ${name} has changed`] : []),
    ...ofRelease.changes,
    ...(missing.length === 0 ? [] : [`${name} has lost ${someOf(missing.map((id) => titleOf(stubOf(id))))}`]),
  ];
  const { releaseEdits } = ofRelease;
  const isUnrecorded =
    release !== undefined && release.stamp !== record?.release?.stamp && changes.length + releaseEdits.length === 0;
  return { changes, missing, releaseEdits, isForeign, isUnrecorded };
}

export interface ObjectEdit extends HandEdit {
  readonly id: ObjectId;
}

/** Lists the hand edits of an object. With `wanted`, it is also compared with what is about to be applied. */
export function objectEdits(
  { name, once }: Addon,
  id: ObjectId,
  live: JsonObject | undefined,
  known: Parameters<typeof editsOf>[1],
): readonly ObjectEdit[] {
  if (once || live === undefined) return [];
  return editsOf(live, known).map((one) => ({ id, reason: `${name}: ${titleOf(live)} ${editText(one)}` }));
}

/** Lists the hand edits that show against the record alone. */
export const recordedEdits = (addon: Addon, { record, objects, live }: Installed): readonly ObjectEdit[] =>
  objects.flatMap((id) =>
    objectEdits(addon, id, live(id), { recorded: id, isChanging: record?.attempt !== undefined }),
  );

function additions({ name, once }: Addon, { objects, live }: Installed): readonly Work[] {
  return (once ? [] : objects).flatMap((tracked): readonly Work[] => {
    const found = live(tracked);
    const added = found === undefined ? [] : additionsTo(found, tracked);
    if (found === undefined || added.length === 0) return [];
    const reason = `${name}: ${titleOf(found)} has fields that were added by hand: ${someOf(added.map(pathText))}`;
    return [{ kind: 'warning', reason, advice: 'hlb leaves them, but a new cluster would lack them' }];
  });
}

/** Returns what `hlb plan` lists for an add-on. */
export function addonWork(addon: Addon, installed: Installed, comparison: Comparison): readonly Work[] {
  const { name, once, remedy } = addon;
  const { allow, playbook, change } = remedy;
  if (comparison.owner !== undefined) {
    const reason = `${comparison.owner} manages ${name} now, so hlb does not change it`;
    const advice = addon.isNetworkPlugin
      ? 'set "network_plugin: none"'
      : `remove its entry, and run "hlb addon forget ${name}"`;
    return once ? [] : [{ kind: 'warning', reason, advice }];
  }
  const edits = [...comparison.releaseEdits, ...recordedEdits(addon, installed)];
  // A network plugin may have a record without a revision. Its next installation adds that.
  const lacksRecord = comparison.isUnrecorded && installed.record?.release !== undefined;
  const reasons = lacksRecord
    ? [`${name} was changed with Helm as the inventory says, and hlb records that`]
    : comparison.changes;
  return [
    ...reasons.map((reason): Work => ({ playbook, reason, ...(change && { change }) })),
    ...edits.map(
      ({ reason, keep }): Work => ({ kind: 'drift', reason, playbook, allow, ...(keep && { keep: [...keep] }) }),
    ),
    ...additions(addon, installed),
  ];
}
