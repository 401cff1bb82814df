- name: arguments become what Ansible makes of them
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { question: one }
        tasks:
          - ping: { data: { a: 1, b: [true, null, "it's"] } }
            register: answer
          - debug: { var: answer.ping }
          - file: { path: "{{ scratch }}/d", state: directory, access_time: preserve, modification_time: preserve }
          - file: { path: "{{ scratch }}/d", state: directory, access_time: preserve, modification_time: preserve }
          - file: { path: "{{ scratch }}/d", state: directory, modification_time: "202001010000.00" }
          - file: { path: "{{ scratch }}/d", state: directory, modification_time: "202001010000.00" }
          - file: { path: "{{ nowhere | default(omit) }}", dest: "{{ scratch }}/e", state: touch, mode: "0644" }
            register: touched
          - debug: { msg: "{{ touched.dest == scratch ~ '/e' }}" }
- name: a text in quotes goes on behind a tab
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          text: 'one
      		two'
        tasks:
          - debug: { var: text }
- name: settings and tables are looked up
  files:
    files/a.ini: |
      [DEFAULT]
      base = /opt
      [global]
      Name: first
      path = %(base)s/x
      long = one
        two
      percent = 100%%
      [other]
      name = second
      n1 = a
      n2 = b
    files/a.properties: |
      user.name = me
      user.pass = you
    files/t.csv: |
      a,1,"x, y"
      b,2,"say ""hi"""
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: "{{ lookup('ini', 'name', file='a.ini') }} {{ lookup('ini', 'path', file='a.ini') }}" }
          - debug: { msg: "{{ lookup('ini', 'name', section='other', file='a.ini') }}" }
          - debug: { msg: "{{ lookup('ini', 'long', file='a.ini') }} {{ lookup('ini', 'percent', file='a.ini') }}" }
          - debug: { msg: "{{ query('ini', 'n[0-9]', section='other', file='a.ini', re=True) }}" }
          - debug: { msg: "{{ lookup('ini', 'none', file='a.ini', default='d') }}{{ lookup('ini', 'none', file='a.ini') }}" }
          - debug: { msg: "{{ lookup('ini', 'user.name', 'user.pass', type='properties', file='a.properties') }}" }
          - debug: { msg: "{{ lookup('csvfile', 'b', file='t.csv', delimiter=',') }} {{ lookup('csvfile', '1', file='t.csv', delimiter=',', keycol=1, col=2) }}" }
          - debug: { msg: "{{ query('csvfile', 'zz', file='t.csv', delimiter=',') }} {{ lookup('csvfile', 'zz', file='t.csv', delimiter=',', default='d') }}" }
          - debug: { msg: "{{ lookup('csvfile', 'b', file='t.csv', delimiter=',', col=2) }}" }
- name: templates with signs of their own
  files:
    templates/a.j2: |
      {{ not_ours }} [[ mine ]] <% if true %>yes<% endif %>
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { mine: 7 }
        tasks:
          - template:
              src: a.j2
              dest: "{{ scratch }}/a"
              variable_start_string: "[["
              variable_end_string: "]]"
              block_start_string: "<%"
              block_end_string: "%>"
          - debug: { msg: "{{ lookup('template', 'a.j2', variable_start_string='[[', variable_end_string=']]') }}" }
          - debug: { msg: "{{ lookup('template', 'b.j2', convert_data=False, template_vars={'x': 1}) | from_yaml }}" }
    templates/b.j2: "[ {{ x }}, {{ mine }} ]"
