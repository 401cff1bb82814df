import { type Document, parseAllDocuments, parseDocument } from 'yaml';
import { z } from 'zod';
import { jsonOf } from '../../core/json-of.ts';
import { createCache } from '../../core/memo.ts';
import { tried } from '../../core/result.ts';
import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import type { Fields } from '../model/differences.ts';
import type { Flag } from '../model/settings/types.ts';

// Each configuration is compared as a whole, as a list of fields. The name of a field is its path as JSON. Its first part is
// "flag", "env", "volume", "image", "file", "certificate", "add-on", "override", or "field" for everything else in the document.

export type Path = readonly string[];
export type Entry = readonly [path: Path, value: Json];

export const fieldsOf = (entries: readonly Entry[]): Fields =>
  new Map(entries.map(([path, value]) => [JSON.stringify(path), sorted(value)]));

const Path = z.array(z.string());
export const pathOf = (field: string): Path => Path.parse(JSON.parse(field));

function sorted(value: Json): Json {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isJsonObject(value)) return value;
  const entries = Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(entries.map(([key, inner]) => [key, sorted(inner)]));
}

/** Returns undefined for invalid YAML or another shape. `toJS` would throw at an alias without an anchor, and quote it. */
export const valueIn = <T>(document: Document, schema: z.ZodType<T>): T | undefined =>
  document.errors.length > 0 ? undefined : schema.safeParse(tried(() => document.toJS())).data;

/** Many rules read the same files, most nodes have the same ones, and a module reads them again in each of its rounds. */
const documents = createCache<Document>(256);
const kubeletDocuments = createCache<readonly Document[]>(256);

/** Parses one YAML document; undefined if it does not have that shape. */
export function documentIn<T>(text: string, schema: z.ZodType<T>): T | undefined {
  const document = documents(text, () => parseDocument(text, { logLevel: 'silent' }));
  return valueIn(document, schema);
}

/** kubelet reads the first document, and the last value of a repeated key: DecodeKubeletConfiguration decodes leniently. */
export function kubeletConfigIn<T>(text: string, schema: z.ZodType<T>): T | undefined {
  const [first] = kubeletDocuments(text, () => parseAllDocuments(text, { logLevel: 'silent', uniqueKeys: false }));
  return first && valueIn(first, schema);
}

const KubeletType = z.object({
  apiVersion: z.string().startsWith('kubelet.config.k8s.io/'),
  kind: z.literal('KubeletConfiguration'),
});
export const isKubeletConfig = (text: string): boolean => kubeletConfigIn(text, KubeletType) !== undefined;

export const Mapping: z.ZodType<JsonObject> = z.record(z.string(), z.json());
const Named = z.array(z.object({ name: z.string() }).catchall(z.json())).min(1);

/**
 * Lists the leaves of a document. An item of a list of named objects has the path part `[name]`. Go writes unset fields
 * as null, "", {}, [] or "0s", so these count as absent.
 */
export function leaves(value: Json, path: Path = ['field']): readonly Entry[] {
  if (value === null || value === '' || value === '0s' || (Array.isArray(value) && value.length === 0)) return [];
  if (isJsonObject(value)) return Object.entries(value).flatMap(([key, inner]) => leaves(inner, [...path, key]));
  const items = Array.isArray(value) ? Named.safeParse(value).data : undefined;
  if (items !== undefined && new Set(items.map(({ name }) => name)).size === items.length)
    return items.flatMap(({ name, ...rest }): readonly Entry[] => {
      const own = leaves(rest, [...path, `[${name}]`]);
      // An item of "imagePullSecrets" has only a name.
      return own.length > 0 ? own : [[[...path, `[${name}]`], {}]];
    });
  const isDuration = /Frequency|Period|Timeout|TTL|Age$/.test(path.at(-1) ?? '');
  return [[path, isDuration && typeof value === 'string' ? plainDuration(value) : value]];
}

/** Writes a duration as Go does, so that "90s" equals "1m30s". Other texts stay. https://pkg.go.dev/time#Duration.String */
function plainDuration(text: string): string {
  const parts = /^(?:(\d*\.?\d+)h)?(?:(\d*\.?\d+)m)?(?:(\d*\.?\d+)s)?(?:(\d+)ms)?$/.exec(text);
  if (parts === null) return text;
  const [, hours = 0, minutes = 0, seconds = 0, rest = 0] = parts;
  const ms = Math.round((Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1000 + Number(rest));
  if (ms > 0 && ms < 1000) return `${ms}ms`;
  const [h, m] = [Math.floor(ms / 3_600_000), Math.floor(ms / 60_000) % 60];
  return `${h > 0 ? `${h}h` : ''}${ms >= 60_000 ? `${m}m` : ''}${(ms % 60_000) / 1000}s`;
}

/** Parses the words of a command line. A flag without "=" takes the next word, or else is true. */
export function flagsIn(words: readonly string[]): readonly Flag[] {
  return words.flatMap((word, index) => {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    const next = words[index + 1];
    if (name === undefined) return [];
    return [{ name, value: value ?? (next === undefined || next.startsWith('-') ? 'true' : next) }];
  });
}

/** A repeated flag is one field, with a list as its value. */
export function flagEntries(flags: readonly Flag[], path: Path = ['flag']): readonly Entry[] {
  return [...new Set(flags.map(({ name }) => name))].map((name) => {
    const values = flags.filter((flag) => flag.name === name).map(({ value }) => value);
    return [[...path, name], values.length > 1 ? values : (values[0] ?? '')];
  });
}

const open = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).catchall(z.json());
const named = z.array(open({ name: z.string() })).default([]);
const Container = open({
  name: z.string(),
  image: z.string(),
  command: z.array(z.string()).default([]),
  args: z.array(z.string()).default([]),
  env: named,
  volumeMounts: named,
});
const Pod = open({ spec: open({ containers: z.tuple([Container], open({})), volumes: named }) });
export type Pod = z.output<typeof Pod>;

