import { z } from 'zod';
import { type AptParams, aptParams } from '../lib/apt-params.ts';
import { aptDisrupts, aptObservations, aptResult, aptReturns, planApt } from '../lib/apt-plan.ts';
import { aptMayDisrupt } from '../lib/apt-work.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { dnfDisrupts, dnfMayDisrupt, dnfQueries, dnfResult, dnfReturns, type DnfSpec, planDnf } from '../lib/dnf.ts';
import { listHelp } from '../lib/dnf-list.ts';
import { dnfParams, specOf } from '../lib/dnf-params.ts';
import { managerNameOf, neededManagerQueries } from '../lib/manager-name.ts';
import { bool, choice, int, list, optional, text, withDefault } from '../contract/params.ts';
import { refuse } from '../contract/plan.ts';

const ofApt = {
  allow_change_held_packages: optional(bool(), 'apt: change packages that are on hold'),
  allow_unauthenticated: optional(bool(), 'apt: allow unsigned packages'),
  cache_valid_time: optional(int({ min: 0 }), 'apt: seconds for which a fetched index is new enough'),
  default_release: optional(text(), 'apt: release to prefer'),
  dpkg_options: optional(text(), 'apt: options for dpkg'),
  force: optional(bool(), 'apt: allow downgrades, and held and unsigned packages'),
  force_apt_get: optional(bool(), 'apt: accepted for compatibility'),
  install_recommends: optional(bool(), 'apt: install recommended packages too'),
  only_upgrade: optional(bool(), 'apt: only upgrade installed packages'),
  purge: optional(bool(), 'apt: also remove configuration'),
};

const ofDnf = {
  allowerasing: optional(bool(), 'dnf: remove packages that conflict'),
  disable_excludes: optional(text(), 'dnf: excludes of the configuration to ignore'),
  disable_gpg_check: optional(bool(), 'dnf: allow unsigned packages'),
  disablerepo: optional(list(text()), 'dnf: repositories to leave out'),
  enablerepo: optional(list(text()), 'dnf: repositories to use too'),
  exclude: optional(list(text()), 'dnf: packages to leave out'),
  install_weak_deps: optional(bool(), 'dnf: install recommended packages too'),
  list: optional(text(), `dnf: ${listHelp}`),
  nobest: optional(bool(), 'dnf: accept an older version if the newest cannot be installed'),
  skip_broken: optional(bool(), 'dnf: skip packages that cannot be installed'),
  update_only: optional(bool(), 'dnf: with "latest", leave out packages that are not installed'),
};

const fields = z.strictObject({
  name: withDefault(list(text()), [], 'Packages', { aliases: ['pkg'] }),
  state: withDefault(
    choice(['absent', 'installed', 'latest', 'present', 'removed']),
    'present',
    'The wanted state of the packages',
  ),
  use: withDefault(
    choice(['auto', 'apt', 'dnf', 'yum', 'dnf4', 'dnf5']),
    'auto',
    'The package manager; detected by default',
  ),
  // Ansible passes all parameters on to its module for the package manager.
  update_cache: optional(bool(), 'Fetch the index first'),
  autoremove: optional(bool(), 'Also remove packages that no other package needs any more', {
    aliases: ['auto_remove'],
  }),
  allow_downgrade: optional(bool(), 'Allow an older version', { aliases: ['allow_downgrades'] }),
  lock_timeout: optional(int({ min: 0 }), "Seconds to wait for another package manager's lock"),
  ...ofApt,
  ...ofDnf,
});

const params = fields.refine((p) => p.list === undefined || p.name.length === 0, {
  error: '"name" and "list" exclude each other',
});

type Params = z.output<typeof params>;
type Manager = 'apt' | 'dnf';

/** Returns the requested or installed package manager; undefined if the host has none, or was not observed yet. */
function managerOf(p: Params, seen: Seen): Manager | undefined {
  if (p.use === 'auto') return managerNameOf(seen);
  return p.use === 'apt' ? 'apt' : 'dnf';
}

function stateOf(p: Params): 'absent' | 'present' | 'latest' {
  if (p.state === 'removed') return 'absent';
  return p.state === 'installed' ? 'present' : p.state;
}

function givenOf(p: Params, shape: z.ZodRawShape): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(p).filter(([name, value]) => name in shape && value !== undefined));
}

function asApt(p: Params): AptParams {
  return aptParams.parse({ ...givenOf(p, aptParams.shape), package: p.name, state: stateOf(p) });
}

function asDnf(p: Params): DnfSpec {
  return specOf(dnfParams.parse(givenOf(p, dnfParams.shape)));
}

/** Returns the given parameters that the host's package manager does not support. Ansible fails on them too. */
function unsupported(p: Params, manager: Manager): readonly string[] {
  return Object.keys(givenOf(p, manager === 'apt' ? ofDnf : ofApt));
}

export default defineModule({
  name: 'package',
  aliases: ['ansible.builtin.package', 'ansible.legacy.package'],
  summary: 'Installs and removes packages with the package manager of the host',
  examples: ['package:\n  name: socat\n  state: present'],
  params,
  returns: z.object({ ...aptReturns, ...dnfReturns }),
  exposes: (p) => ({ urls: p.name, instead: 'Download the package with "get_url" first' }),
  convergence: () => 'converges',
  observe: (p, seen) => {
    const manager = managerOf(p, seen);
    const which = p.use === 'auto' ? neededManagerQueries(seen) : [];
    if (manager === 'apt' && p.list === undefined) return [...which, ...aptObservations(asApt(p), seen)];
    return manager === 'dnf' ? [...which, ...dnfQueries(asDnf(p))] : which;
  },
  plan: (p, seen, _inputs, context) => {
    const manager = managerOf(p, seen);
    const [wrong] = manager === undefined ? [] : unsupported(p, manager);
    if (wrong !== undefined) return refuse(`Unsupported parameters for (${manager}) module: ${wrong}`);
    if (manager === 'apt') return planApt(asApt(p), seen, context);
    if (manager === 'dnf') return planDnf(asDnf(p), seen, context);
    return refuse('This host has neither apt-get nor dnf', { help: 'Install the package with the command module' });
  },
  result: (p, seen, planned, done, _inputs, context) => {
    const manager = managerOf(p, seen);
    if (manager === 'apt') return aptResult(asApt(p), seen, done, context);
    return manager === 'dnf' ? dnfResult(asDnf(p), seen, planned, done.at(-1)) : {};
  },
  disrupts: (p, planned, seen, context) => {
    const manager = managerOf(p, seen);
    if (manager === 'apt') return aptDisrupts(asApt(p), planned, seen, context);
    return manager === 'dnf' ? dnfDisrupts(asDnf(p), planned, seen) : ['nothing'];
  },
  mayDisrupt: (p) => {
    if (p === undefined) return ['node'];
    if (p.list !== undefined) return ['nothing'];
    return p.use === 'auto' || p.use === 'apt' ? aptMayDisrupt(asApt(p)) : dnfMayDisrupt(asDnf(p));
  },
});
