- name: with_items flattens one level, loop does not
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { more: [c, [d]] }
        tasks:
          - debug: msg="{{ item }}"
            with_items: [a, [b, [deep]], "{{ more }}"]
          - debug: msg="{{ item }}"
            loop: [a, [b, [deep]], "{{ more }}"]
          - debug: msg="{{ item }}"
            with_items: "{{ more }}"
          - debug: msg="{{ item }}"
            with_items: lone
          - debug: msg="{{ item }}"
            with_list: [a, [b]]
- name: with_dict, dict2items and loops over dictionaries
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          ports: { http: 80, https: 443 }
          users: { anna: { uid: 1, groups: [a, b] }, bert: { uid: 2, groups: [] } }
        tasks:
          - debug: msg="{{ item.key }} {{ item.value }}"
            with_dict: "{{ ports }}"
          - debug: msg="{{ item.key }} {{ item.value.uid }} {{ item.value.groups | join(',') }}"
            loop: "{{ users | dict2items }}"
            when: item.value.groups | length > 0
          - debug: msg="{{ item.name }}={{ item.port }}"
            loop: "{{ ports | dict2items(key_name='name', value_name='port') }}"
            loop_control: { label: "{{ item.name }}" }
          - debug: msg="{{ item.0 }} {{ item.1 }}"
            loop: "{{ ports.items() | list }}"
          - debug: msg="{{ item.key }}"
            with_dict: { inline: 1 }
- name: with_fileglob and with_file of what lies beside the play and in a role
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ item | basename }}"
            with_fileglob: ["files/one.*", "*wo.conf", "nowhere/*"]
            register: told
          - debug: msg="{{ told.results | map(attribute='item') | map('basename') | sort }}"
          - debug: msg="{{ item }}"
            with_file: [one.conf, two.conf]
          - copy: { src: "{{ item }}", dest: "{{ scratch }}/" }
            with_fileglob: "o*.conf"
          - debug: msg="{{ item | basename }}"
            with_fileglob: "*.none"
          - include_role: { name: r }
    files/one.conf: one
    roles/r/tasks/main.yml: |
      - debug: msg="{{ item | basename }}"
        with_fileglob: "*.part"
    roles/r/files/a.part: a
    files/two.conf: two
- name: with_sequence in its forms
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { most: 3 }
        tasks:
          - debug: msg="{{ item }}"
            with_sequence: start=1 end={{ most }}
          - debug: msg="{{ item }}"
            with_sequence: start=4 end=10 stride=3 format=node%02d
          - debug: msg="{{ item }}"
            with_sequence: count=2
          - debug: msg="{{ item }}"
            with_sequence: 5-7/2:x%d
          - debug: msg="{{ item }}"
            with_sequence: start=3 end=1 stride=-1
          - debug: msg="{{ item }}"
            loop: "{{ range(1, most + 1) | list }}"
- name: with_subelements and subelements, also where the key is missing
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          users:
            - { name: anna, keys: [k1, k2], deep: { er: [x] } }
            - { name: bert, keys: [], deep: { er: [] } }
            - { name: carl, keys: [k3], deep: { er: [y, z] } }
          some: [{ name: dora }, { name: emil, keys: [k4] }]
        tasks:
          - debug: msg="{{ item.0.name }} {{ item.1 }}"
            with_subelements: ["{{ users }}", keys]
          - debug: msg="{{ item.0.name }} {{ item.1 }}"
            with_subelements: ["{{ users }}", deep.er]
          - debug: msg="{{ item.0.name }} {{ item.1 }}"
            with_subelements: ["{{ some }}", keys, { skip_missing: true }]
          - debug: msg="{{ item.0.name }} {{ item.1 }}"
            loop: "{{ users | subelements('keys') }}"
            loop_control: { label: "{{ item.0.name }}" }
