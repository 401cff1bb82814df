import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { tried } from '../../core/result.ts';
import type { StoredImage } from '../oci.ts';
import type { ServedFiles } from './settings.ts';

const Manifest = z.object({
  schemaVersion: z.literal(2),
  mediaType: z.string().default('application/vnd.oci.image.manifest.v1+json'),
});

/** Returns the media type of a blob if it is a manifest or an index. */
function manifestType(path: string): string | undefined {
  if (statSync(path).size > 1_000_000) return undefined;
  return tried(() => Manifest.parse(JSON.parse(readFileSync(path, 'utf8'))).mediaType);
}

/**
 * Returns the files with which a web server is a read-only registry of these images. Of two images with one reference, the
 * later one counts. See https://github.com/opencontainers/distribution-spec/blob/main/spec.md#pull
 */
export function registryFiles(images: readonly StoredImage[]): ServedFiles {
  const files: ServedFiles = {};
  for (const { reference, layout, digest: tagged } of images) {
    const [, registry = '', repository, tag] = /^([^/]+)\/(.+?):([^:/]+)$/.exec(reference) ?? [];
    if (tag === undefined) continue;
    const base = `${registry === 'docker.io' ? 'registry-1.docker.io' : registry}/v2/`;
    files[base] = { path: join(layout, 'oci-layout'), headers: {} };
    for (const name of readdirSync(join(layout, 'blobs/sha256'))) {
      const [path, digest] = [join(layout, 'blobs/sha256', name), `sha256:${name}`];
      const type = manifestType(path);
      const file = {
        path,
        headers: { 'content-type': type ?? 'application/octet-stream', 'docker-content-digest': digest },
      };
      files[`${base}${repository}/${type === undefined ? 'blobs' : 'manifests'}/${digest}`] = file;
      if (digest === tagged) files[`${base}${repository}/manifests/${tag}`] = file;
    }
  }
  return files;
}
