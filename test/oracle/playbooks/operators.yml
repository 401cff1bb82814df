- name: a cluster's play with roles, facts of other hosts and the first control plane
  exit: ok
  inventory: |
    [control_plane]
    h1 ansible_host=10.0.0.11
    h2 ansible_host=10.0.0.12
    [workers]
    h3 ansible_host=10.0.0.13
    [cluster:children]
    control_plane
    workers
    [cluster:vars]
    cluster_name=lab
  files:
    group_vars/all.yml: |
      api_port: 6443
      lb_port: 16443
      kubernetes_version: "1.34.1"
      pod_cidr: 10.244.0.0/16
    group_vars/control_plane.yml: |
      node_role: control-plane
      kubeadm_args:
        - "--control-plane-endpoint=127.0.0.1:{{ lb_port }}"
        - "--pod-network-cidr={{ pod_cidr }}"
    group_vars/workers.yml: |
      node_role: worker
    site.yml: |
      - name: prepare nodes
        hosts: cluster
        gather_facts: false
        any_errors_fatal: true
        pre_tasks:
          - name: the inventory makes sense
            ansible.builtin.assert:
              that:
                - groups['control_plane'] | length >= 1
                - node_role in ['control-plane', 'worker']
                - kubernetes_version is version('1.30', '>=')
              quiet: true
        roles:
          - role: common
            tags: [common]
          - role: lb
            tags: [lb]
        post_tasks:
          - name: show
            ansible.builtin.debug:
              msg: "{{ inventory_hostname }} is a {{ node_role }} behind {{ api_servers | length }} servers"
      - name: first control plane
        hosts: control_plane
        gather_facts: false
        serial: 1
        tasks:
          - name: is it initialized
            ansible.builtin.stat:
              path: "{{ hostvars[groups['control_plane'][0]].scratch }}/admin.conf"
            delegate_to: "{{ groups['control_plane'] | first }}"
            register: admin_conf
          - name: init
            ansible.builtin.command:
              cmd: "touch {{ scratch }}/admin.conf"
              creates: "{{ scratch }}/admin.conf"
            when:
              - inventory_hostname == groups['control_plane'][0]
              - not admin_conf.stat.exists
            register: init
          - name: token
            ansible.builtin.shell: "echo token-{{ cluster_name }}"
            delegate_to: "{{ groups['control_plane'][0] }}"
            changed_when: false
            register: token
          - name: join
            ansible.builtin.copy:
              content: "join {{ token.stdout }} {{ kubeadm_args | join(' ') }}\n"
              dest: "{{ scratch }}/join"
              mode: "0600"
            when: inventory_hostname != groups['control_plane'][0]
      - name: workers
        hosts: workers
        gather_facts: false
        tasks:
          - name: join workers
            ansible.builtin.copy:
              content: "{{ hostvars[groups['control_plane'][0]]['token'].stdout }} {{ hostvars[groups['control_plane'][0]].init.changed }}\n"
              dest: "{{ scratch }}/join"
    roles/common/defaults/main.yml: |
      common_dirs:
        - { path: etc/kubernetes, mode: "0755" }
        - { path: etc/kubernetes/manifests, mode: "0700" }
      common_sysctl:
        net.ipv4.ip_forward: 1
        net.bridge.bridge-nf-call-iptables: 1
    roles/common/tasks/main.yml: |
      ---
      - name: Directories
        ansible.builtin.file:
          path: "{{ scratch }}/{{ item.path }}"
          state: directory
          mode: "{{ item.mode }}"
        loop: "{{ common_dirs }}"
        loop_control:
          label: "{{ item.path }}"

      - name: Sysctl file
        ansible.builtin.template:
          src: sysctl.conf.j2
          dest: "{{ scratch }}/etc/sysctl.conf"
          mode: "0644"
        notify: reload sysctl

      - name: Hosts file
        ansible.builtin.blockinfile:
          path: "{{ scratch }}/etc/hosts"
          create: true
          mode: "0644"
          block: |
            {% for host in groups['cluster'] %}
            {{ hostvars[host]['ansible_host'] }} {{ host }} {{ host }}.{{ cluster_name }}.local
            {% endfor %}

      - ansible.builtin.import_tasks: swap.yml
        when: common_swap | default(false) | bool
    roles/common/tasks/swap.yml: |
      - name: swap off
        ansible.builtin.command: echo swapoff
    roles/common/templates/sysctl.conf.j2: |
      # {{ ansible_managed }}
      {% for key, value in common_sysctl | dictsort %}
      {{ key }} = {{ value }}
      {% endfor %}
    roles/common/handlers/main.yml: |
      - name: reload sysctl
        ansible.builtin.command: echo sysctl --system
        changed_when: false
    roles/lb/vars/main.yml: |
      api_servers: "{{ groups['control_plane'] | map('extract', hostvars, 'ansible_host') | list }}"
    roles/lb/tasks/main.yml: |
      - name: haproxy.cfg
        ansible.builtin.template:
          src: haproxy.cfg.j2
          dest: "{{ scratch }}/haproxy.cfg"
    roles/lb/templates/haproxy.cfg.j2: |
      frontend api
        bind 127.0.0.1:{{ lb_port }}
        default_backend api
      backend api
      {% for server in api_servers %}
        server s{{ loop.index }} {{ server }}:{{ api_port }} check{% if not loop.last %} weight {{ 10 * loop.revindex }}{% endif %}

      {% endfor %}
