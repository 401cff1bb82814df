import { tarGz } from '../../../core/tar.ts';
import { command } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { removePath } from '../../../modules/contract/change.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { architectureOf } from '../../model/machine/systems.ts';
import { downloadOnNode } from '../../model/offline-paths.ts';
import { numbersIn } from '../../model/versions.ts';
import { helmAccess, privateFolder, programPath } from '../../objects/kube-access.ts';
import { type AddonCluster, type Chart, pullWords } from '../addon.ts';
import type { SourceFiles } from '../files.ts';
import { type Ask, fail } from '../inquiry.ts';

// The helm of a control plane, and the scripts that give it a chart.

/** https://github.com/helm/helm/releases/tag/v4.2.4 */
const pinned = {
  version: 'v4.2.4',
  sha256: new Map([
    ['amd64', 'c306b46f719b0a4da32d0f78ee21bf90ce8d602f15b22ab753f0674d1670a7f3'],
    ['arm64', '564de2191b881e9f71b5606b25345821ea1682f06ab90499d3ab22b530176da1'],
  ]),
};

type HelmCluster = Pick<AddonCluster, 'helm_archive' | 'offline_folder'>;

/** Returns the archive for a host that has no helm; undefined if hlb knows none for the architecture. */
export function helmDownload(cluster: HelmCluster, architecture: string) {
  const sha256 = pinned.sha256.get(architecture);
  const url = `https://get.helm.sh/helm-${pinned.version}-linux-${architecture}.tar.gz`;
  return cluster.helm_archive ?? (sha256 === undefined ? undefined : { url, sha256 });
}

const programQuery = command(
  ['sh', '-c', `${programPath}; uname -m; ! command -v helm >/dev/null || helm version '--template={{.Version}}'`],
  { answers: [{ code: 0, least: 1 }] },
);

function installation(cluster: HelmCluster, machine: string): readonly Change[] {
  const architecture = architectureOf(machine);
  const { url, sha256: value } =
    helmDownload(cluster, architecture) ??
    fail(`The host has no helm, and hlb knows none for ${machine}. Install helm, or set "helm_archive"`);
  const extraOptions = ['--strip-components=1', '--no-same-owner'];
  const unpack = {
    kind: 'unpack',
    into: '/usr/local/bin',
    include: [`linux-${architecture}/helm`],
    exclude: [],
    extraOptions,
  } as const;
  if (cluster.offline_folder !== '') return [{ ...unpack, archive: downloadOnNode(url) }];
  const path = '/var/lib/hlb/helm.tar.gz';
  return [
    { kind: 'make-directory', path: '/var/lib/hlb', parents: true },
    {
      kind: 'download',
      url,
      path,
      checksum: { hash: 'sha256', value },
      headers: {},
      verifyTls: true,
      timeoutMs: 600_000,
      backup: false,
    },
    { ...unpack, archive: path },
    removePath(path),
  ];
}

/** A host either has helm, or needs these changes. */
export type Helm =
  | { readonly isAtLeast: (major: number, minor: number) => boolean }
  | { readonly install: readonly Change[] };

export function askHelm(ask: Ask, cluster: HelmCluster): () => Helm {
  const answer = ask(programQuery);
  return () => {
    const [machine = '', version] = answer().stdout.trim().split('\n');
    if (version === undefined) return { install: installation(cluster, machine) };
    const [own = 0, ownMinor = 0] = numbersIn(version) ?? [];
    if (own < 3) fail(`Expected helm 3 or 4 on the control plane, found ${version}. Upgrade or remove it`);
    return { isAtLeast: (major, minor) => own > major || (own === major && ownMinor >= minor) };
  };
}

const access = helmAccess({ kubeconfig: adminKubeconfig });
export const adminAccess = { ...access, env: { ...access.env, KUBERC: 'off' } };

/** A script that leaves the paths of the charts in `$chart` and `$crds`, and its standard input. */
export interface ChartInput {
  readonly script: string;
  readonly stdin: string;
}

/**
 * Puts the values and the charts into a private folder that ends with the script, so no argument has a value. `given` are the
 * charts that the controller has; the host downloads the others.
 */
export function chartInput(chart: Chart, given: readonly SourceFiles[]): ChartInput {
  const charts = [['chart', chart.name], ...(chart.crdChart === undefined ? [] : [['crds', chart.crdChart]])].map(
    ([variable = '', name = ''], at) => {
      const { isFolder = false, files } = given[at] ?? {};
      const path = isFolder ? variable : `${variable}.tgz`;
      const pull = `mkdir pulled && helm ${quoteAll(pullWords(chart, name))} --destination=pulled >&2 && mv pulled/* ${path} && rmdir pulled || exit`;
      return {
        files: (files ?? []).map(({ relative, bytes }) => ({
          relative: isFolder ? `${path}/${relative}` : path,
          bytes,
        })),
        lines: [...(files === undefined ? [pull] : []), `${variable}=./${path}`],
      };
    },
  );
  const mismatch = quote(`Error: the SHA-256 of the chart is not ${chart.sha256}, but`);
  const verify = `sum=$(sha256sum <"$chart" | cut -c1-64); [ "$sum" = ${chart.sha256} ] || { echo ${mismatch} "$sum" >&2; exit 1; }`;
  const values = { relative: 'values.json', bytes: Buffer.from(JSON.stringify(chart.values)) };
  return {
    script: [
      privateFolder,
      'cd "$d" && base64 -d | tar -xzmf - || exit',
      ...charts.flatMap(({ lines }) => lines),
      ...(chart.sha256 === undefined ? [] : [verify]),
    ].join('\n'),
    stdin: tarGz([values, ...charts.flatMap(({ files }) => files)]).toString('base64'),
  };
}
