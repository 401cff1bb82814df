import type { ContainerdNode } from './inputs.ts';

/** The version for new projects, and for systems whose distribution has no containerd: the series with long-term support. */
export const defaultRelease = '2.3.4';

/** The package of Debian and Ubuntu. It depends on runc. */
export const distributionPackage = 'containerd';

export const releaseDirectory = '/usr/local/bin';

/** The files that each download puts into `releaseDirectory`. Older archives have further shims, which nothing else provides. */
export const releaseFiles = {
  containerd: ['containerd', 'containerd-shim-runc-v2', 'ctr'],
  runc: ['runc'],
} as const;

export interface Release {
  readonly program: keyof typeof releaseFiles;
  readonly version: string;
  readonly url: string;
  /** A SHA-256, or the URL of the list that has it. */
  readonly checksum: string;
}

export const plainVersion = (version: string): string => version.replace(/^v/, '');

/**
 * Returns the downloads of a release of containerd, for amd64 or arm64.
 * https://github.com/containerd/containerd/blob/main/docs/getting-started.md#option-1-from-the-official-binaries
 */
export function containerdDownloads(
  node: Pick<ContainerdNode, 'containerd_checksums' | 'containerd_version' | 'runc_version'>,
  architecture: string,
  isRhel: boolean,
): readonly Release[] {
  const version = plainVersion(node.containerd_version) || defaultRelease;
  const runc = plainVersion(node.runc_version);
  const download = (program: Release['program'], of: string, project: string, name: string, list: string) => {
    const folder = `https://github.com/${project}/releases/download/v${of}`;
    // If only the usual archive is pinned, the download fails instead of trusting the release.
    const pinned = node.containerd_checksums[name] ?? node.containerd_checksums[name.replace('-static', '')];
    const checksum = pinned ?? `${folder}/${list}`;
    return { program, version: of, url: `${folder}/${name}`, checksum };
  };
  // The usual archive needs glibc 2.35, and RHEL 9 has 2.34: https://github.com/containerd/containerd/releases/tag/v2.1.0
  const archive = `containerd-${isRhel ? 'static-' : ''}${version}-linux-${architecture}.tar.gz`;
  return [
    download('containerd', version, 'containerd/containerd', archive, `${archive}.sha256sum`),
    download('runc', runc, 'opencontainers/runc', `runc.${architecture}`, 'runc.sha256sum'),
  ];
}
