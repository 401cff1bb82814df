const bsd = 'It is for systems that hlb does not manage';
const connection = 'The host sends requests with curl or wget; set this in their own configuration';
const vault = 'Files of the controller are always decrypted where they are encrypted';
const local = 'hlb uses the tools of shadow, which always write local accounts';
const internal = "It is internal to Ansible's module";
const ranges = 'Name the number itself with uid or gid, or set the range in /etc/login.defs';
const basic = 'Kubernetes has had no basic authentication since 1.19; use api_key or a kubeconfig';
const cluster = {
  password: basic,
  persist_config: 'kubectl decides itself whether to save a refreshed token',
  proxy_headers: 'Put the user and the password into the URL of proxy',
  username: basic,
};

/** Parameters of Ansible's modules that hlb does not support, with the reason or an alternative. */
export const refusedParameters: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  apt: { policy_rc_d: 'Write /usr/sbin/policy-rc.d with the copy module before, and remove it after' },
  assemble: { decrypt: vault },
  dnf: {
    download_dir: 'hlb installs packages; use dnf download with the command module',
    download_only: 'hlb installs packages; use dnf download with the command module',
    installroot: 'hlb looks at the packages of the running system',
    validate_certs: 'Use sslverify, which is for repositories',
  },
  find: {
    checksum_algorithm: 'Checksums are SHA-1; use the stat module for others',
    encoding: 'Contents are read as UTF-8',
    exact_mode: 'Choose among the results by their mode, with selectattr',
    follow: 'hlb does not follow links, since they may form a cycle',
    mode: 'Choose among the results by their mode, with selectattr',
  },
  get_url: {
    ciphers: connection,
    client_cert: connection,
    client_key: connection,
    decompress: 'hlb saves the response without decompressing it',
    unredirected_headers: connection,
    use_gssapi: connection,
    use_netrc: connection,
  },
  git: {
    archive: 'Use git archive with the command module',
    archive_prefix: 'Use git archive with the command module',
    gpg_allowlist: 'Verify with git verify-commit, by the command module',
    reference: 'hlb always makes a complete clone',
    separate_git_dir: 'The repository is always in .git below dest',
    verify_commit: 'Verify with git verify-commit, by the command module',
  },
  group: { gid_max: ranges, gid_min: ranges, local },
  iptables: { numeric: 'hlb checks each rule with iptables and resolves no names' },
  k8s: {
    ...cluster,
    append_hash: 'Put a hash into the name yourself, with the filter hash',
  },
  k8s_info: cluster,
  mount: { opts_no_log: 'Write no_log: true beside the module, which hides all that the task says' },
  script: { decrypt: vault },
  setup: { fact_path: 'Local facts are read from /etc/ansible/facts.d' },
  synchronize: {
    _local_rsync_password: internal,
    _local_rsync_path: internal,
    _ssh_args: internal,
    _substitute_controller: internal,
    link_dest: 'hlb writes every file separately; create links with the file module and state: hard',
  },
  unarchive: { io_buffer_size: 'hlb unpacks with tar or unzip, which need no buffer size' },
  uri: {
    ciphers: connection,
    decompress: 'hlb saves the response without decompressing it',
    unredirected_headers: connection,
    use_gssapi: connection,
    use_netrc: connection,
  },
  user: {
    authorization: bsd,
    hidden: bsd,
    local,
    login_class: bsd,
    profile: bsd,
    role: bsd,
    seuser: 'hlb does not map users to those of SELinux',
    uid_max: ranges,
    uid_min: ranges,
  },
  wait_for: {
    active_connection_states: '"drained" counts every connection that is not closed',
    exclude_hosts: '"drained" counts every connection, wherever it comes from',
  },
};

/** Returns why a module does not support a parameter of Ansible's; undefined if Ansible does not have it either. */
export function refusedParameter(module: string, parameter: string): string | undefined {
  return refusedParameters[module]?.[parameter];
}

/** The values with which switches that hlb lacks ask for what it does anyway. */
const usual: Readonly<Record<string, Readonly<Record<string, boolean>>>> = {
  assemble: { decrypt: true },
  dnf: { download_only: false, validate_certs: true },
  find: { follow: false },
  get_url: { decompress: false, use_gssapi: false, use_netrc: false },
  git: { verify_commit: false },
  group: { local: false },
  k8s: { append_hash: false },
  script: { decrypt: true },
  template: { decrypt: true, remote_src: false },
  uri: { decompress: false, use_gssapi: false, use_netrc: false },
  user: { local: false },
};

/** Returns the value with which a task may have a parameter that hlb lacks, if there is one. */
export function usualValue(module: string, parameter: string): boolean | undefined {
  return usual[module]?.[parameter];
}
