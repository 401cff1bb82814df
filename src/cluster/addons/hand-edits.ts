import { isDeepStrictEqual } from 'node:util';
import { perObject } from '../../core/memo.ts';
import { isJsonObject, type Json, type JsonObject, valueAt } from '../../core/value.ts';
import { hashOf } from '../../host/content.ts';
import { fieldsOf, leaves, type Path, pathOf } from '../kubeadm-config/fields.ts';
import { isSecret, objectAt, ParsedObject, parseJson, textAt, without } from '../objects/kube-objects.ts';
import { isCrd, type ObjectId } from './ids.ts';
import { managersOf } from './owner.ts';
import type { Tracked } from './record.ts';

// The record has each field as the API returned it after the installation, so defaults and the work of webhooks make no
// difference. A later change is a hand edit if the API names a tool for people as its manager. Operators have any names.

const isPerson = (manager: string): boolean =>
  /^(kubectl|k9s|headlamp|node-fetch|dashboard|Mozilla|OpenAPI-Generator|Terraform)|^cilium$/i.test(manager);

/** These send whole objects, whose defaults then look like fields of their own. */
const isInstaller = (manager: string): boolean =>
  /^(helm|hlb(-.+)?|kubectl(-create|-replace|-client-side-apply)?)$/.test(manager);

const longest = 80;

/** A long value, such as a file in a ConfigMap, would fill the record. */
function shortened(value: Json): Json {
  const text = JSON.stringify(value);
  return text.length <= longest ? value : { sha256: hashOf('sha256', text).slice(0, 16) };
}

/** Returns the fields that an add-on can state, in the form in which the API stores them. */
const fieldsIn = perObject((object: JsonObject): ReadonlyMap<string, Json> => {
  const { labels = null, annotations = null } = objectAt(object, 'metadata');
  const plain = Object.keys(objectAt(object, 'stringData'));
  const encoded = plain.map((key) => [key, Buffer.from(textAt(object, 'stringData', key)).toString('base64')]);
  const own = {
    ...without(object, 'apiVersion', 'kind', 'status', 'stringData'),
    metadata: { labels, annotations },
    ...(plain.length > 0 && { data: { ...objectAt(object, 'data'), ...Object.fromEntries(encoded) } }),
  };
  return new Map([...fieldsOf(leaves(own, []))].map(([field, value]) => [field, shortened(value)]));
});

/** An object `as found` may have hand edits, which must not become the recorded state. */
export function trackedOf(
  id: ObjectId,
  wanted: JsonObject,
  live: JsonObject | undefined,
  state: 'as applied' | 'as found' = 'as applied',
): Tracked {
  if (live === undefined || isCrd(id)) return { ...id, fields: {} };
  const fields = [...fieldsIn(wanted)].flatMap(([field, stated]) => {
    const value = state === 'as found' && managersAt(live, field).some(isPerson) ? stated : fieldsIn(live).get(field);
    return value === undefined ? [] : [[field, value] as const];
  });
  return { ...id, namespace: textAt(live, 'metadata', 'namespace'), fields: Object.fromEntries(fields) };
}

/** Reports whether a person has written the `spec` of an object since hlb did. */
export function isSpecOfPerson(live: JsonObject): boolean {
  const writers = managersOf(live).filter((one) => valueAt(one, 'fieldsV1', 'f:spec') !== undefined);
  const lastOf = (is: (manager: string) => boolean): string =>
    writers
      .flatMap((one) => (is(textAt(one, 'manager')) ? textAt(one, 'time') : []))
      .toSorted()
      .at(-1) ?? '';
  return lastOf(isPerson) > lastOf((manager) => manager.startsWith('hlb'));
}

/** https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management */
function manages(fields: Json | undefined, value: Json | undefined, [step, ...rest]: Path): boolean {
  if (!isJsonObject(fields)) return false;
  if (step === undefined || Object.keys(fields).length === 0) return true;
  if (!Array.isArray(value)) return manages(fields[`f:${step}`], valueAt(value, step), rest);
  const item = value.find((one) => `[${textAt(one, 'name')}]` === step);
  const isKeyOfItem = (key: string): boolean =>
    key.startsWith('k:') &&
    Object.entries(parseJson(key.slice(2), ParsedObject) ?? {}).every(([name, one]) => valueAt(item, name) === one);
  return Object.entries(fields).some(([key, inner]) => isKeyOfItem(key) && manages(inner, item, rest));
}

const managersAt = (live: JsonObject, field: string): readonly string[] =>
  managersOf(live).flatMap((one) => (manages(one['fieldsV1'], live, pathOf(field)) ? textAt(one, 'manager') : []));

export interface FieldEdit {
  readonly path: Path;
  /** Undefined for a field that was removed. */
  readonly live: Json | undefined;
  readonly wanted: Json | undefined;
  readonly isHidden: boolean;
}

interface Known {
  readonly recorded: Tracked | undefined;
  /** What is about to be applied. An edit that it agrees with is none. */
  readonly wanted?: JsonObject | undefined;
  /** Set while an installation is unfinished, since that may have removed recorded fields. */
  readonly isChanging: boolean;
}

/** Lists the fields of the add-on that a person has changed or removed. */
export function editsOf(live: JsonObject, { recorded, wanted, isChanging }: Known): readonly FieldEdit[] {
  const [now, next] = [fieldsIn(live), wanted && fieldsIn(wanted)];
  const before = new Map(Object.entries(recorded?.fields ?? {}));
  const isEdited = (field: string): boolean => {
    const value = now.get(field);
    if (isDeepStrictEqual(value, before.get(field)) || (next && isDeepStrictEqual(value, next.get(field))))
      return false;
    const managers = managersAt(live, field);
    if (value !== undefined) return managers.some(isPerson);
    // Nobody manages a removed field, unless an operator has replaced the whole list around it.
    return !isChanging && managers.every((one) => isPerson(one) || isInstaller(one));
  };
  return [...new Set([...before.keys(), ...(next?.keys() ?? [])])].filter(isEdited).map((field) => ({
    path: pathOf(field),
    live: now.get(field),
    wanted: (next ?? before).get(field),
    isHidden: isSecret(live),
  }));
}

/** Lists the fields that a person has added. An upgrade leaves them, so they are no obstacle. */
export function additionsTo(live: JsonObject, { fields }: Tracked): readonly Path[] {
  const isEditor = (manager: string): boolean =>
    isPerson(manager) && !isInstaller(manager) && !/rollout|label|annotate/.test(manager);
  if (Object.keys(fields).length === 0 || !managersOf(live).some((one) => isEditor(textAt(one, 'manager')))) return [];
  return [...fieldsIn(live).keys()]
    .filter((field) => !(field in fields) && managersAt(live, field).some(isEditor))
    .map(pathOf);
}