- name: with_nested, with_together, with_indexed_items and their filters
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { hosts: [a, b], ports: [80, 443] }
        tasks:
          - debug: msg="{{ item.0 }}:{{ item.1 }}"
            with_nested: ["{{ hosts }}", "{{ ports }}"]
          - debug: msg="{{ item.0 }}:{{ item.1 | default('none') }}"
            with_together: ["{{ hosts }}", [80]]
          - debug: msg="{{ item.0 }} {{ item.1 }}"
            with_indexed_items: "{{ hosts }}"
          - debug: msg="{{ item }}"
            loop: "{{ hosts | product(ports) | list }}"
          - debug: msg="{{ item.0 }} {{ item.1 }}"
            loop: "{{ hosts | zip(ports) | list }}"
- name: with_first_found, with_lines, with_inventory_hostnames and with_random_choice of one
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ item | basename }}"
            with_first_found: [none.yml, "{{ inventory_hostname }}.conf", default.conf]
          - debug: msg="{{ item }}"
            with_inventory_hostnames: [all, "!h2"]
          - debug: msg="{{ item }}"
            with_lines: "printf 'a\\nb\\n'"
          - debug: msg="{{ item }}"
            with_random_choice: [only]
    default.conf: d
- name: loop_control names the item, its index and its label
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ i }} {{ server.name }} {{ ansible_loop_var }}"
            loop: [{ name: a, big: x }, { name: b, big: y }]
            loop_control: { loop_var: server, index_var: i, label: "{{ server.name }}" }
            register: told
          - debug: msg="{{ told.results | map(attribute='server.name') | list }} {{ told.results | map(attribute='i') | list }}"
          - debug: msg="{{ item is defined }} {{ server is defined }} {{ i is defined }}"
          - debug: msg="{{ item }}"
            loop: [1, 2]
            loop_control: { label: "number {{ item }}", pause: 0.01 }
- name: loop_control extended tells where the loop stands
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug:
              msg: "{{ item }} {{ ansible_loop.index }} {{ ansible_loop.index0 }} {{ ansible_loop.first }} {{ ansible_loop.last }} {{ ansible_loop.length }} {{ ansible_loop.revindex }} {{ ansible_loop.revindex0 }} {{ ansible_loop.previtem | default('-') }} {{ ansible_loop.nextitem | default('-') }} {{ ansible_loop.allitems }}"
            loop: [a, b, c]
            loop_control: { extended: true }
          - debug: msg="{{ ansible_loop.allitems is defined }} {{ ansible_loop.last }}"
            loop: [a, b]
            loop_control: { extended: true, extended_allitems: false }
            register: told
          - debug: msg="{{ told.results | map(attribute='ansible_loop.index') | list }}"
          - copy:
              content: |
                server {{ item }}{{ '' if ansible_loop.last else ',' }}
              dest: "{{ scratch }}/{{ item }}"
            loop: [a, b]
            loop_control: { extended: true }
- name: break_when ends a loop
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: echo {{ item }}
            loop: [1, 2, 3, 4]
            register: told
            changed_when: false
            loop_control: { break_when: told.stdout == '2' }
          - debug: msg="{{ told.results | map(attribute='stdout') | list }}"
- name: loops whose conditions read the item, empty loops and loops that are skipped
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ item }}"
            loop: [1, 2, 3]
            when: item is divisibleby 2
          - debug: msg="{{ item }}"
            loop: []
            register: told
          - debug: msg="{{ told is skipped }} {{ told.results }} {{ told.skipped_reason | default('-') }}"
          - debug: msg="{{ item }}"
            loop: [1, 2]
            when: item > 5
            register: told
          - debug: msg="{{ told is skipped }} {{ told.results | length }} {{ told.results[0].skipped }}"
          - debug: msg="{{ item }}"
            loop: "{{ unknown | default([]) }}"
          - debug: msg="{{ item }}"
            loop: "{{ maybe }}"
            vars: { maybe: "{{ [] if inventory_hostname == 'h1' else [1] }}" }
- name: a loop goes on behind a failed item
  exit: failed
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - command: sh -c 'exit {{ item }}'
            loop: [0, 3, 0]
            register: told
            ignore_errors: true
          - debug: msg="{{ told is failed }} {{ told.msg }} {{ told.results | map(attribute='rc') | list }} {{ told.results | selectattr('failed') | map(attribute='item') | list }}"
          - fail: msg="{{ item }}"
            loop: [a, b]
            when: item == 'b' and inventory_hostname == 'h1'
          - debug: msg=left
