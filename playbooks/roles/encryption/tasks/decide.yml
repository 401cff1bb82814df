# Decides whether the key is replaced. Run it in a play with "check_mode: true", since "hlb plan" runs only those plays.
# Gives every control plane of the play:
#   encryption_plan   due: whether there is something to do; needs_flags: whether the API servers must be restarted for it;
#                     was_plain: whether etcd has had Secrets in plain text
- name: Check that the inventory wants encryption
  assert:
    that: hlb_cluster.encrypt_secrets or 'encrypt_secrets' in hlb_cluster.defaulted
    fail_msg: Expected "encrypt_secrets" to be true or left out, found false. Change it in the inventory, and run this again
    quiet: true
  run_once: true

- name: Read the encryption configuration
  encryption_info:
    path: "{{ hlb_cluster.encryption_file }}"
  register: encryption_found

- name: Decide whether to replace the key
  encryption_rotation:
    control_planes: "{{ groups['control_plane'] | map('extract', hostvars, 'encryption_found') | list }}"
    rotate_after: "{{ hlb_cluster.rotate_after }}"
  register: encryption_plan
  run_once: true
