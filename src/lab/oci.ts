import { createHash } from 'node:crypto';
import { createReadStream, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { namesIn } from './files.ts';
import { must } from './run.ts';

/**
 * The configuration of an image, with the field names of the OCI image specification. See
 * https://github.com/opencontainers/image-spec/blob/main/config.md
 */
export interface ImageConfig {
  readonly User?: string;
  readonly Env?: readonly string[];
  readonly Entrypoint: readonly string[];
  readonly Cmd?: readonly string[];
  readonly WorkingDir?: string;
  readonly StopSignal?: string;
  readonly Labels?: Readonly<Record<string, string>>;
}

export interface ImageSpec {
  /** Full references, such as `docker.io/library/haproxy:3.0`. */
  readonly references: readonly [string, ...string[]];
  readonly config: ImageConfig;
  readonly createdBy: string;
  /** Fills the empty directory that becomes the image's only layer. Owners and modes are kept. */
  readonly fill: (root: string) => Promise<void>;
}

interface Blob {
  readonly digest: string;
  readonly size: number;
}

/** Returns the name of this machine's architecture in OCI and Debian. */
export function architecture(): string {
  return process.arch === 'x64' ? 'amd64' : process.arch;
}

/** Returns the SHA-256 of a file in hexadecimal. */
export async function sha256(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(path)) hash.update(chunk);
  return hash.digest('hex');
}

/** Moves a file to the path of its digest in an OCI layout. */
async function addBlob(layout: string, path: string): Promise<Blob> {
  const digest = await sha256(path);
  const size = statSync(path).size;
  renameSync(path, join(layout, 'blobs/sha256', digest));
  return { digest: `sha256:${digest}`, size };
}

async function addJson(layout: string, value: unknown): Promise<Blob> {
  const path = join(layout, 'new');
  writeFileSync(path, JSON.stringify(value));
  return addBlob(layout, path);
}

/** Returns the folder of an image below `images`. */
export const layoutOf = (images: string, reference: string): string =>
  join(images, reference.replaceAll(/[/:@]/g, '-'));

/**
 * Builds an image as a folder below `images`, in the OCI layout. The same content always gives the same bytes. See
 * https://github.com/opencontainers/image-spec/blob/main/image-layout.md
 */
export async function buildImage(images: string, image: ImageSpec): Promise<void> {
  const layout = layoutOf(images, image.references[0]);
  const [root, tar] = [join(layout, 'root'), join(layout, 'new')];
  for (const dir of [root, join(layout, 'blobs/sha256')]) mkdirSync(dir, { recursive: true, mode: 0o755 });
  await image.fill(root);
  await must('tar', ['--sort=name', '--mtime=@0', '--numeric-owner', '--format=gnu', '-C', root, '-cf', tar, '.']);
  rmSync(root, { recursive: true });
  const layer = await addBlob(layout, tar);
  const config = await addJson(layout, {
    created: '1970-01-01T00:00:00Z',
    architecture: architecture(),
    os: 'linux',
    config: image.config,
    rootfs: { type: 'layers', diff_ids: [layer.digest] },
    history: [{ created: '1970-01-01T00:00:00Z', created_by: image.createdBy }],
  });
  const manifest = await addJson(layout, {
    schemaVersion: 2,
    mediaType: 'application/vnd.oci.image.manifest.v1+json',
    config: { mediaType: 'application/vnd.oci.image.config.v1+json', ...config },
    layers: [{ mediaType: 'application/vnd.oci.image.layer.v1.tar', ...layer }],
  });
  writeFileSync(join(layout, 'oci-layout'), '{"imageLayoutVersion":"1.0.0"}');
  writeFileSync(
    join(layout, 'index.json'),
    JSON.stringify({
      schemaVersion: 2,
      manifests: image.references.map((reference) => ({
        mediaType: 'application/vnd.oci.image.manifest.v1+json',
        ...manifest,
        platform: { architecture: architecture(), os: 'linux' },
        annotations: { 'io.containerd.image.name': reference },
      })),
    }),
  );
}

const Index = z.object({
  manifests: z.array(z.object({ digest: z.string(), annotations: z.record(z.string(), z.string()).default({}) })),
});

/** An image of a folder in the OCI layout. */
export interface StoredImage {
  /** The full reference, such as `docker.io/library/haproxy:3.0`. */
  readonly reference: string;
  readonly layout: string;
  /** The digest of its manifest, such as `sha256:…`. */
  readonly digest: string;
}

/** Returns the named images of all layouts below `images`. */
export function storedImages(images: string): readonly StoredImage[] {
  return namesIn(images).flatMap((name) => {
    const layout = join(images, name);
    const { manifests } = Index.parse(JSON.parse(readFileSync(join(layout, 'index.json'), 'utf8')));
    return manifests.flatMap(({ digest, annotations }) => {
      const reference = annotations['io.containerd.image.name'] ?? annotations['org.opencontainers.image.ref.name'];
      if (reference?.includes('/') !== true) return [];
      // The archives of an official release name the processor, as in "kube-apiserver-amd64", and kubeadm does not.
      const plain = reference.replace(new RegExp(`^(registry\\.k8s\\.io/kube-[a-z-]+)-${architecture()}:`), '$1:');
      return [{ reference: plain, layout, digest }];
    });
  });
}