- name: a loop over what another loop registered
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: test -e {{ playbook_dir }}/{{ item }}
            loop: [site.yml, none.yml]
            register: stats
            changed_when: false
            failed_when: false
          - command: echo {{ item.item }} {{ item.rc }}
            loop: "{{ stats.results | map('dict2items') | map('selectattr', 'key', 'in', ['item', 'rc']) | map('items2dict') | list }}"
            loop_control: { label: "{{ item.item }}" }
            changed_when: false
          - copy: { content: "new\n", dest: "{{ scratch }}/{{ item }}" }
            loop: "{{ stats.results | rejectattr('rc', 'eq', 0) | map(attribute='item') | list }}"
- name: includes in loops, and loops in them with names of their own
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - include_tasks: inner.yml
            loop: [a, b]
            loop_control: { loop_var: outer, index_var: at }
          - include_tasks: "{{ item }}.yml"
            loop: [one, two]
            when: item != 'one' or inventory_hostname == 'h1'
          - include_role: { name: r, tasks_from: "{{ item.from }}" }
            loop: [{ from: main }, { from: other }]
          - include_tasks: inmost.yml
            with_dict: { k: v }
            vars: { outer: "{{ item.key }}", third: "{{ item.value }}" }
    inner.yml: |
      - debug: msg="{{ at }} {{ outer }} {{ item }}"
        loop: [1, 2]
      - include_tasks: inmost.yml
        loop: [x, y]
        loop_control: { loop_var: third }
    inmost.yml: "- debug: msg=\"{{ outer }} {{ third }}\"\n"
    one.yml: "- debug: msg=\"one {{ item }}\"\n"
    two.yml: "- debug: msg=\"two {{ item }}\"\n"
    roles/r/tasks/main.yml: "- debug: msg=\"main {{ item.from }}\"\n"
    roles/r/tasks/other.yml: "- debug: msg=\"other {{ item.from }}\"\n"
- name: set_fact in a loop grows lists and dictionaries
  files:
    site.yml: |
      - hosts: h1, h2
        gather_facts: false
        tasks:
          - set_fact: { names: "{{ names | default([]) + [item.name] }}" }
            loop: [{ name: a, p: 1 }, { name: b, p: 2 }]
          - set_fact: { ports: "{{ ports | default({}) | combine({item.name: item.p}) }}" }
            loop: [{ name: a, p: 1 }, { name: b, p: 2 }]
            when: item.p > 1 or inventory_hostname == 'h1'
          - debug: msg="{{ names }} {{ ports }}"
          - set_fact: { "name_{{ item }}": "{{ item | upper }}" }
            loop: [x, y]
          - debug: msg="{{ name_x }} {{ name_y }}"
- name: loops over hosts and groups
  inventory: |
    [web]
    h1 port=80
    h2 port=81
    [db]
    h3 port=5432
    [all_of_it:children]
    web
    db
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ item }}:{{ hostvars[item].port }}"
            loop: "{{ groups.web + groups['db'] }}"
          - debug: msg="{{ item }} {{ groups[item] | join(',') }}"
            loop: "{{ groups.keys() | sort }}"
          - debug: msg="{{ item }}"
            loop: "{{ query('inventory_hostnames', 'all_of_it:!db') }}"
          - copy:
              content: |
                {% for host in groups.web %}
                server {{ host }} {{ hostvars[host].port }}{% if loop.last %} last{% endif %}

                {% endfor %}
              dest: "{{ scratch }}/servers"
- name: the item of a loop in all keywords of a task
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - name: for {{ item.n | default('x') }}
            command: printenv WHO
            environment: { WHO: "{{ item.n }}" }
            loop: [{ n: a }, { n: b }]
            register: told
            changed_when: item.n == 'b'
            failed_when: item.n == 'c'
            vars: { copied: "{{ item.n }}" }
            when: copied != 'z'
            notify: "told {{ item.n }}"
          - debug: msg="{{ told.results | map(attribute='stdout') | list }}"
        handlers:
          - { name: told a, debug: { msg: a } }
          - { name: told b, debug: { msg: b } }
