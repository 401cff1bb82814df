import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { containerdDownloads, defaultRelease } from '../../../src/cluster/containerd/release.ts';
import { defaultRunc } from '../../../src/cluster/model/settings/containerd.ts';
import { put } from '../../../src/lab/files.ts';
import { containerdFiles, containerdVariables, findContainerd } from '../../../src/lab/kubernetes/containerd.ts';
import { defaultVersion, findRelease, givenRelease, withCrictl } from '../../../src/lab/kubernetes/release.ts';
import { mirrorAuthority, mirrorCertificate } from '../../../src/lab/mirror/certificates.ts';
import { registryFiles } from '../../../src/lab/mirror/registry.ts';
import { serveFiles } from '../../../src/lab/mirror/serve.ts';
import type { ServedFiles } from '../../../src/lab/mirror/settings.ts';
import { architecture, buildImage, layoutOf, sha256, storedImages } from '../../../src/lab/oci.ts';
import type { LabIo } from '../../../src/lab/options.ts';
import { labFiles } from '../../../src/lab/places.ts';
import { findProgram } from '../../../src/lab/requirements.ts';
import { needs } from '../../rig/selection.ts';

// The real curl and skopeo download from a server on the loopback that has the layout of the official sites.

const missing = ['curl', 'skopeo', 'openssl'].filter((name) => findProgram(name, process) === undefined);

const version = 'v1.99.2';
const images = ['registry.k8s.io/coredns/coredns:v1.12.1', `registry.k8s.io/kube-apiserver:${version}`];
const kubeadm = `#!/bin/sh\nif [ "$1" = version ]; then echo ${version}; else printf '%s\\n' ${images.join(' ')} registry.k8s.io/pause:3.10; fi\n`;
const programs = { kubeadm, kubelet: 'kubelet', kubectl: 'kubectl' };

/** Starts the server. `files` are what it serves, and tests change them. */
async function officialSites(): Promise<{ io: LabIo; files: ServedFiles; dir: string }> {
  const dir = mkdtempSync(join(tmpdir(), 'hlb-releases-'));
  const files: ServedFiles = {};
  const publish = async (url: string, path: string, after = ''): Promise<void> => {
    put('', `${path}.sha256`, `${await sha256(path)}${after}`);
    for (const ending of ['', '.sha256']) files[`localhost/${url}${ending}`] = { path: path + ending, headers: {} };
  };
  for (const [name, text] of Object.entries({ ...programs, crictl: 'crictl' })) put(dir, `site/${name}`, text);
  for (const name of Object.keys(programs))
    await publish(`release/${version}/bin/linux/${architecture()}/${name}`, join(dir, 'site', name));
  execFileSync('tar', ['-C', join(dir, 'site'), '-czf', join(dir, 'crictl.tar.gz'), 'crictl']);
  await publish(`tools/v1.99.0/crictl-v1.99.0-linux-${architecture()}.tar.gz`, join(dir, 'crictl.tar.gz'), '  name\n');
  for (const reference of images) {
    const fill = async (root: string): Promise<void> => put(root, 'name', reference);
    await buildImage(join(dir, 'images'), {
      references: [reference],
      config: { Entrypoint: [] },
      createdBy: 'test',
      fill,
    });
  }
  const local = storedImages(join(dir, 'images')).map((one) => ({
    ...one,
    reference: one.reference.replace('registry.k8s.io', 'localhost'),
  }));
  Object.assign(files, registryFiles(local));

  const lab = labFiles({ cache: dir, labs: dir }, 'sites');
  const { key, certificate } = await mirrorCertificate(lab, ['localhost']);
  const server = createServer({ key: readFileSync(key), cert: readFileSync(certificate) }, serveFiles(files));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    rmSync(dir, { recursive: true });
  });
  const site = `localhost:${z.object({ port: z.int() }).parse(server.address()).port}`;
  const authority = await mirrorAuthority(lab);
  // The only programs in PATH are those that downloads need, so no conda is found.
  for (const name of ['curl', 'skopeo'])
    put(dir, `path/${name}`, `#!/bin/sh\nexec ${findProgram(name, process)} "$@"\n`, 0o755);
  const env = {
    PATH: join(dir, 'path'),
    HLB_CACHE: join(dir, 'cache'),
    HLB_K8S_DOWNLOADS: `https://${site}/release`,
    HLB_CRICTL_DOWNLOADS: `https://${site}/tools`,
    HLB_CONTAINERD_DOWNLOADS: `https://${site}`,
    HLB_K8S_REGISTRY: site,
    CURL_CA_BUNDLE: authority,
    SSL_CERT_FILE: authority,
  };
  return { io: { say: () => undefined, env }, files, dir };
}

