import { copyFileSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { textOf } from '../../core/bytes.ts';
import { hashOf } from '../../host/content.ts';
import { type Addon, type Chart, chartArchive, isLocal, pullWords } from '../addons/addon.ts';
import { belongsTo, checksumOf, isVaultText, objectsInFiles, type SourceFiles } from '../addons/files.ts';
import { helmDownload } from '../addons/host/helm.ts';
import { fullImageName, isImageName } from '../model/image-name.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { documentsOf } from '../objects/kube-objects.ts';
import { allAddons } from '../offline/addons.ts';
import { collectDownload } from './downloads.ts';
import { failure } from './problem.ts';
import { isInstalled, must, newDirectory, type Tools } from './tools.ts';

/** Returns this machine's helm, or else unpacks the one that nodes get. */
async function localHelm(tools: Tools, cluster: ClusterModel): Promise<string> {
  const archive = helmDownload(cluster, tools.architecture);
  if (archive === undefined || isInstalled('helm', tools.env)) return 'helm';
  const file = await collectDownload(tools, { source: archive.url, sha256: archive.sha256 });
  const cwd = newDirectory(tools);
  const member = `linux-${tools.architecture}/helm`;
  await must(tools, {
    argv: ['tar', '-xzf', file, member],
    cwd,
    failed: 'Cannot unpack helm',
    help: 'Install helm on this machine',
  });
  return join(cwd, member);
}

function pulled(tools: Tools, helm: string, chart: Chart, name: string): Promise<string> {
  return collectDownload(tools, { source: chartArchive(chart, name) }, async (to) => {
    const cwd = newDirectory(tools);
    await must(tools, {
      argv: [helm, ...pullWords(chart, name)],
      cwd,
      failed: `Cannot pull the chart ${name} ${chart.version}`,
      help: 'Check its version and its repository in the inventory',
    });
    copyFileSync(join(cwd, readdirSync(cwd)[0] ?? name), to);
  });
}

/** Saves the charts that the add-ons take from a repository. */
export async function collectCharts(tools: Tools, cluster: ClusterModel): Promise<void> {
  for (const { source: chart } of allAddons(cluster)) {
    if (chart.kind !== 'chart' || chart.location !== '') continue;
    const helm = await localHelm(tools, cluster);
    for (const name of [chart.name, chart.crdChart ?? []].flat()) await pulled(tools, helm, chart, name);
  }
}

function filesAt({ name, source }: Addon, path: string): SourceFiles {
  if (!existsSync(path))
    throw failure(`Cannot find ${path}, the ${source.kind} of ${name}`, 'Correct the path in the inventory');
  if (!statSync(path).isDirectory())
    return { isFolder: false, files: [{ relative: basename(path), bytes: readFileSync(path) }] };
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' });
  const own = names.filter((one) => belongsTo(source, one) && statSync(join(path, one)).isFile());
  return { isFolder: true, files: own.map((relative) => ({ relative, bytes: readFileSync(join(path, relative)) })) };
}

export function localChecksum(addon: Addon): string {
  const { isFolder, files } = filesAt(addon, addon.source.location);
  return checksumOf(
    isFolder,
    files.map(({ relative, bytes }) => [relative, hashOf('sha256', bytes)]),
  );
}

/** Finds the images of containers, and those in the objects of an operator. */
function imagesIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]: readonly [string, unknown]) =>
    key === 'image' && typeof inner === 'string' && isImageName(inner) ? [inner] : imagesIn(inner),
  );
}

/** `path` is the chart's archive or folder. */
async function rendered(
  tools: Tools,
  cluster: ClusterModel,
  release: string,
  chart: Chart,
  path: string,
): Promise<string> {
  const values = join(newDirectory(tools), 'values.json');
  writeFileSync(values, JSON.stringify(chart.values));
  const options = [
    `--namespace=${chart.namespace}`,
    `--kube-version=${cluster.kubernetes_version}`,
    `--values=${values}`,
  ];
  return must(tools, {
    argv: [await localHelm(tools, cluster), 'template', release, path, '--skip-tests', ...options],
    failed: `Cannot render the chart of ${release}`,
    help: 'Check its values in the inventory',
  });
}

async function pathOf(tools: Tools, cluster: ClusterModel, { source }: Addon): Promise<string> {
  if (isLocal(source)) return source.location;
  if (source.kind === 'chart' && source.location === '')
    return pulled(tools, await localHelm(tools, cluster), source, source.name);
  return collectDownload(tools, { source: source.location, ...(source.sha256 && { sha256: source.sha256 }) });
}

/** Lists the images in the manifest of an add-on, or in its chart with the values of the inventory. */
export async function addonImages(tools: Tools, cluster: ClusterModel, addon: Addon): Promise<readonly string[]> {
  const { name, source } = addon;
  const path = await pathOf(tools, cluster, addon);
  const objects =
    source.kind === 'chart'
      ? documentsOf(await rendered(tools, cluster, name, source, path), 'lenient')
      : objectsInFiles(filesAt(addon, path).files.filter(({ bytes }) => !isVaultText(textOf(bytes))));
  if (!objects.ok)
    throw failure(
      `Cannot read the ${source.kind} of ${name}: ${objects.error}`,
      'Check it, and its path in the inventory',
    );
  const names = objects.value.filter(({ kind }) => kind !== 'CustomResourceDefinition').flatMap(imagesIn);
  return [...new Set([...names, ...source.images].map(fullImageName))];
}
