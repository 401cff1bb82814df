- name: no_log hides what a task tells, not what it registers
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { secret: s3cret }
        tasks:
          - debug: msg="{{ secret }}"
            no_log: true
            register: told
          - debug: msg="{{ told.msg | length }} {{ told is changed }}"
          - command: echo {{ secret }}
            no_log: true
            register: told
          - debug: msg="{{ told.stdout | length }} {{ told.rc }}"
          - command: echo {{ secret }}
            no_log: "{{ secret == 's3cret' }}"
          - no_log: true
            block:
              - command: echo of a block
              - set_fact: { kept: "{{ secret }}" }
          - debug: msg="{{ kept | length }}"
- name: no_log of a loop keeps one entry an item
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: echo {{ item.name }}
            loop: [{ name: a, secret: x }, { name: b, secret: y }]
            no_log: true
            register: told
            changed_when: item.name == 'a'
          - debug: msg="{{ told.results | map(attribute='stdout') | list }} {{ told.results | map(attribute='item.name') | list }}"
            when: told is changed
          - command: echo {{ item }}
            loop: [a, b]
            no_log: "{{ item == 'a' }}"
            changed_when: false
          - debug: msg="{{ item }}"
            loop: [a, b]
            when: item == 'b'
            no_log: true
- name: a failure under no_log
  exit: failed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: sh -c 'echo s3cret; exit 3'
            no_log: true
            ignore_errors: true
            register: told
          - debug: msg="{{ told.rc }} {{ told.stdout | length }}"
          - block:
              - fail: msg=s3cret
                no_log: true
            rescue:
              - debug: msg="{{ ansible_failed_result.msg | length }} {{ ansible_failed_task.name | default('-') }}"
          - fail: msg="{{ item }}"
            loop: [a, b]
            no_log: true
- name: debug below its verbosity is skipped
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: quiet, verbosity: 2 }
            register: told
          - debug: msg="{{ told is skipped }} {{ told.skipped_reason }} {{ told.msg | default('-') }}"
          - debug: { var: inventory_hostname, verbosity: 0 }
- name: debug prints what it is given, in all its forms
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          list: [1, two, { three: 3 }]
          text: "a: b"
          nothing: null
        tasks:
          - debug:
          - debug: var=list
          - debug: { var: "list[2].three" }
          - debug: { var: "list | length" }
          - debug: { msg: "{{ list }}" }
          - debug: { msg: ["{{ text }}", "{{ nothing }}", 7, true] }
          - debug: { msg: { key: "{{ list[0] }}" } }
          - debug: { var: hostvars.h2.inventory_hostname }
          - debug: { var: undefined_name is defined }
- name: what is registered of tasks that are skipped, changed and failed
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - command: echo {{ inventory_hostname }}
            when: inventory_hostname != 'h2'
            register: told
          - debug:
              msg:
                - "{{ told is skipped }} {{ told is changed }} {{ told is failed }} {{ told is succeeded }} {{ told is success }}"
                - "{{ told.stdout | default('none') }} {{ told.rc | default(-1) }} {{ told.skip_reason | default('-') }}"
          - command: sh -c 'echo out; echo err >&2; exit 4'
            register: told
            ignore_errors: true
          - debug: msg="{{ told.rc }} {{ told.stdout_lines }} {{ told.stderr_lines }} {{ told.failed }} {{ told.changed }}"
- name: registering again, and inside of blocks and includes
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: echo one
            register: told
          - debug: msg="{{ told.stdout }}"
          - command: echo two
            register: told
            when: false
          - debug: msg="{{ told is skipped }} {{ told.stdout | default('gone') }}"
          - include_tasks: more.yml
          - debug: msg="{{ inner.stdout }} {{ told.stdout }}"
          - block:
              - command: echo block
                register: of_block
          - debug: msg="{{ of_block.stdout }}"
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ inner.stdout }} {{ of_block.stdout }}"
    more.yml: |
      - command: echo inner
        register: inner
      - command: echo {{ inner.stdout }} again
        register: told
- name: failed_when and changed_when read the result they judge
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: sh -c 'echo warning; exit 2'
            register: told
            failed_when: told.rc not in [0, 2]
            changed_when: "'warning' in told.stdout"
          - debug: msg="{{ told.failed }} {{ told.changed }} {{ told.failed_when_result }}"
          - command: echo all well
            register: told
            failed_when: ["'well' in told.stdout", told.rc == 0]
            ignore_errors: true
          - debug: msg="{{ told.failed }} {{ told.failed_when_result }}"
          - command: echo {{ item }}
            loop: [1, 2, 3]
            register: told
            failed_when: told.stdout == '2'
            changed_when: told.stdout == '3'
            ignore_errors: true
          - debug: msg="{{ told.results | map(attribute='failed') | list }} {{ told.results | map(attribute='changed') | list }}"
