import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { basename, join } from 'node:path';
import { hashOf } from '../../src/host/content.ts';
import { condaPrograms } from '../../src/lab/kubernetes/conda.ts';
import { labPlaces } from '../../src/lab/places.ts';
import { findProgram } from '../../src/lab/requirements.ts';
import { must } from '../../src/lab/run.ts';

/** Returns an archive with the layout of helm's releases and the helm of conda-forge, and that program. */
export async function helmArchive(major: number): Promise<{ readonly archive: string; readonly helm: string }> {
  const folder = join(labPlaces(process.env).cache, `helm-${major}`);
  const [archive, helm] = [join(folder, 'helm.tar.gz'), join(folder, 'linux-amd64', 'helm')];
  if (existsSync(archive)) return { archive, helm };
  const conda = condaPrograms.find((name) => findProgram(name, { env: process.env })) ?? 'conda';
  const prefix = join(folder, 'installed');
  mkdirSync(folder, { recursive: true });
  await must(conda, [
    'create',
    '-y',
    '-q',
    '-p',
    prefix,
    '--override-channels',
    '-c',
    'conda-forge',
    `kubernetes-helm=${major}`,
  ]);
  cpSync(join(prefix, 'bin', 'helm'), helm);
  await must('tar', ['-C', folder, '-I', 'gzip -1', '-cf', `${archive}.new`, 'linux-amd64']);
  await must('mv', [`${archive}.new`, archive]);
  return { archive, helm };
}

const manifestType = 'application/vnd.oci.image.manifest.v1+json';

/** Returns what a registry answers for a chart: https://helm.sh/docs/topics/registries/#helm-chart-manifest */
function registryFiles(archive: string): ReadonlyMap<string, Buffer> {
  const [, name, version] = /^(.*)-(.*)\.tgz$/.exec(basename(archive)) ?? [];
  const blob = (bytes: Buffer, mediaType: string) => ({
    mediaType,
    digest: `sha256:${hashOf('sha256', bytes)}`,
    size: bytes.length,
  });
  const [chart, config] = [readFileSync(archive), Buffer.from(JSON.stringify({ apiVersion: 'v2', name, version }))];
  const manifest = Buffer.from(
    JSON.stringify({
      schemaVersion: 2,
      mediaType: manifestType,
      config: blob(config, 'application/vnd.cncf.helm.config.v1+json'),
      layers: [blob(chart, 'application/vnd.cncf.helm.chart.content.v1.tar+gzip')],
    }),
  );
  const root = `/v2/charts/${name}`;
  return new Map([
    [`${root}/manifests/${version}`, manifest],
    [`${root}/manifests/${blob(manifest, '').digest}`, manifest],
    ...[chart, config].map((bytes): [string, Buffer] => [`${root}/blobs/${blob(bytes, '').digest}`, bytes]),
  ]);
}

/** Serves a folder over HTTP, and one of its charts also as an OCI registry. Returns ADDRESS:PORT. */
export async function serveCharts(address: string, folder: string, ociChart: string) {
  const registry = registryFiles(join(folder, ociChart));
  const server = createServer(({ url = '' }, response) => {
    const path = join(folder, basename(url));
    const body = registry.get(decodeURIComponent(url)) ?? (existsSync(path) ? readFileSync(path) : undefined);
    if (body === undefined) return void response.writeHead(404).end();
    const type = url.includes('/manifests/') ? manifestType : 'application/octet-stream';
    const digest = `sha256:${hashOf('sha256', body)}`;
    response
      .writeHead(200, { 'content-type': type, 'content-length': body.length, 'docker-content-digest': digest })
      .end(body);
  });
  await once(server.listen(0, address), 'listening');
  const bound = server.address();
  return { endpoint: `${address}:${typeof bound === 'object' ? bound?.port : ''}`, close: () => server.close() };
}
