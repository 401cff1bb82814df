import { z } from 'zod';
import { bool, choice, int, list, optional, path, text, withDefault } from '../contract/params.ts';

export const aptParams = z
  .strictObject({
    package: withDefault(list(text()), [], 'Packages, optionally with a version (`=1.2*`) or release (`/stable`)', {
      aliases: ['name', 'pkg'],
    }),
    state: withDefault(
      choice(['absent', 'build-dep', 'fixed', 'latest', 'present']),
      'present',
      'State: installed, the newest version, removed, with its build dependencies, or repaired',
    ),
    update_cache: withDefault(bool(), false, 'Fetch the index first', { aliases: ['update-cache'] }),
    cache_valid_time: withDefault(
      int({ min: 0 }),
      0,
      'Maximum age of the package index in seconds; implies `update_cache`',
    ),
    update_cache_retries: withDefault(int({ min: 0 }), 5, 'How often fetching the index is tried'),
    update_cache_retry_max_delay: withDefault(int({ min: 0 }), 12, 'Seconds to wait between tries, at most'),
    upgrade: withDefault(
      z
        .union([z.enum(['dist', 'full', 'no', 'safe', 'yes']), z.boolean()], {
          error: 'Expected one of "dist", "full", "no", "safe", "yes"',
        })
        .transform((value) => (typeof value === 'boolean' ? (value ? 'yes' : 'no') : value)),
      'no',
      'Upgrade all packages: "dist" may remove some, "safe" removes none',
    ),
    deb: optional(path(), 'Package file on the host, or its URL'),
    purge: withDefault(bool(), false, 'Also remove configuration'),
    autoremove: withDefault(bool(), false, 'Also remove packages that no other package needs any more', {
      aliases: ['auto_remove'],
    }),
    autoclean: withDefault(bool(), false, 'Remove downloaded package files that can no longer be fetched'),
    clean: withDefault(bool(), false, 'Remove downloaded package files'),
    only_upgrade: withDefault(bool(), false, 'Only upgrade installed packages'),
    default_release: optional(text(), 'Release to prefer', { aliases: ['default-release'] }),
    install_recommends: optional(bool(), 'Install recommended packages too; by default as configured on the host', {
      aliases: ['install-recommends'],
    }),
    force: withDefault(bool(), false, 'Allow downgrades, and held and unsigned packages'),
    dpkg_options: withDefault(text(), 'force-confdef,force-confold', 'Options for dpkg'),
    fail_on_autoremove: withDefault(bool(), false, 'Fail if a package would be removed'),
    force_apt_get: withDefault(bool(), false, 'Accepted for compatibility; apt-get is used anyway'),
    allow_unauthenticated: withDefault(bool(), false, 'Allow unsigned packages', {
      aliases: ['allow-unauthenticated'],
    }),
    allow_downgrade: withDefault(bool(), false, 'Allow an older version', {
      aliases: ['allow-downgrade', 'allow_downgrades', 'allow-downgrades'],
    }),
    auto_install_module_deps: withDefault(bool(), true, 'Accepted for compatibility; hlb needs no other program'),
    allow_change_held_packages: withDefault(bool(), false, 'Change packages that are on hold'),
    lock_timeout: withDefault(int({ min: 0 }), 60, "Seconds to wait for another package manager's lock"),
  })
  .superRefine((p, context) => {
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    const sources = [p.deb !== undefined, p.package.length > 0, p.upgrade !== 'no'].filter(Boolean).length;
    if (sources > 1) issue('Only one of "deb", "package" and "upgrade" can be given', 'package');
    for (const spec of p.package) {
      if (!/^[A-Za-z0-9*?[][^\s=/]*([=/]\S+)?$/.test(spec)) issue(`"${spec}" is not a package name`, 'package');
      else if (/[<>]/.test(spec)) issue(`"${spec}": only "=" can ask for a version`, 'package');
    }
  });

export type AptParams = z.output<typeof aptParams>;

/** Reports whether the package index must be fetched: the task requests it, and the index is older than allowed. */
export function updatesCache(p: AptParams, fetchedAt: number, now: number): boolean {
  if (!p.update_cache && p.cache_valid_time === 0) return false;
  return p.cache_valid_time === 0 || now - fetchedAt > p.cache_valid_time;
}
