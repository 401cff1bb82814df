import type { Occasion } from '../../../../../src/cluster/model/machine/inputs.ts';
import type { MachineState } from '../../../../../src/cluster/model/machine/state.ts';
import { nothingSelected } from '../../../../../src/cluster/model/machine/offline-selection.ts';
import { judgeMachines } from '../../../../../src/cluster/machine/rules/judge.ts';
import type { MachineFinding } from '../../../../../src/cluster/model/machine/work.ts';
import { neededSysctls } from '../../../../../src/cluster/model/settings/topology.ts';
import { hosts, inventory } from '../states.ts';

export const debian: MachineState['system'] = {
  distribution: 'Debian',
  version: '13.1',
  family: 'debian',
  architecture: 'amd64',
  cgroup_version: 2,
  missing_controllers: [],
  missing_programs: [],
  selinux: 'disabled',
  confines_containers: false,
  cloud_setup: false,
  module_package: null,
  packages: [],
  etcd: '',
  kubelet_arguments: [],
};

/** A fresh machine about which no rule has anything to say. */
export const prepared = (name: string): MachineState => ({
  joined: false,
  network: { addresses: null, resolved: [], proxy_only_for_commands: false },
  clock_offset: 3,
  can_ntp: true,
  fullest_disk: { path: '/var', free_percent: 15 },
  tightest_disk: { path: '/', free_mb: 20_000 },
  ports_in_use: [],
  unresolved_registry: '',
  service_manager: 'systemd',
  package_manager: 'apt',
  processors: 2,
  memory_mb: 1700,
  node_name: name,
  hostname: name,
  offline: nothingSelected,
  boot: {
    sysctls: neededSysctls(true),
    unloaded_modules: [],
    swap: [],
    stale_files: [],
    disabled_units: [],
    other_values: [],
    module_obstacles: [],
    next_name: '',
  },
  occupants: { begun: false, own_balancer: false, foreign_files: [], etcd_data: [], hosts_lines: [] },
  containerd: { installed: '', wanted: '', problem: '', intrusions: [] },
  packages: { kubernetes: [], own_repository: false, key_days: null, restarts_services: false },
  system: debian,
  programs: { haproxy: '', age_unavailable: false },
  firewalld: null,
});

type Changes = Readonly<Record<string, Partial<MachineState>>>;

/** Judges cp1, cp2, cp3 and w1, which are `prepared` except for `changes`. `vars` are settings of the inventory. */
export async function judged(
  changes: Changes,
  vars: object = {},
  before: Occasion = 'doctor',
  today = '2026-01-01',
): Promise<readonly MachineFinding[]> {
  const { cluster, node } = await inventory(vars);
  const asked = hosts.map((name) => ({ node: node(name), state: { ...prepared(name), ...changes[name] } }));
  return judgeMachines(cluster, asked, before, Date.parse(today) / 1000);
}

/** Returns each finding as "host: reason | command". */
export const found = async (...given: Parameters<typeof judged>): Promise<readonly string[]> =>
  (await judged(...given)).map(({ host, reason, advice = '', command = advice }) => `${host}: ${reason} | ${command}`);
