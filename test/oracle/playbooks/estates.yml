- name: a DNS zone from the hosts of several groups
  inventory: |
    [dns]
    h1
    [web]
    h2 ip=10.1.0.2 aliases="['www', 'shop']"
    h3 ip=10.1.0.3
    [all:vars]
    zone=example.org
  files:
    group_vars/all/main.yml: |
      serial_number: "{{ '2026' ~ '%02d' | format(release | int) }}"
      release: "7"
      records_static:
        - { name: "@", type: NS, value: "ns1.{{ zone }}." }
        - { name: mail, type: A, value: 10.9.9.9, ttl: 60 }
    group_vars/dns.yml: |
      ip: 10.1.0.1
      zone_records: >-
        {{ records_static + host_records }}
      host_records: "{{ lookup('template', 'records.json.j2') | from_json }}"
    templates/records.json.j2: |
      [
      {% for host in groups['all'] | sort %}
      {% set vars_ = hostvars[host] %}
      {% if vars_.ip is defined %}
      {"name": "{{ host }}", "type": "A", "value": "{{ vars_.ip }}"},
      {% for alias in vars_.aliases | default([]) %}
      {"name": "{{ alias }}", "type": "CNAME", "value": "{{ host }}.{{ vars_.zone }}."},
      {% endfor %}
      {% endif %}
      {% endfor %}
      {"name": "ns1", "type": "A", "value": "{{ ip }}"}
      ]
    templates/zone.j2: |
      $ORIGIN {{ zone }}.
      @ IN SOA ns1.{{ zone }}. root.{{ zone }}. ({{ serial_number }} 3600 600 86400 {{ minimum | default(300) }})
      {% for type, records in records | groupby('type') %}
      ; {{ type }} ({{ records | length }})
      {% for record in records | sort(attribute='name') %}
      {{ "%-10s" | format(record.name) }} {{ record.ttl | default('-') }} IN {{ record.type }} {{ record.value }}
      {% endfor %}
      {% endfor %}
    site.yml: |
      - hosts: dns
        gather_facts: false
        vars:
          records: "{{ records_static + host_records }}"
        tasks:
          - name: zone
            ansible.builtin.template:
              src: zone.j2
              dest: "{{ scratch }}/{{ zone }}.zone"
              mode: "0640"
            vars:
              minimum: "{{ [60, 120, 30] | min }}"
          - name: by type
            ansible.builtin.debug:
              msg: "{{ dict(records | groupby('type') | map('first') | zip(records | groupby('type') | map('last') | map('length'))) }}"
- name: a registry's mirrors and a merged configuration
  files:
    group_vars/all.yml: |
      containerd_defaults:
        version: 2
        plugins:
          cri: { sandbox_image: "registry.k8s.io/pause:3.10", systemd_cgroup: true }
          registry: { mirrors: {} }
        debug: { level: info }
      containerd_overrides:
        plugins:
          registry:
            mirrors:
              docker.io: { endpoints: ["https://mirror.{{ domain }}", "https://registry-1.docker.io"] }
              registry.lab.example: { endpoints: ["https://registry.{{ domain }}"] }
        debug: { level: "{{ 'debug' if verbose | bool else omit }}" }
      domain: lab.example
      verbose: "no"
    host_vars/h2.yml: |
      containerd_overrides_host:
        plugins: { cri: { systemd_cgroup: false } }
        root: /data/containerd
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - name: merge
            ansible.builtin.set_fact:
              config: "{{ containerd_defaults | combine(containerd_overrides, containerd_overrides_host | default({}), recursive=True) }}"
          - name: as yaml
            ansible.builtin.copy:
              dest: "{{ scratch }}/config.yml"
              content: "{{ config | to_nice_yaml(indent=2, sort_keys=False) }}"
          - name: as json
            ansible.builtin.copy:
              dest: "{{ scratch }}/config.json"
              content: "{{ config | to_nice_json }}\n"
          - name: hosts.toml of each mirror
            ansible.builtin.copy:
              dest: "{{ scratch }}/{{ item.key | regex_replace('[^a-z0-9]+', '_') }}.toml"
              content: |
                server = "https://{{ item.key }}"
                {% for endpoint in item.value.endpoints %}
                [host."{{ endpoint }}"]
                  capabilities = ["pull"{{ ', "resolve"' if loop.first else '' }}]
                {% endfor %}
            loop: "{{ config.plugins.registry.mirrors | dict2items }}"
            loop_control: { label: "{{ item.key }}" }
          - ansible.builtin.assert:
              that:
                - config.debug.level | default('none') in ['info', 'none']
                - config.plugins.cri.systemd_cgroup is sameas (inventory_hostname == 'h1')
                - config.plugins.registry.mirrors | length == 2
              success_msg: "{{ config.root | default('default root') }}"
- name: users and their keys by nested loops
  files:
    group_vars/all.yml: |
      users:
        - { name: ada, groups: [wheel, ops], keys: [ka1, ka2], uid: 2001 }
        - { name: bob, groups: [], keys: [kb], state: absent }
        - { name: eve, keys: [], shell: /bin/sh }
      user_defaults: { shell: /bin/bash, state: present, groups: [] }
    roles/users/defaults/main.yml: |
      users_home: "{{ scratch }}/home"
      users_present: "{{ users_effective | selectattr('state', 'equalto', 'present') | list }}"
      users_absent: "{{ users_effective | rejectattr('state', 'equalto', 'present') | map(attribute='name') | list }}"
      users_effective: "{{ [user_defaults] | product(users) | map('combine') | list }}"
    roles/users/tasks/main.yml: |
      - name: homes
        ansible.builtin.file:
          path: "{{ users_home }}/{{ user.name }}/.ssh"
          state: directory
          mode: "0700"
        loop: "{{ users_present }}"
        loop_control: { loop_var: user, label: "{{ user.name }} ({{ user.groups | join(',') | default('none', true) }})", index_var: n }
      - name: keys
        ansible.builtin.lineinfile:
          path: "{{ users_home }}/{{ item.0.name }}/.ssh/authorized_keys"
          line: "ssh-ed25519 {{ item.1 }} {{ item.0.name }}@{{ inventory_hostname }}"
          create: true
          mode: "0600"
        loop: "{{ users_present | subelements('keys', skip_missing=True) }}"
        loop_control: { label: "{{ item.0.name }}/{{ item.1 }}" }
        notify: keys changed
      - name: memberships
        ansible.builtin.debug:
          msg: "{{ item[0].name }} in {{ item[1] }}"
        with_subelements:
          - "{{ users_present }}"
          - groups
          - { skip_missing: true }
      - name: gone
        ansible.builtin.file: { path: "{{ users_home }}/{{ item }}", state: absent }
        with_items: "{{ users_absent }}"
      - ansible.builtin.include_tasks: one.yml
        loop: "{{ users_present | map(attribute='name') | zip(users_present | map(attribute='shell')) | list }}"
        loop_control: { loop_var: pair }
        vars: { login: "{{ pair[0] }}", shell_of: "{{ pair[1] }}" }
    roles/users/tasks/one.yml: |
      - name: "profile of {{ login }}"
        ansible.builtin.copy:
          dest: "{{ users_home }}/{{ login }}/.profile"
          content: "export SHELL={{ shell_of }}\n"
        register: profile
      - ansible.builtin.set_fact:
          profiles: "{{ profiles | default([]) + [login ~ ':' ~ profile.changed] }}"
    roles/users/handlers/main.yml: |
      - name: keys changed
        ansible.builtin.debug: { msg: "{{ profiles }}" }
    site.yml: |
      - hosts: h1
        gather_facts: false
        roles: [users]
      - hosts: h1
        gather_facts: false
        roles:
          - { role: users, users: [{ name: ada, keys: [ka1], groups: [ops] }] }
