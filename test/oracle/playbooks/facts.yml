- name: gather_subset of a play selects facts
  live: a machine can lack some facts
  files:
    vars.yml: &one |
      one_of_each: [apparmor, cmdline, date_time, distribution, os_family, dns, env, fips, local, lsb, pkg_mgr, nodename,
        fqdn, machine, selinux, service_mgr, user_id, real_user_id, is_chroot, loadavg, virtualization_type, virtualization_role,
        default_ipv4, interfaces, lo, all_ipv4_addresses, memtotal_mb, mounts, devices, processor, product_name,
        bios_date, uptime_seconds, swapfree_mb, gather_subset, module_setup]
    site.yml: |
      - hosts: h1
        gather_subset: ['!all']
        vars_files: [vars.yml]
        tasks: &show
          - debug: msg="{{ one_of_each | select('in', ansible_facts) }}"
          - debug: msg="{{ ansible_facts.gather_subset }}"
      - hosts: h2
        gather_subset: '!all,!min,network'
        vars_files: [vars.yml]
        tasks: *show
      - hosts: h3
        vars: {wanted: '!hardware'}
        gather_subset: ['{{ wanted }}', '!virtual']
        vars_files: [vars.yml]
        tasks: *show
- name: gather_subset and filter of setup select facts
  live: a machine can lack some facts
  files:
    vars.yml: *one
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars_files: [vars.yml]
        tasks:
          - setup:
              gather_subset: '{{ item.0 }}'
              filter: '{{ item.1 | default(omit) }}'
            register: all
            loop:
              - [[all]]
              - [[]]
              - [min]
              - [['!min']]
              - [['!all', '!min']]
              - [['!all', '!min', mounts]]
              - [['!all', '!min', env, pkg_mgr]]
              - [['!all', '!min', virtualization_type]]
              - [['!all', hardware, '!hardware']]
              - [[all, '!distribution', '!network']]
              - [['!interfaces', '!no_such']]
              - [[all], 'ansible_distribution*']
              - [[all], ['l?', 'mem*', 'ansible_*_subset']]
              - [[network], '*addresses']
              - [[min], ['', 'x']]
          - debug:
              msg: >-
                {% for one in all.results %}{{ one.item }}:
                {{ one_of_each | select('in', one.ansible_facts | map('regex_replace', '^ansible_', '')) }}
                {% endfor %}
          - setup: gather_subset={{ 'no_such' }}
            ignore_errors: true
- name: module_defaults of setup apply where a play gathers facts
  files:
    site.yml: |
      - hosts: h1
        module_defaults:
          setup: {gather_subset: ['!all']}
        tasks:
          - debug: msg="{{ 'mounts' in ansible_facts }} {{ 'env' in ansible_facts }}"
      - hosts: h2
        module_defaults:
          setup: {gather_subset: ['!all'], filter: ansible_mounts}
        gather_subset: [hardware]
        tasks:
          - debug: msg="{{ 'mounts' in ansible_facts }} {{ 'env' in ansible_facts }}"
