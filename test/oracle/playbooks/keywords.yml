- name: environment of plays, blocks, roles and tasks is put together
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { path: "/opt/{{ inventory_hostname }}" }
        environment:
          A: play
          B: play
          P: "{{ path }}"
        tasks:
          - shell: echo "$A $B $C $P"
            register: a
          - block:
              - shell: echo "$A $B $C $P"
                environment: { C: task }
                register: b
              - shell: echo "$A $B $C"
                environment: "{{ from_var }}"
                vars: { from_var: { A: var, C: 5 } }
                register: c
            environment: { B: block }
          - debug: msg="{{ a.stdout }} | {{ b.stdout }} | {{ c.stdout }}"
          - shell: echo "$A ${B-unset}"
            environment:
              - { A: one, B: one }
              - { A: two }
            register: d
          - debug: msg="{{ d.stdout }}"
- name: environment leaves out what reads ansible_env before the facts are there
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        environment:
          A: kept
          B: "{{ ansible_env.PATH }}:/opt"
        tasks:
          - shell: echo "$A ${B-unset}"
            register: a
          - debug: msg="{{ a.stdout }}"
      - hosts: h1
        gather_subset: [min]
        environment:
          B: "{{ ansible_env.PATH }}:/opt"
        tasks:
          - shell: echo "${B##*:}"
            register: b
          - debug: msg="{{ b.stdout }}"
- name: vars_files without a file are skipped
  files:
    there.yml: "a: 1"
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars_files: [there.yml, optional.yml, [one.yml, other.yml], "{{ inventory_hostname }}-own.yml"]
        tasks:
          - debug: msg="{{ a }} {{ b | default('unset') }}"
- name: module_defaults of plays, blocks and groups
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        module_defaults:
          copy:
            mode: "0640"
            content: default
          debug:
            msg: "by default {{ inventory_hostname }}"
        tasks:
          - debug:
          - debug: { msg: given }
          - copy: { dest: "{{ scratch }}/a" }
          - ansible.builtin.copy: { dest: "{{ scratch }}/b", content: own }
          - block:
              - copy: { dest: "{{ scratch }}/c" }
              - copy: { dest: "{{ scratch }}/d" }
                module_defaults:
                  ansible.builtin.copy: { mode: "0666", content: task }
            module_defaults:
              copy: { mode: "0600", content: of the block }
          - include_tasks: more.yml
          - include_role: { name: r }
    more.yml: "- debug:\n"
    roles/r/tasks/main.yml: "- copy: { dest: \"{{ scratch }}/r\" }\n"
- name: prompts take their default where nobody can answer, and -e answers them
  args: [-e, given=answer]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars_prompt:
          - name: asked
            prompt: What?
            default: nothing
            private: false
          - name: given
            prompt: And?
          - { name: computed, prompt: "x", default: "{{ 1 + 1 }}" }
        vars: { asked: play, over: "{{ asked }}!" }
        tasks:
          - debug: msg="{{ asked }} {{ given | length }} {{ over }} {{ computed }} {{ computed | type_debug }}"
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ asked | default('gone') }}"
- name: one prompt needs no list, and a play may say user
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        user: somebody
        vars_prompt: { name: asked, prompt: "What?", default: nothing, private: no }
        tasks:
          - debug: { msg: "{{ asked }}" }
- name: a server that does not answer has a status too
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - uri: { url: "http://127.0.0.1:1/", status_code: [200, -1] }
            register: r
            no_log: true
          - debug: { msg: "{{ r.status }} {{ r is failed }}" }
- name: names of plays and tasks are templates
  files:
    site.yml: |
      - name: "play {{ word }} {{ groups['nodes'] | length }}"
        hosts: "{{ target }}"
        gather_facts: false
        vars: { word: one, target: "h1,h2" }
        tasks:
          - name: "task {{ word }}"
            debug: msg=x
          - name: "on {{ inventory_hostname }}"
            debug: msg=x
          - debug: msg=unnamed
          - ansible.builtin.debug: msg=unnamed
          - name: ""
            debug: msg=empty
          - block:
              - debug: msg=inner
            name: "block {{ word }}"
          - meta: flush_handlers
      - hosts: h1
        gather_facts: false
        tasks: []
