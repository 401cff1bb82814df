# No diff, because the files may hold passwords. "hlb plan" lists the changes.
- name: Configure containerd
  containerd:
    state: applied
  diff: false
