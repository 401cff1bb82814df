import { isDeepStrictEqual } from 'node:util';
import { settings } from '../../cluster/settings/all.ts';
import type { SettingPath } from '../../cluster/settings/problem.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { perObject } from '../../core/memo.ts';
import type { Location } from '../../core/source.ts';
import { isJsonObject, type Json, keyText, toJson } from '../../core/value.ts';
import { constantOf } from '../../vars/constant.ts';
import type { Term } from '../../vars/term.ts';
import { type Definitions, mergedValues } from './definitions.ts';

type Parts = readonly (string | number)[];

/** A number or boolean whose text is not what was typed, such as `1.10`, `010` or `yes`. */
interface Altered {
  readonly parts: Parts;
  readonly typed: string;
  readonly read: string;
  readonly at: Location;
}

const alteredIn: (term: Term) => readonly Altered[] = perObject((term: Term) => {
  const below = (part: string | number, inner: Term): readonly Altered[] =>
    alteredIn(inner).map((one) => ({ ...one, parts: [part, ...one.parts] }));
  if (term.kind === 'list') return term.items.flatMap((item, index) => below(index, item));
  if (term.kind === 'mapping')
    return term.entries.flatMap(({ key, value }) => below(keyText(constantOf(key) ?? null), value));
  if (term.kind !== 'constant' || term.text === undefined || term.value === null) return [];
  const read = JSON.stringify(toJson(term.value));
  return read === term.text.toLowerCase() ? [] : [{ parts: [], typed: term.text, read, at: term.at }];
});

function withPart(value: Json, [part, ...rest]: Parts, text: string): Json {
  if (part === undefined) return text;
  if (Array.isArray(value)) return value.map((item, index) => (index === part ? withPart(item, rest, text) : item));
  const inner = isJsonObject(value) ? value[part] : undefined;
  return isJsonObject(value) && inner !== undefined ? { ...value, [part]: withPart(inner, rest, text) } : value;
}

/** Finds values without quotes that would become a different text, such as the label `1.10`, which is read as 1.1. */
export function unquotedTexts(definitions: Definitions): readonly Diagnostic[] {
  return [...definitions].flatMap(([name, all]) =>
    all
      .flatMap(({ term }) => alteredIn(term))
      .filter(({ parts, typed, read }) => {
        const given = mergedValues(new Map([[name, all]]))[name] ?? null;
        const [asGiven, asRead, asTyped] = [given, withPart(given, parts, read), withPart(given, parts, typed)].map(
          (value) => settings.get(name)?.schema.safeParse(value).data,
        );
        // A part is a text if quotes around the number change nothing, but quotes around the typed form do.
        return isDeepStrictEqual(asGiven, asRead) && asTyped !== undefined && !isDeepStrictEqual(asGiven, asTyped);
      })
      .map((one) => refusal([name, ...one.parts], one)),
  );
}

function refusal(path: SettingPath, { typed, read, at }: Altered): Diagnostic {
  const expected = `Expected a text in "${path.join('.')}"`;
  const shown =
    settings.get(path[0])?.secret === true
      ? { message: `${expected}, found a value that changes without quotes`, help: 'Write it in quotes' }
      : {
          message: `${expected}, found ${typed}, which without quotes becomes "${read}"`,
          help: `Write "${typed}" in quotes, or "${read}" if you mean that`,
          at,
        };
  return { code: 'cluster/bad-value', severity: 'error', ...shown };
}
