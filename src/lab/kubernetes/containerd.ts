import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { z } from 'zod';
import { containerdDownloads, defaultRelease, releaseFiles } from '../../cluster/containerd/release.ts';
import { defaultRunc } from '../../cluster/model/settings/containerd.ts';
import { cached } from '../cache.ts';
import { put } from '../files.ts';
import type { ServedFiles } from '../mirror/settings.ts';
import { architecture, sha256 } from '../oci.ts';
import type { LabIo } from '../options.ts';
import { labPlaces } from '../places.ts';
import { must } from '../run.ts';
import { kubernetesFolder, stampOf, versionOf } from './given-folder.ts';
import { download, officialSources, unlessUnavailable } from './official.ts';

// A release of containerd and runc is a folder with each download under its URL, and the variables that select it.

const Variables = z.object({
  containerd_version: z.string().optional(),
  runc_version: z.string().optional(),
  containerd_checksums: z.record(z.string(), z.string()).optional(),
});
type Variables = z.infer<typeof Variables>;

const programs = Object.values(releaseFiles).flat();
const pathOf = (folder: string, url: string): string => join(folder, 'files', url.replace('https://', ''));

const downloadsOf = (containerd: string, runc: string, isRhel: boolean) =>
  containerdDownloads(
    { containerd_version: containerd, runc_version: runc, containerd_checksums: {} },
    architecture(),
    isRhel,
  );

/** Returns the release in the first folder of `--k8s-dir` that has one, or else the official default, if it can be downloaded. */
export async function findContainerd(dirs: readonly string[], isRhel: boolean, io: LabIo): Promise<string | undefined> {
  const places = labPlaces(io.env);
  const given = dirs.find((dir) => existsSync(resolve(dir, 'bin/containerd')));
  if (given !== undefined) {
    const bin = join(kubernetesFolder(given, programs), 'bin');
    const inputs = [isRhel, ...programs.map((name) => stampOf(join(bin, name)))];
    return cached(places, 'containerd', inputs, (to) => pack(bin, isRhel, to));
  }
  const site = officialSources(io).containerd;
  const downloads = downloadsOf(defaultRelease, defaultRunc, isRhel);
  const get = (): Promise<string> =>
    cached(places, 'containerd', downloads, async (to) => {
      for (const { url, checksum } of downloads) {
        mkdirSync(dirname(pathOf(to, url)), { recursive: true });
        await download(site + new URL(url).pathname, pathOf(to, url), io, checksum);
      }
      put(to, 'variables.json', '{}');
    });
  return unlessUnavailable(get, (why) =>
    io.say(
      `containerd is Debian's package, since ${defaultRelease} cannot be downloaded: ${why.replace(/^.*curl: /s, '').trim()}`,
    ),
  );
}

/** Packs programs as their projects do. hlb knows only the checksums of the official files, so the variables have these. */
async function pack(bin: string, isRhel: boolean, to: string): Promise<void> {
  const containerd = await versionOf(join(bin, 'containerd'), ['--version']);
  const runc = await versionOf(join(bin, 'runc'), ['--version']);
  const checksums: Record<string, string> = {};
  for (const { program, url } of downloadsOf(containerd, runc, isRhel)) {
    const path = pathOf(to, url);
    mkdirSync(dirname(path), { recursive: true });
    const members = releaseFiles[program].map((name) => `bin/${name}`);
    if (program === 'runc') cpSync(join(bin, 'runc'), path, { dereference: true });
    else await must('tar', ['-C', dirname(bin), '--dereference', '-I', 'gzip -1', '-cf', path, ...members]);
    checksums[basename(url)] = await sha256(path);
  }
  const variables: Variables = {
    ...(containerd !== defaultRelease && { containerd_version: containerd }),
    ...(runc !== defaultRunc && { runc_version: runc }),
    containerd_checksums: checksums,
  };
  put(to, 'variables.json', JSON.stringify(variables));
}

/** Returns the variables with which hosts install a release. Without a release, they install Debian's package. */
export const containerdVariables = (folder: string): Variables =>
  existsSync(folder)
    ? Variables.parse(JSON.parse(readFileSync(join(folder, 'variables.json'), 'utf8')))
    : { containerd_version: '' };

/** Returns the files with which the mirror serves a release, if there is one. */
export function containerdFiles(folder: string): ServedFiles {
  const files = join(folder, 'files');
  const entries = existsSync(files) ? readdirSync(files, { recursive: true, withFileTypes: true }) : [];
  const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name));
  return Object.fromEntries(paths.map((path) => [relative(files, path), { path, headers: {} }]));
}
