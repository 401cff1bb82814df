- name: variables are templated when they are read
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars:
          a: "{{ b }} of {{ inventory_hostname }}"
          b: "{{ c }}!"
          c: first
          never_read: "{{ no_such_variable }}"
          table:
            good: "{{ c }}"
            broken: "{{ no_such_variable }}"
        tasks:
          - debug: msg="{{ a }}"
          - debug: msg="{{ a }}"
            vars: { c: of the task }
          - set_fact: { c: "{{ c }}, then set" }
          - debug: msg="{{ a }} {{ table.good }} {{ table.broken | default('unbroken') }}"
          - set_fact: { frozen: "{{ a }}" }
          - set_fact: { c: later }
          - debug: msg="{{ frozen }} / {{ a }}"
          - debug: msg="{{ loop_of | default('none') }}"
- name: a lone expression keeps its type, mixed text is text
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          n: 3
          s: "3"
          l: [1, "{{ n }}"]
          d: { k: "{{ n }}", "{{ s }}": key }
          t: true
          nothing: null
          f: 1.50
        tasks:
          - debug:
              msg:
                - "{{ n }}"
                - "{{ s }}"
                - "{{ n }}{{ s }}"
                - "{{ l }}"
                - "{{ d }}"
                - "{{ l }} and {{ d }}"
                - "{{ t }}"
                - "{{ t }} yes"
                - "{{ nothing }}"
                - "x{{ nothing }}x"
                - "{{ f }} {{ 1.0 }} {{ 10 / 4 }} {{ 10 // 4 }} {{ 2 ** 3 }}"
                - " {{ n }} "
                - "{{ n + 1 }}"
                - "{{ s | int + 1 }}"
                - "{{ '[1, 2]' }}"
                - "{{ [n, s] | map('type_debug') | list }}"
                - "{% if t %}{{ n }}{% endif %}"
                - "{{ range(3) | list }}"
                - "{{ 'yes' | bool }} {{ 'off' | bool }} {{ 1 | bool }}"
          - debug: var=l
          - debug: var=d
          - debug: var=n
          - debug: var=n+1
          - debug: var="l | sum"
- name: text of operators in copy, with quotes, backslashes and line breaks
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { user: admin, items_: [1, 2], pattern: '\d+\.\w' }
        tasks:
          - copy:
              dest: "{{ scratch }}/{{ item.name }}"
              content: "{{ item.text }}"
            loop:
              - { name: a, text: "{{ user }}\n" }
              - { name: b, text: '{{ pattern }}\n{{ "x\ty" }}' }
              - { name: c, text: "{{ items_ | to_nice_yaml }}" }
              - { name: d, text: "{{ items_ | to_json }}" }
              - { name: e, text: "a\\nb{{ '\\n' }}c\n\n" }
              - { name: f, text: "{{ 'x' }}\n\n" }
            loop_control: { label: "{{ item.name }}" }
          - copy:
              dest: "{{ scratch }}/literal"
              content: |
                # {{ user }}
                {%- for i in items_ %}

                line {{ i }}
                {%- endfor %}

                [Service]
                ExecStart=/bin/sh -c 'echo "$HOME" \
                  {{ '{{' }} raw {{ '}}' }}'
                {% raw %}{{ untouched }}{% endraw %}

          - copy:
              dest: "{{ scratch }}/folded"
              content: >
                one {{ user }}
                two

                three
          - copy:
              dest: "{{ scratch }}/stripped"
              content: |-
                {{ user }}
          - copy:
              dest: "{{ scratch }}/json"
              content: "{{ {'a': items_, 'b': user} }}"
          - copy:
              dest: "{{ scratch }}/number"
              content: "{{ 12 }}"
          - lineinfile:
              path: "{{ scratch }}/conf"
              create: true
              line: "{{ item.key }}={{ item.value }}"
              regexp: "^{{ item.key | regex_escape }}="
            loop: "{{ {'net.ipv4.ip_forward': 1, 'a': 'x y'} | dict2items }}"
- name: conditions are bare expressions, lists of them, and booleans
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars: { flag: true, text: "yes", zero: 0, empty: [], nested: "{{ flag }}", list_: [a, b] }
        tasks:
          - debug: msg=1
            when: flag
          - debug: msg=2
            when: not flag
          - debug: msg=3
            when: [flag, "inventory_hostname == 'h1'"]
          - debug: msg=4
            when: text | bool
          - debug: msg=5
            when: empty | length == 0 and zero == 0
          - debug: msg=6
            when: nested
          - debug: msg=7
            when: "'a' in list_ and 'z' not in list_"
          - debug: msg=8
            when: nosuch is not defined or nosuch
          - debug: msg=9
            when: true
          - debug: msg=10
            when: false
          - debug: msg=11
            when: (inventory_hostname in groups['nodes']) and (hostvars['h1'] is defined)
          - debug: msg=12
            when: inventory_hostname is match('h[12]') and inventory_hostname is search('2')
          - debug: msg=13
            when: "'1.28.3' is version('1.29', '<')"
