import { posix } from 'node:path';
import { hashOf } from '../../host/content.ts';

/** Where a host keeps what it gets from the offline folder. */
export const nodeFolder = '/var/lib/hlb/offline';

/** Returns the name of a download in the folders `files`. */
export const downloadName = (url: string): string =>
  posix.basename(url.replace(/[?#].*/, '')).replaceAll(/[^\w.+-]|^[.-]/g, '_') || 'download';

/** Returns the path of a download in the folder. Two sources may have files of one name. */
export const downloadInFolder = (url: string): string =>
  `files/${hashOf('sha256', url).slice(0, 8)}/${downloadName(url)}`;

/** Returns the path of a download on a host. */
export const downloadOnNode = (url: string): string => `${nodeFolder}/files/${downloadName(url)}`;

const repository = `${nodeFolder}/packages`;

/** A file in the repository. It has no signature, because the checksums of the folder cover its index. */
export const aptSource = { name: 'sources.list', text: `deb [trusted=yes] file:${repository} ./\n` };

/** Make apt see only that repository, and leave the index and the caches of the host's own repositories alone. */
export const offlineAptOptions: readonly string[] = [
  `Dir::Etc::SourceList=${repository}/${aptSource.name}`,
  'Dir::Etc::SourceParts=-',
  'Dir::State::Lists=/var/lib/apt/hlb-offline',
  'Dir::Cache::pkgcache=',
  'Dir::Cache::srcpkgcache=',
  'APT::Default-Release=',
  'APT::Sandbox::User=root',
].flatMap((option) => ['-o', option]);

/** The same for dnf, which has checked the signatures when the packages were collected. */
export const offlineDnfOptions: readonly string[] = [
  `--repofrompath=hlb-offline,file://${repository}`,
  '--repo=hlb-offline',
  ...['gpgcheck=0', 'repo_gpgcheck=0', 'metadata_expire=0'].map((option) => `--setopt=hlb-offline.${option}`),
];