- name: a loop over something that is no list
  exit: failed
  differs:
    why: a loop over what can be no list
    exit: refused
    says: playbook/loop-not-list
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: echo text
            register: told
            changed_when: false
          - debug: msg="{{ item }}"
            loop: "{{ told.stdout }}"
- name: a loop over what turns out to be no list
  exit: failed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { lists: { a: text, b: [1] } }
        tasks:
          - debug: msg="{{ item }}"
            loop: "{{ lists[which] }}"
            vars: { which: a }
            ignore_errors: true
          - debug: msg="{{ item }}"
            loop: "{{ lists[which] }}"
            vars: { which: b }
          - debug: msg="{{ item }}"
            loop: "{{ lists[which] }}"
            vars: { which: a }
- name: a label that cannot be told fails its item
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: "{{ item }}" }
            loop: [{ name: a }, { x: 1 }, { name: c }]
            loop_control: { label: "{{ item.name }}" }
            register: r
            ignore_errors: true
          - debug: { msg: "{{ r is failed }} {{ r.msg }} {{ r.results | map(attribute='failed') | list }} {{ r.results[1].msg is search('Failed to template loop_control.label') }}" }
          - command: "echo {{ item }}"
            loop: [1, 2]
            when: item == 1
            loop_control: { label: "{{ [] | first }}" }
            register: r
            ignore_errors: true
          - debug: { msg: "{{ r.results | map(attribute='failed') | list }} {{ r.results | map(attribute='rc', default='none') | list }}" }
          - command: "echo {{ item }}"
            loop: [1, 2]
            loop_control: { label: "{{ item }} said {{ told.stdout }}" }
            register: told
          - debug: { msg: "{{ item }}" }
            loop: [{ name: a }, { x: 1 }]
            loop_control: { label: "{{ item.name }}" }
            when: item.name is defined
            ignore_errors: true
          - block:
              - debug: { msg: "{{ item }}" }
                loop: [1]
                loop_control: { label: "{{ item.name }}" }
              - copy: { content: never, dest: "{{ scratch }}/never" }
            rescue:
              - debug: { msg: rescued }
- name: the name of the loop variable is computed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { called: thing }
        tasks:
          - debug: { msg: "{{ thing }}" }
            loop: [a, b]
            loop_control: { loop_var: "{{ called }}" }
            register: told
          - debug: { msg: "{{ told.results | map(attribute='thing') | list }} {{ told.results[0].ansible_loop_var }}" }
- name: an item sees what the items before it left on the controller
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - command: "touch {{ scratch }}/{{ item }}-{{ lookup('pipe', 'ls ' ~ scratch ~ ' | wc -l') }}"
            loop: [a, b, c]
          - command: "echo {{ lookup('password', '/dev/null') }}"
            loop: [1, 2]
            no_log: true
            register: passwords
          - debug: msg="{{ passwords.results | map(attribute='stdout') | unique | length }}"
- name: with_filetree lists folders, files and links, and with_items keeps null
  files:
    files/site/a.txt: a
    files/site/sub/b.txt: bb
    files/more/a.txt: hidden by the first folder
    files/more/c.txt: c
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          nothing: null
        tasks:
          - set_fact:
              seen: "{{ seen | default([]) + [[item.path, item.state, item.root | basename, item.src | default('') | basename] | join(' ')] }}"
            with_filetree: [site, more, absent]
            no_log: true
          - debug: { msg: "{{ seen | sort }}" }
          - debug:
              msg: "{{ query('community.general.filetree', 'site') | selectattr('path', 'eq', 'sub/b.txt') | map(attribute='size') | list }}"
          - debug: { msg: "{{ item is none }}" }
            with_items: [a, null]
          - debug: { msg: "{{ item is none }}" }
            with_items: "{{ nothing }}"