- name: certificates that are near their end, and a rolling restart one by one
  inventory: |
    [cp]
    h1 days=5
    h2 days=400
    h3 days=29
  files:
    site.yml: |
      - name: look
        hosts: cp
        gather_facts: false
        vars: { threshold: 30 }
        tasks:
          - name: end of the certificate
            ansible.builtin.command: "echo notAfter={{ '%Y-%m-%d' | strftime(1700000000 + days | int * 86400) }}"
            register: cert
            changed_when: false
          - name: parse
            ansible.builtin.set_fact:
              ends: "{{ cert.stdout | regex_search('notAfter=(.*)', '\\1') | first }}"
              left: "{{ ((cert.stdout.split('=')[1] | to_datetime('%Y-%m-%d')) - ('2023-11-14' | to_datetime('%Y-%m-%d'))).days }}"
          - name: near
            ansible.builtin.group_by: { key: "renew_{{ (left | int < threshold) | ternary('yes', 'no') }}" }
      - name: renew
        hosts: renew_yes
        gather_facts: false
        serial: 1
        order: sorted
        max_fail_percentage: 0
        tasks:
          - name: order
            ansible.builtin.debug: { msg: "{{ ansible_play_batch }} of {{ ansible_play_hosts_all }}, {{ ends }}, {{ left }} days" }
          - name: write
            ansible.builtin.copy: { dest: "{{ scratch }}/cert", content: "renewed after {{ ends }}\n" }
            notify: restart
          - ansible.builtin.meta: flush_handlers
          - name: wait
            ansible.builtin.command: "cat {{ scratch }}/cert"
            register: seen
            until: "'renewed' in seen.stdout"
            retries: 3
            delay: 0
            changed_when: false
        handlers:
          - name: restart
            ansible.builtin.shell: "echo {{ inventory_hostname }} >> {{ playbook_dir }}/order"
            delegate_to: "{{ groups['cp'][0] }}"
      - hosts: renew_no
        gather_facts: false
        tasks:
          - ansible.builtin.debug: { msg: "{{ groups['renew_yes'] | difference(groups['cp']) }} {{ groups.renew_no }} {{ hostvars['h1'].ends }}" }
- name: a firewall from rules of groups, hosts and services
  files:
    group_vars/all.yml: |
      fw_base: [{ port: 22, from: any }]
    group_vars/nodes.yml: |
      fw_group:
        - { port: "{{ kubelet_port }}", from: "{{ groups['nodes'] | map('extract', hostvars, 'scratch') | map('basename') | list }}" }
        - { port: 30000-32767, proto: [tcp, udp] }
      kubelet_port: 10250
    host_vars/h1.yml: |
      fw_host: [{ port: 6443, from: [h2, h3], comment: "api's port" }]
    templates/nft.j2: |
      #jinja2: lstrip_blocks: True
      table inet filter {
        chain input {
          {% for rule in rules %}
          {% for proto in ([rule.proto] | flatten) %}
          {% set sources = [rule.from] | flatten | reject('equalto', 'any') | list %}
          {{ proto }} dport {{ rule.port }}{% if sources %} saddr { {{ sources | join(', ') }} }{% endif %} accept{{ (' # ' ~ rule.comment | upper) if rule.comment is defined }}
          {% endfor %}
          {%- if not loop.last %}

          {% endif %}
          {% endfor %}
        }
      }
    site.yml: |
      - hosts: nodes
        gather_facts: false
        vars:
          rules_raw: "{{ query('varnames', '^fw_') | sort | map('extract', vars) | flatten }}"
          rules: "{{ rules_built }}"
          rules_built: |-
            {% set out = [] %}
            {% for rule in lookup('vars', 'fw_base') + fw_group + fw_host | default([]) %}
            {{- out.append({'proto': 'tcp', 'from': 'any'} | combine(rule)) }}
            {% endfor %}
            {{ out | to_json }}
        tasks:
          - name: parse
            ansible.builtin.set_fact: { rules: "{{ rules_built | regex_replace('None', '') | trim | from_json }}" }
          - ansible.builtin.template: { src: nft.j2, dest: "{{ scratch }}/nft.conf", validate: "test -s %s" }
          - ansible.builtin.debug: { msg: "{{ rules | map(attribute='port') | map('string') | list }} {{ query('varnames', '^fw_') | sort }}" }
