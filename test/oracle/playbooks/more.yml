- name: variables of registered results in templates of files, with loops over hosts
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - command: echo {{ inventory_hostname | replace('h', '10.0.0.') }}
            register: address
            changed_when: false
          - template: { src: hosts.j2, dest: "{{ scratch }}/hosts", mode: "0644" }
            register: written
          - debug: msg="{{ written is changed }} {{ written.checksum == hostvars.h1.written.checksum }}"
    templates/hosts.j2: |
      {% for host in groups.all | sort %}
      {{ hostvars[host].address.stdout }} {{ host }}{{ ' # me' if false }}
      {% endfor %}
      {%- if groups.nope is defined %}
      none
      {% endif %}
- name: facts of set_fact with cacheable, and their strength
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { word: play }
        tasks:
          - debug: msg="{{ word }}"
          - set_fact: { word: fact }
          - debug: msg="{{ word }}"
          - debug: msg="{{ word }}"
            vars: { word: task }
          - set_fact: { kept: one, cacheable: true }
          - debug: msg="{{ kept }} {{ ansible_facts.kept }}"
      - hosts: h1
        gather_facts: false
        vars: { word: next }
        tasks:
          - debug: msg="{{ word }} {{ kept }}"
- name: include_vars in its forms, and where it counts
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - include_vars: "{{ item }}"
            with_first_found: ["{{ inventory_hostname }}.yml", default.yml]
          - include_vars: { file: more.yml, name: more }
          - include_vars: { dir: vars/all, extensions: [yml], ignore_files: [skip.yml] }
          - debug: msg="{{ word }} {{ more.deep.er }} {{ one }} {{ two }} {{ skipped | default('none') }}"
          - debug: msg="{{ word }}"
            vars: { word: task }
    vars/h1.yml: "word: of-h1\n"
    vars/default.yml: "word: default\n"
    vars/more.yml: "deep: { er: yes-it-is }\n"
    vars/all/a.yml: "one: 1\n"
    vars/all/b.yml: "two: 2\n"
    vars/all/skip.yml: "skipped: true\n"
- name: with_first_found of include_vars and template in a role
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        roles: [r]
    roles/r/tasks/main.yml: |
      - include_vars: "{{ item }}"
        with_first_found:
          - "{{ inventory_hostname }}.yml"
          - default.yml
      - template: { src: "{{ item }}", dest: "{{ scratch }}/out", mode: "0644" }
        with_first_found:
          - files: ["{{ inventory_hostname }}.j2", "default.j2"]
      - copy: { src: "{{ item }}", dest: "{{ scratch }}/copied", mode: "0644" }
        with_first_found: [none, plain.txt]
      - debug: msg="{{ word }}"
      - include_tasks: "{{ item }}"
        with_first_found:
          - files: ["of-{{ inventory_hostname }}.yml"]
            skip: true
    roles/r/tasks/of-h2.yml: "- debug: msg=tasks-of-h2\n"
    roles/r/vars/h1.yml: "word: of-h1\n"
    roles/r/vars/default.yml: "word: default\n"
    roles/r/templates/h2.j2: "two {{ word }}\n"
    roles/r/templates/default.j2: "any {{ word }}\n"
    roles/r/files/plain.txt: "plain\n"
- name: roles with parameters, several times, and what they register
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        roles:
          - { role: app, unit: one, listen_on: 1 }
          - role: app
            vars: { unit: two, listen_on: 2 }
            when: unit != 'three'
          - { role: app, unit: three, listen_on: 3, when: false }
        tasks:
          - debug: msg="{{ started | default([]) }}"
          - include_role: { name: app }
            vars: { unit: "{{ item }}", listen_on: "{{ 10 + at }}" }
            loop: [four, five]
            loop_control: { index_var: at }
          - debug: msg="{{ started }}"
    roles/app/defaults/main.yml: "listen_on: 0\nproto: tcp\n"
    roles/app/tasks/main.yml: |
      - set_fact: { started: "{{ started | default([]) + [unit ~ ':' ~ listen_on ~ '/' ~ proto] }}" }
      - include_tasks: extra.yml
        when: listen_on | int > 10
    roles/app/tasks/extra.yml: "- debug: msg=\"extra {{ unit }} {{ role_name }}\"\n"
