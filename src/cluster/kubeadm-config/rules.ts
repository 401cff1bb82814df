import { isDeepStrictEqual } from 'node:util';
import type { JsonObject } from '../../core/value.ts';
import { type Difference, differences } from '../model/differences.ts';
import { type Comparison, changesOf, editsOf, type Target } from './comparison.ts';
import { changeText, editText, fieldName, linesThatKeep, titleOf, valueText } from './describe.ts';
import { type FileTexts, settingsDiffs } from './diffs.ts';
import { thresholdsOffer } from './eviction.ts';
import { fieldsOf, flagEntries, leaves, pathOf } from './fields.ts';
import { type Restricted, turnsProfilingOff } from './hardening.ts';
import { encryptionFlag, keysPathIn } from './keys-path.ts';
import { invalidCheckpoints } from './node.ts';
import type { Flag } from '../model/settings/types.ts';
import { handEdits, obstacle, type Work, withDiffs } from '../model/finding.ts';
import { fixedSetting } from './fixed-settings.ts';

/** How the configuration of a node, or the one that the cluster stores, differs from the inventory. */
export interface Compared {
  readonly of: 'control plane' | 'worker' | 'cluster';
  readonly comparisons: readonly Comparison[];
  /** The names of the fields that "hlb adopt" found to be hlb's own additions, and that are not applied yet. */
  readonly offered?: readonly string[];
  /** The places of the settings in the inventory. */
  readonly places: Readonly<Record<string, string>>;
  /** The installed kubeadm, the version that runs, and that of the inventory. */
  readonly versions: { readonly kubeadm: string; readonly running: string; readonly wanted: string };
  /** True if kubeadm renders for another version than the one that runs. Only hand edits can be told then. */
  readonly isBetweenVersions: boolean;
  /** Why the running version does not support the pending changes. */
  readonly unsupported?: readonly string[];
  /** The files whose mode allows too much, with the mode that they get. */
  readonly openFiles?: readonly Restricted[];
  /** True if turning off the profiling of the API server needs a downtime that the operator has not accepted. */
  readonly keepsProfiling?: boolean;
  /** True if the API server runs without NodeRestriction, and would keep doing so. */
  readonly staysUnrestricted?: boolean;
  /** True if kubelet has only the thresholds of eviction that the inventory names, and would keep only those. */
  readonly dropsThresholds?: boolean;
  readonly kubelet?: {
    /** What the inventory says, and what kubelet reports at /configz, if it has answered. */
    readonly given: JsonObject;
    readonly effective: JsonObject | undefined;
    readonly foreignFlags: readonly Flag[];
  };
}

const playbook = 'configure.yml';

const editsIn = (comparisons: readonly Comparison[]) =>
  comparisons.flatMap((one) => editsOf(one).map((difference) => ({ target: one.target, difference })));

/** A component that has read a file keeps running without it, and would fail only at its next start. */
function fileInUse(comparisons: readonly Comparison[], change: Difference, overwriteEdits: boolean) {
  const [kind, path = ''] = pathOf(change.field);
  if (kind !== 'file' || change.wanted !== undefined) return undefined;
  const [flag] = comparisons.flatMap((one) =>
    [...(changesOf(one, overwriteEdits).length > 0 ? one.wanted : one.live)]
      .filter(([field]) => pathOf(field)[0] === 'flag')
      .filter(([, value]) => [value].flat().some((text) => typeof text === 'string' && text.split(',').includes(path)))
      .map(([field]) => fieldName(one.target, field)),
  );
  if (flag === undefined) return undefined;
  return `The removal of ${path} is refused, because ${flag} still names it. Keep the file in "control_plane_files", or remove the flag too`;
}

/** Judges the flag and the volumes together, since either can lead the API server to a file with other keys. */
function replacedKeys({ target, live, wanted }: Comparison): readonly string[] {
  const [used, next] = target === 'kube-apiserver' ? [keysPathIn(live), keysPathIn(wanted)] : [];
  if (used === undefined || used === next) return [];
  return [
    `This change is refused: kube-apiserver reads its encryption keys from ${used}, and would get ${next ?? 'none'}, so it could no longer read the encrypted Secrets. If ${used} is missing, copy it from another control plane. Otherwise give "kubeadm_config" the flag ${encryptionFlag} and the volume that the manifest has`,
  ];
}

