import { isDeepStrictEqual } from 'node:util';
import { settings } from '../../../cluster/model/settings/all.ts';
import type { SettingPath } from '../../../cluster/model/settings/problem.ts';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import { escapeRegExp } from '../../../core/escape-regexp.ts';
import { limits } from '../../../core/limits.ts';
import { perObject } from '../../../core/memo.ts';
import type { Location } from '../../../core/source.ts';
import { isJsonObject, type Json, keyText, toJson } from '../../../core/value.ts';
import type { Template } from '../../../language/expr/api.ts';
import { toText } from '../../../language/expr/runtime/text.ts';
import { type Alias, aliasOf } from '../../../language/vars/alias.ts';
import { constantOf } from '../../../language/vars/constant.ts';
import type { Term } from '../../../language/vars/term.ts';
import { type Definitions, mergedValues } from './definitions.ts';

type Parts = readonly (string | number)[];

/** A number or boolean whose text is not what was typed, such as `1.10`, `010` or `yes`. */
interface Altered {
  readonly parts: Parts;
  readonly typed: string;
  readonly read: string;
  readonly at: Location;
  /** Set if a template has made a text of it. */
  readonly isPrinted?: true;
}

/** Returns the term of a variable of the host. */
type TermOf = (name: string) => Term | undefined;

const noVariables: TermOf = () => undefined;

/** All hosts of a group share its terms. */
const alteredInConstant = perObject((term: Term) => alteredIn(term, noVariables));

function alteredIn(given: Term | undefined, termOf: TermOf): readonly Altered[] {
  const term = withoutAliases(given, termOf);
  const below = (part: string | number, inner: Term): readonly Altered[] =>
    alteredIn(inner, termOf).map((one) => ({ ...one, parts: [part, ...one.parts] }));
  if (term?.kind === 'list') return term.items.flatMap((item, index) => below(index, item));
  if (term?.kind === 'mapping')
    return term.entries.flatMap(({ key, value }) => below(keyText(constantOf(key) ?? null), value));
  if (term?.kind === 'template') return printedBy(term.template, termOf);
  if (term?.kind !== 'constant' || term.text === undefined || term.value === null) return [];
  const read = JSON.stringify(toJson(term.value));
  return read === term.text.toLowerCase() ? [] : [{ parts: [], typed: term.text, read, at: term.at }];
}

/** Returns the altered numbers that a template prints as they are, as in `v{{ version }}`. */
function printedBy({ names, text }: Template, termOf: TermOf): readonly Altered[] {
  return names.variables.flatMap((variable) => {
    const name = escapeRegExp([variable.name, ...variable.path].join('.'));
    if (!new RegExp(String.raw`\{\{\s*${name}\s*(\|\s*string\s*)?\}\}`).test(text)) return [];
    const term = withoutAliases(targetOf(variable, termOf), termOf);
    if (term?.kind !== 'constant' || typeof term.value === 'boolean') return [];
    // A template prints 2.0 as it was typed.
    return alteredIn(term, termOf).flatMap((one) =>
      toText(term.value) === one.typed ? [] : { ...one, read: toText(term.value), isPrinted: true },
    );
  });
}

/** Follows templates such as `{{ app.version }}` to the term that they stand for. */
function withoutAliases(term: Term | undefined, termOf: TermOf, depth = 0): Term | undefined {
  const alias = term?.kind === 'template' && depth < limits.variableDepth ? aliasOf(term.template) : undefined;
  return alias === undefined ? term : withoutAliases(targetOf(alias, termOf), termOf, depth + 1);
}

const targetOf = ({ name, path }: Alias, termOf: TermOf): Term | undefined =>
  path.reduce(
    (term, part) =>
      term?.kind === 'mapping' ? term.entries.findLast(({ key }) => constantOf(key) === part)?.value : undefined,
    termOf(name),
  );

function withPart(value: Json, [part, ...rest]: Parts, text: string): Json {
  if (part === undefined) return text;
  if (Array.isArray(value)) return value.map((item, index) => (index === part ? withPart(item, rest, text) : item));
  const inner = isJsonObject(value) ? value[part] : undefined;
  return isJsonObject(value) && inner !== undefined ? { ...value, [part]: withPart(inner, rest, text) } : value;
}

/** Finds values without quotes that would become a different text, such as the label `1.10`, which is read as 1.1. */
export function unquotedTexts(definitions: Definitions, termOf: TermOf): readonly Diagnostic[] {
  return [...definitions].flatMap(([name, all]) =>
    all
      // Variables that could not be evaluated may refer to each other in a circle.
      .flatMap(({ term, unknown }) =>
        unknown.length > 0 || constantOf(term) !== undefined ? alteredInConstant(term) : alteredIn(term, termOf),
      )
      .filter(({ parts, typed, read, isPrinted }) => {
        if (isPrinted === true) return true;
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