- name: users with keys from nested loops
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars:
          users:
            - name: alice
              groups: [sudo, docker]
              keys: [k1, k2]
            - name: bob
              keys: []
            - { name: carol, state: absent, keys: [k3] }
        tasks:
          - name: key files
            copy:
              content: "{{ item.1 }}\n"
              dest: "{{ scratch }}/{{ item.0.name }}-{{ item.1 }}"
            loop: "{{ users | rejectattr('state', 'defined') | subelements('keys', skip_missing=True) }}"
            loop_control:
              label: "{{ item.0.name }}"
          - with_subelements:
              - "{{ users }}"
              - groups
              - skip_missing: true
            debug:
              msg: "{{ item.0.name }} in {{ item.1 }}"
          - debug:
              msg: "{{ users | selectattr('groups', 'defined') | map(attribute='name') | join(', ') }}"
          - debug:
              msg: "{{ users | map(attribute='groups', default=[]) | flatten | unique | sort }}"
          - include_tasks: user.yml
            loop: "{{ users }}"
            loop_control: { loop_var: user, label: "{{ user.name }}" }
            when: user.state | default('present') == 'present'
    user.yml: |
      - name: "home of {{ user.name }}"
        file:
          path: "{{ scratch }}/home-{{ user.name }}"
          state: "{{ 'directory' if user.state | default('present') == 'present' else 'absent' }}"
- name: an application's release with links, checks and clean up
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars:
          app_root: "{{ scratch }}/app"
          release: "1.2.{{ build | default(0) }}"
          keep: 2
        tasks:
          - file: { path: "{{ app_root }}/releases/{{ item }}", state: directory }
            loop: ["1.0.0", "1.1.0", "{{ release }}"]
          - copy:
              content: "{{ release }}\n"
              dest: "{{ app_root }}/releases/{{ release }}/VERSION"
            register: version_file
          - file: { src: "{{ app_root }}/releases/{{ release }}", dest: "{{ app_root }}/current", state: link }
            when: version_file is changed
            notify: restart app
          - name: check the release
            command: cat {{ app_root }}/current/VERSION
            register: current
            changed_when: false
            failed_when: current.stdout != release
            until: current.stdout | length > 0
            retries: 3
            delay: 1
          - find: { paths: "{{ app_root }}/releases", file_type: directory }
            register: releases
          - set_fact:
              old_releases: "{{ (releases.files | map(attribute='path') | map('basename') | sort)[:-keep] }}"
          - file: { path: "{{ app_root }}/releases/{{ item }}", state: absent }
            loop: "{{ old_releases }}"
          - debug: msg="{{ current.stdout }} {{ old_releases }}"
        handlers:
          - name: restart app
            command: echo restart
- name: settings as nested dictionaries, merged over defaults
  files:
    group_vars/all.yml: |
      app_config_defaults:
        server: { port: 80, workers: 2 }
        log: { level: info }
        features: [a]
    host_vars/h2.yml: |
      app_config:
        server: { port: 8080 }
        features: [b]
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars:
          config: "{{ app_config_defaults | combine(app_config | default({}), recursive=True, list_merge='append') }}"
        tasks:
          - copy:
              content: "{{ config | to_nice_yaml(indent=2) }}"
              dest: "{{ scratch }}/config.yml"
          - copy:
              content: "{{ config | to_nice_json }}\n"
              dest: "{{ scratch }}/config.json"
          - template:
              src: config.ini.j2
              dest: "{{ scratch }}/config.ini"
          - slurp: { src: "{{ scratch }}/config.json" }
            register: back
          - assert:
              that:
                - (back.content | b64decode | from_json) == config
                - config.server.port == (8080 if inventory_hostname == 'h2' else 80)
              fail_msg: "not {{ config.server.port }}"
              success_msg: fine
    templates/config.ini.j2: |
      {% for section, values in config.items() if values is mapping %}
      [{{ section }}]
      {% for key, value in values.items() %}
      {{ key }} = {{ value }}
      {% endfor %}

      {% endfor %}
      features = {{ config.features | join(',') }}
