# A play without hosts is skipped, so a name that is not in the inventory would look like success.
- name: Check that a host is marked for removal
  assert:
    that: groups['retiring'] | default([]) | length > 0
    fail_msg: >-
      There is no host to remove: "{{ node | default('') }}" is not in the inventory, or --limit excludes it.
      Name a host with "-e node=NAME"
    quiet: true
  run_once: true
