- name: include_tasks with vars, loop and when
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - include_tasks: one.yml
            vars: { word: given }
          - include_tasks: one.yml
            loop: [a, b]
            when: item != 'a' or inventory_hostname == 'h1'
            vars: { word: "{{ item }}" }
          - include_tasks: "{{ which }}.yml"
            vars: { which: two }
          - debug: msg="{{ word | default('not kept') }}"
    one.yml: |
      - name: one
        debug: msg="{{ word }} {{ item | default('-') }}"
    two.yml: "- debug: msg=two\n"
- name: include_tasks of a file of each host's own
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - include_tasks: "{{ inventory_hostname }}.yml"
          - debug: msg=after
    h1.yml: "- debug: msg=only-1\n"
    h2.yml: "- debug: msg=only-2\n- include_tasks: more.yml\n- debug: msg=more-2\n"
    h3.yml: "- include_tasks: more.yml\n"
    more.yml: "- debug: msg=\"more of {{ inventory_hostname }}\"\n"
- name: import_tasks is of the play, with its conditions on every task
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - import_tasks: tasks/static.yml
            when: inventory_hostname == 'h1'
            vars: { a: from import }
    tasks/static.yml: |
      - debug: msg="{{ a }}"
      - import_tasks: deep/er.yml
        vars: { b: deep }
      - include_tasks: deep/er.yml
        vars: { b: dynamic }
    tasks/deep/er.yml: |
      - debug: msg="{{ a }} {{ b }}"
      - include_tasks: beside.yml
    tasks/deep/beside.yml: "- debug: msg=beside\n"
- name: the condition of an import is evaluated for each task, that of an include once
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { n: 0 }
        tasks:
          - import_tasks: count.yml
            when: n | int == 0
          - set_fact: { n: 0 }
          - include_tasks: count.yml
            when: n | int == 0
    count.yml: |
      - set_fact: { n: 1 }
      - debug: msg="after {{ n }}"
- name: apply gives keywords to what is included
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - include_tasks:
              file: inner.yml
              apply:
                when: inventory_hostname == 'h2'
                environment: { WHO: applied }
                vars: { v: applied }
                tags: [t]
            tags: [t]
    inner.yml: |
      - shell: echo $WHO {{ v }}
        register: out
      - debug: msg="{{ out.stdout | default('skipped') }}"
- name: tags of an include are its own
  args: [--tags, x]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - include_tasks: inner.yml
            tags: x
          - include_tasks: inner.yml
          - import_tasks: inner.yml
            tags: x
          - include_tasks: inner.yml
            tags: always
    inner.yml: |
      - debug: msg=untagged
      - debug: msg=x
        tags: x
      - debug: msg=y
        tags: y
- name: a file that is not there fails the host that asks for it
  exit: failed
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - command: "echo {{ inventory_hostname }}"
            register: found
          - include_tasks: "{{ found.stdout }}.yml"
          - debug: msg=after
    h1.yml: "- debug: msg=here\n"
- name: a failed include can be rescued
  differs:
    why: a computed file of tasks that is not there, in a block with rescue
    exit: ok
    story:
      - 'command: h1 changed'
      - 'include_tasks: h1 ok'
      - 'include_tasks: h1 failed'
      - 'debug: h1 ok'
      - 'debug: h1 ok'
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: echo not-there
            register: found
          - block:
              - include_tasks: "{{ found.stdout }}.yml"
            rescue:
              - debug: msg="rescued"
            always:
              - debug: msg="always"
- name: failures in included tasks are rescued around the include
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - block:
              - include_tasks: inner.yml
              - debug: msg=unreached-on-h1
            rescue:
              - debug: msg="{{ ansible_failed_task.name }}, {{ ansible_failed_result.msg }}"
          - debug: msg=after
    inner.yml: |
      - name: break
        fail: { msg: "broken on {{ inventory_hostname }}" }
        when: inventory_hostname == 'h1'
      - debug: msg=still
- name: include_vars by file, name, folder and with_first_found
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - include_vars: a.yml
          - debug: msg="{{ a }}"
          - include_vars:
              file: b.yml
              name: boxed
          - debug: var=boxed
          - include_vars:
              dir: many
              extensions: [yml, json]
          - debug: msg="{{ one }} {{ two }}"
          - include_vars: "{{ item }}"
            with_first_found:
              - "vars-{{ ansible_facts.os | default('none') }}.yml"
              - a.yml
          - include_vars: "{{ lookup('first_found', names) }}"
            vars:
              names:
                files: [nope.yml, c.yml]
                paths: [vars]
          - debug: msg="{{ c }}"
    a.yml: "a: 1\n"
    b.yml: "b: 2\n"
    many/one.yml: "one: 1\n"
    many/two.json: "{\"two\": 2}"
    vars/c.yml: "c: in vars\n"