- name: handlers that include, import and listen, notified by several tasks
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - command: echo a
            notify: [first, all of them]
            when: inventory_hostname == 'h1'
          - command: echo b
            notify: all of them
            loop: [1, 2]
        handlers:
          - name: first
            debug: msg="first {{ inventory_hostname }}"
          - name: second
            listen: all of them
            include_tasks: handler.yml
          - name: third
            listen: [all of them, others]
            debug: msg="third {{ inventory_hostname }}"
            when: inventory_hostname == 'h2'
    handler.yml: |
      - debug: msg="included {{ inventory_hostname }}"
      - command: echo of-handler
        notify: third
- name: a handler that fails on one host, with force_handlers on the others
  exit: failed
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - command: echo a
            notify: [one, two]
        handlers:
          - name: one
            fail: msg=no
            when: inventory_hostname == 'h1'
          - name: two
            debug: msg="{{ inventory_hostname }}"
        post_tasks:
          - debug: msg="post {{ inventory_hostname }}"
- name: undefined in conditions, defaults of many kinds and mandatory
  exit: failed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { empty: "", zero: 0, nothing: null, deep: { a: {} } }
        tasks:
          - debug:
              msg:
                - "{{ empty | default('e') }}|{{ empty | default('e', true) }}"
                - "{{ zero | default(5, true) }}|{{ nothing | default('n') }}|{{ nothing | default('n', true) }}"
                - "{{ deep.a.b.c | default('none') }}|{{ deep['x'] | default({}) }}"
                - "{{ (deep.a.b | default({})).c | default('chain') }}"
          - debug: msg=run
            when: deep.a.b is not defined and zero is defined
          - debug: msg="{{ lookup('vars', 'not_there', default='dflt') }} {{ hostvars.h2.not_there | default('-') }}"
          - debug: msg="{{ deep.a[inventory_hostname] | mandatory('a.h1 must be there') }}"
- name: texts, numbers and booleans as they go through variables
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          port: "8080"
          flag: "no"
          yes_word: yes
          number: 010
          version: 1.10
          list: "{{ [port | int, flag | bool, yes_word] }}"
          joined: "{{ port }}{{ 1 }}"
          lone: "{{ port }}"
        tasks:
          - debug: msg="{{ list }} {{ joined }} {{ lone }} {{ lone is string }} {{ version }}"
          - debug: var=version
          - debug: msg="{{ port == '8080' }} {{ port | int == 8080 }} {{ flag | bool }} {{ '1.10' is version('1.9', '>') }}"
          - set_fact: { as_text: "{{ 5 }}", as_list: "{{ '[1, 2]' }}", real_list: "{{ '[1, 2]' | from_json }}" }
          - debug: msg="{{ as_text is number }} {{ as_list is string }} {{ real_list is sequence }} {{ real_list | sum }}"
- name: limits with patterns, and hosts of a play by patterns
  inventory: |
    [web]
    web01 ansible_host=1.1.1.1
    web02
    [db]
    db01
    db02
    [prod:children]
    web
    db
  args: [--limit, 'prod:!web02']
  files:
    site.yml: |
      - hosts: web*
        gather_facts: false
        tasks:
          - debug: msg="{{ inventory_hostname }} {{ ansible_play_hosts_all }} {{ groups.web }}"
      - hosts: "~(web|db)0[12]"
        gather_facts: false
        tasks:
          - debug: msg="{{ ansible_play_hosts | join(' ') }}"
            run_once: true
      - hosts: prod:&db:!db02
        gather_facts: false
        tasks:
          - debug: msg="{{ inventory_hostname }}"
      - hosts: db[0]
        gather_facts: false
        tasks:
          - debug: msg="{{ inventory_hostname }} {{ ansible_limit }}"
- name: start-at-task goes on where it is told
  args: [--start-at-task, third]
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - { name: first, debug: { msg: one } }
          - block:
              - { name: second, debug: { msg: two } }
              - { name: third, debug: { msg: three } }
            always:
              - { name: always, debug: { msg: always } }
          - { name: fourth, debug: { msg: four } }
      - hosts: h1
        gather_facts: false
        tasks:
          - { name: next, debug: { msg: next } }
- name: the same anchors and merges in YAML as Ansible reads them
  needs: [root]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          base: &base { owner: root, mode: "0644" }
          more: { <<: *base, mode: "0600", extra: 1 }
          folded: >-
            one
            two
          kept: |+
            a

          quoted: 'it''s'
          plain: a:b
        tasks:
          - debug: msg="{{ more }} {{ folded }} {{ kept | length }} {{ quoted }} {{ plain }}"
          - copy: { <<: *base, content: "x\n", dest: "{{ scratch }}/x" }