- name: a release that is unpacked, linked, checked and cleaned up
  inventory: |
    [app]
    h1
    h2
  files:
    files/app/bin/run.sh!: "#!/bin/sh\necho $1\n"
    files/app/etc/app.conf: "a=1\n"
    group_vars/app.yml: |
      app_root: "{{ scratch }}/srv"
      releases: ["1.0", "1.1", "1.2", "2.0-rc1"]
      keep: 2
    roles/release/defaults/main.yml: |
      release_version: "{{ releases | select('match', '^[0-9.]+$') | sort | last }}"
      release_dir: "{{ app_root }}/releases/{{ release_version }}"
    roles/release/meta/main.yml: |
      dependencies:
        - { role: layout, layout_dirs: [releases, shared, "shared/log"] }
    roles/layout/tasks/main.yml: |
      - name: "layout {{ layout_dirs | length }}"
        file: { path: "{{ app_root }}/{{ item }}", state: directory, mode: "0755" }
        with_items: "{{ layout_dirs }}"
    roles/release/tasks/main.yml: |
      - name: older ones
        file: { path: "{{ app_root }}/releases/{{ item }}", state: directory }
        loop: "{{ releases | reject('equalto', release_version) | list }}"
      - name: copy
        copy: { src: app/, dest: "{{ release_dir }}/", mode: preserve, directory_mode: "0755" }
        register: copied
      - name: current
        file: { src: "{{ release_dir }}", dest: "{{ app_root }}/current", state: link }
        notify:
          - reload app
          - app changed
      - name: works
        command: "{{ app_root }}/current/bin/run.sh {{ release_version | quote }}"
        register: check
        changed_when: false
        failed_when: check.rc != 0 or check.stdout != release_version
      - name: find
        find: { paths: "{{ app_root }}/releases", file_type: directory, recurse: false }
        register: found
      - name: prune
        file: { path: "{{ item }}", state: absent }
        loop: "{{ (found.files | map(attribute='path') | sort)[:-keep] | difference([release_dir]) }}"
        loop_control: { label: "{{ item | basename }}" }
      - name: kept
        set_fact:
          kept: "{{ (found.files | map(attribute='path') | map('basename') | sort)[-keep:] }}"
          cacheable: false
    roles/release/handlers/main.yml: |
      - name: reload app
        debug: { msg: "reload {{ kept }}" }
      - name: told
        listen: app changed
        debug: { msg: "{{ copied is changed }} {{ ansible_play_batch | join(',') }}" }
        run_once: true
    site.yml: |
      - hosts: app
        gather_facts: false
        roles:
          - release
- name: environments that are chosen by variables, with vaults of defaults and facts of the first
  args: [-e, '{"target": "staging", "flags": {"fast": true}}', --skip-tags, slow]
  inventory: |
    [staging]
    h1
    h2
    [production]
    h3
    [staging:vars]
    env_name=staging
  files:
    vars/common.yml: |
      sizes: { small: 1, large: 4 }
      settings:
        staging: { size: small, replicas: "{{ sizes.small * 2 }}" }
        production: { size: large, replicas: "{{ sizes[settings.production.size] }}" }
    vars/staging.yml: |
      banner: "welcome to {{ target | upper }}"
      feature: "{{ flags | default({}) | dict2items | selectattr('value') | map(attribute='key') | join('+') | default('none', true) }}"
    site.yml: |
      - name: "deploy to {{ target | default('nowhere') }}"
        hosts: "{{ target | default('none') }}"
        gather_facts: "{{ flags.fast | ternary(false, true) }}"
        force_handlers: "{{ flags.fast }}"
        vars_files:
          - vars/common.yml
          - ["vars/{{ target }}.local.yml", "vars/{{ target }}.yml"]
        vars:
          mine: "{{ settings[target] }}"
        pre_tasks:
          - assert: { that: [mine.replicas | int == 2, env_name == target], fail_msg: "{{ mine | to_json }}" }
            tags: always
          - assert: { that: mine.replicas | int == 2, success_msg: ["{{ mine.size }}"], quiet: true }
            tags: always
        tasks:
          - name: leader
            set_fact: { leader: "{{ inventory_hostname }}", leader_token: "{{ ('x' * 3) | hash('sha1') | truncate(8, true, '') }}" }
            run_once: true
            delegate_to: "{{ groups[target] | last }}"
            delegate_facts: true
          - name: who leads
            debug: { msg: "{{ hostvars[groups[target][-1]].leader | default('nobody') }} {{ leader | default('not me') }}" }
          - name: slow part
            command: sleep 5
            tags: slow
          - name: banner
            copy:
              content: |
                {{ banner }}
                {{ '-' * banner | length }}
                {% for name, value in mine | dictsort %}
                {{ name | capitalize | center(12) }}|{{ value }}
                {% endfor %}
                {{ feature }}
              dest: "{{ scratch }}/motd"
            notify: "{{ ['note', 'warn'][flags.fast | int] }}"
          - name: fails on the second
            command: "test {{ inventory_hostname }} = h1"
            changed_when: false
        handlers:
          - { name: note, debug: { msg: never } }
          - name: warn
            debug: { msg: "{{ banner }} on {{ inventory_hostname }}" }
  exit: failed
- name: a matrix of checks with include_tasks, results that are gathered and a report on one host
  files:
    checks/port.yml: |
      - name: "{{ check.name }} port"
        command: "echo {{ check.port }}"
        register: out
        changed_when: false
    checks/file.yml: |
      - name: "{{ check.name }} file"
        stat: { path: "{{ check.path }}" }
        register: out
    checks/run.yml: |
      - block:
          - include_tasks: "checks/{{ check.kind }}.yml"
          - name: judged
            set_fact:
              report: "{{ report | default([]) + [check | combine({'ok': verdict, 'on': inventory_hostname})] }}"
            vars:
              verdict: "{{ (out.stdout | default('')) == (check.port | default(-1)) | string if check.kind == 'port' else out.stat.exists }}"
          - fail: { msg: "{{ check.name }} is bad" }
            when: not report[-1].ok and check.fatal | default(false)
        rescue:
          - set_fact: { fatal: "{{ fatal | default([]) | union([ansible_failed_result.msg]) }}" }
        always:
          - debug: { msg: "{{ check.name }} done {{ ansible_loop.index }}/{{ ansible_loop.length }}{{ ' last' if ansible_loop.last }}" }
    templates/report.md.j2: |
      | check |{% for host in ansible_play_hosts %} {{ host }} |{% endfor %}

      |---|{{ '---|' * ansible_play_hosts | length }}
      {% for name in ansible_play_hosts | map('extract', hostvars, 'report') | flatten | map(attribute='name') | unique %}
      | {{ name }} |{% for host in ansible_play_hosts %}{% set found = hostvars[host].report | selectattr('name', 'eq', name) | first %} {{ 'yes' if found.ok else 'NO' }}{{ '!' if found.fatal | d(false) }} |{% endfor %}

      {% endfor %}
      {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='fatal', default=[]) | flatten | unique | to_json }}
    site.yml: |
      - hosts: all
        gather_facts: false
        vars:
          checks:
            - { name: api, kind: port, port: 6443 }
            - { name: conf, kind: file, path: "{{ scratch }}/conf", fatal: true }
            - { name: dir, kind: file, path: "{{ scratch }}" }
        tasks:
          - copy: { content: x, dest: "{{ scratch }}/conf" }
            when: inventory_hostname != 'h2'
          - include_tasks: { file: checks/run.yml, apply: { tags: [checks] } }
            loop: "{{ checks }}"
            loop_control: { loop_var: check, extended: true, label: "{{ check.name }}" }
            tags: checks
          - template: { src: report.md.j2, dest: "{{ playbook_dir }}/report.md" }
            delegate_to: localhost
            run_once: true
          - debug: { msg: "{{ lookup('file', 'report.md') | split('\n') | first }}" }
            run_once: true
