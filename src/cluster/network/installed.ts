import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import { type Difference, differences } from '../model/differences.ts';
import { dataLines } from '../model/settings/inventory-data.ts';
import { type Entry, fieldsOf, pathOf } from '../kubeadm-config/fields.ts';
import type { Work } from '../model/finding.ts';
import type { Chart } from './source.ts';
import { numbersIn } from '../model/versions.ts';

/** Compares the chart of a running network plugin with the inventory. */

/** The deployed revision of a release of helm, or else its newest. `status` is always that of the newest. */
export interface PluginRelease {
  readonly chart: string;
  readonly version: string;
  readonly status: string;
  readonly values: JsonObject;
}

/** What hlb applied last. */
export interface PluginRecord {
  /** The URL of a manifest or an archive, or the hash of a file; empty for a chart of a repository. */
  readonly origin: string;
  readonly values: JsonObject;
}

export const pluginWork = (reason: string): Work => ({
  playbook: 'bootstrap.yml',
  reason,
  change: { of: 'cluster', effect: 'may restart the pods of the network plugin' },
});

const leaves = (value: Json, path: readonly string[]): readonly Entry[] =>
  isJsonObject(value)
    ? Object.entries(value).flatMap(([key, inner]) => leaves(inner, [...path, key]))
    : [[path, value]];
const fields = (values: JsonObject) => fieldsOf(leaves(values, []));

/** The redactor knows the secrets of the inventory, but not those that only the cluster has. */
const isSecret = ({ field, live, wanted }: Difference): boolean =>
  /key|secret|token|passw|psk|cert|auth|:\/\/[^/]*@/i.test(JSON.stringify([field, live, wanted]));

function shown(difference: Difference, value: Json | undefined): string {
  if (value === undefined) return 'unset';
  if (typeof value !== 'boolean' && isSecret(difference)) return '(hidden)';
  return typeof value === 'string' && value !== '' ? value : JSON.stringify(value);
}

function keepLines(edits: readonly Difference[]): string[] {
  const withValue = (into: Json | undefined, [key, ...rest]: readonly string[], value: Json): Json => {
    if (key === undefined) return value;
    const object = isJsonObject(into) ? into : {};
    return { ...object, [key]: withValue(object[key], rest, value) };
  };
  const values = edits.reduce<Json>((all, edit) => {
    const isHidden = shown(edit, edit.live) === '(hidden)';
    return withValue(all, pathOf(edit.field), isHidden ? '(see "helm get values")' : (edit.live ?? null));
  }, {});
  return dataLines({ network_plugin_values: values });
}

/** Lists what differs. Values that neither the inventory nor the record has are hand edits, of the kind `drift`. */
export function releaseWork(chart: Chart, release: PluginRelease, record: PluginRecord | undefined): readonly Work[] {
  const name = chart.release;
  const all = differences({
    live: fields(release.values),
    wanted: fields(chart.values),
    applied: record && fields(record.values),
  });
  // With null, the inventory agrees to a value that was removed by hand.
  const edits = all.filter((one) => one.edited && (one.live ?? one.wanted) !== null);
  const title = (one: Difference): string => `${name} ${pathOf(one.field).join('.')}`;
  const hasVersion = chart.version === '' || release.version.replace(/^v/, '') === chart.version.replace(/^v/, '');
  return [
    ...(release.status === 'deployed' ? [] : [pluginWork(`the release ${name} is ${release.status}`)]),
    ...(hasVersion ? [] : [pluginWork(`${name} version: ${release.version} -> ${chart.version}`)]),
    ...all
      .filter((one) => !edits.includes(one))
      .map((one) => pluginWork(`${title(one)}: ${shown(one, one.live)} -> ${shown(one, one.wanted)}`)),
    ...edits.map(
      (one): Work => ({
        kind: 'drift',
        reason: `${title(one)} is ${shown(one, one.live)} in the cluster, and ${shown(one, one.wanted)} in the inventory`,
        keep: keepLines(edits),
        playbook: 'bootstrap.yml',
        allow: 'drift/network',
      }),
    ),
  ];
}

/** Returns why the plugin cannot go from its running version to the wanted one. */
export function versionObstacle({ plugin, release, version }: Chart, running: string): string | undefined {
  const [from, to] = [numbersIn(running), numbersIn(version)];
  return plugin?.oneMinorAtATime && from && to && Math.abs(to[1] - from[1]) > 1
    ? `${release} runs version ${running} and supports only steps of one minor version, but the inventory asks for ${version}`
    : undefined;
}