- name: until, with retries and delay, and what it leaves
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - shell: echo x >> {{ scratch }}/tries; wc -l < {{ scratch }}/tries
            register: told
            until: told.stdout | int >= 3
            retries: 5
            delay: 0
          - debug: msg="{{ told.stdout }} {{ told.attempts }}"
          - command: sh -c 'exit 1'
            register: told
            until: told.rc == 0
            retries: 2
            delay: 0
            ignore_errors: true
          - debug: msg="{{ told.attempts }} {{ told is failed }}"
          - shell: echo y >> {{ scratch }}/more; test $(wc -l < {{ scratch }}/more) -ge 2
            retries: 3
            delay: 0
            register: told
          - debug: msg="{{ told.attempts }}"
          - shell: echo z >> {{ scratch }}/each-{{ item }}; wc -l < {{ scratch }}/each-{{ item }}
            loop: [a, b]
            register: told
            until: told.stdout | int >= 2
            retries: 3
            delay: 0
          - debug: msg="{{ told.results | map(attribute='attempts') | list }} {{ told.results | map(attribute='stdout') | list }}"
- name: ignore_errors as an expression, and of a block and a play
  exit: failed
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        vars: { lenient: true }
        tasks:
          - fail: msg=one
            ignore_errors: "{{ lenient }}"
          - ignore_errors: true
            block:
              - fail: msg=two
              - command: sh -c 'exit 1'
                ignore_errors: false
                when: inventory_hostname == 'h2'
          - debug: msg="{{ inventory_hostname }}"
          - fail: msg=three
            ignore_errors: "{{ inventory_hostname == 'h1' }}"
          - debug: msg=left
- name: fail and assert, with their own words
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { number: 3, name: web }
        tasks:
          - assert:
              that: [number > 2, "name in ['web', 'db']"]
              success_msg: "{{ name }} is fine"
          - assert: { that: number > 5, fail_msg: "{{ number }} is too little" }
            ignore_errors: true
            register: told
          - debug: msg="{{ told.msg }} {{ told.assertion }} {{ told.evaluated_to }}"
          - assert: { that: [number is defined], quiet: true }
          - assert: { that: "name == 'db'", quiet: true }
            ignore_errors: true
          - fail:
            ignore_errors: true
- name: a program that is not there, or must not be run
  files:
    plain: "echo\n"
    lost!: "#!/no/such/interpreter\n"
    says!: "#!/bin/sh\nexit 127\n"
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: "{{ item }}"
            loop:
              - /no/such/binary --x 'a b'
              - hlbnosuch a
              - "{{ playbook_dir }}/plain"
              - "{{ playbook_dir }}/lost -x"
              - "{{ playbook_dir }}/says"
              - /etc x
              - sh -c 'exit 126'
              - echo $HLB_NO_SUCH
            register: all
            ignore_errors: true
          - debug: { msg: "{{ item.rc }} {{ item.changed }} {{ item.cmd }} {{ item.msg }} {{ item.stderr }} {{ item.stdout }} {{ item.start is defined }}" }
            loop: "{{ all.results }}"
            loop_control: { label: "" }
          - command: { argv: [hlbnosuch, "it's", $HOME_], chdir: / }
            register: one
            failed_when: one.rc != 2
            changed_when: one.rc == 2
          - debug: { var: one.cmd }
          - command: { cmd: ls -l, chdir: "{{ scratch }}/none" }
            register: nowhere
            ignore_errors: true
          - debug: { msg: "{{ nowhere.rc is none }} {{ nowhere.msg }} {{ nowhere.cmd }} {{ nowhere.start }} {{ nowhere.changed }} {{ nowhere.stderr }}" }
          - shell: { cmd: ls -l, chdir: "{{ scratch }}/none" }
            register: nowhere
            failed_when: "'Unable' not in nowhere.msg"
          - shell: hlbnosuch 2>/dev/null
            register: sh
            failed_when: sh.rc != 127
          - debug: { msg: "{{ sh.changed }} {{ sh.msg }} {{ sh.cmd }}" }
