import { posix } from 'node:path';
import { withoutLogin } from '../../core/address.ts';
import { someOf } from '../../core/some-of.ts';
import { type Contents, contentsFile, type PackageSet, parseContents, type Stored } from './contents.ts';
import type { Needs } from './needs.ts';
import { downloadName } from '../model/offline-paths.ts';
import { nothingSelected, type Selection } from '../model/machine/offline-selection.ts';

/** An offline folder as it is on the disk. */
export interface FoundFolder {
  /** The text of its list; undefined if there is none. */
  readonly contents: string | undefined;
  /** The checksum of each file, by its path in the folder. */
  readonly checksums: ReadonlyMap<string, string>;
}

const listing = (problem: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${problem}: ${someOf(names)}`];

export const titleOf = ({ system, kubernetes }: Pick<PackageSet, 'system' | 'kubernetes'>): string =>
  kubernetes === '' ? system : `${system} with Kubernetes ${kubernetes}`;

export const setOf = ({ packages }: Contents, system: string, kubernetes: string): PackageSet | undefined =>
  packages.find((set) => set.system === system && set.kubernetes === kubernetes);

function selectPackages(contents: Contents, { system, kubernetes, packages: names }: Needs) {
  if (kubernetes === '' && names.length === 0) return { problems: [], files: [] };
  const set = setOf(contents, system.name, kubernetes);
  const wanted = titleOf({ system: system.name, kubernetes });
  if (set === undefined) {
    const others = contents.packages.map(titleOf);
    const only = others.length === 0 ? '' : `, only for ${someOf(others)}`;
    return { problems: [`it has no packages for ${wanted}${only}`], files: [] };
  }
  const lacking = names.filter((name) => !set.names.includes(name));
  return {
    problems: listing(`it lacks these packages for ${wanted}`, lacking),
    files: set.files.map((file) => ({ ...file, dest: posix.join('packages', posix.relative(set.folder, file.path)) })),
  };
}

/** Returns the images of a node, as far as the folder has their lists. */
export function imagesOf(contents: Contents, needs: Needs): readonly string[] {
  const listed = needs.lists.flatMap(
    ({ key, wants }) => contents.lists.find((one) => one.key === key)?.images.filter(wants) ?? [],
  );
  return [...new Set([...listed, ...needs.images, ...(needs.isNode ? contents.own_images : [])])];
}

function selectImages(contents: Contents, needs: Needs) {
  const { architecture } = needs.system;
  const held = contents.images.filter((image) => image.architecture === architecture);
  const names = imagesOf(contents, needs);
  const unlisted = needs.lists.filter(({ key }) => !contents.lists.some((one) => one.key === key));
  const lacking = names.filter((name) => !held.some((image) => image.name === name));
  return {
    problems: [
      ...unlisted.map(({ title }) => `it has no images of ${title} with the settings of this inventory`),
      ...listing(`it lacks these images for ${architecture}`, lacking),
    ],
    images: held.filter(({ name }) => names.includes(name)).map(({ name, file }) => ({ name, ...file })),
    held: held.map(({ name }) => name),
  };
}

function selectDownloads(contents: Contents, { downloads }: Needs) {
  const found = downloads.map(({ source, sha256 }) => ({
    source,
    file: contents.downloads.find(
      (one) => one.source === withoutLogin(source) && (sha256 ?? one.file.sha256) === one.file.sha256,
    )?.file,
  }));
  const lacking = found.filter(({ file }) => file === undefined).map(({ source }) => downloadName(source));
  return {
    problems: listing('it lacks these downloads', lacking),
    files: found.flatMap(({ source, file }) =>
      file === undefined ? [] : [{ ...file, dest: `files/${downloadName(source)}` }],
    ),
  };
}

function damage(files: readonly Stored[], { checksums }: FoundFolder): readonly string[] {
  const paths = files.filter(({ path, sha256 }) => checksums.get(path) !== sha256).map(({ path }) => path);
  const missing = paths.filter((path) => !checksums.has(path));
  const changed = paths.filter((path) => checksums.has(path));
  return [...listing('these files are missing', missing), ...listing('these files have a wrong checksum', changed)];
}

/** Chooses what a host gets from a folder, and says what is missing or damaged of that. */
export function select(folder: FoundFolder, needs: Needs): Selection {
  if (folder.contents === undefined) return { ...nothingSelected, problems: [`it has no ${contentsFile}`] };
  const contents = parseContents(folder.contents);
  if (contents === undefined)
    return { ...nothingSelected, problems: [`its ${contentsFile} is damaged, or from another version of hlb`] };
  const packages = selectPackages(contents, needs);
  const downloads = selectDownloads(contents, needs);
  const { problems, images, held } = selectImages(contents, needs);
  const files = [...packages.files, ...downloads.files];
  return {
    problems: [...packages.problems, ...problems, ...downloads.problems, ...damage([...files, ...images], folder)],
    files,
    images,
    held_images: held,
  };
}
