import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { sourcesFor } from '../../src/lab/apt-sources.ts';
import { cached } from '../../src/lab/cache.ts';
import { serveFiles } from '../../src/lab/mirror/serve.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import type { TestLab } from './lab.ts';

// No source of the lab has the releases of containerd. So these tests pack the containerd 2 of Debian sid and the runc of
// Debian 12 as their projects do, and serve them as github.com.

const sh = async (script: string, cwd: string, ...args: readonly string[]): Promise<string> =>
  (await promisify(execFile)('sh', ['-ec', script, 'sh', ...args], { cwd })).stdout.trim();

const packScript = String.raw`mkdir -p work/lists/partial containerd runc; cd work
printf '%s\n' "$1" "$(echo "$1" | sed 's/ sid / bookworm /')" > sources.list
set -- -qq -o Dir::Etc::SourceList=$PWD/sources.list -o Dir::Etc::SourceParts=- -o Dir::State::Lists=$PWD/lists \
  -o Dir::Cache=$PWD -o Dir::State::Status=/dev/null -o Acquire::Languages=none
apt-get "$@" update; apt-get "$@" download containerd/sid runc/bookworm
for deb in *.deb; do dpkg-deb -x "$deb" .; done
architecture=$(dpkg --print-architecture)
version() { "$1" --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -n 1; }
pack() {
  folder=../containerd/v$1 archive=containerd-$1-linux-$architecture.tar.gz
  mkdir "$folder"; tar -C usr -cf - bin | gzip -1 > "$folder/$archive"
  ln "$folder/$archive" "$folder/containerd-static-$1-linux-$architecture.tar.gz"
  (cd "$folder"; for one in *.gz; do sha256sum "$one" > "$one.sha256sum"; done)
}
folder=../runc/v$(version usr/sbin/runc); mkdir "$folder"; cp usr/sbin/runc "$folder/runc.$architecture"
(cd "$folder"; sha256sum "runc.$architecture" > runc.sha256sum)
pack "$(version usr/bin/containerd)"
rm usr/bin/*
printf '#!/bin/sh\n[ "$1" = --version ] || { echo "containerd: this release is broken" >&2; exit 1; }\necho containerd 2.99.0\n' > usr/bin/containerd
chmod +x usr/bin/containerd; pack 2.99.0
cd ..; rm -r work`;

/** A release that prints its version, and does not start. */
export const brokenRelease = '2.99.0';

export interface Server {
  /** The path of its self-signed certificate. */
  readonly certificate: string;
  readonly close: () => void;
}

/** Serves HTTPS to the hosts of a lab under a name. */
export async function serveToLab(lab: TestLab, name: string, port: number, listener: RequestListener): Promise<Server> {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-server-'));
  const request = 'openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out crt';
  await sh(`${request} -subj "/CN=$1" -addext "subjectAltName=DNS:$1"`, folder, name);
  const certificate = join(folder, 'crt');
  const gateway = lab.hosts[0]?.address.replace(/\d+$/, '1') ?? '';
  const server = createServer({ key: readFileSync(join(folder, 'key')), cert: readFileSync(certificate) }, listener);
  await once(server.listen(port, gateway), 'listening');
  for (const host of lab.hosts) await lab.sh(host.name, `echo '${gateway} ${name}' >> /etc/hosts`);
  return {
    certificate,
    close: () => {
      server.close().closeAllConnections();
      rmSync(folder, { recursive: true });
    },
  };
}

/** Lets the hosts of a lab download containerd 2. Returns the settings that choose it. */
export async function serveContainerd(lab: TestLab) {
  const places = labPlaces(process.env);
  const [source = ''] = sourcesFor('sid');
  const releases = await cached(places, 'containerd', [packScript, source], async (folder) => {
    await sh(packScript, folder, source);
  });
  const projects = { containerd: 'containerd/containerd', runc: 'opencontainers/runc' };
  const files = Object.entries(projects).flatMap(([program, project]) =>
    readdirSync(join(releases, program), { recursive: true, encoding: 'utf8' }).map(
      (path) =>
        [
          `github.com/${project}/releases/download/${path}`,
          { path: join(releases, program, path), headers: {} },
        ] as const,
    ),
  );
  const server = await serveToLab(lab, 'github.com', 443, serveFiles(Object.fromEntries(files)));
  for (const { name } of lab.hosts)
    await sh(
      'cat "$1" >> etc/ssl/certs/ca-certificates.crt',
      labFiles(places, lab.name).host(name).root,
      server.certificate,
    );
  const versionOf = (program: string): string =>
    readdirSync(join(releases, program))
      .find((one) => one !== `v${brokenRelease}`)
      ?.slice(1) ?? '';
  // These files are not the official ones, whose checksums hlb may know.
  const checksums = files.flatMap(([, { path }]) => (path.endsWith('.sha256sum') ? readFileSync(path, 'utf8') : []));
  return {
    close: server.close,
    settings: {
      containerd_version: versionOf('containerd'),
      runc_version: versionOf('runc'),
      containerd_checksums: Object.fromEntries(checksums.map((line) => line.trim().split(/ +/).toReversed())),
    },
  };
}