- name: commands that cannot be started, or have nowhere to run
  files:
    there: ""
    site.yml: |
      - hosts: h1
        gather_facts: false
        environment: { HLB_WHERE: /no/such, HLB_WORDS: "a  b'c" }
        vars: { nowhere: "{{ scratch }}/none" }
        tasks:
          - command: "{{ item }}"
            loop:
              - $HLB_WHERE/program $HLB_WORDS ${HLB_NOT_SET} '' x$HLB_WHERE
              - echo $HLB_WORDS
              - sh -c 'exit 3' $HLB_WORDS
            register: all
            ignore_errors: true
          - debug: { msg: "{{ item.rc }} {{ item.changed }} {{ item.cmd }} {{ item.msg }} {{ item.stdout }}" }
            loop: "{{ all.results }}"
            loop_control: { label: "" }
          - command: { argv: [$HLB_WHERE/program, $HLB_WORDS], expand_argument_vars: false }
            register: verbatim
            failed_when: verbatim.rc != 2
          - debug: { var: verbatim.cmd }
          - command: { cmd: ls, chdir: "{{ nowhere }}", creates: "{{ playbook_dir }}/there" }
            register: one
            ignore_errors: true
          - shell: { cmd: ls, chdir: "{{ nowhere }}", removes: "{{ playbook_dir }}/gone" }
            register: two
            ignore_errors: true
          - command: { cmd: ls, chdir: "{{ nowhere }}", creates: there }
            register: three
            ignore_errors: true
          - debug: { msg: "{{ item.rc is none }} {{ item.changed }} {{ item.cmd }} {{ item.msg }} {{ item.start is none }}" }
            loop: "{{ [one, two, three] }}"
            loop_control: { label: "" }
          - file: { path: "{{ scratch }}/link", src: "{{ playbook_dir }}", state: link }
          - command: { cmd: touch no, chdir: "{{ scratch }}/link", creates: there }
          - shell: { cmd: echo $HLB_WORDS, executable: /no/such/sh }
            register: sh
            ignore_errors: true
          - debug: { msg: "{{ sh.rc }} {{ sh.changed }} {{ sh.cmd }} {{ sh.msg }}" }
- name: a program without an interpreter
  exit: failed
  differs:
    why: "`command` with a script that lacks its `#!` line"
    exit: ok
    story: ['command: h1 changed', 'debug: h1 ok']
  files:
    bare!: "echo ran\n"
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: "{{ playbook_dir }}/bare"
            register: bare
          - debug: { msg: "{{ bare.stdout }}" }
            failed_when: bare.stdout != 'ran'
- name: servers that give no answer
  needs: [curl]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - uri: { url: "http://127.0.0.1:1/x" }
            register: read
            failed_when: read.status != -1
          - uri: { url: "http://127.0.0.1:1/x", method: POST, body: a, return_content: true }
            register: sent
            ignore_errors: true
          - uri: { url: "http://no-such-host.invalid/x" }
            register: unknown
            ignore_errors: true
          - get_url: { url: "http://127.0.0.1:1/x", dest: "{{ scratch }}/got" }
            register: fetched
            ignore_errors: true
          - debug:
              msg: "{{ item.status | default('-') }} {{ item.msg | regex_replace('-[23]. .*', '') }} {{ item.content | default('-') }} {{ item.redirected | default('-') }}"
            loop: "{{ [read, sent, unknown, fetched] }}"
            loop_control: { label: "" }
- name: files that cannot be edited have Ansible's numbers
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - lineinfile: { path: "{{ scratch }}/none", line: x }
            register: line
            failed_when: line.rc != 257
          - lineinfile: { path: "{{ scratch }}", line: x }
            register: line
            failed_when: line.rc != 256
          - blockinfile: { path: "{{ scratch }}/none", block: x }
            register: block
            ignore_errors: true
          - replace: { path: "{{ item }}", regexp: x }
            loop: ["{{ scratch }}", "{{ scratch }}/none"]
            register: replaced
            ignore_errors: true
          - debug: { msg: "{{ line.msg }} {{ block.msg }} {{ block.rc }} {{ replaced.results | map(attribute='msg') | list }} {{ replaced.results | map(attribute='rc') | list }}" }
- name: arguments that are wrong are told in Ansible's words
  files:
    roles/r/meta/argument_specs.yml: |
      argument_specs:
        main:
          options:
            port_number: { type: int, required: true }
            zeta: { type: str, required: true }
            opts: { type: dict, options: { x: { type: int }, need: { type: str, required: true } } }
    roles/r/tasks/main.yml: |
      - debug: { msg: never }
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          given: { port: abc, mode: c, many: [a, c, d], items: [1, x, { a: 1 }, null, 1.5], sub: { x: z, pick: 3, deep: [{ y: q }] }, d: text, unknown: 1, j: "{{ 1.0 }}" }
          two: { x: "it's" }
        tasks:
          - validate_argument_spec:
              argument_spec:
                port: { type: int }
                zeta: { type: str, required: true }
                alpha: { required: true, aliases: [first] }
                mode: { choices: [a, b] }
                many: { type: list, elements: str, choices: [a, b] }
                items: { type: list, elements: int }
                d: { type: dict }
                j: { type: int }
                sub:
                  type: dict
                  options:
                    x: { type: int }
                    need: { required: true }
                    pick: { type: int, choices: [1, 2] }
                    deep: { type: list, elements: dict, options: { y: { type: int } } }
              provided_arguments: "{{ given }}"
            register: wrong
            ignore_errors: true
          - debug: { var: wrong.msg }
          - validate_argument_spec:
              argument_spec: { a: { type: int }, b: { aliases: [c] }, d: { type: dict, options: { x: { type: int } } } }
              provided_arguments: { a: "1", c: 3, d: "x=1" }
          - block:
              - include_role: { name: r }
                vars: { port_number: "{{ given.port }}", zeta: "{{ [1] }}", opts: "{{ two }}" }
            rescue:
              - debug: { msg: "{{ ansible_failed_result.argument_errors }} {{ ansible_failed_result.validate_args_context }}" }