- name: registered results carry on
  files:
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - command: "echo {{ inventory_hostname }}"
            register: r
            changed_when: false
          - command: /bin/false
            register: bad
            ignore_errors: true
          - command: echo never
            register: skipped
            when: false
          - shell: |
              echo one
              echo two >&2
              exit 3
            register: code
            failed_when: code.rc not in [0, 3]
          - debug:
              msg:
                - "{{ r.stdout }} {{ r.rc }} {{ r is changed }} {{ r is success }} {{ r.stdout_lines }} {{ r.cmd }}"
                - "{{ bad is failed }} {{ bad.rc }} {{ bad.failed }} {{ bad.msg }}"
                - "{{ skipped is skipped }} {{ skipped.skipped }} {{ skipped.changed }} {{ skipped.stdout | default('no stdout') }}"
                - "{{ code.stdout }} {{ code.stderr_lines }} {{ code.rc }} {{ code is failed }} {{ code.failed_when_result }}"
                - "{{ hostvars['h2'].r.stdout | default('-') }}"
          - command: "echo {{ item }}"
            loop: [1, 2]
            register: loops
          - debug:
              msg:
                - "{{ loops.results | map(attribute='stdout') | list }} {{ loops.results | map(attribute='item') | list }}"
                - "{{ loops is changed }} {{ loops.msg }} {{ loops.results | length }} {{ loops.results[0].ansible_loop_var }}"
          - debug: msg="{{ item.item }} {{ item.stdout }}"
            loop: "{{ loops.results }}"
            loop_control: { label: "{{ item.item }}" }
          - command: echo {{ item }}
            loop: []
            register: nothing
          - debug: msg="{{ nothing.skipped | default('not skipped') }} {{ nothing.results }} {{ nothing is skipped }} {{ nothing.skipped_reason | default('') }}"
- name: set_fact with lists and dicts as operators write them
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        vars:
          packages: [a, b]
          extra: "{{ ['c'] if inventory_hostname == 'h1' else [] }}"
        tasks:
          - set_fact:
              all_packages: "{{ packages + extra }}"
              peers: "{{ groups['all'] | reject('equalto', inventory_hostname) | list }}"
          - set_fact:
              merged: "{{ merged | default({}) | combine({item: item | length}) }}"
            loop: "{{ all_packages + peers }}"
          - set_fact:
              pairs: "{{ pairs | default([]) + [{'name': item.0, 'n': item.1}] }}"
            loop: "{{ all_packages | zip(range(10) | list) | list }}"
          - set_fact: { a: 1, b: "{{ a | default('not yet') }}" }
          - set_fact: one=1 two="{{ 2 }}"
          - debug: msg="{{ all_packages }} {{ peers }} {{ merged }} {{ pairs }} {{ b }} {{ one | type_debug }} {{ two | type_debug }}"
          - set_fact:
              "{{ 'dyn' ~ 'amic' }}": value
          - debug: var=dynamic
          - set_fact: { cached: 1, cacheable: true }
          - debug: msg="{{ cached }} {{ ansible_facts.cached | default('no fact') }}"
- name: keys of dictionaries are as they are written, but for those of set_fact
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { k: key, d: { "{{ k }}": 1 } }
        tasks:
          - debug:
              msg: { "{{ k }}": "{{ k }}", inner: { "{{ k }}": 1 } }
          - debug: msg="{{ d }}"
          - set_fact: { "{{ k }}_fact": "{{ k }}", deep: { "{{ k }}": 1 } }
          - debug: msg="{{ key_fact }} {{ deep }}"
          - copy:
              dest: "{{ scratch }}/keys"
              content: { "{{ k }}": "{{ k }}" }