- name: include_tasks inside a loop keeps the loop's names
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - include_tasks: inner.yml
            loop: "{{ [1, 2] | product(['x']) | list }}"
            loop_control:
              loop_var: outer
              index_var: at
              label: "{{ outer.0 }}"
              extended: true
    inner.yml: |
      - debug: msg="{{ outer }} {{ at }} {{ item }} {{ ansible_loop.last | default('no') }}"
        loop: [a, b]
- name: handlers notified from included tasks run once
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - include_tasks: inner.yml
            loop: [1, 2]
          - import_tasks: inner.yml
            vars: { item: 3 }
        handlers:
          - name: told
            debug: msg=told
    inner.yml: |
      - command: "echo {{ item }}"
        notify: told
- name: import_playbook runs the plays of another file with its vars and conditions
  files:
    site.yml: |
      - import_playbook: plays/first.yml
      - import_playbook: plays/first.yml
        vars: { word: second time }
        when: inventory_hostname != 'h3'
      - name: last
        hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ playbook_dir == inventory_dir }} {{ word | default('none') }}"
    plays/first.yml: |
      - name: first
        hosts: h1,h3
        gather_facts: false
        tasks:
          - debug: msg="{{ word | default('first time') }} {{ playbook_dir | basename }}"
          - include_tasks: tasks.yml
    plays/tasks.yml: "- debug: msg=relative\n"
- name: a parameter of an include that is made of itself fails
  exit: failed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - include_tasks: again.yml
            vars: { depth: 0 }
    again.yml: |
      - debug: msg="{{ depth }}"
      - include_tasks: again.yml
        vars: { depth: "{{ depth | int + 1 }}" }
        when: depth | int < 3
- name: recursion of an include ends where its condition says
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - set_fact: { depth: 0 }
          - include_tasks: again.yml
    again.yml: |
      - debug: msg="{{ depth }}"
      - set_fact: { depth: "{{ depth | int + 1 }}" }
      - include_tasks: again.yml
        when: depth | int < 3
- name: names of imports may come of variables of the play
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { which: static }
        tasks:
          - import_tasks: "{{ which }}.yml"
    static.yml: "- debug: msg=static\n"
- name: files of tasks must be there before the play
  exit: failed
  differs:
    why: files that are not there
    exit: refused
    says: There is no file of tasks "h2.yml"
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - include_tasks: "{{ inventory_hostname }}.yml"
    h1.yml: "- debug: msg=here\n"
- name: what nobody has is passed over where no condition leads to it
  live: reads the family of the operating system
  files:
    roles/r/tasks/main.yml: |
      - include_tasks: redhat.yml
        when: ansible_facts.os_family == 'RedHat'
      - block:
          - include_role: { name: r, tasks_from: suse.yml }
        when: ansible_facts.os_family == 'Suse'
      - include_tasks: "{{ ansible_facts.os_family }}.yml"
      - include_tasks: asked.yml
        tags: [never, asked]
      - template: { src: theirs.j2, dest: "{{ scratch }}/theirs" }
        when: ansible_facts.os_family == 'RedHat'
    roles/r/tasks/redhat.yml: |
      - include_tasks: redhat_more.yml
      - community.general.yum_versionlock: { name: nginx }
    roles/r/tasks/redhat_more.yml: |
      - ansible.posix.firewalld_info:
        environment: "{{ {} | community.general.groupby_as_dict('x') }}"
    roles/r/tasks/suse.yml: |
      - community.general.zypper: { name: nginx }
    roles/r/tasks/asked.yml: |
      - community.general.pacman: { name: nginx }
    roles/r/tasks/Debian.yml: |
      - debug: { msg: here }
    roles/r/tasks/Alpine.yml: |
      - community.general.apk: { name: nginx }
    roles/r/templates/theirs.j2: |
      {{ [] | community.general.lists_mergeby('x') }}
    site.yml: |
      - hosts: h1
        roles: [r]
- name: what nobody has fails the host that a condition leads to it
  exit: refused
  differs:
    why: a module that is not there, in a file that a condition leads to
    exit: failed
    says: "roles/r/tasks/theirs.yml:1:3 warning playbook/unknown-module: Unknown module \"acme.network.ufw\""
    story:
      - "setup: h1 ok"
      - "setup: h2 ok"
      - "r : include_tasks: h1 ok"
      - "r : include_tasks: h2 skipped"
      - "r : acme.network.ufw: h1 failed"
      - "r : debug: h1 ok"
      - "r : include_tasks: h1 ok"
      - "r : include_tasks: h2 skipped"
      - "r : acme.network.ufw: h1 failed"
      - "r : debug: h2 ok"
  files:
    roles/r/tasks/main.yml: |
      - block:
          - include_tasks: theirs.yml
            when: first == 'yes'
        rescue:
          - debug: { msg: "{{ 'Unknown module' in ansible_failed_result.msg }}" }
      - include_tasks: theirs.yml
        when: first == 'yes'
      - debug: { msg: behind }
    roles/r/tasks/theirs.yml: |
      - acme.network.ufw: { state: enabled }
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - name: setup
            set_fact: { first: "{{ (inventory_hostname == 'h1') | ternary('yes', 'no') }}" }
          - import_role: { name: r }
