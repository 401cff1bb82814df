import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { fullImageName, isImageName } from '../model/image-name.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { type Chart, chartArchive, chartReference, helmDownload, isUrl, pluginSource } from '../network/source.ts';
import { pulledCharts } from '../offline/plugin.ts';
import { decodeText } from '../../core/text-file.ts';
import { documentsOf } from '../objects/kube-objects.ts';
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
    const { ref, repo } = chartReference(chart, name);
    const cwd = newDirectory(tools);
    await must(tools, {
      argv: [helm, 'pull', ref, `--repo=${repo}`, `--version=${chart.version}`],
      cwd,
      failed: `Cannot pull the chart ${name} ${chart.version}`,
      help: 'Check "network_plugin_version" and "network_plugin_repository"',
    });
    copyFileSync(join(cwd, readdirSync(cwd)[0] ?? name), to);
  });
}

/** Saves the charts that the network plugin takes from a repository. */
export async function collectCharts(tools: Tools, cluster: ClusterModel): Promise<void> {
  const chart = pluginSource(cluster);
  if (chart.kind !== 'chart') return;
  const helm = await localHelm(tools, cluster);
  for (const name of pulledCharts(chart)) await pulled(tools, helm, chart, name);
}

/** Finds the images of containers, and those in the objects of an operator. */
function imagesIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]: readonly [string, unknown]) =>
    key === 'image' && typeof inner === 'string' && isImageName(inner) ? [inner] : imagesIn(inner),
  );
}

/** `given` is the chart's archive; empty if it comes from a repository. */
async function rendered(tools: Tools, cluster: ClusterModel, chart: Chart, given: string): Promise<string> {
  const helm = await localHelm(tools, cluster);
  const file = given || (await pulled(tools, helm, chart, chart.name));
  const values = join(newDirectory(tools), 'values.json');
  writeFileSync(values, JSON.stringify(chart.values));
  const options = [
    `--namespace=${chart.namespace}`,
    `--kube-version=${cluster.kubernetes_version}`,
    `--values=${values}`,
  ];
  return must(tools, {
    argv: [helm, 'template', chart.release, file, '--skip-tests', ...options],
    failed: `Cannot render the chart ${chart.name}`,
    help: 'Check "network_plugin_values"',
  });
}

/** Lists the images in the manifest of the network plugin, or in its chart with the values of the inventory. */
export async function pluginImages(tools: Tools, cluster: ClusterModel): Promise<readonly string[]> {
  const source = pluginSource(cluster);
  if (!('location' in source)) return [];
  const { location } = source;
  const given = isUrl(location) ? await collectDownload(tools, { source: location }) : location;
  const text =
    source.kind === 'manifest' ? decodeText(given, readFileSync(given)) : await rendered(tools, cluster, source, given);
  // helm has checked its own output, and its parser accepts more than this one.
  const read = source.kind === 'manifest' ? documentsOf(text) : undefined;
  if (read?.ok === false)
    throw failure(`Cannot read the network plugin's manifest: ${read.error}`, 'Check "network_plugin"');
  const objects = parseAllDocuments(text, { uniqueKeys: false }).filter(
    (one) => one.get('kind') !== 'CustomResourceDefinition',
  );
  const names = [...objects.flatMap((one) => imagesIn(one.toJS())), ...(source.kind === 'chart' ? source.images : [])];
  return [...new Set(names.map(fullImageName))];
}