- name: first_found as a function looks in no folder of a sort, the loop does
  files:
    files/f.txt: "f\n"
    tasks/t.yml: "[]\n"
    plain.txt: "p\n"
    roles/r/files/rf.txt: "rf\n"
    roles/r/templates/rt.j2: "rt\n"
    roles/r/vars/rv.yml: "rv: 1\n"
    roles/r/rplain.txt: "rp\n"
    roles/r/tasks/rk.yml: |
      - debug: { msg: in }
    roles/r/tasks/main.yml: |
      - debug: { msg: "{{ item }} {{ query('first_found', [item], skip=true) }}" }
        loop: [rf.txt, rt.j2, rv.yml, rk.yml, rplain.txt, f.txt, plain.txt, files/rf.txt]
      - debug: { msg: "{{ query('first_found', {'files': ['rf.txt', 'rv.yml'], 'paths': ['vars', 'files']}) }} {{ query('first_found', files=['rf.txt'], paths='vars:files') }}" }
      - debug: { msg: "{{ lookup('first_found', {'files': ['no.txt'], 'paths': [role_path ~ '/files'], 'skip': true}) }}" }
      - include_vars: "{{ lookup('first_found', ['rv.yml']) }}"
        register: missed
        ignore_errors: true
      - debug: { msg: "{{ missed is failed }}" }
      - include_vars: "{{ item }}"
        with_first_found: [no.yml, rv.yml]
      - copy: { src: "{{ item }}", dest: "{{ scratch }}/rf" }
        with_first_found: [no.txt, rf.txt]
      - template: { src: "{{ item }}", dest: "{{ scratch }}/rt" }
        with_first_found: [no.j2, rt.j2]
      - include_tasks: "{{ lookup('first_found', ['rk.yml']) }}"
      - include_role: { name: inner }
    roles/inner/tasks/main.yml: |
      - copy: { src: rf.txt, dest: "{{ scratch }}/rf2" }
      - debug: { msg: "{{ ansible_search_path | map('regex_replace', playbook_dir, '.') | list }}" }
      - debug: { msg: "{{ lookup('file', 'rf.txt') }} {{ lookup('first_found', 'rplain.txt') }}" }
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: "{{ item }} {{ query('first_found', [item], skip=true) }}" }
            loop: [f.txt, t.yml, plain.txt, files/f.txt]
          - debug: { msg: "{{ item }}" }
            with_first_found: [f.txt]
          - import_role: { name: r }
- name: tests and filters that ask the controller's files
  files:
    a/one.txt: one
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { here: "{{ playbook_dir }}" }
        tasks:
          - file: { src: one.txt, dest: "{{ here }}/a/link", state: link }
          - file: { src: nothing, dest: "{{ here }}/a/dangling", state: link, force: true, follow: false }
          - debug:
              msg:
                - "{{ (here ~ '/' ~ item) is exists }} {{ (here ~ '/' ~ item) is file }} {{ (here ~ '/' ~ item) is directory }}"
                - "{{ (here ~ '/' ~ item) is link }} {{ (here ~ '/' ~ item) is link_exists }} {{ (here ~ '/' ~ item) is mount }}"
                - "{{ (here ~ '/' ~ item) is is_file }} {{ (here ~ '/' ~ item) is ansible.builtin.is_dir }}"
                - "{{ (here ~ '/' ~ item) | realpath | relpath(here | realpath) }}"
            loop: [a, a/one.txt, a/link, a/dangling, b/../a/one.txt, nowhere/x]
          - debug:
              msg:
                - "{{ '' is exists }} {{ '/' is mount }} {{ '/proc' is is_mount }} {{ 'no/such' is file }}"
                - "{{ (here ~ '/a/one.txt') is same_file(here ~ '/a/link') }} {{ here is is_same_file(here ~ '/a') }}"
                - "{{ [here ~ '/a', here ~ '/x'] | select('directory') | length }}"
                - "{{ '$HLB_NO_SUCH_VARIABLE ${HLB_NO_SUCH_VARIABLE} $' | expandvars }} {{ '$HOME' | expandvars != '$HOME' }}"
          - debug: { msg: there }
            when: (here ~ '/site.yml') is file
          - debug: { msg: not there }
            when: (here ~ '/site.yaml') is file
- name: a text in quotes goes on as little indented as its writer likes
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          which: small
          size: "{{ {
          'small': 1,
      'large': 2,
        }[which] }}"
          words: ["one
       two", 'three

      four']
        tasks:
          - debug: { msg: "{{ size }}
        {{ words }}" }
          - debug:
              msg: "{{
        [1, 2]
        | map('string')
      }}"
- name: what default falls back on may be missing where it is not needed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { known: { a: 1 } }
        tasks:
          - debug: { msg: "{{ item.home | default(known.home) }} {{ known.a | default(no_such_variable) }}" }
            loop: [{ home: x }, { home: y }]
