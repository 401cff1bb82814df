import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { groupOf } from '../objects/kube-kinds.ts';
import { objectAt, textAt } from '../objects/kube-objects.ts';

/** An object of an add-on. One without a namespace has that of the add-on here, since only the API knows which kinds have none. */
export const ObjectId = z.object({ apiVersion: z.string(), kind: z.string(), namespace: z.string(), name: z.string() });
export type ObjectId = z.output<typeof ObjectId>;

export const idOf = (object: JsonObject, namespace = ''): ObjectId => ({
  apiVersion: textAt(object, 'apiVersion'),
  kind: textAt(object, 'kind'),
  namespace: textAt(object, 'metadata', 'namespace') || namespace,
  name: textAt(object, 'metadata', 'name'),
});

const keyOf = ({ apiVersion, kind, name }: ObjectId, namespace: string): string =>
  [groupOf(apiVersion), kind, namespace, name].join('/');

export type Find<T> = (id: ObjectId) => T | undefined;

/** Returns the search among items, in any version of their API. An id with an empty namespace matches that name in every one. */
export function indexBy<T>(items: readonly T[], idOfItem: (item: T) => ObjectId): Find<T> {
  const ids = items.map((item) => [idOfItem(item), item] as const);
  const exact = new Map(ids.map(([id, item]) => [keyOf(id, id.namespace), item]));
  const anywhere = new Map(ids.map(([id, item]) => [keyOf(id, ''), item]));
  return (id) =>
    id.namespace === ''
      ? anywhere.get(keyOf(id, ''))
      : (exact.get(keyOf(id, id.namespace)) ?? exact.get(keyOf(id, '')));
}

/** Returns the objects that exist. */
export const existing = (ids: readonly ObjectId[], live: Find<JsonObject>): readonly JsonObject[] =>
  ids.map(live).filter((one) => one !== undefined);

export const idsOf = (some: readonly Wanted[]): readonly ObjectId[] => some.map(({ id }) => id);

export const isCrd = ({ kind }: Pick<ObjectId, 'kind'>): boolean => kind === 'CustomResourceDefinition';
export const isNamespace = ({ kind, apiVersion }: ObjectId): boolean => kind === 'Namespace' && apiVersion === 'v1';

export const namespaceId = (name: string): ObjectId => ({ apiVersion: 'v1', kind: 'Namespace', namespace: '', name });

/** Returns the least that kubectl needs to find an object. */
export const stubOf = ({ apiVersion, kind, namespace, name }: ObjectId): JsonObject => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace !== '' && { namespace }) },
});

/** An object that a chart or a manifest asks for. */
export interface Wanted {
  readonly id: ObjectId;
  readonly object: JsonObject;
}

export const wantedIn = (objects: readonly JsonObject[], namespace: string): readonly Wanted[] =>
  objects.map((object) => ({ id: idOf(object, namespace), object }));

/** Returns the object with its namespace, and with these further annotations. */
export function placed({ id, object }: Wanted, more: JsonObject = {}): JsonObject {
  const annotations = { ...objectAt(object, 'metadata', 'annotations'), ...more };
  return { ...object, metadata: { ...objectAt(object, 'metadata'), namespace: id.namespace, annotations } };
}

/** Returns a stream of objects for the standard input of kubectl. */
export const streamOf = (objects: readonly JsonObject[]): string =>
  objects.map((one) => `${JSON.stringify(one)}\n`).join('');