/** Says why kubeadm must not write a manifest from what the cluster stores. A running API server has its keys in `used`. */
export function unstoredKeys(
  { comparisons, offered = [] }: Compared,
  used: string | undefined,
  overwriteEdits: boolean,
): string | undefined {
  const stored = comparisons.find(({ target }) => target === 'kubeadm-config');
  // Joins and upgrades first store the settings of an adopted cluster.
  const next =
    stored &&
    keysPathIn(offered.length > 0 && changesOf(stored, overwriteEdits).length > 0 ? stored.wanted : stored.live);
  if (used === undefined || used === next) return undefined;
  return `kube-apiserver reads its encryption keys from ${used}, but kubeadm would give the next one ${next ?? 'none'}. Give "kubeadm_config" the flag ${encryptionFlag} and the volume that the manifest has, and store them with "hlb apply" or "kubectl -n kube-system edit configmap kubeadm-config"`;
}

const isOffered = ({ offered = [] }: Compared, target: Target, change: Difference): boolean =>
  !change.edited && (offered.includes(fieldName(target, change.field)) || turnsProfilingOff(change));

const withoutOffered = (compared: Compared): Compared => ({
  ...compared,
  comparisons: compared.comparisons.map((one) => ({
    ...one,
    differences: one.differences.filter((difference) => !isOffered(compared, one.target, difference)),
  })),
});

function refusals(compared: Compared, overwriteEdits: boolean): readonly string[] {
  const { comparisons, isBetweenVersions } = compared;
  const due = (one: Comparison) => changesOf(one, overwriteEdits).filter(({ edited }) => edited || !isBetweenVersions);
  // A ConfigMap may catch up with what runs, such as a range of pods that only the manifests have.
  const fixed = withoutOffered(compared).comparisons.flatMap((one) =>
    due(one).flatMap(
      (change) => fixedSetting(one.target, change) ?? fileInUse(comparisons, change, overwriteEdits) ?? [],
    ),
  );
  const isOfKeys = ({ field }: Difference): boolean =>
    pathOf(field)[0] === 'volume' || pathOf(field)[1] === encryptionFlag;
  const ofKeys = comparisons.filter((one) => due(one).some(isOfKeys)).flatMap(replacedKeys);
  return [...fixed, ...ofKeys, ...(isBetweenVersions ? [] : (compared.unsupported ?? []))];
}

function effectOf(target: Target, change: Difference): string {
  if (target === 'kubelet' && invalidCheckpoints([change]).length > 0) return 'drains the node and restarts kubelet';
  if (target === 'files') return 'restarts nothing';
  if (target === 'kubeadm-config' || target === 'kubelet-config') return 'joins, upgrades and renewals use it';
  return pathOf(change.field)[0] === 'add-on' ? `installs ${titleOf(target)}` : `restarts ${titleOf(target)}`;
}

/** The fields of kubeadm's ConfigMaps that the nodes list themselves, with what they restart. */
const isListedByNodes = (target: Target, { field }: Difference): boolean =>
  target === 'kubelet-config' ||
  (target === 'kubeadm-config' &&
    ['apiServer', 'controllerManager', 'scheduler', 'etcd'].includes(pathOf(field)[1] ?? ''));

function changes(compared: Compared, texts?: FileTexts): readonly Work[] {
  const { of, comparisons, kubelet } = compared;
  const effective = fieldsOf(leaves(kubelet?.effective ?? {}));
  return comparisons.flatMap(({ target, ...rest }) => {
    const all = changesOf({ target, ...rest }, false);
    const own = all.filter((change) => !isListedByNodes(target, change));
    const lines = own.map((change): Work => {
      // The default of a field is not in kubelet's file.
      const byDefault = target === 'kubelet' ? effective.get(change.field) : undefined;
      const live = change.live ?? (isDeepStrictEqual(byDefault, change.wanted) ? undefined : byDefault);
      const reason = changeText(target, { ...change, live });
      const origin = isOffered(compared, target, change) ? 'added by hlb; ' : '';
      return { playbook, reason, change: { of, effect: `${origin}${effectOf(target, change)}` } };
    });
    const effect = 'joins and upgrades use it';
    const stored: Work = { playbook, reason: `${titleOf(target)} gets the new settings`, change: { of, effect } };
    return withDiffs(own.length < all.length ? [...lines, stored] : lines, texts && settingsDiffs(target, all, texts));
  });
}