- name: passwords are kept in files of the controller
  files:
    creds/there: "known\n"
    creds/salted: "known salt=abcdefghijklmnop\n"
    roles/r/tasks/main.yml: |
      - debug: { msg: "{{ lookup('password', 'creds/there') == 'known' }} {{ lookup('password', playbook_dir ~ '/creds/there length=3') | length }}" }
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        vars:
          own: "{{ lookup('password', 'creds/of/' ~ inventory_hostname ~ ' length=5 seed=' ~ inventory_hostname) }}"
        tasks:
          - debug: { msg: "{{ own | hash('md5') }} {{ own | length }} {{ own == lookup('password', 'creds/of/' ~ inventory_hostname) }}" }
          - debug: { msg: "{{ lookup('password', 'creds/salted encrypt=sha512_crypt') }}" }
          - debug: { msg: "{{ lookup('password', '/dev/null length=6 chars=digits seed=' ~ inventory_hostname) | hash('md5') }} {{ lookup('password', '/dev/null', length=7, chars=['ascii_letters'], seed='x') | hash('md5') }}" }
          - debug: { msg: "{{ lookup('password', '/dev/null chars=abc,, length=5 seed=1') | hash('md5') }} {{ lookup('password', '/dev/null') | length }} {{ lookup('password', '/dev/null chars=ascii_letters,digits,hexdigits,punctuation length=10 seed=1') | hash('md5') }}" }
          - debug: { msg: "{{ lookup('password', '/dev/null') is match('^[A-Za-z0-9.,:_-]{20}$') }} {{ query('password', 'creds/there', 'creds/of/h1') | map('length') | list }}" }
          - debug: { msg: "{{ lookup('password', 'creds/a file length=8 seed=a chars=ascii_lowercase') | hash('md5') }}" }
          - import_role: { name: r }
- name: keys of mappings are no templates, but for the names that set_fact sets
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          k: name
          m: { "{{ k }}": "{{ k }}", in: [{ "{{ k }}": "{{ k }}" }] }
        tasks:
          - debug: { var: m }
          - debug: { msg: { "{{ k }}": "{{ k }}" } }
          - debug: { msg: "{{ item }}" }
            loop: [{ "{{ k }}": "{{ k }}" }]
            vars: { own: { "{{ k }}": 1 } }
          - set_fact: { "{{ k }}_x": { "{{ k }}": "{{ k }}" } }
          - debug: { var: name_x }
          - copy: { content: { "{{ k }}": "{{ k }}" }, dest: "{{ scratch }}/f" }
          - include_tasks: more.yml
            vars: { handed: { "{{ k }}": "{{ k }}" } }
    more.yml: |
      - debug: { var: handed }
- name: a template of a role includes others by their names and by paths from the role
  files:
    roles/ka/templates/main.conf.j2: |
      {% import 'macros.j2' as m with context %}
      {% include './templates/part.j2' %}
      {% include 'templates/part.j2' %}
      {% include 'part.j2' %}
      {% include 'sub/deep.j2' %}
      {% include ['nope.j2', 'part.j2'] %}
      {% include 'nope.j2' ignore missing %}
      {{ m.line('x') }}
      {% for peer in groups['nodes'] if peer != inventory_hostname -%}
      peer {{ loop.index }} {{ peer }}{{ ',' if not loop.last }}
      {% endfor %}
    roles/ka/templates/part.j2: "part {{ inventory_hostname }}\n"
    roles/ka/templates/sub/deep.j2: "{% include 'part.j2' %}deep\n"
    roles/ka/templates/macros.j2: "{% macro line(a, b='y') %}{{ a }}-{{ b }}-{{ inventory_hostname }}{% endmacro %}"
    roles/ka/tasks/main.yml: |
      - template: {src: main.conf.j2, dest: "{{ scratch }}/main.conf"}
      - template: {src: templates/main.conf.j2, dest: "{{ scratch }}/main2.conf"}
      - template: {src: ./main.conf.j2, dest: "{{ scratch }}/main3.conf"}
    site.yml: |
      - hosts: h1
        gather_facts: false
        roles: [ka]
- name: a template in a folder includes what lies beside it, and knows its own name in a lookup too
  files:
    roles/r/templates/etc/app/main.j2: "{% include 'sibling.j2' %}{% from 'sibling.j2' import who %}{{ who() }} {{ template_path | basename }}\n"
    roles/r/templates/etc/app/sibling.j2: "{% macro who() %}me{% endmacro %}{{ ansible_managed }}\n"
    roles/r/tasks/main.yml: |
      - template: {src: etc/app/main.j2, dest: "{{ scratch }}/x"}
      - copy: {content: "{{ lookup('template', 'etc/app/main.j2') }}", dest: "{{ scratch }}/y"}
    site.yml: "- hosts: h1\n  gather_facts: false\n  roles: [r]\n"