- name: assert and fail inside roles, rescued with what they say
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - block:
              - import_role: { name: checks }
                vars: { wanted: "{{ 2 if inventory_hostname == 'h1' else 9 }}" }
            rescue:
              - set_fact: { problem: "{{ ansible_failed_result.msg }}" }
          - debug: msg="{{ problem | default('fine') }} {{ ansible_play_hosts | map('extract', hostvars) | selectattr('problem', 'defined') | list | length }}"
    roles/checks/tasks/main.yml: |
      - assert:
          that: wanted | int < 5
          fail_msg: "{{ role_name }}: {{ wanted }} is too much for {{ inventory_hostname }}"
          success_msg: good
- name: command and shell with their arguments
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: { cmd: pwd, chdir: "{{ scratch }}" }
            changed_when: false
          - command: { argv: [printf, '%s|', "a b", "$NO_SUCH_NAME"] }
            changed_when: false
          - command: cat
            args: { stdin: "typed", stdin_add_newline: false }
            changed_when: false
          - shell: |
              set -e
              for x in a b; do
                echo "$x"
              done | tac
            args: { executable: /bin/bash, chdir: / }
            changed_when: false
          - command: "echo '{{ 'quo ted' }}' \"two  spaces\""
            changed_when: false
          - shell: "false || echo rescued; exit 0"
            changed_when: false
          - raw: echo raw
            changed_when: false
          - command: sh -c 'printf "no newline"; printf "err" >&2'
            changed_when: false
          - command: printf '\n\nlines\n\n'
            args: { strip_empty_ends: false }
            changed_when: false
- name: a condition may be a word of YAML 1.1
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: "true"
            changed_when: no
          - debug: msg=runs
            when: yes
          - debug: msg=never
            when: off
          - command: "false"
            changed_when: False
            failed_when: No
          - debug: msg=both
            when:
              - yes
              - inventory_hostname == 'h1'
- name: facts that a module finds are there for the next task
  live: reads the users and packages of the machine
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - getent: {database: passwd, key: root}
          - debug: msg="{{ getent_passwd.root.4 }} {{ ansible_facts.getent_passwd.root.4 }}"
          - package_facts:
            no_log: true
          - debug: msg="{{ 'dpkg' in ansible_facts.packages }}"
- name: the name of a handler may read variables
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: {service: web}
        tasks:
          - command: "true"
            notify: "restart {{ service }}"
          - meta: flush_handlers
          - command: "true"
            notify: restart web
        handlers:
          - name: "restart {{ service }}"
            debug: msg=restarted
          - name: "reload {{ service }}"
            debug: msg=reloaded
- name: an environment variable that is not set gives the default
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ lookup('env', 'HLB_IS_NOT_SET', default='dd') }}-{{ lookup('env', 'HLB_IS_NOT_SET') }}-"
- name: a condition that is a text or a list
  exit: failed
  differs:
    why: a condition that is a text, a number or a list
    exit: refused
    says: playbook/no-boolean
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: {word: no-boolean, nothing: "", some: [1]}
        tasks:
          - name: text
            debug: msg=text
            when: word
          - name: empty
            debug: msg=empty
            when: nothing
          - name: list
            debug: msg=list
            when: some
- name: variables with the names of template functions
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { range: 1-2 }
        tasks:
          - command: echo 5
            register: now
            changed_when: false
          - set_fact: { namespace: kube-system }
          - debug: msg="{{ now.stdout }} {{ namespace }} {{ range }}"
- name: names of facts that are computed in name=value
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - set_fact: "{{ item }}=on {{ item }}_port=80"
            loop: [red, blue]
          - debug: msg="{{ red }} {{ blue }} {{ red_port }}"
- name: a role that imports another of its own files, and parameters that a comma has cut
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        roles:
          - { role: web, tags: one,two-b }
    roles/web/tasks/main.yml: |
      - import_role: { name: web, tasks_from: more.yml }
    roles/web/tasks/more.yml: |
      - debug: { msg: more }
- name: clear_host_errors in an always section
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - block:
              - fail:
            rescue:
              - fail:
            always:
              - meta: clear_host_errors
          - debug: { msg: on }
- name: the module of an action is computed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { print: debug, run: command }
        tasks:
          - { name: text, action: "{{ print }} msg=hello" }
          - { name: mapping, action: { module: "{{ print }}", msg: "{{ run }}" } }
          - { name: free, action: "{{ run }} echo a b", register: ran }
          - debug: { msg: "{{ ran.stdout }}" }
