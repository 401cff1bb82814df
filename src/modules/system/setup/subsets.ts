import { err, ok, type Result } from '../../../core/result.ts';

/** What Ansible gathers together, under one name of `gather_subset`. */
interface Collector {
  /** Further names that select it. Those of others with `!` leave it in. */
  readonly ids?: readonly string[];
  /** Collectors that are gathered with it. */
  readonly needs?: readonly string[];
  /** Its facts. By default it has one, of its own name. */
  readonly facts?: RegExp;
}

const none = /^$/;
const words = (text: string): readonly string[] => text.split(' ');

/** The collectors of Ansible for Linux. Those without facts are valid names, but hlb does not gather what they stand for. */
const collectors: ReadonlyMap<string, Collector> = new Map(
  Object.entries<Collector>({
    apparmor: {},
    caps: { ids: ['system_capabilities', 'system_capabilities_enforced'], facts: none },
    chroot: { ids: ['is_chroot'], facts: /^is_chroot$/ },
    cmdline: { facts: /^(proc_)?cmdline$/ },
    date_time: {},
    distribution: {
      ids: ['distribution_major_version', 'distribution_release', 'distribution_version', 'os_family'],
      facts: /^(distribution|distribution_(version|(major|minor)_version|release|file_[a-z_]+)|os_family)$/,
    },
    dns: {},
    env: {},
    facter: { facts: none },
    fibre_channel_wwn: {},
    fips: {},
    hardware: {
      ids: ['devices', 'mounts', 'processor', 'processor_cores', 'processor_count'],
      needs: ['platform'],
      facts:
        /^((bios|board|chassis|product)_[a-z_]+|processor(_[a-z_]+)?|(mem|swap)(total|free)_mb|memory_mb|system_vendor|form_factor|flags|devices|device_links|mounts|uptime_seconds)$/,
    },
    iscsi: { facts: /^iscsi_iqn$/ },
    loadavg: {},
    local: {},
    lsb: {},
    network: {
      ids: ['all_ipv4_addresses', 'all_ipv6_addresses', 'default_ipv4', 'default_ipv6', 'interfaces'],
      needs: ['distribution', 'platform'],
      // Each interface is a fact of its own name, so these are all facts that no other collector has.
      facts: none,
    },
    nvme: { facts: /^hostnqn$/ },
    ohai: { facts: none },
    pkg_mgr: { needs: ['distribution'] },
    platform: {
      ids: ['architecture', 'kernel', 'kernel_version', 'machine', 'machine_id', 'python_version', 'system'],
      facts:
        /^(architecture|domain|fqdn|hostname|kernel|kernel_version|machine|machine_id|nodename|python_version|system|userspace_[a-z]+)$/,
    },
    python: {},
    selinux: {},
    service_mgr: { needs: ['distribution', 'platform'] },
    ssh_pub_keys: {
      ids: [...['dsa', 'ecdsa', 'ed25519', 'rsa'].map((kind) => `ssh_host_key_${kind}_public`), 'ssh_host_pub_keys'],
      facts: /^ssh_host_key_/,
    },
    systemd: {},
    user: {
      ids: words(
        'effective_group_ids effective_user_id real_user_id user_dir user_gecos user_gid user_id user_shell user_uid',
      ),
      facts: /^((effective|real)_(user|group)_id|user_(dir|gecos|gid|id|shell|uid))$/,
    },
    virtual: {
      ids: ['role', 'tech_guest', 'tech_host', 'type'].map((what) => `virtualization_${what}`),
      facts: /^virtualization_/,
    },
  }),
);

/** Collectors that `!all` leaves in. */
const minimal = words(
  'apparmor caps cmdline date_time distribution dns env fips local lsb pkg_mgr platform python selinux service_mgr ssh_pub_keys user',
);

const valid: ReadonlySet<string> = new Set(
  [...collectors].flatMap(([name, { ids = [] }]) => [name, ...ids]).toSorted(),
);

/**
 * Returns the collectors that a `gather_subset` selects, by the rules of Ansible: first `min` and all names without `!`,
 * less those with `!`. A name that the list itself has stays in, and what a collector needs is gathered with it.
 */
export function selectedBy(subset: readonly string[]): Result<ReadonlySet<string>, string> {
  const added = new Set(minimal);
  const named = new Set<string>();
  const excluded = new Set<string>();
  for (const written of subset.length === 0 ? ['all'] : subset) {
    const name = written.replace(/^!/, '');
    const isExcluded = name !== written;
    const some = membersOf(name, isExcluded);
    if (!isExcluded && name !== 'all' && name !== 'min') {
      if (!valid.has(name)) return err(`Bad subset "${name}"; gather_subset has all, min, ${[...valid].join(', ')}`);
      named.add(name);
    }
    for (const one of some) (isExcluded ? excluded : added).add(one);
  }
  const names = [...added].filter((name) => named.has(name) || !excluded.has(name));
  const selected = new Set<string>();
  const select = (name: string): void => {
    for (const [own, { ids = [], needs = [] }] of collectors) {
      if ((own !== name && !ids.includes(name)) || selected.has(own)) continue;
      selected.add(own);
      needs.forEach(select);
    }
  };
  names.forEach(select);
  return ok(selected);
}

function membersOf(name: string, isExcluded: boolean): readonly string[] {
  if (name === 'min') return minimal;
  if (name === 'all') return isExcluded ? [...valid].filter((one) => !minimal.includes(one)) : [...valid];
  return isExcluded ? [name, ...(collectors.get(name)?.ids ?? [])] : [name];
}

/** Returns the collector that a fact belongs to. */
export function collectorOf(fact: string): string {
  for (const [name, { facts }] of collectors) if (facts === undefined ? name === fact : facts.test(fact)) return name;
  return 'network';
}