- name: backups with retention, dates and nested data
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          now_: 1700000000
          names: >-
            {%- set all = [] -%}
            {%- for day in range(18, -1, -3) -%}
            {%- set _ = all.append('db-' ~ ('%Y%m%d' | strftime(now_ - day * 86400)) ~ '.tgz') -%}
            {%- endfor -%}
            {{ all }}
          policy: { daily: 2, weekly: 1 }
        tasks:
          - file: { path: "{{ scratch }}/{{ item }}", state: touch, modification_time: "{{ item | regex_replace('.*-(\\d{8})\\..*', '\\1') }}0000.00", modification_time_format: "%Y%m%d%H%M.%S", access_time: preserve }
            loop: "{{ names }}"
          - set_fact:
              sorted_: "{{ names | sort(reverse=true) }}"
          - set_fact:
              keep: "{{ (sorted_[:policy.daily] + (sorted_[policy.daily:] | batch(3) | map('first') | list)[:policy.weekly]) | unique }}"
          - debug: { msg: "{{ keep }} {{ names | symmetric_difference(keep) | length }} {{ policy.values() | sum }} {{ policy | dictsort(by='value') | first | first }}" }
          - find: { paths: "{{ scratch }}", patterns: "db-*.tgz", excludes: "{{ keep }}" }
            register: old
          - debug: { msg: "{{ old.matched }} {{ old.files | map(attribute='path') | map('basename') | sort }}" }
          - file: { path: "{{ item.path }}", state: absent }
            loop: "{{ old.files | sort(attribute='path') }}"
            loop_control: { label: "{{ item.path | basename | splitext | first }}" }
          - debug: { msg: "{{ query('fileglob', scratch ~ '/*.tgz') | map('basename') | sort }} {{ ('2023-11-14' | to_datetime('%Y-%m-%d')).strftime('%a') }}" }
          - debug: { msg: "{{ [1, [2, [3, 4]]] | flatten(levels=1) }} {{ {'a': {'b': [1, 2]}}.a.b[-1] }}" }
- name: an etcd cluster's members by arithmetic on lists
  inventory: |
    [etcd]
    h1 etcd_ip=10.0.0.1
    h2 etcd_ip=10.0.0.2
    h3 etcd_ip=10.0.0.3 etcd_state=new
    [etcd:vars]
    peer_port=2380
  files:
    group_vars/etcd.yml: |
      etcd_members: "{{ groups['etcd'] | map('extract', hostvars) | rejectattr('etcd_state', 'defined') | map(attribute='inventory_hostname') | list }}"
      etcd_joining: "{{ groups['etcd'] | difference(etcd_members) }}"
      initial_cluster: >-
        {% for host in (etcd_members + ([inventory_hostname] if inventory_hostname in etcd_joining else [])) -%}
        {{ host }}=https://{{ hostvars[host]['etcd_ip'] }}:{{ hostvars[host].peer_port }}
        {%- if not loop.last %},{% endif %}
        {%- endfor %}
      quorum: "{{ (etcd_members | length / 2) | int + 1 }}"
    roles/etcd/tasks/main.yml: |
      - name: facts of all
        set_fact:
          etcd_urls: "{{ groups['etcd'] | map('extract', hostvars, 'etcd_ip') | map('regex_replace', '^(.*)$', 'https://\\1:2379') | list }}"
          index: "{{ groups['etcd'].index(inventory_hostname) }}"
      - import_tasks: "{{ 'member' }}.yml"
        when: inventory_hostname in etcd_members
        tags: [member]
      - include_tasks: join.yml
        when:
          - inventory_hostname in etcd_joining
          - etcd_members | length >= quorum | int
    roles/etcd/tasks/member.yml: |
      - name: env
        template: { src: etcd.env.j2, dest: "{{ scratch }}/etcd.env" }
        notify: Restart etcd
      - name: healthy
        command: echo '{"health":"{{ (index | int < quorum | int) | string | lower }}"}'
        register: health
        until: (health.stdout | from_json).health | bool
        retries: 2
        delay: 0
        changed_when: false
        when: index | int < quorum | int
    roles/etcd/tasks/join.yml: |
      - name: add on the first
        command: "echo member add {{ inventory_hostname }} --peer-urls=https://{{ etcd_ip }}:{{ peer_port }}"
        delegate_to: "{{ etcd_members | first }}"
        register: added
        changed_when: added.rc == 0
      - import_tasks: member.yml
        vars: { state: existing }
      - debug: { msg: "{{ added.stdout.split() | last }} {{ ansible_delegated_vars is defined }}" }
    roles/etcd/handlers/main.yml: |
      - name: Restart etcd
        shell: "echo {{ inventory_hostname }} >> {{ playbook_dir }}/restarts"
        throttle: 1
    roles/etcd/templates/etcd.env.j2: |
      ETCD_NAME={{ inventory_hostname }}
      ETCD_INITIAL_CLUSTER={{ initial_cluster }}
      ETCD_INITIAL_CLUSTER_STATE={{ state | default('new') }}
      {{ 'ETCD_QUORUM=%s of %d' | format(quorum, etcd_members | length) }}
    site.yml: |
      - hosts: etcd
        gather_facts: false
        serial: 1
        roles: [etcd]
      - hosts: etcd[0]
        gather_facts: false
        tasks:
          - debug: { msg: "{{ hostvars | dict2items | selectattr('value.index', 'defined') | map(attribute='value.index') | map('int') | sum }} {{ groups.etcd | map('extract', hostvars, ['etcd_urls', 0]) | unique }}" }
          - slurp: { src: "{{ playbook_dir }}/restarts" }
            register: order
          - debug: { msg: "{{ (order.content | b64decode).split() }}" }
