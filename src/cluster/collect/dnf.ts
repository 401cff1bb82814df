import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TargetSystem } from '../offline/system.ts';
import type { PackageRequest, PackageTool } from './package-tool.ts';
import { must, newDirectory, type Tools } from './tools.ts';

/** https://wiki.rockylinux.org/rocky/repo/ and https://wiki.almalinux.org/repos/AlmaLinux.html. RHEL needs a subscription. */
const publicPlaces: Readonly<Record<string, { readonly url: string; readonly key: string }>> = {
  rocky: { url: 'https://dl.rockylinux.org/pub/rocky', key: 'RPM-GPG-KEY-Rocky-$releasever' },
  almalinux: { url: 'https://repo.almalinux.org/almalinux', key: 'RPM-GPG-KEY-AlmaLinux-$releasever' },
};

const repository = (name: string, url: string, key: string): string =>
  `[${name}]\nname=${name}\nbaseurl=${url}\ngpgcheck=1\ngpgkey=${key}\n`;

function publicSources({ distribution }: TargetSystem): string {
  const place = publicPlaces[distribution];
  if (place === undefined) return '';
  const { url, key } = place;
  return ['BaseOS', 'AppStream']
    .map((name) => repository(name, `${url}/$releasever/${name}/$basearch/os/`, `${url}/${key}`))
    .join('\n');
}

/** Installs nothing, into an empty root, so that dnf finds every dependency. Unlike "dnf download", this checks signatures. */
async function downloadPackages(tools: Tools, request: PackageRequest, to: string): Promise<void> {
  const { system, names, kubernetes } = request;
  const home = newDirectory(tools);
  const sources = join(home, 'sources');
  mkdirSync(sources);
  if (request.sources === undefined) writeFileSync(join(sources, 'public.repo'), publicSources(system));
  else copyFileSync(request.sources, join(sources, 'own.repo'));
  if (kubernetes !== undefined) {
    const { url, key } = kubernetes.repository;
    writeFileSync(join(sources, 'kubernetes.repo'), repository('hlb-kubernetes', url, `file://${key}`));
  }
  const wanted = [...names, ...(kubernetes?.names.map((name) => `${name}-${kubernetes.version.slice(1)}`) ?? [])];
  const settings = [
    `reposdir=${sources}`,
    'install_weak_deps=False',
    'skip_if_unavailable=False',
    'strict=True',
    `module_platform_id=platform:el${system.version}`,
  ];
  const target = [
    `--releasever=${system.version}`,
    `--forcearch=${system.architecture === 'arm64' ? 'aarch64' : 'x86_64'}`,
  ];
  await must(tools, {
    argv: [
      'dnf',
      '--assumeyes',
      `--installroot=${join(home, 'root')}`,
      ...target,
      ...settings.map((one) => `--setopt=${one}`),
      'install',
      '--downloadonly',
      `--destdir=${to}`,
      ...wanted,
    ],
    failed: `Cannot collect the packages for ${system.name}`,
    help: 'dnf needs root for this. Check "kubernetes_version", "node_packages" and the repositories. Name other repositories with --sources',
  });
}

const diskHelp = 'Check the free space of the folder and of $TMPDIR';

export const dnf: PackageTool = {
  programs: ['dnf', 'createrepo_c', 'rpm2archive', 'tar'],
  hasPublicSources: ({ distribution }) => distribution in publicPlaces,
  download: downloadPackages,
  index: async (tools, directory) => {
    await must(tools, {
      argv: ['createrepo_c', '--quiet', '--no-database', directory],
      failed: 'Cannot write the index of the packages',
      help: diskHelp,
    });
  },
  unpack: async (tools, file, to) => {
    const call = { cwd: to, failed: `Cannot unpack ${file}`, help: diskHelp };
    // Since rpm 4.20, rpm2archive writes to a file only if its output is a terminal. This form works with all versions.
    await must(tools, { ...call, argv: ['sh', '-c', 'rpm2archive - < "$1" > package.tgz', 'sh', file] });
    await must(tools, { ...call, argv: ['tar', '-xzf', 'package.tgz'] });
  },
};
