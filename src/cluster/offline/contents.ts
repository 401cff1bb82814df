import { z } from 'zod';
import { parseGoJson } from '../../host/go-json.ts';

/** The file in an offline folder that lists all others. */
export const contentsFile = 'contents.json';

/** A file of the folder. Its path begins there. */
const Stored = z.object({
  path: z.string().regex(/^(?:[\w+~][^/\n\\]*\/)+[\w+~][^/\n\\]*$/),
  sha256: z.string().regex(/^[\da-f]{64}$/),
});
export type Stored = z.output<typeof Stored>;

/** A repository of apt or dnf with some packages and all their dependencies. */
const PackageSet = z.object({
  /** Such as "debian-12-amd64". */
  system: z.string(),
  /** The version of kubeadm, kubelet and kubectl; empty if the set has none of them. */
  kubernetes: z.string(),
  /** The packages of the distribution that were asked for. */
  names: z.array(z.string()),
  /** The folder of the repository, with which the paths of its files begin. */
  folder: z.string(),
  files: z.array(Stored),
});
export type PackageSet = z.output<typeof PackageSet>;

const Image = z.object({ name: z.string(), architecture: z.string(), file: Stored });

/** What `hlb collect` has put into a folder. */
export const Contents = z.object({
  format: z.literal(1),
  packages: z.array(PackageSet),
  images: z.array(Image),
  downloads: z.array(z.object({ source: z.string(), file: Stored })),
  /** The images that kubeadm or a network plugin named, by the hash of the settings that it was given. */
  lists: z.array(z.object({ key: z.string(), images: z.array(z.string()) })),
  /** The images of `--image`, which every node gets. */
  own_images: z.array(z.string()),
});
export type Contents = z.output<typeof Contents>;

export const noContents: Contents = { format: 1, packages: [], images: [], downloads: [], lists: [], own_images: [] };

/** Returns undefined if the text is not such a list. */
export const parseContents = (text: string): Contents | undefined => Contents.safeParse(parseGoJson(text)).data;

export const storedFiles = ({ packages, images, downloads }: Contents): readonly Stored[] => [
  ...packages.flatMap(({ files }) => files),
  ...[...images, ...downloads].map(({ file }) => file),
];

export interface NeededFile {
  /** A URL, or a name for what another program fetches. Its last part is the name of the file. */
  readonly source: string;
  readonly sha256?: string;
  /** The URL of a list with its checksum. */
  readonly checksums?: string;
}

/** Images whose names only a program knows, such as kubeadm. The folder keeps its answer. */
export interface ImageList {
  /** Changes with every setting that could change the answer. */
  readonly key: string;
  /** Such as "Kubernetes v1.34.3". */
  readonly title: string;
  /** Reports whether the host needs an image of the list. */
  readonly wants: (image: string) => boolean;
}