/** No upgrade waits for these. */
function hardening(compared: Compared): readonly Work[] {
  const { of, openFiles = [], keepsProfiling, staysUnrestricted, dropsThresholds } = compared;
  const change = { of, effect: 'added by hlb; restarts nothing' };
  const reason =
    'kube-apiserver serves profiles. Turning that off restarts the only API server: hlb play configure.yml --allow api/downtime';
  const unrestricted =
    'kube-apiserver runs without the admission plugin NodeRestriction, so each node can change all Nodes and pods. Add NodeRestriction to "enable-admission-plugins" in the inventory and run "hlb apply", which restarts each API server';
  return [
    ...openFiles.map(({ path, mode }) => ({
      playbook,
      reason: `file ${path}: gets the mode 0${mode.toString(8)}`,
      change,
    })),
    ...(keepsProfiling === true ? [{ kind: 'optional', reason } as const] : []),
    ...(staysUnrestricted === true ? [{ kind: 'optional', reason: unrestricted } as const] : []),
    ...(dropsThresholds === true ? [thresholdsOffer] : []),
  ];
}

/** Says which fields of the inventory are in kubelet's file, but not in effect. */
export function overriddenFields({ comparisons, kubelet }: Compared): readonly string[] {
  if (kubelet?.effective === undefined) return [];
  const effective = fieldsOf(leaves(kubelet.effective));
  const pending = comparisons.find(({ target }) => target === 'kubelet')?.differences ?? [];
  return [...fieldsOf(leaves(kubelet.given))].flatMap(([field, given]) => {
    const running = effective.get(field);
    // kubelet fills in the items of lists, and leaves out false and 0.
    const isSame = Array.isArray(given) || running === given || (running === undefined && !given);
    if (isSame || pending.some((one) => one.field === field)) return [];
    const values = `is ${valueText(running, field)} although its file says ${valueText(given, field)}`;
    return `${fieldName('kubelet', field)} ${values}. A flag or a drop-in overrides the file, see "systemctl cat kubelet"`;
  });
}

/** The flags of the running kubelet that neither kubeadm nor the inventory has given it. */
export const foreignEdits = ({ kubelet }: Compared): readonly Difference[] =>
  differences({ live: fieldsOf(flagEntries(kubelet?.foreignFlags ?? [])), wanted: new Map(), applied: undefined });

function foreignFlags(compared: Compared): readonly Work[] {
  const edits = foreignEdits(compared).map((difference) => ({ target: 'kubelet' as const, difference }));
  const keep = [...linesThatKeep(edits, compared.places)];
  // They are in files that neither hlb nor kubeadm writes.
  return edits.map(({ target, difference }) => ({
    kind: 'drift',
    reason: `${editText(target, difference)}, in a file that "systemctl cat kubelet" names`,
    keep,
  }));
}

/** What `hlb plan` says about settings: changes of the inventory, changes that are refused, and hand edits. `texts` is set for `--diff`. */
export function settingsWork(compared: Compared, texts?: FileTexts): readonly Work[] {
  const { comparisons, places, versions, isBetweenVersions } = compared;
  const refused = refusals(compared, false);
  if (refused.length > 0) return refused.map((reason) => ({ kind: 'refused', reason }));
  const edits = editsIn(comparisons);
  const notCompared: Work = {
    kind: 'optional',
    reason: `its settings cannot be applied, because it runs ${versions.running} and its kubeadm is ${versions.kubeadm}. Install kubeadm ${versions.running}, or upgrade`,
  };
  return [
    ...(isBetweenVersions ? [] : [...changes(compared, texts), ...hardening(compared)]),
    ...(compared.of !== 'cluster' &&
    isBetweenVersions &&
    versions.running === versions.wanted &&
    versions.kubeadm !== versions.wanted
      ? [notCompared]
      : []),
    ...(compared.of === 'cluster' && isBetweenVersions && new Set(Object.values(versions)).size === 1
      ? [{ playbook: 'upgrade.yml', reason: `kube-proxy does not have ${versions.wanted} yet` }]
      : []),
    ...withDiffs(
      handEdits(
        edits.map(({ target, difference }) => editText(target, difference)),
        linesThatKeep(edits, places),
      ),
      texts && comparisons.flatMap((one) => settingsDiffs(one.target, editsOf(one), texts)),
    ),
    ...foreignFlags(compared),
    ...overriddenFields(compared).map((reason): Work => ({ kind: 'drift', reason })),
  ];
}