- name: files of tasks are looked for from where Ansible looks
  files:
    roles/r/tasks/main.yml: |
      - import_tasks: sub/other.yml
      - include_tasks: sub/other.yml
      - include_tasks: "{{ 'sub/' ~ 'deeper/one.yml' }}"
    roles/r/tasks/sibling.yml: |
      - debug: { msg: of the role }
    roles/r/tasks/sub/other.yml: |
      - import_tasks: sibling.yml
      - include_tasks: sibling.yml
    roles/r/tasks/sub/sibling.yml: |
      - debug: { msg: of the folder }
    roles/r/tasks/sub/deeper/one.yml: |
      - include_tasks: ../sibling.yml
      - include_tasks: "{{ item }}"
        loop: [two.yml]
    roles/r/tasks/sub/deeper/two.yml: |
      - debug: { msg: two }
    tasks/a.yml: |
      - include_tasks: b.yml
      - import_tasks: b.yml
    tasks/b.yml: |
      - debug: { msg: in tasks }
    b.yml: |
      - debug: { msg: beside the playbook }
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - import_role: { name: r }
          - import_role: { name: r, tasks_from: sub/other }
          - include_role: { name: r, tasks_from: sub/other.yml }
          - include_tasks: tasks/a.yml
          - include_tasks: b.yml
- name: a file beside the one that tasks_from names is not found
  exit: refused
  files:
    roles/r/tasks/sub/other.yml: |
      - import_tasks: sibling.yml
    roles/r/tasks/sub/sibling.yml: |
      - debug: { msg: never }
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - import_role: { name: r, tasks_from: sub/other }
- name: a playbook in another folder sees the files of variables beside itself
  playbooks: [plays/site.yml]
  files:
    group_vars/all.yml: |
      of_inventory: yes
      both: inventory
    plays/group_vars/all.yml: |
      of_main: yes
      both: main
    plays/group_vars/nodes.yml: |
      of_main_group: yes
    plays/host_vars/h1.yml: |
      of_main_host: yes
    plays/other/group_vars/all.yml: |
      of_other: yes
      both: other
    plays/other/host_vars/h1.yml: |
      of_other_host: "{{ both }}!"
    plays/other/deep/group_vars/nodes.yml: |
      of_deep: yes
    plays/show.yml: |
      - debug:
          msg: "{{ of_inventory | default('-') }} {{ of_main | default('-') }} {{ of_main_group | default('-') }} {{ of_main_host | default('-') }} {{ of_other | default('-') }} {{ of_other_host | default('-') }} {{ of_deep | default('-') }} {{ both }}"
      - debug: { msg: "{{ hostvars['h1'].both }} {{ hostvars['h1'].of_other_host | default('-') }} {{ hostvars['h1'].of_main_host | default('-') }} {{ playbook_dir | basename }}" }
    plays/other/p.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - import_tasks: ../show.yml
          - set_fact: { kept: "{{ both }}" }
      - import_playbook: deep/q.yml
    plays/other/deep/q.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - import_tasks: ../../show.yml
          - assert: { that: of_deep is true }
    plays/site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - import_tasks: show.yml
          - assert: { that: of_main is true }
      - ansible.builtin.import_playbook: other/p.yml
      - hosts: h1
        gather_facts: false
        tasks:
          - import_tasks: show.yml
          - debug: { var: kept }
- name: two playbooks of two folders see their own files of variables
  playbooks: [a/site.yml, b/site.yml]
  files:
    a/group_vars/all.yml: "of_a: yes\nboth: a\n"
    b/group_vars/all.yml: "of_b: yes\nboth: b\n"
    a/site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: "{{ of_a | default('-') }} {{ of_b | default('-') }} {{ both }}" }
    b/site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: "{{ of_a | default('-') }} {{ of_b | default('-') }} {{ both }}" }
- name: items that stand twice in a loop of an include
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - include_tasks: "{{ item }}.yml"
            loop: "{{ ['a', 'b', 'a', 'a'] if inventory_hostname == 'h1' else ['a', 'a'] }}"
    a.yml: |
      - debug: { msg: "a {{ item }}" }
      - debug: { msg: second }
    b.yml: |
      - debug: { msg: "b {{ item }}" }
- name: an include with run_once runs what it brings on the first host alone
  files:
    t.yml: "- { debug: { msg: \"in {{ inventory_hostname }}\" } }\n"
    roles/r/tasks/main.yml: "- { debug: { msg: \"role {{ inventory_hostname }}\" } }\n"
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        vars: { once: false }
        tasks:
          - { include_tasks: t.yml, run_once: true }
          - { include_tasks: t.yml, run_once: "{{ once }}" }
          - { include_role: { name: r }, run_once: true }
          - { include_tasks: t.yml, run_once: true, when: inventory_hostname == 'h2' }
          - block: [{ include_tasks: t.yml }]
            run_once: true
          - { debug: { msg: all } }
