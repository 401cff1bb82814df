/**
 * Modules of Ansible that hlb does not have and whose names are similar to those of modules or keywords that it has.
 * They are not misspelt: `rpm_key` does not mean `apt_key`.
 */
const names: ReadonlySet<string> = new Set([
  'apk',
  'avi_network',
  'ce_command',
  'ce_reboot',
  'copr',
  'cs_network',
  'cs_template',
  'dnf5',
  'docker_network',
  'ec2_snapshot',
  'ecs_service_facts',
  'gce_snapshot',
  'hcloud_network',
  'kubevirt_preset',
  'mail',
  'nios_network',
  'nxos_snapshot',
  'one_template',
  'os_network',
  'ovirt_storage_connection',
  'rax',
  'rax_network',
  'rds_snapshot',
  'rhn_register',
  'rhsm_repository',
  'rpm_key',
  'seport',
  'snap',
  'statsd',
  'systemd_info',
  'ucs_timezone',
  'vertica_facts',
  'win_environment',
  'win_file',
  'win_hostname',
  'win_lineinfile',
  'win_psrepository',
  'win_tempfile',
  'win_template',
  'win_timezone',
  'win_wait_for',
  'zypper_repository',
]);

export function isKnownElsewhere(name: string): boolean {
  return names.has(name);
}