- name: what is imported may be computed
  files:
    site.yml: |
      - import_playbook: "{{ folder }}/a.yml"
        vars: { folder: books, which: one }
      - import_playbook: "{{ lookup('env', 'HLB_NO_SUCH_VARIABLE') | default('books', true) }}/b.yml"
      - import_playbook: "{{ book }}.yml"
    books/a.yml: |
      - hosts: h1
        gather_facts: false
        vars: { role: first }
        roles: ["{{ role }}"]
        tasks:
          - import_tasks: "{{ which }}.yml"
    books/one.yml: |
      - debug: { msg: "one {{ which }}" }
    books/b.yml: |
      - hosts: h1
        gather_facts: false
        vars: { role: second, file: two.yml }
        vars_files: [more.yml]
        roles:
          - role: "{{ role }}"
        tasks:
          - import_role: { name: "{{ other }}" }
          - import_tasks: "{{ playbook_dir }}/{{ file }}"
          - import_tasks: "{{ mine }}"
            vars: { mine: two.yml }
    books/more.yml: "other: first"
    books/two.yml: |
      - debug: { msg: two }
    c.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - import_role: { name: "{{ r | default('first') }}" }
    books/roles/first/tasks/main.yml: |
      - debug: { msg: first }
    books/roles/second/tasks/main.yml: |
      - debug: { msg: second }
    roles/first/tasks/main.yml: |
      - debug: { msg: first of the top }
  args: [-e, book=c]
- name: a playbook of a collection is imported by its name, and short names of roles are searched in collections
  files:
    site.yml: |
      - import_playbook: ns.col.cluster
      - import_playbook: ns.col.more.reset
      - hosts: h1
        gather_facts: false
        collections: [ns.col]
        roles: [web]
        tasks:
          - include_role: { name: web }
    collections/ansible_collections/ns/col/playbooks/cluster.yml: |
      - import_playbook: inner.yml
    collections/ansible_collections/ns/col/playbooks/inner.yml: |
      - hosts: h1
        gather_facts: false
        roles: [web]
    collections/ansible_collections/ns/col/playbooks/more/reset.yaml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: reset }
    collections/ansible_collections/ns/col/roles/web/tasks/main.yml: |
      - debug: { msg: web }
- name: the name of an import is read from a file
  files:
    site.yml: |
      - import_playbook: "{{ (lookup('file', 'profile.yml') | from_yaml).name }}.yml"
    profile.yml: "name: basic"
    basic.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: basic }
- name: written arguments override those that args computes
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { more: { chdir: /usr }, other: { msg: computed } }
        tasks:
          - command: pwd
            args: "{{ more }}"
          - debug: { msg: written }
            args: "{{ other }}"
          - set_fact: { own: 1 }
            args: "{{ other }}"
          - debug: { msg: "{{ own }} {{ msg }}" }
- name: an octal number inside a mapping of arguments is a number
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: { volumes: [{ defaultMode: 0400 }] } }
- name: what fails only where it is evaluated, or is excused, does not stop the play
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { unread: "{{ default(omit) }}" }
        tasks:
          - include_vars: optional.yml
            failed_when: false
            no_log: true
          - debug: { msg: reached }
- name: remote_src has no effect on content
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy: { content: a, dest: "{{ playbook_dir }}/out", remote_src: true, validate: "true %s" }
            no_log: true
          - debug: { msg: "{{ lookup('file', 'out') }}" }
- name: a role of a collection has a dash and a folder in its name, as in Kubespray
  files:
    site.yml: |
      - import_playbook: ns.col.cluster
    collections/ansible_collections/ns/col/playbooks/cluster.yml: |
      - hosts: h1
        gather_facts: false
        roles: [kubernetes/control-plane]
    collections/ansible_collections/ns/col/roles/kubernetes/control-plane/tasks/main.yml: |
      - debug: { msg: found }
- name: the result of a task in check mode can be read as a whole
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy: { content: a, dest: "{{ scratch }}/a" }
            check_mode: true
            register: dry
          - set_fact: { kept: "{{ dry }}" }
            no_log: true
          - debug: { msg: "{{ kept.changed }} {{ dry.backup_file | default('none') }}" }
- name: set_stats returns its data
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - set_stats: { data: { phase: "{{ 1 + 1 }}" }, per_host: true }
            register: stats
          - debug: { var: stats.ansible_stats }