- name: fail and assert say lists and what else they are given
  files:
    site.yml: |
      - hosts: nodes
        gather_facts: false
        tasks:
          - fail:
              msg: ["no address for {{ inventory_hostname }}", second line]
            ignore_errors: true
            register: f
          - debug: {msg: "{{ f.msg | type_debug }} {{ f.msg[0] }}"}
          - fail: {msg: "{{ {'a': 1} }}"}
            ignore_errors: true
          - fail:
            ignore_errors: true
          - assert:
              that:
                - ansible_connection == 'local'
                - groups['nodes'] | length is odd
                - x is not defined or x
              fail_msg: [one, "two {{ inventory_hostname }}"]
              success_msg: ["fine"]
          - assert: {that: "inventory_hostname in ['h1', 'h2']", quiet: true, msg: "not {{ inventory_hostname }}"}
            ignore_errors: true
- name: conditions know how often a task was tried
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - shell: echo x >> m; wc -l < m
            args: {chdir: "{{ scratch }}"}
            register: r
            until: r.stdout | int == 2
            delay: 0
            changed_when: r.attempts > 1
            failed_when: r.attempts | default(0) > 5
          - command: "true"
            register: once
            until: once is succeeded
            retries: 0
          - debug: {msg: "{{ once.attempts | default('none') }}"}
- name: folders that are copied say where to
  files:
    roles/r/files/tree/r.txt: "r\n"
    roles/r/tasks/main.yml: |
      - copy: {src: tree, dest: "{{ scratch }}/role"}
      - copy: {src: tree/, dest: "{{ scratch }}/role2/", mode: "0600", directory_mode: "0700"}
      - copy: {src: tree/, dest: "{{ scratch }}/role2/", mode: "0600", directory_mode: "0700"}
      - copy: {src: "{{ scratch }}/role2", dest: "{{ scratch }}/role3", remote_src: true, mode: preserve}
      - copy: {src: "{{ scratch }}/role2", dest: "{{ scratch }}/role3", remote_src: true, mode: preserve}
    site.yml: |
      - hosts: h1
        gather_facts: false
        roles: [r]
- name: archives that are unpacked, or need not be
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - shell: mkdir -p d/pkg-1.0/bin && echo bin > d/pkg-1.0/bin/tool && chmod 755 d/pkg-1.0/bin/tool && echo r > d/pkg-1.0/README && tar czf pkg.tgz -C d pkg-1.0 && rm -r d
            args: {chdir: "{{ scratch }}", creates: pkg.tgz}
          - file: {path: "{{ scratch }}/out", state: directory}
          - unarchive:
              src: "{{ scratch }}/pkg.tgz"
              dest: "{{ scratch }}/out"
              remote_src: true
              extra_opts: [--strip-components=1]
              creates: "{{ scratch }}/out/bin/tool"
          - unarchive: {src: "{{ scratch }}/pkg.tgz", dest: "{{ scratch }}/out", remote_src: true, extra_opts: "--strip-components=1", creates: "{{ scratch }}/out/bin/tool"}
          - unarchive: {src: "{{ scratch }}/pkg.tgz", dest: "{{ scratch }}/out", remote_src: true, mode: "0700", list_files: true}
          - unarchive: {src: "{{ scratch }}/pkg.tgz", dest: "{{ scratch }}/out", remote_src: true, mode: "0700"}
          - unarchive: {src: "{{ scratch }}/pkg.tgz", dest: "{{ scratch }}/nowhere", remote_src: true}
            ignore_errors: true
          - file: {path: "{{ scratch }}/pkg.tgz", state: absent}
- name: until needs retries, and failed_when counts for more
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - { command: echo 1, until: false, retries: 0, register: r }
          - debug: { msg: "{{ r.attempts | default('none') }} {{ r.failed }}" }
          - { command: echo 1, until: false, retries: 1, delay: 0, failed_when: false, register: r }
          - debug: { msg: "{{ r.attempts }} {{ r.failed }} {{ r is failed }}" }
          - { command: "false", until: r is succeeded, retries: 0, register: r, ignore_errors: true }
          - debug: { msg: "{{ r.attempts | default('none') }} {{ r.failed }}" }