- name: services from one role many times, with handlers of computed names and block errors
  files:
    roles/svc/defaults/main.yml: |
      svc_name: "{{ svc }}"
      svc_dir: "{{ scratch }}/svc/{{ svc_name }}"
      svc_env: {}
      svc_all_env: "{{ svc_common_env | combine(svc_env) }}"
      svc_common_env: { TZ: UTC, LANG: C }
    roles/svc/tasks/main.yml: |
      - block:
          - name: "dir of {{ svc_name }}"
            file: { path: "{{ svc_dir }}", state: directory }
          - name: unit
            template: { src: unit.j2, dest: "{{ svc_dir }}/{{ svc_name }}.service" }
            notify: ["restart {{ svc_name }}", daemon reload]
          - name: start
            command: "{{ svc_cmd | default('true') }}"
            changed_when: false
        rescue:
          - name: why
            debug: { msg: "{{ ansible_failed_task.name }} of {{ svc_name }}: {{ ansible_failed_result.rc | default('no rc') }}" }
          - set_fact: { svc_broken: "{{ (svc_broken | default([])) + [svc_name] }}" }
        always:
          - name: seen
            set_fact: { svc_seen: "{{ [svc_name] + (svc_seen | default([])) }}" }
        vars: { svc_desc: "{{ svc_name | title }} of {{ inventory_hostname }}" }
    roles/svc/templates/unit.j2: |
      [Unit]
      Description={{ svc_desc }}
      {% if svc_after is defined %}After={{ svc_after | map('regex_replace', '$', '.service') | join(' ') }}
      {% endif %}
      [Service]
      {% for key, value in svc_all_env.items() | sort %}
      Environment="{{ key }}={{ value }}"
      {% endfor %}
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars:
          services:
            - { name: web, after: [db, cache], env: { PORT: 80 } }
            - { name: db, cmd: "false" }
            - { name: cache, env: { LANG: "de_DE" } }
        tasks:
          - include_role: { name: svc, apply: { tags: [svc] } }
            vars: { svc: "{{ one.name }}", svc_after: "{{ one.after | default([]) }}", svc_env: "{{ one.env | default({}) }}", svc_cmd: "{{ one.cmd | default('true') }}" }
            loop: "{{ services }}"
            loop_control: { loop_var: one, label: "{{ one.name }}" }
            when: one.name != 'cache' or inventory_hostname == 'h2'
          - debug: { msg: "{{ svc_seen }} {{ svc_broken | default([]) }}" }
          - assert: { that: ["svc_broken == ['db']", "'web' in svc_seen"], quiet: true }
        handlers:
          - { name: restart web, debug: { msg: "web {{ inventory_hostname }}" } }
          - { name: restart db, debug: { msg: db } }
          - { name: restart cache, debug: { msg: cache }, when: svc_seen | length > 2 }
          - { name: reload, listen: daemon reload, debug: { msg: "{{ svc_seen | join(',') }}" } }
- name: a rolling web change with checks before, drained balancers and a file of state
  inventory: |
    [lb]
    h1
    [web]
    h2 weight=1
    h3 weight=2
    [site:children]
    lb
    web
  files:
    group_vars/site.yml: |
      version: "{{ lookup('env', 'NO_SUCH_VERSION') | default('3.1.4', true) }}"
      backends: "{{ groups['web'] | map('extract', hostvars, 'weight') | map('int') | list }}"
    library_is_not_used/readme.txt: none
    site.yml: |
      - name: state
        hosts: web
        gather_facts: false
        tasks:
          - { name: old version, copy: { content: "1.0.0", dest: "{{ scratch }}/version", force: false } }
      - name: roll
        hosts: web
        gather_facts: false
        serial: ["1", "100%"]
        vars: { lb_host: "{{ groups.lb[0] }}" }
        pre_tasks:
          - name: running
            slurp: { path: "{{ scratch }}/version" }
            register: running
          - name: needed
            set_fact: { needs: "{{ running.content | b64decode is version(version, '<', version_type='semver') }}" }
          - name: drain
            lineinfile:
              path: "{{ hostvars[lb_host].scratch }}/drained"
              line: "{{ inventory_hostname }} w={{ weight }}/{{ backends | sum }}"
              create: true
            delegate_to: "{{ lb_host }}"
            when: needs | bool
        tasks:
          - name: change
            block:
              - copy: { content: "{{ version }}", dest: "{{ scratch }}/version" }
                register: changed_version
              - name: verify
                command: "cat {{ scratch }}/version"
                register: after
                until: after.stdout == version
                retries: 2
                delay: 0
                changed_when: false
            when: needs | bool
            vars: { unused: "{{ never_defined_and_never_read }}" }
        post_tasks:
          - name: back
            lineinfile: { path: "{{ hostvars[lb_host].scratch }}/drained", regexp: "^{{ inventory_hostname | regex_escape }} ", state: absent }
            delegate_to: "{{ lb_host }}"
            when: changed_version is changed
          - name: count
            debug: { msg: "{{ ansible_play_batch | length }}/{{ ansible_play_hosts | length }} {{ version.split('.') | map('int') | sum }} {{ lookup('pipe', 'echo piped') }} {{ query('sequence', 'start=1 end=3 format=web%02d') }}" }
      - name: again
        hosts: web
        gather_facts: false
        tasks:
          - slurp: { src: "{{ scratch }}/version" }
            register: running
            no_log: true
          - debug: { msg: "{{ (running.content | b64decode) is version(version, '>=') }} {{ lookup('file', hostvars['h1'].scratch ~ '/drained') | length }}" }