function erasedEdits(comparisons: readonly Comparison[], places: Compared['places'], by: string): readonly Work[] {
  const edits = editsIn(comparisons);
  if (edits.length === 0) return [];
  const reason = [
    `${by} would erase hand edits:`,
    ...edits.map(({ target, difference }) => editText(target, difference)),
  ];
  const advice = [
    'To keep them, merge these lines into the inventory and run "hlb apply":',
    ...linesThatKeep(edits, places).map((line) => `  ${line}`),
    'To erase them, add "--allow drift/settings"',
  ];
  return [obstacle('drift/settings', reason.join('\n    '), advice.join('\n'), 'drift/settings')];
}

export const refusedSetting = (reason: string): Work => obstacle('settings/refused', reason);

/** Lists the settings of the control plane that the inventory has changed, and that the cluster does not store yet. */
const notStored = (comparisons: readonly Comparison[]): readonly string[] =>
  comparisons
    .filter(({ target }) => target === 'kubeadm-config')
    .flatMap((one) => changesOf(one, false))
    .filter((change) => isListedByNodes('kubeadm-config', change))
    .map((change) => changeText('kubeadm-config', change));

/** Without its patches, kubeadm would erase the hand edits that "hlb adopt" has imported. */
const unwrittenPatches = (compared: Compared): readonly string[] =>
  compared.comparisons
    .filter(({ target }) => target === 'files')
    .flatMap((one) => one.differences.filter((change) => isOffered(compared, 'files', change)))
    .map((change) => changeText('files', change));

/** Lists what forbids configure.yml, upgrade.yml or a playbook that joins nodes to begin. */
export function settingsObstacles(
  before: 'configure' | 'upgrade' | 'join',
  compared: Compared,
  overwriteEdits: boolean,
): readonly Work[] {
  const { comparisons, places, versions, isBetweenVersions } = compared;
  // A dead control plane must be replaced even if settings are due.
  if (before === 'join') return refusals(compared, false).map(refusedSetting);
  const refused = refusals(compared, overwriteEdits).map(refusedSetting);
  if (before === 'configure') {
    if (isBetweenVersions)
      return [
        obstacle(
          'upgrade/version',
          versions.running === versions.kubeadm
            ? `Its kubelet has another minor version than ${versions.running}`
            : `It runs ${versions.running} and its kubeadm is ${versions.kubeadm}`,
          'Finish the upgrade first: hlb upgrade',
        ),
      ];
    // A configuration is written as a whole. Edits of those that stay are no obstacle.
    const rewritten = overwriteEdits ? [] : comparisons.filter((one) => changesOf(one, false).length > 0);
    return [...refused, ...erasedEdits(rewritten, places, 'The change')];
  }
  const edits = erasedEdits(overwriteEdits ? [] : comparisons, places, 'The upgrade');
  // kubeadm upgrades with the settings that the cluster stores, and would take back those that only some nodes have. An
  // upgrade that has begun must be able to end, so only the settings of the control plane count then. A manifest that has
  // them by hand equals the inventory, and shows no hand edit.
  const hasBegun = isBetweenVersions || versions.kubeadm === versions.wanted;
  // Before it installs kubeadm, upgrade.yml stores what hlb adds to an adopted cluster. Another kubeadm cannot render that.
  const own = isBetweenVersions ? compared : withoutOffered(compared);
  const due = hasBegun
    ? [...notStored(own.comparisons), ...unwrittenPatches(own)]
    : changes(own).map(({ reason }) => reason);
  const pending = obstacle(
    'settings/pending',
    ['The inventory has changes that are not applied:', ...due].join('\n    '),
    isBetweenVersions
      ? 'Take them back until the upgrade has ended. If the manifests have them already, store them with "kubectl -n kube-system edit configmap kubeadm-config"'
      : 'Run "hlb apply" first',
  );
  return [...refused, ...edits, ...(due.length === 0 || refused.length > 0 ? [] : [pending])];
}