const referencesIn = (folder: string): readonly string[] =>
  storedImages(join(folder, 'images'))
    .map(({ reference }) => reference)
    .toSorted();

function forget(files: ServedFiles, part: string): void {
  for (const url of Object.keys(files)) if (url.includes(part)) delete files[url];
}

describe('Kubernetes from the official downloads', needs(missing.join(', '), missing.length === 0), () => {
  it('has the programs, crictl and the images that kubeadm names, and is downloaded once', async () => {
    const { io, files } = await officialSites();
    const release = await withCrictl(await findRelease(version, io), io);
    for (const [name, text] of Object.entries(programs))
      expect(readFileSync(join(release.folder, 'bin', name), 'utf8')).toBe(text);
    expect(readFileSync(release.crictl ?? '', 'utf8')).toBe('crictl');
    expect(referencesIn(release.folder)).toEqual(images);
    forget(files, 'localhost');
    expect(await withCrictl(await findRelease(version, io), io)).toEqual(release);
  });

  it('refuses a program that does not have its checksum, and keeps nothing of it', async () => {
    const { io, dir } = await officialSites();
    put(dir, 'site/kubelet', 'something else');
    await expect(findRelease(version, io)).rejects.toMatchObject({ diagnostic: { code: 'lab/bad-checksum' } });
    expect(readdirSync(join(dir, 'cache'))).toEqual([]);
  });

  it('refuses other files in the default version, although the site has their checksums', async () => {
    const { io, files } = await officialSites();
    const release = await findRelease(version, io);
    const inDefault = (url: string): string =>
      url.replace(version, defaultVersion).replaceAll('v1.99.0', defaultVersion.replace(/\d+$/, '0'));
    for (const [url, file] of Object.entries(files)) files[inDefault(url)] = file;
    const refusal = { diagnostic: { code: 'lab/bad-checksum' } };
    await expect(findRelease(defaultVersion, io)).rejects.toMatchObject(refusal);
    await expect(withCrictl({ ...release, version: defaultVersion }, io)).rejects.toMatchObject(refusal);
  });

  it('refuses a layer that does not have its digest', async () => {
    const { io, dir } = await officialSites();
    const blobs = join(layoutOf(join(dir, 'images'), images[0] ?? ''), 'blobs/sha256');
    for (const name of readdirSync(blobs)) {
      const text = readFileSync(join(blobs, name), 'latin1');
      if (text.includes('ustar')) put(blobs, name, text.replace('coredns', 'evildns'));
    }
    await expect(findRelease(version, io)).rejects.toThrow(/digest/i);
  });

  it('names the failure of each source if none has the version', async () => {
    const { io } = await officialSites();
    await expect(findRelease('v1.99.3', io)).rejects.toMatchObject({
      diagnostic: {
        code: 'lab/no-kubernetes',
        message: expect.stringMatching(/conda-forge: none of micromamba.*\n.*official downloads: .*404/),
      },
    });
  });

  it("refuses a containerd without hlb's checksum, and has none if it cannot be downloaded", async () => {
    const { io, files, dir } = await officialSites();
    expect(await findContainerd([], false, io)).toBeUndefined();
    const defaults = { containerd_version: defaultRelease, runc_version: defaultRunc, containerd_checksums: {} };
    for (const { url } of containerdDownloads(defaults, architecture(), false))
      files[`localhost${new URL(url).pathname}`] = { path: join(dir, 'crictl.tar.gz'), headers: {} };
    await expect(findContainerd([], false, io)).rejects.toMatchObject({ diagnostic: { code: 'lab/bad-checksum' } });
  });

  it('has no crictl if that cannot be downloaded', async () => {
    const { io, files } = await officialSites();
    forget(files, 'crictl');
    expect((await withCrictl(await findRelease(version, io), io)).crictl).toBeUndefined();
  });
});