- name: lineinfile and replace in configuration files
  files:
    files/sshd_config: |
      #Port 22
      PermitRootLogin yes
      X11Forwarding yes
      Subsystem sftp /usr/lib/openssh/sftp-server
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy: { src: sshd_config, dest: "{{ scratch }}/sshd_config" }
          - name: settings
            lineinfile:
              path: "{{ scratch }}/sshd_config"
              regexp: "{{ item.regexp }}"
              line: "{{ item.line }}"
              state: "{{ item.state | default('present') }}"
              insertafter: "{{ item.after | default(omit) }}"
            loop:
              - { regexp: '^#?Port ', line: 'Port 2222' }
              - { regexp: '^#?\s*PermitRootLogin', line: 'PermitRootLogin no' }
              - { regexp: '^AllowUsers', line: "AllowUsers {{ groups['nodes'] | join(' ') }}", after: '^PermitRootLogin' }
              - { regexp: '^X11Forwarding', line: '', state: absent }
            notify: restart sshd
          - replace:
              path: "{{ scratch }}/sshd_config"
              regexp: '(sftp)\s+(.*)$'
              replace: '\1 internal-sftp # was \2'
          - lineinfile:
              path: "{{ scratch }}/sshd_config"
              regexp: '^Port (\d+)'
              line: 'Port \g<1>0'
              backrefs: true
            register: backed
          - debug: msg="{{ backed is changed }} {{ backed.msg }}"
        handlers:
          - name: restart sshd
            debug: msg=restarted
- name: one run for all hosts on the first of them
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - command: echo secret
            run_once: true
            register: token
          - debug: msg="{{ token.stdout }}"
          - copy:
              content: "{{ ansible_play_hosts | join('\n') }}\n"
              dest: "{{ scratch }}/all"
            run_once: true
            delegate_to: h2
          - set_fact: { shared: "{{ inventory_hostname }}" }
            run_once: true
          - debug: msg="{{ shared }}"
- name: conditions over optional packages and services
  files:
    vars/Debian.yml: |
      packages: [curl, "{{ extra_package }}"]
      services: { ssh: { enabled: true }, cron: { enabled: false, state: stopped } }
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { extra_package: vim, os_family: Debian, install: false }
        tasks:
          - include_vars: "{{ os_family }}.yml"
          - apt:
              name: "{{ packages }}"
              state: present
              update_cache: true
            when: install | bool
            become: true
          - service:
              name: "{{ item.key }}"
              state: "{{ item.value.state | default('started') }}"
              enabled: "{{ item.value.enabled }}"
            loop: "{{ services | dict2items }}"
            when: install
            become: true
          - debug: msg="{{ item.key }} {{ item.value.state | default('started') }}"
            with_dict: "{{ services }}"
- name: waiting for something with until, and giving up in a rescue
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - name: third time
            shell: 'echo x >> {{ scratch }}/tries; wc -l < {{ scratch }}/tries'
            register: tries
            until: tries.stdout | int >= 3
            retries: 5
            delay: 0
          - debug: msg="{{ tries.attempts }} {{ tries.stdout }}"
          - block:
              - name: never
                command: "false"
                register: gone
                until: gone.rc == 0
                retries: 2
                delay: 0
            rescue:
              - debug: msg="gave up after {{ gone.attempts }}, {{ ansible_failed_result.rc }}"
          - name: default retries
            command: "true"
            register: fine
            until: fine is success
          - debug: msg="{{ fine.attempts }}"
