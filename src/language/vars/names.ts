/** Returns true if an expression can use the name: ASCII, and not a word of the language. */
export function isVariableName(name: string): boolean {
  return /^[A-Za-z_][A-Za-z0-9_]*$/.test(name) && !languageWords.has(name);
}

/**
 * Returns true for variables that hlb sets itself. They override every other source, so a value set by the user is
 * never read. See https://docs.ansible.com/ansible/latest/reference_appendices/special_variables.html
 */
export function isMagicName(name: string): boolean {
  return magicNames.has(name);
}

/** Returns true for the read-only variables that describe the cluster. */
export function isModelName(name: string): boolean {
  return modelNames.has(name);
}

/**
 * Returns true for keywords of plays, roles, blocks and tasks. They are allowed as variable names but easily confused
 * with the keyword.
 */
export function isReservedName(name: string): boolean {
  return reservedNames.has(name);
}

const words = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/**
 * Words of the expression language: `{{ not }}` is not a name. Ansible accepts variables named "and" or "if", but no
 * expression can read them.
 */
const languageWords = words('False None True and else false if in is none not or true');

const modelNames = words('hlb_cluster hlb_node hlb_plan hlb_survey hlb_visit');

const magicNames = words(`
  ansible_check_mode ansible_dependent_role_names ansible_diff_mode ansible_forks ansible_inventory_sources
  ansible_limit ansible_play_batch ansible_play_hosts ansible_play_hosts_all ansible_play_name ansible_play_role_names
  ansible_role_name ansible_role_names ansible_run_tags ansible_skip_tags ansible_verbosity ansible_version group_names
  groups hostvars inventory_dir inventory_file inventory_hostname inventory_hostname_short omit play_hosts playbook_dir
  role_name role_names role_path vars
`);

const reservedNames = words(`
  action any_errors_fatal args async become become_exe become_flags become_method become_user block changed_when
  check_mode collections connection debugger delay delegate_facts delegate_to diff environment fact_path failed_when
  force_handlers gather_facts gather_subset gather_timeout handlers hosts ignore_errors ignore_unreachable listen
  local_action loop loop_control max_fail_percentage module_defaults name no_log notify order poll port post_tasks
  pre_tasks register remote_user rescue retries roles run_once serial strategy tags tasks throttle timeout until
  vars_files vars_prompt when
`);
