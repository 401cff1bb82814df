import { isDeepStrictEqual } from 'node:util';
import { Document, isMap, Scalar } from 'yaml';
import { type Draft, valuesOf } from '../../cluster/adoption/draft.ts';
import { asData, yamlText } from '../../cluster/model/settings/inventory-data.ts';
import { withoutSecrets } from '../../cluster/kubeadm-config/secrets.ts';
import type { ClusterModel } from '../../cluster/model/settings/model.ts';
import { settings } from '../../cluster/model/settings/all.ts';
import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import { objectAt } from '../../cluster/objects/kube-objects.ts';

export interface NewInventory {
  readonly draft: Draft;
  readonly clusterName: string;
  /** By host. One that was not reached has the login that was tried first. */
  readonly logins: ReadonlyMap<string, JsonObject>;
  readonly unreached: readonly string[];
  /** The variables of `-e`, which may be templates. */
  readonly extra: JsonObject;
}

/** Returns the text of a vault. */
type Seal = (text: string) => string;

/** A new node of the group must not inherit these variables, nor these fields and flags of kubelet. */
const ofOneHost = [
  'ansible_host',
  'node_address',
  'node_ips',
  'node_labels',
  'node_taints',
  'providerID',
  'provider-id',
];

/** Returns what all have in common. The mappings of settings merge, so their fields move one by one. */
function common([first = {}, ...others]: readonly JsonObject[], mergesFields = true): JsonObject {
  return Object.fromEntries(
    Object.entries(first).flatMap(([name, value]): (readonly [string, Json])[] => {
      if (ofOneHost.includes(name)) return [];
      if (!mergesFields || !isJsonObject(value))
        return others.every((other) => isDeepStrictEqual(other[name], value)) ? [[name, value]] : [];
      const shared = common([value, ...others.map((other) => objectAt(other, name))], false);
      return Object.keys(shared).length === 0 ? [] : [[name, shared]];
    }),
  );
}

function without(values: JsonObject, shared: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(values).flatMap(([name, value]): (readonly [string, Json])[] => {
      if (isDeepStrictEqual(shared[name], value)) return [];
      if (!isJsonObject(value)) return [[name, value]];
      const own = Object.entries(value).filter(([field]) => !(field in objectAt(shared, name)));
      return [[name, Object.fromEntries(own)]];
    }),
  );
}

/** Marks the texts of a value that hlb must not read as templates, and seals those that `hidden` does not have. */
function marked(value: Json, hidden: Json | undefined, seal: Seal): unknown {
  if (Array.isArray(value))
    return value.map((one, at) => marked(one, Array.isArray(hidden) ? hidden[at] : undefined, seal));
  if (isJsonObject(value)) {
    const inner = isJsonObject(hidden) ? hidden : {};
    return new Map(Object.entries(value).map(([key, one]) => [marked(key, key, seal), marked(one, inner[key], seal)]));
  }
  if (typeof value !== 'string') return value;
  if (value !== hidden) return Object.assign(new Scalar(seal(value)), { tag: '!vault', type: Scalar.BLOCK_LITERAL });
  return asData(value);
}

function written(values: JsonObject, seal: Seal): Readonly<Record<string, unknown>> {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      if (!settings.has(name)) return [name, value];
      return [name, marked(value, /_(config|flags)$/.test(name) ? withoutSecrets(value, [name]) : value, seal)];
    }),
  );
}

/** Returns the text of `inventory.yml`, in which each value stands at the widest level that shares it. */
export function inventoryText({ draft, clusterName, logins, unreached, extra }: NewInventory, seal: Seal): string {
  const hosts = draft.hosts.map((host) => {
    const { node_address: address, ...values } = valuesOf(host.entries);
    const login = logins.get(host.name) ?? {};
    const isUnreached = unreached.includes(host.name);
    const isStated = address !== undefined && (isUnreached || address !== login['ansible_host']);
    return { ...host, isUnreached, values: { ...login, ...(isStated ? { node_address: address } : {}), ...values } };
  });
  // A host that was not reached most likely has what the others have.
  const sharedBy = (some: typeof hosts): JsonObject =>
    common(some.filter((one) => !one.isUnreached).map((one) => one.values));
  const all = sharedBy(hosts);
  const group = (isControlPlane: boolean) => {
    const own = hosts.filter((host) => host.isControlPlane === isControlPlane);
    // A single worker must not choose the settings of those that join later.
    const shared = isControlPlane || own.filter((one) => !one.isUnreached).length > 1 ? sharedBy(own) : {};
    const vars = without(shared, all);
    return {
      hosts: Object.fromEntries(
        own.map(({ name, values }) => [name, written(without(without(values, shared), all), seal)]),
      ),
      ...(Object.keys(vars).length === 0 ? {} : { vars: written(vars, seal) }),
    };
  };
  const isLogin = ([name]: readonly [string, Json]): boolean => !settings.has(name);
  const given = Object.entries(extra).map(([name, value]) => [
    name,
    // Valid recipients are public keys, which need no vault.
    settings.get(name)?.secret === true && name !== 'backup_recipients' ? marked(value, undefined, seal) : value,
  ]);
  const vars = {
    ...Object.fromEntries(Object.entries(all).filter(isLogin)),
    ...written({ cluster_name: clusterName, ...valuesOf(draft.entries), ...all }, seal),
    ...Object.fromEntries(given),
  };
  const document = new Document(
    { control_plane: group(true), workers: group(false), all: { vars } },
    { compat: 'yaml-1.1', aliasDuplicateObjects: false },
  );
  for (const { name, isControlPlane } of hosts.filter((host) => host.isUnreached)) {
    const address = document.getIn([isControlPlane ? 'control_plane' : 'workers', 'hosts', name, 'ansible_host'], true);
    if (address instanceof Scalar) address.comment = ' FILL IN the address for SSH: hlb could not log in to this one';
  }
  if (isMap(document.contents))
    for (const { key } of document.contents.items.slice(1)) if (key instanceof Scalar) key.spaceBefore = true;
  document.commentBefore =
    ' The cluster as "hlb adopt" found it, with the settings that differ from the defaults. "hlb doc settings" lists all.';
  return yamlText(document);
}

export function adoptedText(adopted: ClusterModel['adopted']): string {
  const filled = Object.entries(adopted).map(([key, lists]) => [
    key,
    Object.fromEntries(Object.entries(lists).filter(([, names]) => names.length > 0)),
  ]);
  const value: JsonObject = { adopted: Object.fromEntries(filled) };
  const document = new Document(
    marked(value, value, (text) => text),
    { compat: 'yaml-1.1' },
  );
  document.commentBefore = [
    ' Written by "hlb adopt", which leaves no record on the hosts: the fingerprints of the configurations that it found.',
    ' "offered" is what hlb adds to one, and "untouched" what the inventory cannot express.',
    ' You may delete this file once configure.yml or upgrade.yml has run on all nodes.',
  ].join('\n');
  return yamlText(document);
}
