import type { Location } from '../../../core/source.ts';
import { closest } from '../../../core/suggest.ts';
import type { YamlEntry, YamlMapping, YamlNode } from '../../../language/yaml/node.ts';
import { findKeyword, type Holder, holderName, keywordsOf } from '../keywords.ts';
import type { Loading } from '../loading.ts';
import { scalarText } from './values.ts';

/** The entries of a mapping by name. */
export interface Fields {
  readonly at: Location;
  readonly get: (name: string) => YamlNode | undefined;
  readonly entries: ReadonlyMap<string, YamlEntry>;
}

export function fieldsOf(mapping: YamlMapping): Fields {
  const entries = new Map(mapping.entries.map((entry) => [scalarText(entry.key), entry]));
  return { at: mapping.at, entries, get: (name) => entries.get(name)?.value };
}

/** Old names that Ansible still accepts for keywords, and the holders where it does. */
const oldNames: readonly { readonly name: string; readonly of: string; readonly where: Holder }[] = [
  { name: 'user', of: 'remote_user', where: 'play' },
];

/** Returns the fields with old keyword names replaced by the current ones. */
export function underOwnNames(loading: Loading, fields: Fields, holder: Holder): Fields {
  const entries = new Map(fields.entries);
  for (const { name, of } of oldNames.filter(({ where }) => where === holder)) {
    const entry = entries.get(name);
    if (entry === undefined) continue;
    if (entries.has(of)) refused(loading, name, entry, `it is another name of "${of}", which is set as well`);
    entries.delete(name);
    entries.set(of, entries.get(of) ?? entry);
  }
  return { at: fields.at, entries, get: (name) => entries.get(name)?.value };
}

/** Reports keys that a holder cannot carry, except those in `alsoKnown`. Returns the fields `asMeant`. */
export function checkKeys(loading: Loading, fields: Fields, holder: Holder, alsoKnown: readonly string[] = []): Fields {
  const known = new Set([...keywordsOf(holder), ...alsoKnown]);
  const unknown = [...fields.entries].filter(([name]) => !known.has(name));
  for (const [name, entry] of unknown) unknownKey(loading, name, entry, holder, alsoKnown);
  return asMeant(
    fields,
    unknown.map(([name]) => name),
    keywordsOf(holder),
  );
}

/**
 * Returns the fields with misspelt names replaced by the known names that were probably meant. Otherwise one misspelt
 * name, such as `task`, would hide every mistake below it.
 */
export function asMeant(fields: Fields, misspelt: readonly string[], known: readonly string[]): Fields {
  if (misspelt.length === 0) return fields;
  const entries = new Map(fields.entries);
  for (const name of misspelt) {
    const entry = entries.get(name);
    const meant = findKeyword(name) === undefined ? meantBy(name, known) : undefined;
    if (entry === undefined || meant === undefined || entries.has(meant) || !fits(entry.value, meant)) continue;
    entries.delete(name);
    entries.set(meant, { ...entry, key: { ...entry.key, value: meant, text: meant } });
  }
  return { at: fields.at, entries, get: (name) => entries.get(name)?.value };
}

/** Returns false if the keyword needs a list or mapping, but the value is a scalar: the name means something else then. */
function fits(value: YamlNode, name: string): boolean {
  const type = findKeyword(name)?.type;
  return value.kind !== 'scalar' || !(type === 'entries' || type === 'mapping' || type === 'variables');
}

/**
 * Reports an unknown key. If it is a keyword of another holder, the message says so; otherwise it suggests a similar
 * name.
 */
export function unknownKey(
  loading: Loading,
  name: string,
  entry: YamlEntry,
  holder: Holder,
  alsoKnown: readonly string[] = [],
): void {
  const keyword = findKeyword(name);
  if (keyword !== undefined) {
    if (keyword.type === 'refused') return refused(loading, name, entry, keyword.summary);
    loading.report.error(
      'playbook/misplaced-keyword',
      entry.key.at,
      `"${name}" is not a keyword of ${holderName(holder)}`,
      `It belongs to ${keyword.where.map(holderName).join(', ')}`,
    );
    return;
  }
  loading.report.error(
    'playbook/unknown-keyword',
    entry.key.at,
    `Unknown keyword "${name}" of ${holderName(holder)}`,
    suggestion(name, [...keywordsOf(holder), ...alsoKnown]),
  );
}

function refused(loading: Loading, name: string, entry: YamlEntry, reason: string): void {
  loading.report.error('playbook/refused-keyword', entry.key.at, `"${name}" cannot be used: ${reason}`);
}

/** Reports keywords that hlb does not support, such as `debugger`. */
export function refuseKeywords(loading: Loading, fields: Fields): void {
  for (const [name, entry] of fields.entries) {
    const keyword = findKeyword(name);
    const isOff = entry.value.kind === 'scalar' && (entry.value.value ?? 'never') === 'never';
    if (keyword?.type === 'refused' && !isOff) refused(loading, name, entry, keyword.summary);
  }
}

/**
 * Reports unknown keys of a mapping that does not carry keywords, such as loop_control. Returns the fields `asMeant`.
 */
export function checkNames(loading: Loading, fields: Fields, what: string, known: readonly string[]): Fields {
  const unknown = [...fields.entries].filter(([name]) => !known.includes(name));
  for (const [name, entry] of unknown) {
    loading.report.error(
      'playbook/unknown-keyword',
      entry.key.at,
      `Unknown key "${name}" of ${what}`,
      suggestion(name, known) ?? `Known: ${known.join(', ')}`,
    );
  }
  return asMeant(
    fields,
    unknown.map(([name]) => name),
    known,
  );
}

/** Names from other tools or older versions of Ansible, with the keyword that replaces them. */
const otherNames: ReadonlyMap<string, string> = new Map([
  ['condition', 'when'],
  ['if', 'when'],
  ['loop_var', 'loop_control'],
  ['retry', 'retries'],
  ['sudo', 'become'],
  ['sudo_user', 'become_user'],
  ['su', 'become'],
  ['su_user', 'become_user'],
  ['unless', 'when'],
  ['user', 'remote_user'],
  ['variables', 'vars'],
]);

function suggestion(name: string, known: readonly string[]): string | undefined {
  const meant = meantBy(name, known);
  return meant === undefined ? undefined : `Did you mean "${meant}"?`;
}

function meantBy(name: string, known: readonly string[]): string | undefined {
  const other = otherNames.get(name);
  return other !== undefined && known.includes(other) ? other : closest(name, known);
}

/** Returns the most similar keyword that a holder can carry. */
export function nearestKeyword(name: string, holder: Holder): string | undefined {
  return closest(name, keywordsOf(holder));
}
