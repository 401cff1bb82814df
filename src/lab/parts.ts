import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { haproxyTag } from '../cluster/model/image-name.ts';
import { cached } from './cache.ts';
import { containerStore } from './container-store.ts';
import { debianTree } from './debian-tree.ts';
import { doublesRuntime } from './doubles-runtime.ts';
import { link } from './files.ts';
import { hostImage } from './image.ts';
import { busyboxImage, haproxyImage, imagesVersion, pauseImage } from './images.ts';
import { findContainerd } from './kubernetes/containerd.ts';
import { packagesOf } from './kubernetes/packages.ts';
import { defaultVersion, findRelease, givenRelease, type Release, withCrictl } from './kubernetes/release.ts';
import { offerImages, offerPackages } from './mirror/mirror.ts';
import { buildImage } from './oci.ts';
import type { LabIo, LabUpOptions } from './options.ts';
import { type LabFiles, labPlaces } from './places.ts';
import { recipeOf } from './recipe.ts';
import { rhelLikeRecipe } from './rhel-like.ts';
import { hasDoubles, type LabState } from './state.ts';

/** The folders of the cache from which a lab is created. */
export interface Parts {
  /** The root file system of the hosts. */
  readonly image: string;
  /** The releases that the lab does not have yet, with the folder of their Debian packages. */
  readonly releases: readonly (Release & { readonly packages: string })[];
  /** The images that the mirror offers beside those of the releases. */
  readonly images?: string;
  /** The release of containerd, for a new lab that can have one. */
  readonly containerd?: string;
  /** The runtime of the test doubles, if hosts run any. */
  readonly runtime?: string;
  /** The container store of hosts with test doubles. */
  readonly store?: string;
}

/** Finds or builds the parts of a new lab, or those that the options add to the lab `before`. */
export async function gatherParts(options: LabUpOptions, before: LabState | undefined, io: LabIo): Promise<Parts> {
  const places = labPlaces(io.env);
  const imageFor = async (doubles: boolean): Promise<string> =>
    before?.image ??
    hostImage(
      places,
      options.rhelLike === true && !doubles ? rhelLikeRecipe() : recipeOf(options.debian ?? 12, doubles),
      io.say,
    );
  if (before === undefined ? options.doubles === true : hasDoubles(before)) {
    const runtime = await doublesRuntime(places);
    const [image, tree] = await both(imageFor(true), debianTree(places));
    return { image, releases: [], runtime, store: await containerStore(places, image, tree, io.say) };
  }
  const [image, kubernetes] = await both(imageFor(false), kubernetesParts(options, before, io));
  return { image, ...kubernetes };
}

/** Like `Promise.all`, but a failure waits for the other work, so that no build outlives the command. */
async function both<A, B>(first: Promise<A>, second: Promise<B>): Promise<readonly [A, B]> {
  await Promise.allSettled([first, second]);
  return [await first, await second];
}

async function kubernetesParts(
  { k8sDirs = [], k8sVersions = [], rhelLike }: LabUpOptions,
  before: LabState | undefined,
  io: LabIo,
): Promise<Omit<Parts, 'image'>> {
  const places = labPlaces(io.env);
  // A lab without a supervisor was interrupted before it had got its releases.
  const offered = before !== undefined && Object.keys(before.supervisors).length > 0 ? before.versions : [];
  const chosen = k8sDirs.length + k8sVersions.length > 0;
  const versions = [...(before?.versions ?? (chosen ? [] : [defaultVersion])), ...k8sVersions];
  const found: Release[] = [];
  for (const dir of k8sDirs) found.push(await givenRelease(dir, io));
  for (const version of versions)
    if (!offered.includes(version) && !found.some((one) => one.version === version))
      found.push(await findRelease(version, io));
  const tree = await debianTree(places);
  const releases = [];
  for (const one of found.filter(({ version }) => !offered.includes(version))) {
    const release = await withCrictl(one, io);
    releases.push({ ...release, packages: await packagesOf(places, release, tree) });
  }
  const images = await cached(places, 'images', [imagesVersion, haproxyTag, basename(tree)], async (folder) => {
    for (const image of [await haproxyImage(tree, [haproxyTag, 'lts', 'latest']), pauseImage(tree), busyboxImage(tree)])
      await buildImage(folder, image);
  });
  const containerd = offered.length > 0 ? undefined : await findContainerd(k8sDirs, rhelLike === true, io);
  const parts = { releases, images, ...(containerd !== undefined && { containerd }) };
  if (releases.every(({ crictl }) => crictl !== undefined)) return parts;
  const runtime = await doublesRuntime(places);
  io.say('crictl is a test double, since no real one is to be had; it talks to the real containerd');
  return { ...parts, runtime };
}

/** Gives a lab its parts as hard links, so that it does not depend on the cache. */
export async function addParts(files: LabFiles, { releases, images, containerd, runtime }: Parts): Promise<void> {
  if (runtime !== undefined) await link(runtime, files.doubles);
  if (containerd !== undefined) await link(containerd, files.containerd);
  if (images !== undefined) await offerImages(files, 'common', images);
  for (const { version, folder, packages } of releases) {
    await offerImages(files, version, join(folder, 'images'));
    await offerPackages(files, version, packages);
    if (!existsSync(files.kubectl)) await link(join(folder, 'bin/kubectl'), files.kubectl);
  }
}