- name: a base role by facts, hosts that are added and blocks that are rescued
  live: reads the family of the operating system
  inventory: |
    [cp]
    h1
    h2
    [wk]
    h3
  files:
    roles/base/defaults/main.yml: |
      base_packages: [curl, "{{ extra_pkg | default('jq') }}"]
      base_sysctl: { net.ipv4.ip_forward: 1, vm.swappiness: "{{ swappiness | default(10) }}" }
    roles/base/vars/Debian.yml: |
      os_pkgs: [apt-transport-https]
    roles/base/vars/default.yml: |
      os_pkgs: []
    roles/base/tasks/main.yml: |
      - name: os vars
        include_vars: "{{ item }}"
        with_first_found:
          - files: ["{{ ansible_facts['distribution'] }}-{{ ansible_facts['distribution_major_version'] }}.yml", "{{ ansible_facts['os_family'] }}.yml", default.yml]
            paths: [vars]
      - name: lines
        lineinfile: { path: "{{ scratch }}/sysctl.conf", line: "{{ item.key }} = {{ item.value }}", create: yes, regexp: "^{{ item.key | regex_escape }}\\s*=" }
        with_dict: "{{ base_sysctl }}"
        register: lines
        notify: [sysctl, "base : other"]
      - debug: msg="{{ lines.results | map(attribute='changed') | list }} {{ os_pkgs + base_packages }}"
      - name: block in file
        blockinfile:
          path: "{{ scratch }}/hosts"
          create: true
          marker: "# {mark} {{ inventory_hostname | upper }}"
          block: |
            {% for h in groups['all'] | sort(reverse=True) %}
            10.0.0.{{ loop.index }} {{ h }}{% if h in groups.cp %} api{% endif %}

            {% endfor %}
      - shell: |
          set -eu
          wc -l < {{ scratch }}/hosts
        args: { executable: /bin/bash, chdir: / }
        environment: { LC_ALL: C, EXTRA: "{{ swappiness | default('x') }}" }
        register: wc
        changed_when: no
        failed_when:
          - wc.rc != 0
          - "'x' not in wc.stderr"
      - debug: { msg: "{{ wc.stdout | int + 1 }} {{ wc.stdout_lines[0] | trim | int is odd }}" }
    roles/base/handlers/main.yml: |
      - name: sysctl
        command: cat {{ scratch }}/sysctl.conf
        listen: [kernel]
        register: sysctl_out
      - name: other
        debug: msg="{{ sysctl_out.stdout_lines | default([]) | length }}"
        when: sysctl_out is defined and sysctl_out is changed
    site.yml: |
      - hosts: all
        vars: { swappiness: 1 }
        roles:
          - { role: base, extra_pkg: vim, when: "'cp' in group_names" }
          - { role: base, swappiness: 60, tags: [wk], when: inventory_hostname in groups.wk }
      - hosts: cp
        gather_facts: no
        tasks:
          - name: loop over others
            debug: msg="{{ item }} {{ ansible_loop.index0 }}/{{ ansible_loop.length }} {{ ansible_loop.nextitem | default('end') }}"
            loop: "{{ groups['all'] | difference([inventory_hostname]) | sort }}"
            loop_control: { extended: true }
            when: item not in groups['wk']
          - add_host: { name: "virt-{{ item }}", groups: "virtual,{{ item }}_group", virt_id: "{{ my_idx }}" , ansible_connection: local }
            loop: [a, b]
            loop_control: { index_var: my_idx }
          - debug: msg="{{ groups.virtual }} {{ hostvars['virt-b'].virt_id }} {{ groups['a_group'] }}"
          - set_fact:
              acc: "{{ acc | default({}) | combine({item.0: (acc[item.0] | default([]) ) + [item.1]}) }}"
            loop: "{{ ['x', 'y'] | product([1, 2]) | list }}"
          - debug: var=acc
          - block:
              - command: /bin/false
                register: f
                ignore_errors: "{{ inventory_hostname == 'h1' }}"
              - debug: msg="after {{ f.failed }}"
            rescue:
              - debug: msg="rescued {{ ansible_failed_task.name }} {{ f.rc }}"
            always:
              - debug: msg=always
          - name: once over all
            command: echo {{ item }}
            loop: "{{ ansible_play_hosts }}"
            run_once: true
            register: once
            changed_when: false
          - debug: msg="{{ once.results | map(attribute='stdout') | join('+') }}"
          - meta: end_host
            when: inventory_hostname == 'h2'
          - debug: msg=left
      - hosts: virtual
        gather_facts: no
        tasks:
          - debug: msg="{{ inventory_hostname }} {{ virt_id }} {{ group_names }}"
- name: a configuration by macros, tags and check mode of one host
  args: [-e, "@DIR/extra.yml", --tags, "config,always"]
  files:
    extra.yml: |
      release: "{{ base_release }}.1"
      overrides: { b: 2 }
    group_vars/all/a.yml: |
      base_release: 3
      cfg: { a: 1, b: 1, c: "{{ release }}" }
    group_vars/all/b.yml: |
      merged: "{{ cfg | combine(overrides | default({}, true)) }}"
      listed: "{{ merged | dict2items | rejectattr('key', 'eq', 'c') | map(attribute='value') | map('string') | list }}"
    templates/a.j2: |
      {% macro row(k, v, sep='=') -%}
      {{ k }}{{ sep }}{{ v }}
      {%- endmacro %}
      {% for k, v in merged | dictsort %}
      {{ row(k, v) }}
      {% else %}
      none
      {% endfor %}
      {% set ns = namespace(total=0) %}
      {% for v in listed %}{% set ns.total = ns.total + v | int %}{% endfor %}
      total {{ ns.total }} {{ "yes" if ns.total is divisibleby 3 else "no" }}
      {{ ansible_managed | default('m') }}
      {%- raw %} {{ raw }}{% endraw +%}
      {{ '%.2f' | format(ns.total / 7) }} {{ merged | to_json }} {{ listed | join(', ') | quote }}
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - include_tasks: { file: inner.yml, apply: { tags: config } }
            tags: [always]
            vars: { depth: "{{ 1 }}" }
          - debug: { msg: never }
            tags: other
          - template: { src: a.j2, dest: "{{ scratch }}/a", mode: "u=rw,g=r,o=" }
            tags: config
            register: t
            check_mode: "{{ inventory_hostname == 'h2' }}"
            diff: no
          - debug: { msg: "{{ t is changed }}" }
            tags: [config]
          - stat: { path: "{{ scratch }}/a", get_checksum: true }
            register: s
            tags: config
          - debug: { msg: "{{ s.stat.exists }} {{ s.stat.size | default(0) > 10 }} {{ s.stat.mode | default('none') }}" }
            tags: config
          - copy: { src: "{{ scratch }}/a", dest: "{{ scratch }}/b", remote_src: true }
            when: s.stat.exists
            tags: config
            notify: copied
            become: false
          - file: { path: "{{ scratch }}/{{ item.d }}", state: "{{ item.s | default('directory') }}", mode: "{{ item.m | default(omit) }}" }
            with_items: [{ d: x, m: "0750" }, { d: y }, { d: x, s: directory, m: "u+x,g-r" }, { d: z, s: absent }]
            tags: config
            loop_control: { label: "{{ item.d }}" }
          - find: { paths: "{{ scratch }}", file_type: any, recurse: true }
            register: found
            tags: config
          - debug: { msg: "{{ found.files | sort(attribute='path') | map(attribute='path') | map('basename') | list }} {{ found.matched }}" }
            tags: config
        handlers:
          - name: copied
            debug: { msg: "copied on {{ inventory_hostname }} {{ depth_seen | default('?') }}" }
    inner.yml: |
      - set_fact: { depth_seen: "{{ depth | int + 1 }}" }
      - debug: { msg: "{{ depth_seen }} {{ listed }} {{ release }}" }
      - include_tasks: deeper.yml
        loop: "{{ range(depth | int, 3) | list }}"
        loop_control: { loop_var: level }
        tags: config
    deeper.yml: |
      - debug: { msg: "level {{ level }} of {{ depth }}" }
        tags: config
      - debug: { msg: not tagged }
