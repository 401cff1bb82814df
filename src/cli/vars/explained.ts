import { placeJson } from '../../core/place-json.ts';
import { type Location, placeText } from '../../core/source.ts';
import { type Json, toJson } from '../../core/value.ts';
import type { Candidate, Scope } from '../../language/vars/scope.ts';
import type { Level } from '../../language/vars/term.ts';
import { valueOf } from '../../language/vars/value-of.ts';
import { written } from '../../language/vars/written.ts';

/** A definition of a variable. */
export interface Given {
  readonly level: Level;
  /** The source of the definition, such as `group web`. */
  readonly origin: string;
  readonly place: Location | undefined;
  /** The value as written, with templates as text. */
  readonly written: Json | undefined;
}

export interface Explained {
  readonly name: string;
  /** Undefined if the value cannot be determined; `error` may then contain the reason. */
  readonly value: Json | undefined;
  readonly error: string | undefined;
  readonly from: Given;
  /** The hidden definitions, strongest first. */
  readonly shadows: readonly Given[];
}

/** Returns the value of a variable and all its definitions. Returns undefined if it has none. */
export function explain(name: string, scope: Scope): Explained | undefined {
  const [first, ...others] = scope.explain(name).map(given);
  if (first === undefined) return undefined;
  const outcome = valueOf(name, scope);
  const value = outcome?.kind === 'value' ? toJson(outcome.value) : undefined;
  const error = outcome?.kind === 'failed' ? outcome.error.message : undefined;
  return { name, value, error, from: first, shadows: others };
}

function given({ level, origin, at, term }: Candidate): Given {
  return { level, origin, place: at, written: term === undefined ? undefined : toJson(written(term)) };
}

export function explainedJson({ value, error, from, shadows }: Explained): object {
  const givenJson = (one: Given): object => ({ ...one, place: one.place && placeJson(one.place) });
  return { value, error, ...givenJson(from), shadows: shadows.map(givenJson) };
}

/** Formats a variable: the value on the first line, then its source and the definitions that it hides. */
export function explainedText({ name, value, error, from, shadows }: Explained): readonly string[] {
  const shown =
    value === undefined ? `cannot be known: ${error ?? 'it is set while a play runs'}` : JSON.stringify(value);
  const isComputed = from.written !== undefined && JSON.stringify(from.written) !== JSON.stringify(value);
  return [
    `${name}: ${shown}`,
    ...(isComputed ? [`  written ${JSON.stringify(from.written)}`] : []),
    `  from ${sourceText(from)}`,
    ...shadows.map((one) => `  over ${JSON.stringify(one.written)} from ${sourceText(one)}`),
  ];
}

function sourceText({ origin, place }: Given): string {
  return place === undefined || place.source.text === '' ? origin : `${origin}, ${placeText(place)}`;
}
