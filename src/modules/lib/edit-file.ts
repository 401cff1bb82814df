import { file, identity } from '../../host/ask.ts';
import type { Attributes, Guard } from '../../host/change.ts';
import { contentOf, hashOf } from '../../host/content.ts';
import type { FileFact, FileQuery } from '../../host/observation.ts';
import { parentOf } from '../../host/path.ts';
import { textOf } from '../../core/bytes.ts';
import { writeFile } from '../contract/change.ts';
import {
  type AttributeParams,
  differingAttributes,
  identityProblem,
  isEmpty,
  newAttributes,
  newFileMode,
} from './attributes.ts';
import type { Context, Plan, Seen } from '../contract/define.ts';
import { plan, refuse } from '../contract/plan.ts';
import { setAttributes, validateWords } from './put-file.ts';

/** In bytes. Larger files are refused, because the content is transferred to the controller and back. */
const sizeLimit = 4 * 1024 * 1024;

/** Asks for a file's content. Follows symlinks, so that their target is edited. */
export function editQuery(path: string): FileQuery {
  return file(path, { follow: true, contentLimit: sizeLimit });
}

/** A text file to edit. */
export interface EditSpec {
  readonly path: string;
  readonly attributes: AttributeParams;
  readonly backup: boolean;
  readonly validate: string | undefined;
  /** Creates the file if it does not exist. */
  readonly create: boolean;
  /** The word for the path in the error message if the file does not exist. */
  readonly calledWhenMissing?: 'Destination' | 'Path';
}

/** The new text and a message about the edit. If the text is unchanged, nothing was edited. */
export interface Edited {
  readonly text: string;
  readonly msg: string;
}

/** Returns the content of a file as a string, without loss of bytes that are not UTF-8. */
export function editableText(fact: FileFact): string {
  return fact.exists && fact.content !== undefined ? textOf(fact.content) : '';
}

/** Returns a refusal if the file cannot be edited, with Ansible's `rc`; otherwise undefined. */
function obstacle(spec: EditSpec, fact: FileFact): Plan | undefined {
  if (!fact.exists) {
    const name = spec.calledWhenMissing ?? 'Path';
    return spec.create ? undefined : refuse(`${name} ${spec.path} does not exist !`, { result: { rc: 257 } });
  }
  if (fact.type === 'directory') return refuse(`Path ${spec.path} is a directory !`, { result: { rc: 256 } });
  if (fact.type !== 'file') return refuse(`Cannot edit "${spec.path}": it is a ${fact.type}`);
  if (fact.content !== undefined) return undefined;
  return refuse(
    fact.size > sizeLimit
      ? `Cannot edit "${spec.path}": it has ${fact.size} bytes, more than the ${sizeLimit} that an edit may have`
      : `Cannot read "${spec.path}"`,
  );
}

export function planEdit(spec: EditSpec, edit: (text: string) => Edited | string, seen: Seen, context: Context): Plan {
  const fact = seen(editQuery(spec.path));
  const refusal = obstacle(spec, fact);
  if (refusal !== undefined) return refusal;
  const problem = context.check ? undefined : identityProblem(spec.attributes, seen);
  if (problem !== undefined) return refuse(problem);
  const edited = edit(editableText(fact));
  if (typeof edited === 'string') return refuse(edited);
  const validate = validateWords(spec.validate);
  if (typeof validate === 'string') return refuse(validate);
  if (fact.exists && edited.text === editableText(fact)) {
    const differing = differingAttributes(spec.attributes, fact);
    if (isEmpty(differing)) return plan([], { why: 'the text is as asked' });
    return plan([setAttributes(spec.path, differing, true)]);
  }
  if (!fact.exists && edited.msg === '') return plan([], { why: 'there is nothing to write' });
  const write = writeFile(spec.path, contentOf(edited.text), {
    ...newAttributes(spec.attributes, fact.exists ? fact.mode : newFileMode(seen), false),
    ...(validate === undefined ? {} : { validate }),
    backup: spec.backup,
    follow: true,
    guard: guardOf(spec.path, fact),
  });
  if (fact.exists || !fact.parentMissing) return plan([write]);
  return plan([{ kind: 'make-directory', path: parentOf(spec.path), parents: true }, write]);
}

/** Makes the change stale if the file no longer has the content that was edited. */
function guardOf(path: string, fact: FileFact): Guard {
  if (!fact.exists || fact.content === undefined) return { kind: 'absent', path };
  return { kind: 'file-hash', path, hash: 'sha256', value: hashOf('sha256', fact.content) };
}

/** Returns the requested attributes that differ from the defaults of a new file. */
function unlikeNew(p: AttributeParams, seen: Seen): Attributes {
  const fresh = newFileMode(seen);
  const { mode, owner, group } = newAttributes(p, fresh, false);
  const self = seen.maybe(identity());
  return {
    ...(mode === undefined || mode === fresh ? {} : { mode }),
    ...(owner === undefined || owner === self?.owner ? {} : { owner }),
    ...(group === undefined || group === self?.group ? {} : { group }),
  };
}

/** Returns `msg` in Ansible's wording. */
export function editFields(
  spec: EditSpec,
  edit: (text: string) => Edited | string,
  seen: Seen,
): { readonly msg?: string } {
  const fact = seen.maybe(editQuery(spec.path));
  if (fact === undefined || obstacle(spec, fact) !== undefined) return {};
  const edited = edit(editableText(fact));
  const msg = typeof edited === 'string' ? '' : edited.msg;
  const owned = !isEmpty(fact.exists ? differingAttributes(spec.attributes, fact) : unlikeNew(spec.attributes, seen));
  const more = owned ? 'ownership, perms or SE linux context changed' : '';
  return { msg: [msg, more].filter((part) => part !== '').join(' and ') };
}