- name: polls that end in failure, and who is left
  exit: failed
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        max_fail_percentage: 50
        tasks:
          - command: "test {{ inventory_hostname }} != h3"
            register: r
            changed_when: false
          - debug: { msg: "{{ ansible_play_hosts }} {{ hostvars['h3'].r.rc | default('none') }}" }
          - uri: { url: "http://127.0.0.1:1/{{ inventory_hostname }}", timeout: 1 }
            register: u
            until: u.status == 200
            retries: 1
            delay: 0
            ignore_errors: true
          - debug: { msg: "{{ u.attempts }} {{ u.status }} {{ u is failed }}" }
          - set_fact: { one: "{{ lookup('env', 'HOME') | length > 0 }}", two: "{{ query('dict', {'a': 1}) }}", three: "{{ q('nested', [1, 2], ['a']) }}" }
          - debug: { msg: "{{ one }} {{ two }} {{ three }} {{ lookup('list', [1, 2], wantlist=True) }} {{ lookup('indexed_items', ['x', 'y']) }} {{ lookup('together', [1, 2], [3, 4]) }}" }
          - assert:
              that:
                - one is boolean
                - two[0].key == 'a'
                - "'h1' in ansible_play_hosts"
                - r.rc | default(1) == 0
              fail_msg: "{{ inventory_hostname }}: {{ r }}"
          - fail: { msg: "{{ ['a', 'b'] | random(seed=inventory_hostname) }}" }
            when: inventory_hostname == ansible_play_hosts | last
          - debug: { msg: "{{ ansible_play_hosts }} {{ play_hosts }}" }