- name: replacements with groups of a computed pattern
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: {is_cloud: false}
        tasks:
          - copy: {dest: "{{ scratch }}/j.conf", content: "SystemMaxUse=1\nKeep=2\nRuntimeMaxUse=3\nbob ALL NOPASSWD: ALL\n"}
          - name: comment out
            replace:
              path: "{{ scratch }}/j.conf"
              regexp: "{{ item }}"
              replace: '#\1'
            loop: ['^(\s*SystemMaxUse\s*=.*)', '^(\s*RuntimeMaxUse\s*=)']
          - name: in the middle
            replace:
              path: "{{ scratch }}/j.conf"
              regexp: '^([^#|{% if is_cloud %}ec2-user{% endif %}].*)NOPASSWD(.*)'
              replace: '\1PASSWD\2'
          - name: line with back references
            lineinfile:
              path: "{{ scratch }}/j.conf"
              regexp: '^(Keep{{ "" }}=)(\d+)$'
              line: '\g<1>{{ 5 }}\2'
              backrefs: true
- name: what a URL gives is split into lines, or is not
  files:
    "a b.txt": "one\r\ntwo \n\nlast"
    none.txt: ""
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { at: "file://{{ playbook_dir }}/a%20b.txt", ansible_lookup_url_timeout: 3 }
        tasks:
          - debug: { msg: "{{ lookup('url', at) }}" }
          - debug: { msg: "{{ lookup('ansible.builtin.url', at, wantlist=True) }}" }
          - debug: { msg: "{{ query('url', at, at, split_lines='no') }}" }
          - debug: { msg: "{{ lookup('url', at, split_lines=False, headers={'a': 1}) }}" }
          - debug: { msg: "{{ lookup('url', 'file://' ~ playbook_dir ~ '/none.txt') }}" }
          - debug: { msg: "{{ lookup('url', 'http://127.0.0.1:1/', errors='ignore') }}" }
          - debug: { msg: "{{ lookup('url', 'http://127.0.0.1:1/', errors='ignore', wantlist=true) }}" }
          - debug: { msg: "{{ lookup('file', 'a b.txt', rstrip='no') }}" }
          - debug: { msg: "{{ lookup('url', 'http://127.0.0.1:1/') }}" }
            ignore_errors: true
- name: newline_sequence is for the lines of the template, not for those of values
  files:
    a.j2: "a {{ two }}\n{% for i in [1] %}\n{{ i }}\n{% endfor %}\n\n\n"
    plain.j2: "a\nb\n"
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { two: "x\ny" }
        tasks:
          - template: { src: a.j2, dest: "{{ scratch }}/a", mode: "0644", newline_sequence: "\r\n" }
          - template: { src: a.j2, dest: "{{ scratch }}/b", mode: "0644", newline_sequence: '\r' }
          - template: { src: plain.j2, dest: "{{ scratch }}/c", mode: "0644", newline_sequence: "\r\n" }
- name: bytes that are no text keep their values in filters and files
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { bytes: "//4AAYCB", at: "{{ scratch }}" }
        tasks:
          - debug: { msg: "{{ bytes | b64decode | length }} {{ bytes | b64decode | b64encode }} {{ bytes | b64decode | hash('md5') }}" }
          - copy: { content: "{{ bytes | b64decode }}", dest: "{{ scratch }}/a", mode: "0600" }
          - slurp: { src: "{{ scratch }}/a" }
            register: read
          - copy: { content: "{{ read.content | b64decode }}", dest: "{{ scratch }}/b", mode: "0600" }
          - command: cmp {{ scratch }}/a {{ scratch }}/b
          - debug: { msg: "{{ lookup('file', at ~ '/a') | b64encode }} {{ read.content }}" }
- name: groups are printed as tuples inside of a text
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { users: [{ name: a, team: x }, { name: b, team: y }] }
        tasks:
          - debug: { msg: "{{ users | groupby('team') }}" }
          - debug: { msg: "Teams: {{ users | groupby('team') }}, by name: {{ { 'b': 1, 'a': 2 } | dictsort }}" }
- name: output that is no UTF-8 text is kept
  exit: failed
  differs:
    why: output that is not UTF-8
    exit: ok
    story: ["command: h1 changed", "copy: h1 changed", "command: h1 changed"]
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - { command: 'printf "a\\344b"', register: said }
          - { copy: { content: "{{ said.stdout }}", dest: "{{ scratch }}/said", mode: "0600" } }
          - { command: "grep -axP 'a\\xe4b' {{ scratch }}/said", environment: { LC_ALL: C } }
