import { z } from 'zod';
import { bool, choice, int, list, optional, path, text, withDefault } from '../contract/params.ts';
import type { DnfSpec } from './dnf.ts';
import { listHelp } from './dnf-list.ts';

export const dnfParams = z
  .strictObject({
    name: withDefault(list(text()), [], 'Packages, groups (@name), files or URLs; "*" with "latest" upgrades all', {
      aliases: ['pkg'],
    }),
    state: optional(
      choice(['absent', 'installed', 'latest', 'present', 'removed']),
      'State; "present" when left out, or "absent" with `autoremove`',
    ),
    list: optional(text(), `Change nothing: ${listHelp}`),
    enablerepo: withDefault(list(text()), [], 'Repositories to use too'),
    disablerepo: withDefault(list(text()), [], 'Repositories to leave out'),
    exclude: withDefault(list(text()), [], 'Packages to leave out'),
    disable_excludes: optional(text(), 'Excludes of the configuration to ignore: "all", "main" or a repository'),
    disable_gpg_check: withDefault(bool(), false, 'Allow unsigned packages'),
    update_cache: withDefault(bool(), false, 'Fetch the index first', { aliases: ['expire-cache'] }),
    install_weak_deps: withDefault(bool(), true, 'Install recommended packages too'),
    allow_downgrade: withDefault(bool(), false, 'Accepted for compatibility; dnf downgrades to a named version'),
    skip_broken: withDefault(bool(), false, 'Skip packages that cannot be installed'),
    nobest: withDefault(bool(), false, 'Accept an older version if the newest cannot be installed'),
    best: withDefault(bool(), false, 'Fail if the newest version cannot be installed'),
    allowerasing: withDefault(bool(), false, 'Remove packages that conflict'),
    bugfix: withDefault(bool(), false, 'With "latest": only updates that fix bugs'),
    security: withDefault(bool(), false, 'With "latest": only security updates'),
    update_only: withDefault(bool(), false, 'With "latest": leave out packages that are not installed'),
    cacheonly: withDefault(bool(), false, 'Use only cached packages'),
    conf_file: optional(path(), 'Configuration of dnf to use'),
    disable_plugin: withDefault(list(text()), [], 'Plugins of dnf to leave out'),
    enable_plugin: withDefault(list(text()), [], 'Plugins of dnf to use too'),
    releasever: optional(text(), 'Release whose packages are taken'),
    sslverify: withDefault(bool(), true, 'Verify the certificates of repositories'),
    use_backend: withDefault(
      choice(['auto', 'dnf', 'dnf4', 'dnf5', 'yum', 'yum4']),
      'auto',
      'Accepted for compatibility; dnf is used',
    ),
    install_repoquery: withDefault(bool(), true, 'Accepted for compatibility; it is not needed'),
    autoremove: withDefault(bool(), false, 'Also remove packages that no other package needs any more'),
    lock_timeout: withDefault(int({ min: 0 }), 30, "Seconds to wait for another package manager's lock"),
  })
  .refine((p) => p.list === undefined || p.name.length === 0, {
    error: '"name" and "list" exclude each other',
    path: ['name'],
  });

export function specOf(p: z.output<typeof dnfParams>): DnfSpec {
  const named = p.state ?? (p.autoremove ? 'absent' : 'present');
  const state = named === 'installed' ? 'present' : named === 'removed' ? 'absent' : named;
  const options = [
    ...p.enablerepo.map((repo) => `--enablerepo=${repo}`),
    ...p.disablerepo.map((repo) => `--disablerepo=${repo}`),
    ...p.exclude.map((name) => `--exclude=${name}`),
    ...(p.disable_excludes === undefined ? [] : [`--disableexcludes=${p.disable_excludes}`]),
    ...(p.disable_gpg_check ? ['--nogpgcheck'] : []),
    ...(p.install_weak_deps ? [] : ['--setopt=install_weak_deps=False']),
    ...(p.skip_broken ? ['--skip-broken'] : []),
    ...(p.nobest ? ['--nobest'] : []),
    ...(p.best ? ['--best'] : []),
    ...(p.allowerasing ? ['--allowerasing'] : []),
    ...(p.bugfix ? ['--bugfix'] : []),
    ...(p.security ? ['--security'] : []),
    ...(p.cacheonly ? ['--cacheonly'] : []),
    ...(p.conf_file === undefined ? [] : [`--config=${p.conf_file}`]),
    ...p.disable_plugin.map((name) => `--disableplugin=${name}`),
    ...p.enable_plugin.map((name) => `--enableplugin=${name}`),
    ...(p.releasever === undefined ? [] : [`--releasever=${p.releasever}`]),
    ...(p.sslverify ? [] : ['--setopt=sslverify=False']),
  ];
  return {
    name: p.name,
    state,
    options,
    autoremove: p.autoremove,
    updateOnly: p.update_only && state === 'latest',
    lockTimeout: p.lock_timeout,
    updateCache: p.update_cache,
    list: p.list,
  };
}