- name: blocks hand down their keywords
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - block:
              - debug: msg="{{ a }} {{ b }}"
                vars: { b: task }
              - block:
                  - debug: msg="{{ a }} {{ b }}"
                when: inventory_hostname == 'h2'
                vars: { a: inner }
              - fail: { msg: "let go" }
                when: a == 'block'
            vars: { a: block, b: block }
            ignore_errors: true
            when: [true]
          - debug: msg=after
- name: rescue and always
  exit: failed
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - block:
              - name: breaks on two
                fail: { msg: "on {{ inventory_hostname }}" }
                when: inventory_hostname != 'h3'
              - debug: msg=rest
            rescue:
              - debug: msg="{{ ansible_failed_task.name }} {{ ansible_failed_result.msg }}"
              - fail: { msg: again }
                when: inventory_hostname == 'h2'
              - debug: msg=rescued
            always:
              - debug: msg=always
          - debug: msg="after {{ ansible_failed_task.name | default('nothing') }}"
- name: pre_tasks, roles, tasks, post_tasks and handlers come in this order
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        handlers:
          - name: told
            debug: msg="told {{ n }}"
        post_tasks:
          - set_fact: { n: post }
            notify: told
            changed_when: true
        tasks:
          - set_fact: { n: tasks }
            notify: told
            changed_when: true
        roles: [r]
        pre_tasks:
          - set_fact: { n: pre }
            notify: told
            changed_when: true
    roles/r/tasks/main.yml: |
      - debug: msg="role {{ n }}"
        changed_when: true
        notify: told
- name: vars_files, also the first of a list that is there
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars: { a: play, os: debian }
        vars_files:
          - vars/a.yml
          - ["vars/{{ os }}-12.yml", "vars/{{ os }}.yml", vars/default.yml]
          - "vars/{{ inventory_hostname }}.yml"
        tasks:
          - debug: msg="{{ a }} {{ family }} {{ own }}"
    vars/a.yml: "a: file\n"
    vars/debian.yml: "family: deb\n"
    vars/default.yml: "family: none\n"
    vars/h1.yml: "own: 1\n"
    vars/h2.yml: "own: 2\n"
- name: old forms of arguments
  files:
    site.yml: |
      - hosts: h1
        gather_facts: no
        tasks:
          - copy: content="a b" dest={{ scratch }}/a mode=0600
          - action: debug msg="by action"
          - action:
              module: debug
              msg: by module
          - local_action: debug msg=local
          - command: echo one two
            args:
              chdir: "{{ scratch }}"
              creates: a
          - command: touch made creates=made chdir={{ scratch }}
          - shell: echo "$(pwd)" > here
            args: { chdir: "{{ scratch }}" }
          - file: path={{ scratch }}/d state=directory mode=u=rwx,go=
          - debug: msg={{ 1 + 1 }}
          - debug: var=groups.nodes
          - with_items: [[1, 2], 3]
            debug: msg={{ item }}
- name: ignored errors, changed_when and failed_when of several conditions
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - command: "echo {{ inventory_hostname }}"
            register: r
            changed_when:
              - r.stdout == 'h1'
              - r.rc == 0
            failed_when:
              - r.rc != 0
              - r.stdout == 'h2'
          - command: "false"
            register: f
            failed_when: false
            changed_when: f.rc == 1
          - debug: msg="{{ f is failed }} {{ f is changed }} {{ f.failed_when_result }}"
          - command: echo ok
            register: g
            failed_when: "'ok' in g.stdout"
            ignore_errors: "{{ inventory_hostname is defined }}"
          - debug: msg="{{ g is failed }} {{ g.msg | default('no msg') }}"
          - shell: exit 2
            ignore_errors: true
            changed_when: false
            register: h
          - debug: msg="{{ h.rc }} {{ h.changed }} {{ h.failed }}"
