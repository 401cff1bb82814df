import { posix } from 'node:path';
import type { JsonObject } from '../../core/value.ts';
import type { Attributes, Change, ChangeOutcome, Content, FillFile } from '../../host/change.ts';
import type { FileFact } from '../../host/observation.ts';
import { writeFile } from '../contract/change.ts';
import type { FileInput } from '../contract/need.ts';
import {
  type AttributeParams,
  attributeFields,
  differingAttributes,
  identityProblem,
  isEmpty,
  newAttributes,
  newFileMode,
} from './attributes.ts';
import { sizeOf } from '../../host/content.ts';
import type { Context, Plan, Seen } from '../contract/define.ts';
import { writtenQuery } from './destination.ts';
import { plan, refuse, staged } from '../contract/plan.ts';
import { wordsOf } from '../../language/python/shell-words.ts';

/** The desired state of a regular file, shared by `copy`, `template` and similar modules. */
export interface FileSpec {
  readonly path: string;
  readonly content: Content;
  readonly attributes: AttributeParams;
  /** The permission bits of the source, for `mode: preserve`. */
  readonly sourceMode?: number | undefined;
  readonly backup: boolean;
  /** A command that validates the new file; `%s` stands for its path. */
  readonly validate: string | undefined;
  readonly follow: boolean;
  /** If false, an existing file is left unchanged. */
  readonly force: boolean;
}

/** Plans the changes for one file. With `parents`, creates missing directories above it with those attributes. */
export function planFile(
  spec: FileSpec,
  fact: FileFact,
  seen: Seen,
  context: Context,
  parents: Attributes | undefined,
): Plan {
  const problem = identityProblem(spec.attributes, seen);
  if (problem !== undefined && !context.check) return refuse(problem);
  const change = fileChange(spec, fact, seen);
  if (typeof change === 'string') return refuse(change);
  const warnings = problem === undefined ? [] : [problem];
  if (change === undefined) {
    return plan([], {
      why: spec.force ? 'content and attributes are as asked' : 'a file is there, and "force" is off',
      warnings,
    });
  }
  if (fact.exists || !fact.parentMissing) return plan([change], { warnings });
  const directory = posix.dirname(spec.path);
  if (parents === undefined) {
    return refuse(`Destination directory ${directory} does not exist`, {
      help: 'Make it with the file module (state: directory) in a task before this one',
    });
  }
  return plan([{ kind: 'make-directory', path: directory, parents: true, ...parents }, change], { warnings });
}

/** Plans a file whose content a script makes on the host. Afterwards the file is observed with `writtenQuery`. */
export function planFilled(
  fill: Omit<FillFile, 'kind'>,
  attributes: AttributeParams,
  fact: FileFact,
  seen: Seen,
  context: Context,
): Plan {
  const { path, follow } = fill;
  const problem = context.check ? undefined : identityProblem(attributes, seen);
  if (problem !== undefined) return refuse(problem);
  if (fact.exists && fact.type === 'directory') return refuse(`Cannot write "${path}": it is a directory`);
  if (!fact.exists && fact.parentMissing) return refuse(`Destination directory ${posix.dirname(path)} does not exist`);
  const old = fact.exists && fact.type === 'file' ? fact : undefined;
  // The same content changes nothing, so the attributes are set apart.
  const differing = old === undefined ? {} : differingAttributes(attributes, old);
  const changes: readonly Change[] = [
    { kind: 'fill-file', ...fill, ...newAttributes(attributes, old?.mode ?? newFileMode(seen), false) },
    ...(isEmpty(differing) ? [] : [setAttributes(path, differing, follow)]),
  ];
  if (!context.check) return staged(changes, { observe: () => [writtenQuery(path, context)], plan: () => plan([]) });
  const isOpen = old !== undefined && changes.length === 1;
  return plan(
    changes,
    isOpen ? { unknown: 'whether the file differs is only known once its content is on the host' } : {},
  );
}

/**
 * Returns the change that brings the file to its desired state; undefined if there is nothing to do, or a string with
 * the reason why it is impossible.
 */
export function fileChange(spec: FileSpec, fact: FileFact, seen: Seen): Change | string | undefined {
  if (fact.exists && fact.type === 'directory') return `Cannot write "${spec.path}": it is a directory`;
  if (fact.exists && !spec.force) return undefined;
  const isFile = fact.exists && fact.type === 'file';
  if (isFile && fact.hashes.sha256 === spec.content.sha256) {
    const differing = differingAttributes(spec.attributes, fact, spec.sourceMode);
    return isEmpty(differing) ? undefined : setAttributes(spec.path, differing, spec.follow);
  }
  const validate = validateWords(spec.validate);
  if (typeof validate === 'string') return validate;
  return writeFile(spec.path, spec.content, {
    ...newAttributes(spec.attributes, isFile ? fact.mode : newFileMode(seen), false, spec.sourceMode),
    ...(validate === undefined ? {} : { validate }),
    backup: spec.backup,
    follow: spec.follow,
  });
}

export function setAttributes(path: string, attributes: Attributes, follow: boolean): Change {
  return { kind: 'set-attributes', path, recursive: false, follow, ...attributes };
}

/** Splits a `validate` command into words. Returns a string if the command is invalid. */
export function validateWords(validate: string | undefined): readonly string[] | string | undefined {
  if (validate === undefined || validate === '') return undefined;
  const words = wordsOf(validate);
  if (!words.ok) return `Cannot split "validate" into words: ${words.error}`;
  if (!words.value.some((word) => word.includes('%s')))
    return '"validate" must contain %s, which stands for the new file';
  return words.value;
}

/** Returns the result fields of the file as it will be after the plan. */
export function fileFields(spec: FileSpec, fact: FileFact, seen: Seen): JsonObject {
  const kept = fact.exists && !spec.force;
  const asked = kept ? { mode: undefined, owner: undefined, group: undefined } : spec.attributes;
  return attributeFields(asked, fact, seen, {
    type: 'file',
    ...(kept ? {} : { size: sizeOf(spec.content) }),
    ...(spec.sourceMode === undefined ? {} : { sourceMode: spec.sourceMode }),
  });
}

/** Returns `backup_file` if one of the changes made a backup. */
export function backupFields(done: readonly ChangeOutcome[]): { readonly backup_file?: string } {
  for (const outcome of done) {
    if (outcome.status === 'done' && outcome.backup !== undefined) return { backup_file: outcome.backup };
  }
  return {};
}

/** Returns `checksum` and `md5sum`, as far as they were computed. */
export function checksumFields({ sha1, md5 }: Pick<FileInput, 'sha1' | 'md5'>): JsonObject {
  return { ...(sha1 === undefined ? {} : { checksum: sha1 }), ...(md5 === undefined ? {} : { md5sum: md5 }) };
}
