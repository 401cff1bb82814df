- name: check mode changes nothing, and tells what would change
  args: [--check]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy: { content: "new\n", dest: "{{ scratch }}/file" }
            register: told
            notify: told
          - debug: msg="{{ told is changed }} {{ ansible_check_mode }}"
          - file: { path: "{{ scratch }}/dir", state: directory }
          - debug: msg=only-for-real
            when: not ansible_check_mode
        handlers:
          - name: told
            debug: msg=handler
- name: a task leaves check mode, and another is always in it
  args: [--check]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: echo real
            check_mode: false
            register: told
          - debug: msg="{{ told.stdout }}"
          - copy: { content: "real\n", dest: "{{ scratch }}/real" }
            check_mode: false
          - copy: { content: "new\n", dest: "{{ scratch }}/real" }
          - lineinfile: { path: "{{ scratch }}/real", line: more }
            check_mode: "{{ ansible_check_mode }}"
- name: check_mode of a play, a block and an expression
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        check_mode: true
        tasks:
          - copy: { content: "a\n", dest: "{{ scratch }}/a" }
          - copy: { content: "b\n", dest: "{{ scratch }}/b" }
            check_mode: false
      - hosts: h1
        gather_facts: false
        vars: { dry: true }
        tasks:
          - check_mode: "{{ dry }}"
            block:
              - copy: { content: "c\n", dest: "{{ scratch }}/c" }
              - debug: msg="{{ ansible_check_mode }}"
          - copy: { content: "d\n", dest: "{{ scratch }}/d" }
            check_mode: "{{ not dry }}"
- name: diff of a play and of a task
  args: [--diff]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy: { content: "a\n", dest: "{{ scratch }}/a" }
          - copy: { content: "b\n", dest: "{{ scratch }}/a" }
            diff: false
          - debug: msg="{{ ansible_diff_mode }}"
- name: the environment of a play, a block and a task, with variables in it
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        environment:
          FROM_PLAY: play
          WHO: "{{ inventory_hostname }}"
        vars: { more: { EXTRA: e } }
        tasks:
          - command: sh -c 'echo $FROM_PLAY $WHO $EXTRA'
            register: told
            changed_when: false
          - environment: { WHO: block }
            block:
              - command: sh -c 'echo $FROM_PLAY $WHO $EXTRA'
                changed_when: false
              - command: sh -c 'echo $FROM_PLAY $WHO $EXTRA'
                environment: "{{ more }}"
                changed_when: false
          - shell: echo $FROM_PLAY $NUMBER $TRUTH "$SPACES"
            environment: { NUMBER: 7, TRUTH: "true", SPACES: "a  b $HOME" }
            changed_when: false
          - debug: msg="{{ lookup('env', 'FROM_PLAY') | default('none', true) }}"
- name: module_defaults of a play, a block and a group, with templates
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        module_defaults:
          copy: { mode: "0600", dest: "{{ scratch }}/by-default" }
          ansible.builtin.file: { mode: "0700" }
        tasks:
          - copy: { content: "one\n" }
          - copy: { content: "two\n", dest: "{{ scratch }}/two", mode: "0640" }
          - module_defaults: { copy: { mode: "0604" } }
            block:
              - ansible.builtin.copy: { content: "three\n", dest: "{{ scratch }}/three" }
              - copy: { content: "four\n" }
                module_defaults: { copy: { dest: "{{ scratch }}/four" } }
          - file: { path: "{{ scratch }}/dir", state: directory }
- name: become without need, of a play, a block and a task
  live: prints the name of the user
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        become: false
        tasks:
          - command: id -un
            register: told
            changed_when: false
          - become: true
            become_user: nobody
            become_method: sudo
            block:
              - command: id -un
                become: false
                changed_when: false
          - debug: msg="{{ told.stdout }} {{ ansible_become | default('-') }}"
- name: prompts with defaults, private or not, and -e over them
  args: [-e, 'asked=given place=extra']
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars_prompt:
          - { name: asked, prompt: "What", private: false }
          - { name: place, prompt: "Where", default: somewhere }
        vars: { derived: "{{ asked }}/{{ place }}" }
        tasks:
          - debug: msg="{{ asked }} {{ place | length }} {{ derived | length }}"
- name: tags of plays, roles, includes and handlers together
  args: [--tags, 'config,never_alone']
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        roles:
          - { role: r, tags: [config] }
          - role: other
        tasks:
          - include_tasks: inc.yml
            tags: config
          - include_tasks: { file: inc.yml, apply: { tags: config } }
            tags: config
          - import_tasks: inc.yml
            tags: [config]
          - debug: msg=never
            tags: [never, never_alone]
          - debug: msg=always
            tags: always
          - command: echo changed
            tags: [config]
            notify: told
        handlers:
          - name: told
            debug: msg=handler
    inc.yml: |
      - debug: msg=plain
      - debug: msg=tagged
        tags: config
    roles/r/tasks/main.yml: "- debug: msg=role\n- debug: msg=other\n  tags: other\n"
    roles/other/tasks/main.yml: "- debug: msg=not\n- debug: msg=config\n  tags: config\n"
- name: imports hand their keywords on, includes keep them
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - import_tasks: more.yml
            when: inventory_hostname == 'h1'
            vars: { word: imported }
          - include_tasks: more.yml
            when: inventory_hostname == 'h2'
            vars: { word: included }
          - import_role: { name: r }
            vars: { word: of-role }
            when: word == 'of-role'
          - debug: msg="{{ word | default('none') }} {{ of_vars | default('none') }}"
    more.yml: |
      - set_fact: { seen: "{{ word }}" }
      - debug: msg="{{ seen }}"
        when: seen == word
    roles/r/tasks/main.yml: |
      - debug: msg="{{ word }} {{ of_vars }}"
    roles/r/vars/main.yml: "of_vars: v\n"