- name: loops of plays in all their ways
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          services: { web: { port: 80 }, db: { port: 5432 } }
        tasks:
          - debug: msg="{{ item.key }}={{ item.value.port }}"
            loop: "{{ services | dict2items }}"
          - debug: msg="{{ item.key }}={{ item.value.port }}"
            with_dict: "{{ services }}"
          - debug: msg="{{ index }} {{ thing }} {{ ansible_loop.index }}/{{ ansible_loop.length }}"
            loop: [a, b]
            loop_control: { loop_var: thing, index_var: index, extended: true, label: "{{ thing }}" }
          - debug: msg="{{ item }}"
            loop: "{{ query('nested', [1, 2], ['x']) }}"
          - debug: msg="{{ item }}"
            loop: "{{ range(0, 6, 2) | list }}"
            when: item > 0
          - debug: msg="{{ item }}"
            with_items: ["{{ services.keys() | list }}", [more, [nested]]]
          - debug: msg="{{ item }}"
            loop: "{{ nothing | default([]) }}"
          - command: "echo {{ item }}"
            loop: [1, 2, 3]
            register: out
            when: item != 2
            changed_when: item == 3
          - debug: msg="{{ out.results | selectattr('skipped', 'undefined') | map(attribute='stdout') | list }} {{ out is changed }} {{ out.results[1].skipped }}"
- name: blocks in blocks, with what is rescued and what always runs
  exit: failed
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - block:
              - block:
                  - fail: { msg: "inner {{ inventory_hostname }}" }
                    when: inventory_hostname == 'h1'
                  - debug: msg=inner-rest
                rescue:
                  - debug: msg="inner rescue {{ ansible_failed_result.msg }}"
                  - fail: { msg: rescue fails }
                always:
                  - debug: msg=inner-always
              - fail: { msg: "outer {{ inventory_hostname }}" }
                when: inventory_hostname == 'h2'
            rescue:
              - debug: msg="outer rescue {{ ansible_failed_task.action }} {{ ansible_failed_result.msg }}"
            always:
              - debug: msg=outer-always
              - fail: { msg: at the end }
                when: inventory_hostname == 'h3'
          - debug: msg=after
- name: any_errors_fatal and the plays that follow
  exit: failed
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        any_errors_fatal: true
        tasks:
          - fail:
            when: inventory_hostname == 'h2'
          - debug: msg=not-reached
        handlers:
          - name: never
            debug: msg=never
      - hosts: all
        gather_facts: false
        tasks:
          - debug: msg=next
- name: what a play says of itself may be computed from its variables, files and roles
  live: prints the name of the operating system
  args: [-e, from_extra=true]
  exit: failed
  files:
    roles/r/defaults/main.yml: |
      from_defaults: false
      target: h2
    roles/r/vars/main.yml: |
      from_role: "no"
    roles/r/tasks/main.yml: |
      - debug: { msg: "{{ ansible_facts.system | default('none') }}" }
    vf.yml: |
      from_file: false
      in_file: h1
    site.yml: |
      - name: "by defaults {{ from_defaults }}"
        hosts: "{{ target }}"
        gather_facts: "{{ from_defaults }}"
        roles: [r]
      - hosts: "{{ own }}"
        vars_files: ["vf.yml", "{{ nowhere | default('vf.yml') }}"]
        vars: { own: "{{ in_file }}" }
        gather_facts: "{{ from_file or from_role }}"
        roles: [r]
      - hosts: "{{ ansible_limit | default('h3') }}"
        gather_facts: "{{ from_role }}"
        roles: [r]
      - hosts: h1
        gather_facts: "{{ omit }}"
        force_handlers: "{{ from_extra }}"
        tasks:
          - debug: { msg: "{{ ansible_facts.system | default('none') }}" }
          - command: "true"
            notify: told
          - fail: { msg: ends here }
        handlers:
          - name: told
            debug: { msg: told }
- name: what a play says of itself does not come from the inventory
  exit: refused
  files:
    group_vars/all.yml: |
      gathers: false
    site.yml: |
      - hosts: h1
        gather_facts: "{{ gathers }}"
        tasks:
          - debug: { msg: never }
- name: files of variables that hold nothing but comments
  files:
    comments.yml: "---\n# vars of web\n"
    empty.yml: ""
    null.yml: "null\n"
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars_files: [comments.yml, empty.yml, null.yml]
        tasks:
          - include_vars: comments.yml
          - include_vars: {file: empty.yml, name: them}
          - debug: {msg: "{{ them }}"}