- name: files of a tree by with_fileglob and a sorted dictionary
  files:
    files/conf.d/10-a.conf: "a\n"
    files/conf.d/20-b.conf: "b\n"
    files/conf.d/skip.txt: "no\n"
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - file: { path: "{{ scratch }}/conf.d", state: directory }
          - copy: { src: "{{ item }}", dest: "{{ scratch }}/conf.d/{{ item | basename }}", mode: "0644" }
            with_fileglob: conf.d/*.conf
            register: copied
          - debug: msg="{{ copied.results | map(attribute='dest') | map('basename') | sort }}"
          - copy: { src: conf.d/, dest: "{{ scratch }}/all/" }
          - debug: msg="{{ lookup('fileglob', 'conf.d/*.txt') | basename }} {{ lookup('file', 'conf.d/10-a.conf') }}"
          - debug: msg="{{ query('fileglob', 'conf.d/*.none') }}"
          - debug: msg="{{ item }}"
            with_sequence: start=1 end=3 format=node%02d
          - debug: msg="{{ item.0 }} {{ item.1 }}"
            with_nested: [[a, b], [1, 2]]
          - debug: msg="{{ item.0 }} {{ item.1 }}"
            with_together: [[a, b], [1, 2]]
          - debug: msg="{{ item.0 }} {{ item.1 }}"
            with_indexed_items: [a, b]
- name: a rolling restart, one host at a time
  files:
    site.yml: |
      - name: roll
        hosts: all
        gather_facts: false
        serial: 1
        max_fail_percentage: 0
        pre_tasks:
          - debug: msg="drain {{ inventory_hostname }}"
            delegate_to: "{{ groups['nodes'] | reject('equalto', inventory_hostname) | first }}"
        tasks:
          - copy: { content: "v2\n", dest: "{{ scratch }}/version" }
            notify: restart
          - meta: flush_handlers
          - command: cat {{ scratch }}/version
            changed_when: false
            register: version
          - assert:
              that: version.stdout == 'v2'
        post_tasks:
          - debug: msg="uncordon {{ inventory_hostname }} {{ ansible_play_batch }}"
        handlers:
          - name: restart
            command: echo restart {{ inventory_hostname }}
- name: facts of a file read with slurp, from_yaml and regular expressions
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy:
              dest: "{{ scratch }}/os-release"
              content: |
                NAME="Debian GNU/Linux"
                VERSION_ID="12"
          - command: cat {{ scratch }}/os-release
            register: raw
            changed_when: false
          - set_fact:
              os: "{{ dict(raw.stdout_lines | map('split', '=') | map('map', 'trim', '\"') | list) }}"
          - debug: msg="{{ os.NAME }} {{ os.VERSION_ID | int }}"
          - set_fact:
              major: "{{ raw.stdout | regex_search('VERSION_ID=\"(\\d+)\"', '\\1') | first }}"
          - debug: msg="{{ major }} {{ raw.stdout_lines | select('match', '^NAME') | list | length }}"
          - debug: msg="{{ raw.stdout | regex_findall('[A-Z_]+(?==)') }}"
- name: a deploy with checks, backups and validation
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars:
          config_path: "{{ scratch }}/app.conf"
        tasks:
          - stat: { path: "{{ config_path }}" }
            register: before
          - name: first version
            copy: { content: "version=1\n", dest: "{{ config_path }}", mode: "0640" }
            when: not before.stat.exists
          - template:
              src: app.conf.j2
              dest: "{{ config_path }}"
              validate: grep -q version %s
            register: written
          - name: a broken one is refused
            copy: { content: "nothing\n", dest: "{{ config_path }}", validate: "grep -q version %s" }
            ignore_errors: true
            register: refused
          - debug: msg="{{ written is changed }} {{ refused is failed }} {{ before.stat.exists }}"
          - stat: { path: "{{ config_path }}" }
            register: after
          - assert:
              that:
                - after.stat.mode == '0640'
                - after.stat.size > 0
                - not after.stat.isdir
              quiet: true
          - file: { path: "{{ scratch }}/stamp", state: touch, mode: "0600" }
          - file: { path: "{{ scratch }}/gone", state: absent }
          - file: { src: app.conf, dest: "{{ scratch }}/link", state: link }
    templates/app.conf.j2: |
      version=2
      host={{ inventory_hostname }}
      peers={{ ansible_play_hosts | reject('equalto', inventory_hostname) | join(',') }}
- name: lookups of operators
  files:
    files/motd: "welcome\n"
    files/lines.txt: "a\nb\n"
    templates/t.j2: "templated {{ inventory_hostname }}"
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug:
              msg:
                - "{{ lookup('file', 'motd') }}"
                - "{{ lookup('template', 't.j2') }}"
                - "{{ lookup('pipe', 'echo piped') }}"
                - "{{ lookup('lines', 'echo one; echo two') }}"
                - "{{ query('sequence', 'start=0 end=2') }}"
                - "{{ lookup('subelements', [{'n': 1, 'l': [2, 3]}], 'l') }}"
                - "{{ lookup('together', [1, 2], [3, 4]) }}"
                - "{{ lookup('nested', [1, 2], [3]) }}"
                - "{{ lookup('dict', {'a': 1}).key }}"
          - debug: msg="{{ item }}"
            with_lines: cat {{ playbook_dir }}/files/lines.txt
- name: delegating to other hosts of a group
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy:
              content: "from {{ inventory_hostname }} on {{ item }}\n"
              dest: "{{ hostvars[item].scratch }}/from"
            delegate_to: "{{ item }}"
            loop: "{{ groups['nodes'] }}"
          - command: cat {{ scratch }}/from
            register: read
            changed_when: false
          - debug: msg="{{ read.stdout }}"
          - command: echo {{ inventory_hostname }}
            delegate_to: localhost
            register: local
          - debug: msg="{{ local.stdout }}"
- name: privileges with become
  needs: [root, sudo]
  live: prints the name of the user
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        become: true
        tasks:
          - command: id -un
            register: as_root
          - command: id -un
            become: false
            register: as_self
          - command: id -un
            become_user: nobody
            register: as_nobody
            vars: { ansible_remote_tmp: /tmp }
          - debug: msg="{{ as_root.stdout }} {{ as_self.stdout }} {{ as_nobody.stdout }}"
