import { regexOf, replacementOf } from '../../../language/python/regex.ts';
import type { Edited } from '../../lib/edit-file.ts';

/** A replacement of all matches of a pattern, optionally only between two other patterns. */
export interface ReplaceSpec {
  readonly regexp: string;
  readonly replace: string;
  readonly after: string | undefined;
  readonly before: string | undefined;
}

/** Edits a text as Ansible's replace does. */
export function editMatches(text: string, spec: ReplaceSpec): Edited {
  const section = sectionOf(text, spec);
  if (section === undefined) {
    const pattern = sectionPattern(spec);
    return { text, msg: `Pattern for before/after params did not match the given file: ${pattern}` };
  }
  const regex = regexOf(spec.regexp, { multiline: true });
  const old = text.slice(section.start, section.end);
  const { text: edited, times } = regex.replace(old, replacementOf(spec.replace, regex));
  if (edited === old) return { text, msg: '' };
  return { text: text.slice(0, section.start) + edited + text.slice(section.end), msg: `${times} replacements made` };
}

function sectionPattern({ after, before }: ReplaceSpec): string {
  if (after !== undefined && before !== undefined) return `${after}(?P<subsection>.*?)${before}`;
  return after === undefined ? `(?P<subsection>.*)${before ?? ''}` : `${after}(?P<subsection>.*)`;
}

/** Returns the part of the text to edit; undefined if `after` and `before` do not match. */
function sectionOf(text: string, spec: ReplaceSpec): { readonly start: number; readonly end: number } | undefined {
  if (spec.after === undefined && spec.before === undefined) return { start: 0, end: text.length };
  const regex = regexOf(sectionPattern(spec), { dotAll: true });
  const [start, end] = regex.search(text)?.span(regex.names.get('subsection') ?? 0) ?? [];
  return start === undefined || end === undefined ? undefined : { start, end };
}
