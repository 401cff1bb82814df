import { withoutLogin } from '../../core/address.ts';
import { createMemo } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { decodeText, readingText } from '../../core/text-file.ts';
import type { JsonObject } from '../../core/value.ts';
import { hashOf } from '../../host/content.ts';
import type { Inputs, Need, TreeInput } from '../../modules/contract/need.ts';
import { downloadInFolder } from '../model/offline-paths.ts';
import { documentsOf, itemsOf, textAt, unquotedSecretIn } from '../objects/kube-objects.ts';
import { type Chart, chartArchive, isLocal, type Manifest } from './addon.ts';

// The files of an add-on on the controller: those of the project, and in an air-gapped cluster its downloads.

export interface SourceFile {
  /** From the folder of the add-on; for a single file, its name. */
  readonly relative: string;
  readonly bytes: Uint8Array;
}

export interface SourceFiles {
  readonly isFolder: boolean;
  readonly files: readonly SourceFile[];
}

const needOf = (src: string) => ({ kind: 'tree', src, withBytes: true, mayBeAbsent: true }) as const;

/** Returns what an add-on downloads: the chart or manifest, and then its `crdChart`. */
export function downloadsOf(source: Chart | Manifest): readonly string[] {
  if (isLocal(source)) return [];
  if (source.kind === 'manifest' || source.location !== '') return [source.location];
  return [source.name, ...(source.crdChart === undefined ? [] : [source.crdChart])].map((one) =>
    chartArchive(source, one),
  );
}

/** Returns the paths in the order of `downloadsOf`; none if a control plane downloads the add-on. */
function pathsOf(source: Chart | Manifest, offlineFolder: string): readonly string[] {
  if (isLocal(source)) return [source.location];
  return offlineFolder === ''
    ? []
    : downloadsOf(source).map((url) => `${offlineFolder}/${downloadInFolder(withoutLogin(url))}`);
}

export const fileNeeds = (source: Chart | Manifest, offlineFolder = ''): readonly Need[] =>
  pathsOf(source, offlineFolder).map(needOf);

/** A folder of manifests may also have a README, and the hidden files of an editor or of git. */
export const belongsTo = ({ kind }: Chart | Manifest, relative: string): boolean =>
  kind === 'chart'
    ? !/(^|\/)(\.git(\/|$)|\.DS_Store$)/.test(relative)
    : /\.(ya?ml|json)$/i.test(relative) && !/(^|\/)\./.test(relative);

function ownFiles(source: Chart | Manifest, { isDirectory, files }: Pick<TreeInput, 'isDirectory' | 'files'>) {
  return files.filter(({ relative }) => !isDirectory || belongsTo(source, relative));
}

/** `names` are those of the files that were found at the path. */
export function locationProblem(
  source: Chart | Manifest,
  path: string,
  isFolder: boolean,
  names: readonly string[],
): string | undefined {
  if (!isLocal(source)) return names.length === 0 ? `The offline folder lacks ${path}. Run "hlb collect"` : undefined;
  if (names.length === 0)
    return `Expected a ${source.kind} at "${path}", found none. Correct the path in the inventory`;
  return source.kind === 'chart' && isFolder && !names.includes('Chart.yaml')
    ? `Expected a Chart.yaml in "${path}", found none. For plain objects, use "manifest" instead of "chart"`
    : undefined;
}

/** Returns the inputs of `fileNeeds`. */
export const filesOf = (
  source: Chart | Manifest,
  inputs: Inputs,
  offlineFolder = '',
): readonly Result<SourceFiles, string>[] =>
  pathsOf(source, offlineFolder).map((path) => {
    const tree = inputs(needOf(path));
    const files = ownFiles(source, tree).flatMap(({ relative, content }) =>
      content.kind === 'bytes' ? { relative, bytes: content.bytes } : [],
    );
    const problem = locationProblem(
      source,
      path,
      tree.isDirectory,
      files.map(({ relative }) => relative),
    );
    return problem === undefined ? ok({ isFolder: tree.isDirectory, files }) : err(problem);
  });

/** Returns one checksum for a file, or for the files of a folder. */
export function checksumOf(isFolder: boolean, files: readonly (readonly [relative: string, sha256: string])[]): string {
  return isFolder
    ? hashOf('sha256', JSON.stringify(files.map((one) => one.join(' ')).toSorted()))
    : (files[0]?.[1] ?? '');
}

export const checksumIn = (source: Chart | Manifest, tree: TreeInput): string =>
  checksumOf(
    tree.isDirectory,
    ownFiles(source, tree).map(({ relative, content }) => [relative, content.sha256]),
  );

/** Returns the text by which the record tells that a source has changed, without a download. */
export function originOf(source: Chart | Manifest, inputs: Inputs): string {
  const place = source.kind === 'manifest' && source.namespace !== 'default' ? ` in ${source.namespace}` : '';
  return contentOrigin(source, inputs) + place;
}

function contentOrigin(source: Chart | Manifest, inputs: Inputs): string {
  if (isLocal(source)) return `sha256:${checksumIn(source, inputs(needOf(source.location)))}`;
  if (source.sha256 !== undefined) return `sha256:${source.sha256}`;
  return source.kind === 'chart' && source.location === '' ? source.name : source.location;
}

/** A run decrypts such a file. `hlb check` and `hlb collect` skip it, since they need no password for files. */
export const isVaultText = (text: string): boolean => text.startsWith('$ANSIBLE_VAULT;');

/** An error never quotes the text, which may have a Secret. */
export function objectsInText(name: string, text: string): Result<readonly JsonObject[], string> {
  // A failed download or export leaves an empty file, and hlb would delete the objects that it had.
  if (text.trim() === '') return err(`${name} is empty. Restore the file, or delete it`);
  const documents = documentsOf(text);
  if (!documents.ok) return err(`${name}: ${documents.error}`);
  const objects = documents.value.flatMap(itemsOf);
  for (const [at, object] of objects.entries()) {
    if (textAt(object, 'apiVersion').startsWith('kustomize.config.k8s.io/') || /(^|\/)kustomization\.ya?ml$/.test(name))
      return err(`${name} is for Kustomize. Save the output of "kubectl kustomize" in a file, and name that`);
    const lacking = ['apiVersion', 'kind', 'metadata.name'].find((field) => textAt(object, ...field.split('.')) === '');
    if (lacking !== undefined) return err(`${name}: object ${at + 1} has no "${lacking}"`);
    const unquoted = unquotedSecretIn(object);
    if (unquoted !== undefined) return err(`${name}: ${unquoted}. Put the value in quotes`);
  }
  return ok(objects);
}

/** A step reads its files again in each round. */
const parsed = createMemo<Result<readonly JsonObject[], string>>();

export function objectsInFiles(files: readonly SourceFile[]): Result<readonly JsonObject[], string> {
  const all = files.map(({ relative, bytes }) =>
    parsed(bytes, [relative], () => {
      const text = readingText(() => decodeText(relative, bytes));
      return text.ok ? objectsInText(relative, text.value) : err(text.error.message);
    }),
  );
  return all.find((one) => !one.ok) ?? ok(all.flatMap((one) => (one.ok ? one.value : [])));
}
