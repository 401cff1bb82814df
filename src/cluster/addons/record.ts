import { gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import { tried } from '../../core/result.ts';
import type { JsonObject } from '../../core/value.ts';
import { Mapping } from '../kubeadm-config/fields.ts';
import { parseJson, textAt } from '../objects/kube-objects.ts';
import { ObjectId } from './ids.ts';

// What hlb has installed of an add-on. It is a Secret in kube-system, because values may be secret.

/** An object with the fields that the add-on states, as the API returned them. Each key is a path as JSON. */
const Tracked = ObjectId.extend({ fields: Mapping.default({}) });
export type Tracked = z.output<typeof Tracked>;

/** An installation that has begun, and whose objects have not become ready yet. */
const Attempt = z.object({
  /** The first revision that Helm can have made for it, with the version and the values of that revision. */
  revision: z.int(),
  version: z.string(),
  values: Mapping,
  /** The control plane on which Helm runs, and the second since the epoch by which it has ended. */
  host: z.string(),
  until: z.number(),
});

const Summary = z.object({
  /** See `originOf`. */
  origin: z.string(),
  values: Mapping,
  /** The namespace of its release; null for a manifest. */
  releaseIn: z.string().nullable().optional(),
  /** The revision whose objects these are. */
  release: z.object({ chart: z.string(), version: z.string(), revision: z.int(), stamp: z.string() }).optional(),
  attempt: Attempt.optional(),
  /** The values that came from a vault. They stay hidden after the vault has got new ones. */
  secrets: z.array(z.string()).optional(),
});

export interface AddonRecord extends z.output<typeof Summary> {
  readonly objects: readonly Tracked[];
}

/** The label of a record, and the annotation of each object that hlb applies without Helm. Its value is the name of the add-on. */
export const addonMark = 'hlb/addon';

/** For the result of a step that shows recorded values. The engine hides these texts from then on. */
export const secretsField = z
  .array(z.string())
  .meta({ description: 'The recorded values that came from a vault', secret: true });

const bytesAt = (secret: JsonObject, key: string): Buffer => Buffer.from(textAt(secret, 'data', key), 'base64');

/** Returns undefined for a damaged record. The record of a network plugin may have only `origin` and `values`. */
export function recordIn(secret: JsonObject): AddonRecord | undefined {
  const summary = parseJson(bytesAt(secret, 'record').toString(), Summary);
  const packed = bytesAt(secret, 'objects');
  const objects = packed.length === 0 ? [] : tried(() => parseJson(gunzipSync(packed).toString(), z.array(Tracked)));
  return summary && objects && { ...summary, objects };
}

export const recordId = (name: string): ObjectId => ({
  apiVersion: 'v1',
  kind: 'Secret',
  namespace: 'kube-system',
  name,
});

/** `entry` is the name under `addons`. The network plugin has none, so its record never counts as that of a removed entry. */
export function secretOf(name: string, entry: string | undefined, { objects, ...summary }: AddonRecord): JsonObject {
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name, namespace: 'kube-system', ...(entry !== undefined && { labels: { [addonMark]: entry } }) },
    data: {
      record: Buffer.from(JSON.stringify(summary)).toString('base64'),
      objects: gzipSync(JSON.stringify(objects)).toString('base64'),
    },
  };
}
