import { basename, resolve } from 'node:path';
import type { z } from 'zod';
import { perObject } from '../../core/memo.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Work } from '../model/finding.ts';
import type { Code } from '../model/finding-codes.ts';
import type { AddonEntry } from '../model/settings/addons.ts';
import { ClusterModel } from '../model/settings/model.ts';

/** The fields of `hlb_cluster` that the installation of an add-on reads. */
export const AddonCluster = ClusterModel.pick({
  addons: true,
  helm_archive: true,
  inventory_dir: true,
  kubernetes_version: true,
  offline_folder: true,
  timeout_factor: true,
});
export type AddonCluster = z.output<typeof AddonCluster>;

interface Source {
  /** A URL, or an absolute path on the controller; empty for a chart of a repository. */
  readonly location: string;
  /** The checksum of what the URL serves. Only the network plugin may lack it. */
  readonly sha256?: string | undefined;
  /** The namespace of the release, or of the objects that name none. */
  readonly namespace: string;
  /** The images that no object names. */
  readonly images: readonly string[];
}

export interface Chart extends Source {
  readonly kind: 'chart';
  readonly name: string;
  /** https:// or oci://; empty for a chart with a `location`. */
  readonly repository: string;
  /** Empty for a chart with a `location`. */
  readonly version: string;
  readonly values: JsonObject;
  /** A chart of the same repository and version, whose objects are applied first. */
  readonly crdChart?: string | undefined;
  readonly isPlainHttp?: boolean | undefined;
}

export interface Manifest extends Source {
  readonly kind: 'manifest';
}

/** An entry of `addons`, or the network plugin. */
export interface Addon {
  /** For a chart, also the name of its release. */
  readonly name: string;
  readonly source: Chart | Manifest;
  /** The name of the Secret with its record. */
  readonly record: string;
  readonly after: readonly string[];
  readonly once: boolean;
  /** The time for its hooks, and again for it to become ready. */
  readonly seconds: number;
  /** The path of its values in the inventory. */
  readonly valuesPath: readonly string[];
  /** The playbook that installs it, and the allowance that erases its hand edits. */
  readonly remedy: Pick<Work, 'change'> & { readonly playbook: string; readonly allow: Code };
  /** The network plugin needs no allowance to take over what somebody else has installed. */
  readonly isNetworkPlugin?: true;
}

export const isUrl = (location: string): boolean => location.includes('://');
export const isLocal = ({ location }: Source): boolean => location !== '' && !isUrl(location);
/** Each entry has its own, so that two of them can share a Namespace. */
export const managerOf = ({ name, isNetworkPlugin }: Addon): string => (isNetworkPlugin ? 'hlb' : `hlb-${name}`);
export const recordNameOf = (name: string): string => `hlb-addon-${name}`;

/** Splits the reference of a chart in a registry into its repository and its name. */
export const splitReference = (reference: string): Pick<Chart, 'repository' | 'name'> => ({
  repository: reference.slice(0, reference.lastIndexOf('/')),
  name: basename(reference),
});

/** Returns how helm names a chart of the repository: its reference, and `--repo`, which an OCI chart has not. */
export function chartReference({ repository }: Chart, name: string): { readonly ref: string; readonly repo: string } {
  return repository.startsWith('oci://')
    ? { ref: `${repository.replace(/\/$/, '')}/${name}`, repo: '' }
    : { ref: name, repo: repository };
}

/** Returns the arguments of helm that download the chart, or its `crdChart`. */
export function pullWords(chart: Chart, name: string): readonly string[] {
  if (chart.location !== '') return ['pull', chart.location];
  const { ref, repo } = chartReference(chart, name);
  return ['pull', ref, `--repo=${repo}`, `--version=${chart.version}`, ...(chart.isPlainHttp ? ['--plain-http'] : [])];
}

/** Returns the name under which an offline folder keeps a chart of a repository. */
export const chartArchive = ({ repository, version }: Chart, name: string): string =>
  `${repository}/${name}-${version}.tgz`;

function sourceOf(name: string, entry: AddonEntry, folder: string): Chart | Manifest {
  const { chart = '', manifest, repository = '', version = '', values = {}, sha256, namespace, images } = entry;
  const locationOf = (given: string): string => (isUrl(given) ? given : resolve(folder, given));
  if (manifest !== undefined)
    return { kind: 'manifest', location: locationOf(manifest), sha256, namespace: namespace ?? 'default', images };
  const common = {
    kind: 'chart',
    namespace: namespace ?? name,
    values,
    images,
    isPlainHttp: entry.plain_http,
  } as const;
  if (chart.startsWith('oci://')) return { ...common, ...splitReference(chart), location: '', version };
  if (repository !== '') return { ...common, name: chart, repository, location: '', version };
  return { ...common, name, repository: '', location: locationOf(chart), version: '', sha256 };
}

/** Returns the entries of `addons` in the order of their installation: as listed, but each behind those of its `after`. */
export const addonsOf = perObject(
  (cluster: Pick<AddonCluster, 'addons' | 'inventory_dir' | 'timeout_factor'>): readonly Addon[] => {
    const entries = new Map(Object.entries(cluster.addons));
    const visited = new Set<string>();
    const withEarlier = (name: string): readonly Addon[] => {
      const entry = entries.get(name);
      if (entry === undefined || visited.has(name)) return [];
      visited.add(name);
      const addon: Addon = {
        name,
        source: sourceOf(name, entry, cluster.inventory_dir),
        record: recordNameOf(name),
        after: entry.after,
        once: entry.once,
        seconds: entry.timeout * cluster.timeout_factor,
        valuesPath: ['addons', name, 'values'],
        remedy: { playbook: 'addons.yml', allow: `drift/addon:${name}` },
      };
      return [...entry.after.flatMap(withEarlier), addon];
    };
    return [...entries.keys()].flatMap(withEarlier);
  },
);