- name: a decimal mode gives the bits of the number
  differs:
    why: "a decimal mode, such as `mode: 666`"
    exit: refused
    says: write "0777" in quotes
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - copy: { content: a, dest: "{{ scratch }}/a", mode: 777 }
          - stat: { path: "{{ scratch }}/a" }
            register: made
            no_log: true
          - debug: { var: made.stat.mode }
- name: the last of two equal keys counts, in the place of the first
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: first, msg: "{{ ports | dict2items }}" }
            when: false
            when: true
    group_vars/all.yml: |
      ports: { a: 1, b: 2, a: 3 }
- name: an undefined variable fails nothing where its value is not needed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { key: a, urls: { a: 1, b: "{{ absent }}" } }
        tasks:
          - debug: { msg: "{{ true | ternary(1, absent) }} {{ [key, absent] | select('defined') | list }}" }
          - debug: { msg: "{{ {'a': 1, 'b': absent}[key] }} {{ urls[key] }} {{ urls | length }}" }
          - debug: { var: absent }
            no_log: true
          - include_tasks: "{{ item }}"
            with_first_found: ["{{ absent }}.yml", more.yml]
          - include_tasks: "{{ item }}"
            with_first_found: [{ files: ["{{ absent }}.yml", more.yml] }]
          - debug: { msg: "{{ lookup('file', 'absent') if key == 'b' else 1 }}" }
    more.yml: |
      - debug: { msg: included }
- name: keywords without a value or an effect are passed over
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        serial: 0
        tasks:
          - debug: { msg: a }
            when:
            register:
            debugger: never
            tags: [[a, b], ""]
          -
          - command: "true"
            environment: A=b
            changed_when: false
            notify: Nobody
          - ping:
            connection: winrm
            when: [false, "{{ count }} == 1"]
- name: a condition that cannot be evaluated fails only its task
  exit: failed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: a }
            when: inventory_hostname | upper
            ignore_errors: true
          - command: "true"
            register: first
          - debug: { msg: b }
            when: [first.rc == 0, "{{ first.rc }} == 0"]
- name: rare forms of arguments and loops
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - include_tasks: " more.yml"
          - include_vars: >
              values.yml
          - shell: { _raw_params: "echo {{ port }}" }
          - raw: "true"
            args: { creates: / }
          - template: { src: values.yml, dest: "{{ scratch }}/new/", directory_mode: "0750", remote_src: false }
          - stat: { path: "{{ scratch }}/new" }
            register: made
            no_log: true
          - debug: { msg: "{{ item }} {{ made.stat.mode }}" }
            with_ini: a section=main file=values.ini
          - debug: { msg: "{{ item | length }}" }
            with_password: /dev/null length=7
            no_log: true
    more.yml: |
      - debug: { msg: included }
    values.yml: |
      port: 80
    values.ini: |
      [main]
      a=1
- name: a variable with a computed name replaces one of another type
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { enabled: "", nodes: "", api: {} }
        tasks:
          - set_fact: { "{{ item.key }}": "{{ item.value }}" }
            with_dict: { enabled: true, nodes: [a], api: { port: 1 } }
          - debug: { msg: "{{ api.port }}" }
            loop: "{{ nodes }}"
            when: enabled
- name: templates inside the literal terms of a lookup are evaluated, and those in data are not
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        serial: "{{ batch | default(omit) }}"
        vars: { key: a, data: !unsafe "{{ key }}" }
        tasks:
          - copy: { content: a, dest: "{{ scratch }}/a.pub", validate: "" }
          - debug: { msg: "{{ lookup('file', '{{ scratch }}/{{ key | lower }}.pub') }}" }
          - debug: { msg: "{{ query('list', '{{ 1 + 1 }}', ['x{{ key }}'], {'k': '{{ key }}'}, data, '{{ key }}' ~ key) }}" }
- name: a condition may be a template with statements
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - assert: { that: "{% set word %}a{% endset %}{{ word == 'a' }}" }
          - debug: { msg: reached }
            when: "{% set limit = 1 %}{{ item > limit }}"
            loop: [1, 2]
