import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Json, JsonObject } from '../../src/core/value.ts';
import { system } from '../../src/host/ask.ts';
import { factOf } from '../../src/host/facts.ts';
import { systemFactNames } from '../../src/host/observe/system.ts';
import { ungathered } from '../../src/project/playbook/check/facts.ts';
import { runCommand } from '../rig/ansible.ts';
import { noAnsibleCoreReason } from '../rig/ansible-core.ts';
import { observe } from '../rig/apply.ts';
import { type Shell, shellRig } from '../rig/shells.ts';

const rig = shellRig();
const home = mkdtempSync(join(tmpdir(), 'hlb-facts-'));
afterAll(() => {
  rig.dispose();
  rmSync(home, { recursive: true, force: true });
});

/** Facts that are the same in two checks a moment apart, on any host. */
const steady = [
  'all_ipv4_addresses',
  'all_ipv6_addresses',
  'apparmor',
  'architecture',
  'bios_vendor',
  'board_name',
  'cmdline',
  'default_ipv4',
  'default_ipv6',
  'distribution',
  'distribution_major_version',
  'distribution_release',
  'distribution_version',
  'dns',
  'fips',
  'hostname',
  'interfaces',
  'is_chroot',
  'kernel',
  'kernel_version',
  'local',
  'lsb',
  'machine',
  'machine_id',
  'memtotal_mb',
  'nodename',
  'os_family',
  'pkg_mgr',
  'processor',
  'processor_cores',
  'processor_count',
  'processor_nproc',
  'processor_threads_per_core',
  'processor_vcpus',
  'product_name',
  'product_uuid',
  'selinux',
  'service_mgr',
  'swaptotal_mb',
  'system',
  'system_vendor',
  'user_dir',
  'user_gecos',
  'user_gid',
  'user_id',
  'user_shell',
  'user_uid',
  'virtualization_role',
  'virtualization_type',
  'ssh_host_key_ed25519_public',
  'lo',
  'device_links',
  'distribution_file_parsed',
  'distribution_file_path',
  'distribution_file_variety',
  'fibre_channel_wwn',
  'flags',
  'form_factor',
  'hostnqn',
  'iscsi_iqn',
  'proc_cmdline',
  'python',
  'python_version',
  'systemd',
  'userspace_architecture',
  'userspace_bits',
] as const;

/** Lists whose order means nothing. */
const unordered: ReadonlySet<string> = new Set(['all_ipv4_addresses', 'all_ipv6_addresses', 'interfaces']);

let theirs: JsonObject = {};
/** The facts that hlb finds through each shell before Ansible runs. */
const before = new Map<Shell, JsonObject>();

// Facts describe the machine, so they are never recorded.
const missing = await noAnsibleCoreReason();

beforeAll(async () => {
  if (missing !== undefined) return;
  for (const shell of rig.shells) before.set(shell, await ours(shell));
  await runCommand('ansible', ['localhost', '-c', 'local', '-m', 'setup', '-t', home], home);
  const written: unknown = JSON.parse(readFileSync(join(home, 'localhost'), 'utf8'));
  if (isObject(written) && isObject(written['ansible_facts'])) theirs = written['ansible_facts'];
}, 120_000);

function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function comparable(name: string, value: Json | undefined): Json | undefined {
  if (!unordered.has(name) || !Array.isArray(value)) return value;
  return value.map(String).sort();
}

async function ours(shell: Shell): Promise<JsonObject> {
  const fact = factOf((await observe(shell, [system()])).facts, system());
  if (fact === undefined) throw new Error('No facts');
  return fact;
}

describe('facts beside those of ansible setup', () => {
  beforeEach(({ skip }) => skip(missing !== undefined, missing));

  it.each(rig.shells)('are the same through $name', async (shell) => {
    const [one, other] = [await ours(shell), before.get(shell) ?? {}];
    // The labs of other tests add and remove interfaces. Facts that changed while Ansible ran are not compared.
    const names = steady.filter((name) => JSON.stringify(one[name]) === JSON.stringify(other[name]));
    expect(names.length).toBeGreaterThan(40);
    const pick = (facts: JsonObject, prefix: string): object =>
      Object.fromEntries(names.map((name) => [name, comparable(name, facts[`${prefix}${name}`])]));
    expect(pick(one, '')).toEqual(pick(theirs, 'ansible_'));
  });

  it('are all gathered, or listed for the checks as not gathered', () => {
    const [ours = {}] = before.values();
    const fieldsOf = (value: Json | undefined): readonly string[] => (isObject(value) ? Object.keys(value) : []);
    const lacking = (kind: string, their: Json | undefined, own: Json | undefined): readonly string[] =>
      own === undefined
        ? []
        : fieldsOf(their).flatMap((field) => (fieldsOf(own).includes(field) ? [] : [`${kind}.${field}`]));
    const [theirDisks, ourDisks] = [theirs['ansible_devices'], ours['devices']];
    const listed = [theirs['ansible_interfaces']].flat().filter((name) => typeof name === 'string');
    const interfaces = listed.map((name) => name.replaceAll('-', '_'));
    const names = Object.keys(theirs).flatMap((name) => /^ansible_(.*)/.exec(name)?.[1] ?? []);
    const missing = [
      ...names.filter((name) => !interfaces.includes(name) && !(name in ours && systemFactNames().includes(name))),
      ...lacking('interface', theirs['ansible_lo'], ours['lo']),
      ...fieldsOf(theirDisks).flatMap((disk) =>
        isObject(theirDisks) && isObject(ourDisks) ? lacking('disk', theirDisks[disk], ourDisks[disk]) : [],
      ),
    ];
    expect(missing).toContain('system_capabilities');
    expect(missing.filter((name) => !ungathered.has(name))).toEqual([]);
  });

  it('have the shape of those that change', async () => {
    const [shell] = rig.shells;
    if (shell === undefined) throw new Error('No shell');
    const facts = await ours(shell);
    for (const name of ['date_time', 'memory_mb', 'loadavg'] as const) {
      const known = theirs[`ansible_${name}`];
      const keys = Object.keys(isObject(known) ? known : {}).filter((key) => key !== 'tz_dst');
      expect([name, Object.keys(facts[name] ?? {}).sort()]).toEqual([name, keys.sort()]);
    }
    // Ansible lists the mounts in the order in which its threads have measured them, so they are found by their paths.
    const own = facts['mounts'];
    const [first] = Array.isArray(own) ? own : [];
    if (!isObject(first)) throw new Error('hlb found no mounts');
    const { device, mount, size_total, inode_total } = first;
    const known = theirs['ansible_mounts'];
    const same = Array.isArray(known) && known.find((one) => isObject(one) && one['mount'] === mount);
    expect(same).toMatchObject({ device, mount, size_total, inode_total });
  });
});
