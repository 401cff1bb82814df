import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import { type Entry, fieldsOf, type Path, pathOf } from '../kubeadm-config/fields.ts';
import { differences } from '../model/differences.ts';
import { dataLines } from '../model/settings/inventory-data.ts';

/** A value of a chart, or a field of an object, that differs from the inventory. */
interface Differing {
  readonly path: Path;
  readonly live: Json | undefined;
  readonly wanted: Json | undefined;
  readonly isHidden?: boolean;
}

const leaves = (value: Json, path: Path): readonly Entry[] =>
  isJsonObject(value)
    ? Object.entries(value).flatMap(([key, inner]) => leaves(inner, [...path, key]))
    : [[path, value]];
const fields = (values: JsonObject) => fieldsOf(leaves(values, []));

/** The redactor knows the secrets of the inventory, but not those that only the cluster has. */
const isSecret = ({ path, live, wanted, isHidden }: Differing): boolean =>
  isHidden === true || /key|secret|token|passw|psk|cert|auth|:\/\/[^/]*@/i.test(JSON.stringify([path, live, wanted]));

const hidden = '(hidden)';

function shown(differing: Differing, value: Json | undefined): string {
  if (value === undefined) return 'unset';
  if (typeof value !== 'boolean' && isSecret(differing)) return hidden;
  return typeof value === 'string' && value !== '' ? value : JSON.stringify(value);
}

export const pathText = (path: Path): string => path.join('.').replaceAll('.[', '[');

export const changeText = (one: Differing): string =>
  `${pathText(one.path)}: ${shown(one, one.live)} -> ${shown(one, one.wanted)}`;

/** The record has only a checksum of a long field. */
const isLong = (value: Json | undefined): boolean => isJsonObject(value) && 'sha256' in value;

export const editText = (one: Differing): string =>
  isLong(one.live) || isLong(one.wanted)
    ? `${pathText(one.path)} was changed by hand`
    : `${pathText(one.path)} is ${shown(one, one.live)} in the cluster, and ${shown(one, one.wanted)} in the inventory`;

function withValue(into: Json | undefined, [key, ...rest]: Path, value: Json): Json {
  if (key === undefined) return value;
  const object = isJsonObject(into) ? into : {};
  return { ...object, [key]: withValue(object[key], rest, value) };
}

/** Returns the lines of inventory that keep the values which were set with Helm. */
export function keepLines(valuesPath: Path, edits: readonly Differing[]): string[] {
  const kept = (edit: Differing): Json =>
    shown(edit, edit.live) === hidden ? '(see "helm get values")' : (edit.live ?? null);
  return dataLines(edits.reduce<Json>((all, edit) => withValue(all, [...valuesPath, ...edit.path], kept(edit)), {}));
}

/** Values that neither the inventory nor the record has are hand edits. */
export function compareValues(live: JsonObject, wanted: JsonObject, applied: JsonObject | undefined) {
  const all = differences({ live: fields(live), wanted: fields(wanted), applied: applied && fields(applied) }).map(
    (one) => ({ ...one, path: pathOf(one.field) }),
  );
  // With null, the inventory agrees to a value that was removed by hand.
  const edits = all.filter((one) => one.edited && (one.live ?? one.wanted) !== null);
  return { changes: all.filter((one) => !edits.includes(one)), edits };
}