describe('Kubernetes from a folder', needs(missing.join(', '), missing.length === 0), () => {
  async function givenFolder(): Promise<{ io: LabIo; files: ServedFiles; given: string; layouts: string[] }> {
    const { io, files, dir } = await officialSites();
    const given = join(dir, 'given');
    for (const [name, text] of Object.entries(programs)) put(given, `bin/${name}`, text, 0o755);
    put(given, 'images/README', '');
    return { io, files, given, layouts: images.map((reference) => layoutOf(join(dir, 'images'), reference)) };
  }

  it('has the images of its archives, in the formats of ctr and of docker, and downloads nothing', async () => {
    const { io, files, given, layouts } = await givenFolder();
    execFileSync('tar', ['-C', layouts[0] ?? '', '-cf', join(given, 'images/ctr.tar'), '.']);
    execFileSync('skopeo', [
      'copy',
      '-q',
      `oci:${layouts[1]}`,
      `docker-archive:${given}/images/docker.tar:${images[1]}`,
    ]);
    forget(files, 'localhost');
    const release = await givenRelease(given, io);
    expect(release.version).toBe(version);
    expect(referencesIn(release.folder)).toEqual(images);
  });

  it("has the images of an official release and Docker's short names under the names that nodes ask for", async () => {
    const { io, files, given, layouts } = await givenFolder();
    const official = `registry.k8s.io/kube-apiserver-${architecture()}:${version}`;
    for (const [file, name] of Object.entries({ official, short: 'nginx:1' }))
      execFileSync('skopeo', ['copy', '-q', `oci:${layouts[1]}`, `docker-archive:${given}/images/${file}.tar:${name}`]);
    // skopeo completes the name, and docker does not.
    const short = join(given, 'images/short.tar');
    const unpacked = mkdtempSync(join(given, 'short-'));
    execFileSync('tar', ['-C', unpacked, '-xf', short]);
    const manifest = readFileSync(join(unpacked, 'manifest.json'), 'utf8');
    rmSync(join(unpacked, 'manifest.json'));
    put(unpacked, 'manifest.json', manifest.replace('docker.io/library/', ''));
    execFileSync('tar', ['-C', unpacked, '-cf', short, ...readdirSync(unpacked)]);
    forget(files, 'kube-apiserver');
    expect(referencesIn((await givenRelease(given, io)).folder)).toEqual(['docker.io/library/nginx:1', ...images]);
  });

  it('gets the images that it lacks from the registry', async () => {
    const { io, given } = await givenFolder();
    expect(referencesIn((await givenRelease(given, io)).folder)).toEqual(images);
  });

  it('does without the patch release of etcd, which only an upgrade needs, and says so', async () => {
    const { io, given } = await givenFolder();
    const etcd = 'registry.k8s.io/etcd:3.7.0-0';
    put(given, 'bin/kubeadm', `#!/bin/sh\nif [ "$1" = version ]; then echo v1.37.0; else echo ${etcd}; fi\n`, 0o755);
    const layouts = join(given, 'layouts');
    await buildImage(layouts, { references: [etcd], config: { Entrypoint: [] }, createdBy: '', fill: async () => {} });
    execFileSync('tar', ['-C', layoutOf(layouts, etcd), '-cf', join(given, 'images/etcd.tar'), '.']);
    const said = [];
    const { folder } = await givenRelease(given, { ...io, say: (line) => said.push(line) });
    expect(referencesIn(folder)).toEqual([etcd]);
    expect(said.at(-1)).toContain('etcd:3.6.11-0 cannot be downloaded');
  });

  it('has the containerd of its programs, at the URLs and with the checksums that hosts ask for', async () => {
    const { io, given } = await givenFolder();
    const printed = { containerd: `containerd v${defaultRelease}`, 'containerd-shim-runc-v2': '', ctr: '' };
    for (const [name, text] of Object.entries(printed)) put(given, `bin/${name}`, `#!/bin/sh\necho ${text}\n`, 0o755);
    await expect(findContainerd([given], false, io)).rejects.toThrow('but runc is missing');
    put(given, 'bin/runc', '#!/bin/sh\necho runc version 1.99.0\n', 0o755);
    const folder = await findContainerd([given], false, io);
    const variables = containerdVariables(folder);
    expect(Object.keys(variables)).toEqual(['runc_version', 'containerd_checksums']);
    const downloads = containerdDownloads({ containerd_version: defaultRelease, ...variables }, architecture(), false);
    const paths = downloads.map(({ url }) => containerdFiles(folder)[url.replace('https://', '')].path);
    expect(await Promise.all(paths.map(sha256))).toEqual(downloads.map(({ checksum }) => checksum));
    const members = execFileSync('tar', ['-tzf', paths[0]], { encoding: 'utf8' });
    expect(members).toBe('bin/containerd\nbin/containerd-shim-runc-v2\nbin/ctr\n');
  });

  it('is refused with an archive that holds no image, or a kubeadm that does not run', async () => {
    const { io, given } = await givenFolder();
    execFileSync('tar', ['-C', given, '-cf', join(given, 'images/other.tar'), 'bin']);
    await expect(givenRelease(given, io)).rejects.toThrow('neither index.json nor manifest.json');
    put(given, 'bin/kubeadm', kubeadm, 0o644);
    await expect(givenRelease(given, io)).rejects.toThrow('to print a version');
  });
});
