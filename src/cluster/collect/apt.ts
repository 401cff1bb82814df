import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { aptSource } from '../model/offline-paths.ts';
import { sha256Of } from './folder.ts';
import type { PackageRequest, PackageTool } from './package-tool.ts';
import { failure } from './problem.ts';
import { must, newDirectory, type Tools } from './tools.ts';

const suites: Readonly<Record<string, string>> = {
  'debian-12': 'bookworm',
  'debian-13': 'trixie',
  'ubuntu-22.04': 'jammy',
  'ubuntu-24.04': 'noble',
  'ubuntu-26.04': 'resolute',
};

/** https://wiki.debian.org/SourcesList and https://documentation.ubuntu.com/server/how-to/software/package-management/ */
function publicSources({ system: { distribution, version, architecture } }: PackageRequest): string {
  const suite = suites[`${distribution}-${version}`];
  const keyring = `/usr/share/keyrings/${distribution}-archive-keyring.gpg`;
  if (!existsSync(keyring))
    throw failure(
      `Expected the keys of the distribution in ${keyring}, but there is no such file`,
      `Install the package ${distribution === 'ubuntu' ? 'ubuntu-keyring' : 'debian-archive-keyring'} on this machine`,
    );
  const line = (url: string, name: string): string =>
    `deb [signed-by=${keyring}] ${url} ${name} ${distribution === 'ubuntu' ? 'main universe' : 'main'}\n`;
  const ofUbuntu =
    architecture === 'amd64' ? 'http://archive.ubuntu.com/ubuntu' : 'http://ports.ubuntu.com/ubuntu-ports';
  const main = distribution === 'ubuntu' ? ofUbuntu : 'http://deb.debian.org/debian';
  const security = distribution === 'ubuntu' ? ofUbuntu : 'http://deb.debian.org/debian-security';
  return line(main, `${suite}`) + line(main, `${suite}-updates`) + line(security, `${suite}-security`);
}

/**
 * Writes the configuration of an apt that has nothing installed, so that it finds every dependency, and that touches nothing
 * of this machine's own apt. It takes only the proxies from there. Returns the environment for it.
 */
async function privateApt(tools: Tools, request: PackageRequest): Promise<NodeJS.ProcessEnv> {
  const root = newDirectory(tools);
  for (const directory of [
    'etc/apt/sources.list.d',
    'etc/apt/apt.conf.d',
    'etc/apt/preferences.d',
    'var/lib/apt/lists/partial',
    'var/cache/apt/archives/partial',
  ])
    mkdirSync(join(root, directory), { recursive: true });
  const sources = join(root, 'etc/apt/sources.list.d');
  const { kubernetes, system } = request;
  if (request.sources === undefined) writeFileSync(join(sources, 'public.list'), publicSources(request));
  else copyFileSync(request.sources, join(sources, request.sources.endsWith('.sources') ? 'own.sources' : 'own.list'));
  if (kubernetes !== undefined) {
    const { url, key } = kubernetes.repository;
    writeFileSync(join(sources, 'kubernetes.list'), `deb [signed-by=${key}] ${url} /\n`);
  }
  const ofMachine = await must(tools, {
    argv: ['apt-config', 'dump', 'Acquire::http', 'Acquire::https'],
    failed: 'Cannot read the configuration of apt',
    help: 'Check the files in /etc/apt/apt.conf.d',
  });
  writeFileSync(join(root, 'status'), '');
  const options = {
    Dir: root,
    'Dir::State::status': join(root, 'status'),
    'Dir::Etc::TrustedParts': '/etc/apt/trusted.gpg.d',
    'Dir::Etc::netrc': '/etc/apt/auth.conf',
    'Dir::Etc::netrcparts': '/etc/apt/auth.conf.d',
    'APT::Architecture': system.architecture,
    'APT::Architectures': system.architecture,
    'APT::Install-Recommends': 'false',
    'APT::Immediate-Configure': 'false',
    'APT::Sandbox::User': 'root',
    'APT::Update::Error-Mode': 'any',
    'Acquire::Languages': 'none',
    'Acquire::Retries': '3',
  };
  const lines = Object.entries(options).map(([name, value]) => `${name} "${value}";\n`);
  writeFileSync(join(root, 'apt.conf'), [ofMachine, ...lines].join(''));
  return { APT_CONFIG: join(root, 'apt.conf') };
}

async function downloadPackages(tools: Tools, request: PackageRequest, to: string): Promise<void> {
  const { system, names, kubernetes } = request;
  const call = {
    env: await privateApt(tools, request),
    cwd: to,
    failed: `Cannot collect the packages for ${system.name}`,
    help: 'Check "kubernetes_version", "node_packages" and the repositories. Name other repositories with --sources',
  };
  await must(tools, { ...call, argv: ['apt-get', '--quiet', 'update'] });
  const wanted = [...names, ...(kubernetes?.names.map((name) => `${name}=${kubernetes.version.slice(1)}-*`) ?? [])];
  // "install --download-only" would leave the files of a repository on a local disk where they are.
  const simulated = await must(tools, { ...call, argv: ['apt-get', '--simulate', 'install', '--', ...wanted] });
  const chosen = [...simulated.matchAll(/^Inst (\S+) \((\S+)/gm)].map(([, name, version]) => `${name}=${version}`);
  await must(tools, { ...call, argv: ['apt-get', '--quiet', 'download', '--', ...chosen] });
}

/** Writes the index of a flat repository. https://wiki.debian.org/DebianRepository/Format#Flat_Repository_Format */
async function writeIndex(tools: Tools, directory: string): Promise<void> {
  const entries: string[] = [];
  for (const saved of readdirSync(directory).sort()) {
    // apt saves the colon of an epoch as %3a, and would decode it when it looks for the file.
    const name = saved.replaceAll('%', '_');
    const path = join(directory, name);
    renameSync(join(directory, saved), path);
    const fields = await must(tools, {
      argv: ['dpkg-deb', '--field', path],
      failed: `Cannot read ${name}`,
      help: 'Run the command again',
    });
    entries.push(
      `${fields.trimEnd()}\nFilename: ./${name}\nSize: ${statSync(path).size}\nSHA256: ${await sha256Of(path)}\n`,
    );
  }
  writeFileSync(join(directory, 'Packages'), entries.join('\n'));
  writeFileSync(join(directory, aptSource.name), aptSource.text);
}

export const apt: PackageTool = {
  programs: ['apt-get', 'apt-config', 'dpkg-deb'],
  hasPublicSources: ({ distribution, version }) => `${distribution}-${version}` in suites,
  download: downloadPackages,
  index: writeIndex,
  unpack: async (tools, file, to) => {
    await must(tools, {
      argv: ['dpkg-deb', '--extract', file, to],
      failed: `Cannot unpack ${file}`,
      help: 'Check the free space of $TMPDIR',
    });
  },
};
