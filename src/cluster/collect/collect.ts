import { mkdtempSync, rmSync } from 'node:fs';
import { arch, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fullImageName } from '../model/image-name.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { type ImageList, storedFiles } from '../offline/contents.ts';
import { kubeadmList, needsOf } from '../offline/needs.ts';
import { addonList, allAddons } from '../offline/addons.ts';
import { imagesOf } from '../offline/select.ts';
import { perObject } from '../../core/memo.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { collectDownload } from './downloads.ts';
import { type Folder, openFolder } from './folder.ts';
import { collectImage } from './images.ts';
import type { Job, Target } from './job.ts';
import { collectPackages, kubeadmImages } from './packages.ts';
import { addonImages, collectCharts, localChecksum } from './addons.ts';
import { diagnosticIn } from './problem.ts';
import type { Tools } from './tools.ts';

async function collectList(folder: Folder, { key }: ImageList, list: () => Promise<readonly string[]>): Promise<void> {
  if (folder.contents().lists.some((one) => one.key === key)) return;
  const images = [...(await list())];
  folder.record({ lists: [...folder.contents().lists, { key, images }] });
}

/** Collects what the hosts need if they have one system and one version of Kubernetes. */
async function collectFor(tools: Tools, job: Job, cluster: ClusterModel, target: Target): Promise<void> {
  const { folder } = tools;
  const checksumOf = perObject(localChecksum);
  const needs = job.nodes.map((node) => needsOf(cluster, node, target.system, { packages: job.packages, checksumOf }));
  for (const kubernetes of new Set(needs.map((one) => one.kubernetes))) {
    const names = needs.filter((one) => one.kubernetes === kubernetes).flatMap(({ packages }) => packages);
    if (kubernetes !== '' || names.length > 0) await collectPackages(tools, cluster, target, kubernetes, names);
  }
  await collectList(folder, kubeadmList(cluster), () => kubeadmImages(tools, cluster, target));
  await collectCharts(tools, cluster);
  for (const addon of allAddons(cluster)) {
    const list = addonList(cluster, addon, checksumOf);
    if (list !== undefined) await collectList(folder, list, () => addonImages(tools, cluster, addon));
  }
  const downloads = new Map(needs.flatMap((one) => one.downloads).map((one) => [one.source, one]));
  for (const download of downloads.values()) await collectDownload(tools, download);
  for (const name of new Set(needs.flatMap((one) => imagesOf(folder.contents(), one))))
    await collectImage(tools, name, target.system.architecture);
}

/** Adds to a folder what it lacks, and replaces what is damaged. Returns why it failed. */
export async function collect(
  job: Job,
  given: Pick<Tools, 'env' | 'now' | 'signal' | 'say'>,
): Promise<Diagnostic | undefined> {
  const scratch = mkdtempSync(join(tmpdir(), 'hlb-collect-'));
  try {
    const folder = openFolder(job.folder);
    const tools = { ...given, folder, scratch, architecture: arch() === 'x64' ? 'amd64' : arch() };
    const before = folder.contents().own_images;
    folder.record({ own_images: [...new Set([...before, ...job.images.map(fullImageName)])] });
    try {
      for (const target of job.targets)
        for (const version of job.versions)
          await collectFor(tools, job, { ...job.cluster, kubernetes_version: version }, target);
    } finally {
      // A misspelled name must not make the folder incomplete for good.
      const { own_images: own, images } = folder.contents();
      folder.record({ own_images: own.filter((name) => images.some((image) => image.name === name)) });
    }
    const systems = job.targets.map(({ system }) => system.name).join(', ');
    const count = storedFiles(folder.contents()).length;
    tools.say(
      `${job.folder} is complete for Kubernetes ${job.versions.join(', ')} on ${systems}, with ${count} files.`,
    );
    return undefined;
  } catch (error) {
    const diagnostic = diagnosticIn(error);
    if (diagnostic === undefined && !given.signal.aborted) throw error;
    return given.signal.aborted ? undefined : diagnostic;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}