export const podIn = (manifest: string): Pod | undefined => documentIn(manifest, Pod);
export const flagsOfPod = ({ spec: { containers } }: Pod): readonly Flag[] =>
  flagsIn([...containers[0].command, ...containers[0].args]);

/** The volumes and mounts that kubeadm's `extraVolumes` can express. */
const HostVolume = z.strictObject({
  name: z.string(),
  hostPath: z.strictObject({ path: z.string(), type: z.string().default('') }),
});
const PlainMount = z.strictObject({ name: z.string(), mountPath: z.string(), readOnly: z.boolean().default(false) });

/** etcd reads these only while its data directory is empty. They list the members at the time when it joined. */
export const isFlagOfJoin = ({ name }: Flag): boolean => ['initial-cluster', 'initial-cluster-state'].includes(name);

/** Lists every field of a static pod of the control plane. */
export function podEntries(pod: Pod): readonly Entry[] {
  const [{ image, command: _command, args: _args, env, volumeMounts, ...container }, ...others] = pod.spec.containers;
  const extra = pod.spec.volumes.flatMap((one) => {
    const volume = HostVolume.safeParse(one).data;
    const mounts = volumeMounts.filter(({ name }) => name === one.name);
    const mount = mounts.length === 1 ? PlainMount.safeParse(mounts[0]).data : undefined;
    if (volume === undefined || mount === undefined) return [];
    return [{ ...mount, hostPath: volume.hostPath.path, pathType: volume.hostPath.type }];
  });
  const isOther = (one: { readonly name: string }): boolean => !extra.some(({ name }) => name === one.name);
  const containers = [{ ...container, volumeMounts: volumeMounts.filter(isOther) }, ...others];
  return [
    [['image'], image],
    ...flagEntries(flagsOfPod(pod).filter((flag) => !isFlagOfJoin(flag))),
    ...env.map((variable): Entry => [['env', variable.name], variable]),
    ...extra.map((volume): Entry => [['volume', volume.name], volume]),
    ...leaves({ ...pod, spec: { ...pod.spec, containers, volumes: pod.spec.volumes.filter(isOther) } }),
  ];
}

const Flags = z.union([
  z.array(z.object({ name: z.string(), value: z.string().default('') })),
  // The form of v1beta3, which a cluster may still store.
  z
    .record(z.string(), z.string())
    .transform((flags) => Object.entries(flags).map(([name, value]) => ({ name, value }))),
]);

/** Lists the fields of a ClusterConfiguration with the paths and values that they have in `kubeadm_config`. */
export function clusterEntries(value: Json, path: Path = ['field']): readonly Entry[] {
  const key = path.at(-1) ?? '';
  if (key === 'extraArgs') return flagEntries(Flags.safeParse(value).data ?? [], path);
  // Lists replace each other in the inventory, so one that is kept must be whole.
  if (Array.isArray(value)) return value.length === 0 ? [] : [[path, value]];
  if (!isJsonObject(value)) return leaves(value, path);
  // upgrade.yml and move-endpoint.yml change these.
  const isOwn = ([name]: readonly [string, Json]) => !['kubernetesVersion', 'controlPlaneEndpoint'].includes(name);
  return Object.entries(value)
    .filter(isOwn)
    .flatMap(([name, inner]) => clusterEntries(inner, [...path, name]));
}

/** Builds the document that has these leaves: the reverse of `leaves`. */
export function documentOf(entries: readonly Entry[]): Json {
  const whole = entries.find(([path]) => path.length === 0);
  if (whole !== undefined) return whole[1];
  const children = [...new Set(entries.map(([[key = '']]) => key))].map((key): readonly [string, Json] => [
    key,
    documentOf(entries.filter(([[first]]) => first === key).map(([path, value]) => [path.slice(1), value])),
  ]);
  if (!children.every(([key]) => /^\[.*\]$/.test(key))) return Object.fromEntries(children);
  return children.map(([key, item]) => ({ name: key.slice(1, -1), ...(isJsonObject(item) ? item : {}) }));
}

/** Returns the text in which hlb records what it applied. */
export const recordText = (fields: Fields): string =>
  `${JSON.stringify([...fields].toSorted(([one], [other]) => (one < other ? -1 : 1)).map(([field, value]) => [pathOf(field), value]))}\n`;

const RecordEntries = z.array(z.tuple([Path, z.json()]));

/** Reads a record; undefined if there is none, or if it is damaged. */
export function recordIn(text: string | undefined): Fields | undefined {
  const entries = RecordEntries.safeParse(jsonOf(text ?? '')).data;
  return entries === undefined ? undefined : fieldsOf(entries);
}
