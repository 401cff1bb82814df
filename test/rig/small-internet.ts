import { hash } from 'node:crypto';
import { createReadStream, existsSync, mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { put } from '../../src/lab/files.ts';
import { must } from '../../src/lab/run.ts';
import { selfSigned } from './certificate.ts';
import { startRegistry } from './docker-registry.ts';

/** The programs that make the rpm repositories, and that collect from them. */
export const rpmPrograms = ['dnf', 'createrepo_c', 'rpmbuild', 'rpmsign', 'rpm2archive'];

/** Stands for kubeadm, which is too large for these tests. test/lab/machines/offline.test.ts uses the real one. */
const kubeadm = (version: string): string => `#!/bin/sh
from=$(sed -n 's/.*"kubernetesVersion":"[^"]*","imageRepository":"\\([^"]*\\)".*/\\1/p' "$5")
for image in kube-apiserver:v${version} pause:3.10.1; do echo "\${from:-registry.k8s.io}/$image"; done
`;

interface Package {
  readonly name: string;
  readonly version?: string;
  readonly depends?: string;
}

const ofDistribution: readonly Package[] = [
  { name: 'socat', depends: 'libwrap' },
  { name: 'libwrap' },
  ...['containerd', 'container-selinux', 'haproxy', 'iptables', 'tar', 'unrelated'].map((name) => ({ name })),
];
const ofKubernetes: readonly Package[] = [
  { name: 'cri-tools' },
  ...['1.34.3', '1.34.4'].flatMap((version) => [
    { name: 'kubeadm', version, depends: 'cri-tools' },
    { name: 'kubelet', version, depends: 'iptables' },
    { name: 'kubectl', version },
  ]),
];

async function debRepository(home: string, folder: string, packages: readonly Package[]): Promise<void> {
  mkdirSync(folder, { recursive: true });
  for (const { name, version = '1:1.0', depends } of packages)
    for (const architecture of ['amd64', 'arm64']) {
      const root = mkdtempSync(join(home, 'deb-'));
      const fields = [
        `Package: ${name}`,
        `Version: ${version}-1.1`,
        `Architecture: ${architecture}`,
        'Maintainer: test',
        'Description: test',
      ];
      put(
        root,
        'DEBIAN/control',
        `${[...fields, ...(depends === undefined ? [] : [`Depends: ${depends}`])].join('\n')}\n`,
      );
      if (name === 'kubeadm') put(root, 'usr/bin/kubeadm', kubeadm(version), 0o755);
      await must('dpkg-deb', ['-Znone', '--build', root, folder]);
    }
  const script = `dpkg-scanpackages --multiversion . > Packages
printf 'Date: %s\\nSHA256:\\n %s %s Packages\\n' "$(date -Ru)" $(sha256sum < Packages | cut -d' ' -f1) $(wc -c < Packages) | gpg --clearsign > InRelease
gpg --armor --export > Release.key`;
  await must('sh', ['-ec', script], { cwd: folder, env: { GNUPGHOME: join(home, 'gnupg') } });
}

async function rpmRepository(home: string, folder: string, packages: readonly Package[]): Promise<void> {
  const env = { GNUPGHOME: join(home, 'gnupg'), HOME: home };
  for (const { name, version = '1.0', depends } of packages) {
    put(home, 'kubeadm', kubeadm(version), 0o755);
    const head = `Name: ${name}\nVersion: ${version}\nRelease: 1\nSummary: test\nLicense: none\nBuildArch: noarch\nAutoReq: no\n`;
    const body = `%description\ntest\n%install\ninstall -D ${home}/kubeadm %{buildroot}/usr/bin/${name}\n%files\n/usr/bin/${name}\n`;
    put(home, 'package.spec', `${head}${depends === undefined ? '' : `Requires: ${depends}\n`}${body}`);
    const macros = [`_rpmdir ${folder}`, '__os_install_post %{nil}'].flatMap((one) => ['--define', one]);
    await must('rpmbuild', ['--quiet', '-bb', ...macros, join(home, 'package.spec')], { env });
  }
  const script = `rpmsign --define '_gpg_name test' --define '__gpg /usr/bin/gpg' --addsign noarch/*.rpm
createrepo_c --quiet . && gpg --armor --export > repodata/repomd.xml.key`;
  await must('sh', ['-ec', script], { cwd: folder, env });
}

async function listening(server: Server): Promise<string> {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `127.0.0.1:${z.object({ port: z.int() }).parse(server.address()).port}`;
}

/**
 * Signed repositories with packages of a few bytes, a web server for them, and Debian's docker-registry. For a curl with this
 * `home`, the web server is also github.com.
 */
export async function smallInternet() {
  const home = mkdtempSync(join(tmpdir(), 'hlb-internet-'));
  const www = join(home, 'www');
  mkdirSync(join(home, 'gnupg'), { mode: 0o700 });
  const gpg = (...args: readonly string[]): Promise<string> =>
    must('gpg', ['--homedir', join(home, 'gnupg'), '--batch', ...args]);
  await gpg('--passphrase', '', '--quick-generate-key', 'test', 'rsa2048', 'sign', 'never');
  const fingerprint = /^fpr:+(\w+)/m.exec(await gpg('--with-colons', '--list-keys'))?.[1] ?? '';
  await debRepository(home, join(www, 'debian'), ofDistribution);
  await debRepository(home, join(www, 'v1.34/deb'), ofKubernetes);
  await rpmRepository(home, join(www, 'rocky'), ofDistribution);
  await rpmRepository(home, join(www, 'v1.34/rpm'), ofKubernetes);
  await must('gpgconf', ['--homedir', join(home, 'gnupg'), '--kill', 'gpg-agent']);

  const serve: RequestListener = ({ url = '' }, response) => {
    const path = join(www, decodeURIComponent(url));
    if (!existsSync(path)) return void response.writeHead(404, { 'content-length': 0 }).end();
    createReadStream(path).pipe(response.writeHead(200, { 'content-length': statSync(path).size }));
  };
  const certificate = selfSigned('DNS:github.com');
  const [server, github] = [createServer(serve), createTlsServer(certificate, serve)];
  const url = `http://${await listening(server)}`;
  put(home, 'github.crt', certificate.cert.toString());
  put(home, '.curlrc', `connect-to github.com:443:${await listening(github)}\ncacert ${home}/github.crt\n`);
  put(home, 'debian.list', `deb [signed-by=${www}/debian/key.asc] ${url}/debian /\n`);
  await must('cp', [join(www, 'debian/Release.key'), join(www, 'debian/key.asc')]);
  put(
    home,
    'rocky.repo',
    `[base]\nname=base\nbaseurl=${url}/rocky\ngpgcheck=1\ngpgkey=${url}/rocky/repodata/repomd.xml.key\n`,
  );
  const registry = await startRegistry(home);
  return {
    home,
    www,
    url,
    fingerprint,
    registry,
    stop: (): void => {
      registry.stop();
      server.close();
      github.close();
      rmSync(home, { recursive: true, force: true });
    },
  };
}
export type SmallInternet = Awaited<ReturnType<typeof smallInternet>>;

/** Pushes an image of one small layer for these architectures. Returns the digest of its index. */
export async function pushImage(
  { home, registry }: SmallInternet,
  name: string,
  architectures = ['amd64', 'arm64'],
): Promise<string> {
  const layout = mkdtempSync(join(home, 'image-'));
  const blob = (type: string, text: string) => {
    const sha256 = hash('sha256', text);
    put(layout, `blobs/sha256/${sha256}`, text);
    return { mediaType: `application/vnd.oci.image.${type}`, digest: `sha256:${sha256}`, size: text.length };
  };
  const json = (type: string, fields: object) =>
    blob(type, JSON.stringify({ schemaVersion: 2, mediaType: `application/vnd.oci.image.${type}`, ...fields }));
  // An empty tar archive.
  const layer = blob('layer.v1.tar', '\0'.repeat(1024));
  const manifests = architectures.map((architecture) => {
    const platform = { os: 'linux', architecture };
    const config = blob(
      'config.v1+json',
      JSON.stringify({ ...platform, rootfs: { type: 'layers', diff_ids: [layer.digest] } }),
    );
    return { ...json('manifest.v1+json', { config, layers: [layer] }), platform };
  });
  const [first, second] = manifests;
  const top = first !== undefined && second === undefined ? first : json('index.v1+json', { manifests });
  put(layout, 'oci-layout', '{"imageLayoutVersion":"1.0.0"}');
  put(layout, 'index.json', JSON.stringify({ schemaVersion: 2, manifests: [top] }));
  await must('skopeo', [
    'copy',
    '--all',
    '--preserve-digests',
    '--dest-tls-verify=false',
    `oci:${layout}`,
    registry.place(name),
  ]);
  return top.digest;
}
