import { posix } from 'node:path';
import type { JsonObject } from '../../../core/value.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import type { FileFact, Observation } from '../../../host/observation.ts';
import {
  type AttributeParams,
  differingAttributes,
  identityProblem,
  isEmpty,
  newAttributes,
  newDirectoryMode,
} from '../../lib/attributes.ts';
import type { Context, Plan, Seen } from '../../contract/define.ts';
import { targetQuery } from '../../lib/destination.ts';
import type { TreeInput } from '../../contract/need.ts';
import { plan, refuse } from '../../contract/plan.ts';
import { checksumFields, type FileSpec, fileChange, setAttributes } from '../../lib/put-file.ts';

/** A directory of the controller and its destination on the host. */
export interface TreeSpec {
  readonly tree: TreeInput;
  /** The directory on the host that corresponds to the source directory. */
  readonly root: string;
  readonly attributes: AttributeParams;
  /** The attributes of directories. Applied to `root` only if it is created. */
  readonly directory: AttributeParams;
  readonly file: Pick<FileSpec, 'backup' | 'validate' | 'follow' | 'force'>;
}

interface Places {
  readonly directories: readonly { readonly path: string; readonly mode: number | undefined }[];
  readonly files: readonly { readonly path: string; readonly source: TreeInput['files'][number] }[];
  readonly links: readonly { readonly path: string; readonly target: string }[];
}

function placesOf(spec: TreeSpec): Places {
  const at = (relative: string): string => posix.join(spec.root, relative);
  return {
    directories: [
      { path: spec.root, mode: undefined },
      ...spec.tree.directories.map((one) => ({ path: at(one.path), mode: one.mode })),
    ],
    files: spec.tree.files.map((source) => ({ path: at(source.relative), source })),
    links: spec.tree.links.map((link) => ({ path: at(link.relative), target: link.target })),
  };
}

const directoryQuery = (path: string): Observation & { kind: 'file' } => file(path, { follow: true });

export function treeQueries(spec: TreeSpec): readonly Observation[] {
  const places = placesOf(spec);
  return [
    ...places.directories.map((one) => directoryQuery(one.path)),
    ...places.files.map((one) => targetQuery(one.path, spec.file.follow)),
    ...places.links.map((one) => file(one.path)),
  ];
}

export function planTree(spec: TreeSpec, seen: Seen, context: Context): Plan {
  const problem = identityProblem(spec.attributes, seen);
  if (problem !== undefined && !context.check) return refuse(problem);
  const places = placesOf(spec);
  const changes: Change[] = [];
  for (const { path, mode } of places.directories) {
    const fact = seen(directoryQuery(path));
    if (fact.exists && fact.type !== 'directory')
      return refuse(`Cannot copy a folder to "${path}": it is not a directory`);
    const change = directoryChange(spec, path, mode, fact, seen);
    if (change !== undefined) changes.push(change);
  }
  for (const { path, source } of places.files) {
    const one: FileSpec = {
      path,
      content: source.content,
      attributes: spec.attributes,
      sourceMode: source.mode,
      ...spec.file,
    };
    const change = fileChange(one, seen(targetQuery(path, spec.file.follow)), seen);
    if (typeof change === 'string') return refuse(change);
    if (change !== undefined) changes.push(change);
  }
  for (const { path, target } of places.links) {
    const fact = seen(file(path));
    const isRight = fact.exists && fact.type === 'link' && fact.target === target;
    if (!isRight && !(fact.exists && !spec.file.force)) {
      changes.push({ kind: 'make-link', path, target, hard: false, force: true });
    }
  }
  const warnings = problem === undefined ? [] : [problem];
  return plan(changes, changes.length === 0 ? { why: 'every file of the folder is as asked', warnings } : { warnings });
}

/** `sourceMode` is undefined only for the root, which has no source directory. */
function directoryChange(
  spec: TreeSpec,
  path: string,
  sourceMode: number | undefined,
  fact: FileFact,
  seen: Seen,
): Change | undefined {
  if (!fact.exists) {
    const attributes = newAttributes(spec.directory, newDirectoryMode(seen), true, sourceMode);
    return { kind: 'make-directory', path, parents: true, ...attributes };
  }
  if (sourceMode === undefined) return undefined;
  const differing = differingAttributes(spec.directory, fact, sourceMode);
  return isEmpty(differing) ? undefined : setAttributes(path, differing, true);
}

/** Returns the result of a copied directory. As in Ansible, it is that of the file if there is only one. */
export function treeFields(spec: TreeSpec, dest: string): JsonObject {
  const [only, ...others] = placesOf(spec).files;
  if (only === undefined || others.length > 0)
    return { dest: `${dest.replace(/\/$/, '')}/`, src: spec.tree.path, state: 'directory' };
  return { dest: only.path, ...checksumFields({ sha1: only.source.sha1 }), state: 'file' };
}
