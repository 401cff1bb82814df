import { z } from 'zod';
import { defineModule } from '../../module/define.ts';
import {
  type DnfSpec,
  dnfDisrupts,
  dnfMayDisrupt,
  dnfQueries,
  dnfResult,
  dnfReturns,
  planDnf,
  wrongSubject,
} from '../lib/dnf.ts';
import { listHelp } from '../lib/dnf-list.ts';
import { bool, choice, int, list, optional, path, text, withDefault } from '../../module/params.ts';

const params = z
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
  .superRefine((p, context) => {
    const message = wrongSubject(p);
    if (message !== undefined) context.addIssue({ code: 'custom', message, path: ['name'] });
  });

type Params = z.output<typeof params>;

function specOf(p: Params): DnfSpec {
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
    lockTimeout: p.lock_timeout,
    updateCache: p.update_cache,
    list: p.list,
  };
}

export default defineModule({
  name: 'dnf',
  aliases: ['ansible.builtin.dnf', 'ansible.legacy.dnf', 'yum', 'ansible.builtin.yum', 'ansible.legacy.yum'],
  summary: 'Installs, upgrades and removes packages of Fedora, RHEL and related distributions',
  examples: ['dnf:\n  name: [kubelet, kubeadm, kubectl]\n  disable_excludes: kubernetes'],
  params,
  returns: z.object(dnfReturns),
  convergence: () => 'converges',
  observe: (p) => dnfQueries(specOf(p)),
  plan: (p, seen, _inputs, context) => planDnf(specOf(p), seen, context),
  result: (p, seen, planned, done) => dnfResult(specOf(p), seen, planned, done.at(-1)),
  disrupts: (p, planned, seen) => dnfDisrupts(specOf(p), planned, seen),
  mayDisrupt: (p) => (p === undefined ? ['node'] : dnfMayDisrupt(specOf(p))),
});