- name: a floating address by priorities, old forms and copies between hosts
  inventory: |
    [k8s:children]
    masters
    nodes
    [masters]
    h1 priority=100
    h2 priority=90
    [nodes]
    h3
    [k8s:vars]
    vip=10.0.0.100
    features={"a": True, "b": [1, 2]}
    empty=
    number=007
    quoted="two words"
  files:
    group_vars/k8s/vars.yml: |
      ansible_become_note: none
      certs:
        - &api { cn: "api.{{ cluster | default('lab') }}", sans: ["{{ vip }}", localhost] }
        - { <<: *api, usages: [server auth, client auth] }
      images: >-
        {{ ['apiserver', 'etcd'] | map('regex_replace', '^', registry ~ '/') | product([':' ~ tag]) | map('join') | list }}
      registry: "{{ mirror | default('registry.k8s.io', true) }}"
      mirror: ""
      tag: v1.34.0
    group_vars/masters.yml: |
      state: "{{ 'MASTER' if priority | int == groups['masters'] | map('extract', hostvars, 'priority') | map('int') | max else 'BACKUP' }}"
    roles/keepalived/tasks/main.yml: |
      ---
      # a comment
      - name: Validate | vip
        ansible.builtin.assert:
          that: vip is match('^(\d+\.){3}\d+$')
          fail_msg: "bad {{ vip }}"
          quiet: true
      - name: Config | render
        ansible.builtin.template: src=keepalived.conf.j2 dest={{ scratch }}/keepalived.conf mode=0644 backup=yes
        notify:
          - Restart keepalived
      - ansible.builtin.meta: flush_handlers
      - name: Facts | local
        ansible.builtin.set_fact:
          "{{ 'keepalived_' ~ state | lower }}": "{{ inventory_hostname }}"
          cacheable: yes
      - name: Show
        debug:
          msg:
            - "{{ keepalived_master | default('not master') }}"
            - "{{ certs | map(attribute='cn') | list }}"
            - "{{ images }}"
            - { f: "{{ features.b | sum }}", n: "{{ number }}", e: "{{ empty | default('D', true) }}", q: "{{ quoted }}" }
    roles/keepalived/handlers/main.yml: |
      - name: Restart keepalived
        ansible.builtin.shell: echo "{{ state }}" > "{{ scratch }}/state"
        args:
          creates: "{{ scratch }}/state"
        listen: "net changed"
    roles/keepalived/templates/keepalived.conf.j2: |
      {# managed #}
      vrrp_instance VI_1 {
          state {{ state }}
          priority {{ priority }}
          unicast_peer {
      {%   for peer in groups['masters'] if peer != inventory_hostname %}
              {{ hostvars[peer]['ansible_host'] | default(peer) }}
      {%   endfor %}
          }
          virtual_ipaddress { {{ vip }}/{{ 32 if vip_prefix is not defined else vip_prefix }} }
      }
      {% for cert in certs -%}
      {{ loop.index }}. {{ cert.cn }}: {{ cert.sans | join(',') }}{{ ' ' ~ cert.usages | length if 'usages' in cert }}
      {% endfor -%}
    site.yml: |
      ---
      - name: Keepalived on {{ target | default('masters') }}
        hosts: "{{ target | default('masters') }}"
        gather_facts: no
        become: no
        roles:
          - role: keepalived
            vars: { cluster: prod }
            tags: [ha, net]
      - hosts: k8s
        gather_facts: no
        vars_prompt: []
        tasks:
          - name: who
            debug: { msg: "{{ groups['k8s'] | map('extract', hostvars) | selectattr('keepalived_master', 'defined') | map(attribute='inventory_hostname') | first }}" }
            run_once: yes
          - name: copy between hosts
            block:
              - slurp: { src: "{{ hostvars[groups.masters[0]].scratch }}/state" }
                delegate_to: "{{ groups.masters[0] }}"
                register: leader_state
                run_once: true
              - copy: { content: "{{ leader_state.content | b64decode | trim }} of {{ groups.masters[0] }}", dest: "{{ scratch }}/leader" }
            when: inventory_hostname in groups.nodes or inventory_hostname == 'h1'
          - stat: path={{ scratch }}/leader
            register: leader
          - debug: msg={{ leader.stat.exists }}
          - fetch: { src: "{{ scratch }}/leader", dest: "{{ playbook_dir }}/fetched/{{ inventory_hostname }}", flat: yes, fail_on_missing: no }
          - local_action: command echo local {{ inventory_hostname }}
            register: local
            changed_when: false
          - debug: var=local.stdout
- name: roles in roles, computed entries, duplicates and handlers of the last one
  files:
    roles/a/tasks/main.yml: |
      - include_role:
          name: b
          tasks_from: "{{ b_entry }}"
          public: true
        vars: { b_param: "from a {{ a_param }}" }
      - debug: { msg: "{{ b_default }} {{ b_set | default('unset') }} {{ b_var | default('-') }}" }
      - import_role: { name: c }
        when: use_c | bool
      - block:
          - include_tasks: "{{ item }}.yml"
            with_items: [one, two]
            when: item != skip | default('')
        rescue:
          - debug: { msg: "{{ ansible_failed_result.msg is defined }}" }
    roles/a/tasks/one.yml: |
      - command: "{{ one_cmd | default('true') }}"
        changed_when: false
      - set_fact: { seen: "{{ seen | default([]) + ['one'] }}" }
    roles/a/tasks/two.yml: |
      - set_fact: { seen: "{{ seen | default([]) + ['two'] }}" }
    roles/a/defaults/main.yml: "a_param: x\nb_entry: main\nuse_c: 'yes'\n"
    roles/b/defaults/main.yml: "b_default: d\n"
    roles/b/vars/main.yml: "b_var: v\n"
    roles/b/tasks/main.yml: |
      - set_fact: { b_set: "{{ b_param }}/{{ role_name }}/{{ ansible_parent_role_names | first }}" }
        notify: b done
    roles/b/tasks/alt.yml: |
      - set_fact: { b_set: "alt {{ b_param | default('none') }}" }
        changed_when: true
        notify: [b done, "c : done"]
    roles/b/handlers/main.yml: |
      - name: b done
        debug: { msg: "b done {{ b_default }} {{ b_set }}" }
    roles/c/meta/main.yml: |
      allow_duplicates: false
      dependencies:
        - { role: d, d_name: "{{ c_name }}", when: c_name != 'skip' }
    roles/c/vars/main.yml: "c_name: see\n"
    roles/c/tasks/main.yml: "- debug: { msg: 'c {{ c_name }} {{ d_seen }}' }\n"
    roles/c/handlers/main.yml: "- name: done\n  debug: { msg: c done }\n"
    roles/d/tasks/main.yml: "- set_fact: { d_seen: '{{ d_name }}' }\n"
    site.yml: |
      - hosts: h1
        gather_facts: false
        pre_tasks:
          - debug: { msg: "{{ b_default | default('no default yet') }}" }
        roles:
          - { role: a, one_cmd: "false", tags: t1 }
          - { role: a, b_entry: alt, use_c: "no", skip: one }
          - c
        tasks:
          - debug: { msg: "{{ seen }} {{ b_set }}" }
          - include_role: { name: a, apply: { vars: { a_param: applied } } }
            vars: { use_c: false }
          - debug: { msg: "{{ seen | length }} {{ b_set }} {{ a_param | default('-') }}" }
        post_tasks:
          - debug: { msg: post }
- name: rescues in rescues, and who is left for the next play
  exit: failed
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - name: outer
            block:
              - name: inner
                block:
                  - command: "test {{ inventory_hostname }} = h1"
                    register: t
                    changed_when: false
                rescue:
                  - debug: { msg: "inner rescue {{ ansible_failed_task.name }}|{{ ansible_failed_result.rc }}" }
                  - command: "test {{ inventory_hostname }} = h2"
                    changed_when: false
                always:
                  - debug: { msg: "inner always {{ t.rc }}" }
              - debug: { msg: behind inner }
            rescue:
              - debug: { msg: "outer rescue {{ ansible_failed_result.cmd | last }}" }
              - meta: clear_host_errors
            always:
              - debug: { msg: outer always }
          - debug: { msg: "{{ ansible_failed_result is defined }} {{ t.rc }}" }
          - command: "false"
            ignore_errors: true
            register: ign
            when: inventory_hostname != 'h3'
          - debug: { msg: "{{ ign is failed }} {{ ign is skipped }} {{ ign.rc | default('x') }}" }
          - fail: { msg: h2 goes }
            when: inventory_hostname == 'h2'
          - name: notified and failing
            command: "true"
            notify: never on h3
          - command: "test {{ inventory_hostname }} != h3"
            changed_when: false
        handlers:
          - name: never on h3
            debug: { msg: "{{ inventory_hostname }}" }
      - hosts: all
        gather_facts: false
        ignore_unreachable: true
        tasks:
          - debug: { msg: "{{ ansible_play_hosts_all }} {{ ansible_play_hosts }}" }
          - command: "{{ item.c }}"
            loop: [{ c: "true" }, { c: "false" }, { c: "echo x" }]
            register: l
            ignore_errors: true
            changed_when: item.c != 'true'
            failed_when: l.rc != 0 and item.c != 'nothing'
            loop_control: { label: "{{ item.c }}" }
          - debug: { msg: "{{ l.results | selectattr('failed') | map(attribute='item.c') | list }} {{ l.results | rejectattr('changed') | list | length }} {{ l.changed }} {{ l.failed }} {{ l.msg }}" }
          - shell: "exit {{ item }}"
            with_sequence: start=0 end=2
            register: codes
            failed_when: codes.rc > 1
            changed_when: codes.rc == 1
            ignore_errors: yes
          - debug: { msg: "{{ codes.results | map(attribute='failed') | list }} {{ codes.results | map(attribute='changed') | list }}" }
