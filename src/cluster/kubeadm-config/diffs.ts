import { parseAllDocuments, stringify } from 'yaml';
import type { Diff } from '../../core/events.ts';
import type { Json, JsonObject } from '../../core/value.ts';
import { kubeletConfig, kubeletFlagsFile } from '../../modules/contract/kubernetes.ts';
import type { Difference } from '../model/differences.ts';
import type { Target } from './comparison.ts';
import { isCorefile, titleOf } from './describe.ts';
import { documentOf, type Entry, Mapping, pathOf, valueIn } from './fields.ts';
import { fileWithoutSecrets, hidden, shownText, withNewSecretsMarked, withoutSecrets } from './secrets.ts';

// What `hlb plan --diff` shows of the settings of kubeadm and kubelet, and of the files of the control plane.

/** The texts of the files of `control_plane_files`, by their path on the host. A file that must not be shown has none. */
export interface FileTexts {
  readonly live: ReadonlyMap<string, string>;
  readonly wanted: ReadonlyMap<string, string>;
}

export const noFileTexts: FileTexts = { live: new Map(), wanted: new Map() };

const yamlOf = (value: Json): string => stringify(value, { lineWidth: 0, aliasDuplicateObjects: false });

/** Says that a file changes, without its content. */
export const hiddenDiff = (subject: string, exists: { readonly before: boolean; readonly after: boolean }): Diff => ({
  subject,
  before: exists.before ? `${hidden}: the present content, which may be a secret\n` : '',
  after: exists.after ? `${hidden}: the new content, which may be a secret\n` : '',
});

/** Returns the documents of a file, as they are and without secrets; undefined if hlb does not know where it has secrets. */
function documentsIn(text: string | undefined) {
  const all = parseAllDocuments(text ?? '', { logLevel: 'silent' }).map((one) => valueIn(one, Mapping));
  const raw = all.filter((one) => one !== undefined);
  const shown = raw.flatMap((one): JsonObject | [] => fileWithoutSecrets(one) ?? []);
  return all.length > 0 && shown.length === all.length ? { raw, shown } : undefined;
}

/** Prints the documents again, because comments may have secrets too. */
function fileDiff({ field, live, wanted }: Difference, texts: FileTexts): readonly Diff[] {
  const [, path = ''] = pathOf(field);
  const none = { raw: [], shown: [] };
  const before = live === undefined ? none : documentsIn(texts.live.get(path));
  const after = wanted === undefined ? none : documentsIn(texts.wanted.get(path));
  if (before === undefined || after === undefined)
    return [hiddenDiff(path, { before: live !== undefined, after: wanted !== undefined })];
  const marked = after.shown.map((one, at) => withNewSecretsMarked(one, after.raw[at] ?? null, before.raw));
  const [former = '', next = ''] = [before.shown, marked].map((all) => all.map(yamlOf).join('---\n'));
  if (former !== next) return [{ subject: path, before: former, after: next }];
  return [{ subject: path, before: '', after: '# The content stays; only comments or the layout may change.\n' }];
}

const textOf = (value: Json | undefined = ''): string => (typeof value === 'string' ? value : JSON.stringify(value));

function corefileDiff({ field, live, wanted }: Difference): Diff {
  const [former, next] = [textOf(live), textOf(wanted)];
  const shown = shownText(next, pathOf(field)).split('\n');
  const after = withNewSecretsMarked(shown, next.split('\n'), former.split('\n'));
  return {
    subject: 'CoreDNS Corefile',
    before: shownText(former, pathOf(field)),
    after: [after].flat().map(textOf).join('\n'),
  };
}

function fieldsText(entries: readonly Entry[]): string {
  const flags = entries.filter(([[kind]]) => kind === 'flag');
  const others = entries
    .filter((entry) => !flags.includes(entry))
    .map(([path, value]): Entry => [['field', 'override'].includes(path[0] ?? '') ? path.slice(1) : path, value]);
  return [
    ...flags.flatMap(([[, name], value]) => [value].flat().map((one) => `--${name}=${textOf(one)}\n`)),
    others.length === 0 ? '' : yamlOf(documentOf(others)),
  ].join('');
}

/** Has only the fields that change. The others differ from host to host, so that each host would get its own diff. */
function fieldsDiff(subject: string, changes: readonly Difference[]): readonly Diff[] {
  if (changes.length === 0) return [];
  const before = changes.flatMap(({ field, live }): Entry[] =>
    live === undefined ? [] : [[pathOf(field), withoutSecrets(live, pathOf(field))]],
  );
  const after = changes.flatMap(({ field, live, wanted }): Entry[] =>
    wanted === undefined
      ? []
      : [[pathOf(field), withNewSecretsMarked(withoutSecrets(wanted, pathOf(field)), wanted, live ?? null)]],
  );
  return [{ subject: `${subject} (changed fields)`, before: fieldsText(before), after: fieldsText(after) }];
}

function subjectOf(target: Target): string {
  if (target === 'kubelet') return kubeletConfig;
  const isStaticPod = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].includes(target);
  return isStaticPod ? `/etc/kubernetes/manifests/${target}.yaml` : titleOf(target);
}

/** Returns the diffs of some differences of one configuration. A patch has none, since the patched fields show it. */
export function settingsDiffs(target: Target, changes: readonly Difference[], texts: FileTexts): Diff[] {
  const kindOf = ({ field }: Difference): string => (isCorefile(field) ? 'Corefile' : (pathOf(field)[0] ?? ''));
  const ofKind = (...kinds: readonly string[]) => changes.filter((one) => kinds.includes(kindOf(one)));
  const isShipped = ({ field }: Difference): boolean => /^\/etc\/kubernetes\/(?!hlb\/)/.test(pathOf(field)[1] ?? '');
  const ofDocument = ofKind('field', 'override', 'env', 'volume', 'image', ...(target === 'kubelet' ? [] : ['flag']));
  return [
    ...fieldsDiff(subjectOf(target), ofDocument),
    ...fieldsDiff(kubeletFlagsFile, target === 'kubelet' ? ofKind('flag') : []),
    ...ofKind('Corefile').map(corefileDiff),
    ...ofKind('file')
      .filter(isShipped)
      .flatMap((one) => fileDiff(one, texts)),
  ];
}
