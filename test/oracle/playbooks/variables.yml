- name: groups by depth, priority and name
  inventory: |
    [web]
    h1
    [web2]
    h1
    [zone_a]
    h1
    h2
    [top:children]
    mid
    [mid:children]
    web
    web2
    [top:vars]
    a=top
    b=top
    [mid:vars]
    b=mid
    c=mid
    [web:vars]
    c=web
    d=web
    [web2:vars]
    d=web2
    [zone_a:vars]
    d=zone
    e=zone
    ansible_group_priority=10
    [all:vars]
    e=all
    f=all
  files:
    group_vars/web/a.yml: "g: from a\nh: from a\n"
    group_vars/web/b.yaml: "h: from b\n"
    group_vars/web/deep/c.yml: "i: deep\n"
    group_vars/zone_a: "j: no extension\n"
    group_vars/top.json: '{"k": "json"}'
    host_vars/h1/main.yml: "l: folder\n"
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ a }} {{ b }} {{ c }} {{ d }} {{ e }} {{ f }} {{ g }} {{ h }} {{ i }} {{ j }} {{ k }} {{ l }} {{ group_names }}"
- name: dictionaries replace each other whole
  files:
    group_vars/all.yml: "d: { a: 1, b: 2 }\n"
    host_vars/h1.yml: "d: { b: 3 }\n"
    site.yml: |
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - debug: var=d
          - debug: msg="{{ d }}"
            vars: { d: { c: "{{ inventory_hostname }}" } }
- name: values of an INI inventory are read as Python literals
  inventory: |
    [nodes]
    h1 n=1 s="1" t=True f=false l=[1,2] q='a b' e= x=0x10 o=0755 d={'a':1} v=1.2.3 none=None
    [nodes:vars]
    n2=1
    t2=True
    l2=[1, 2]
    q2="a b"
    s2=a # not a comment
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug:
              msg:
                - "{{ [n, s, t, f, l, q, e, x, o, d, v, none] }}"
                - "{{ [n, s, t, f, l, q, e, x, o, d, v, none] | map('type_debug') | list }}"
                - "{{ [n2, t2, l2, q2, s2] }} {{ [n2, t2, l2, q2, s2] | map('type_debug') | list }}"
- name: what tasks set lasts for the plays that follow, what plays set does not
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { of_play: 1 }
        tasks:
          - set_fact: { fact: 1 }
          - command: echo hi
            register: registered
          - include_vars: v.yml
          - debug: msg=x
            vars: { of_task: 1 }
      - hosts: h1,h2
        gather_facts: false
        tasks:
          - debug: msg="{{ fact | default('-') }} {{ registered.stdout | default('-') }} {{ v | default('-') }} {{ of_play | default('-') }} {{ of_task | default('-') }}"
    v.yml: "v: 1\n"
- name: register over set_fact over include_vars, in the order of time
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { x: play }
        tasks:
          - debug: msg="{{ x }}"
          - include_vars: v.yml
          - debug: msg="{{ x }}"
          - set_fact: { x: fact }
          - debug: msg="{{ x }}"
          - include_vars: v.yml
          - debug: msg="{{ x }}"
          - command: echo registered
            register: x
          - debug: msg="{{ x.stdout }}"
          - set_fact: { x: fact again }
          - debug: msg="{{ x }}"
          - block:
              - debug: msg="{{ x }}"
            vars: { x: block }
          - debug: msg="{{ x }}"
            vars: { x: task }
          - include_tasks: t.yml
            vars: { x: include }
          - import_tasks: t.yml
            vars: { x: import }
    v.yml: "x: include_vars\n"
    t.yml: |
      - debug: msg="{{ x }}"
      - debug: msg="{{ x }}"
        vars: { x: task }
      - set_fact: { x: set inside }
      - debug: msg="{{ x }}"
- name: a variable that is made of itself
  exit: failed
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          a: "{{ a | default('x') }}"
        tasks:
          - debug: msg="{{ a }}"
- name: lookups of variables by name
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          one_a: 1
          one_b: "{{ one_a + 1 }}"
          which: b
        tasks:
          - debug: msg="{{ lookup('vars', 'one_' ~ which) }} {{ vars['one_' ~ which] | default('-') }} {{ lookup('vars', 'nope', default='none') }}"
          - debug: msg="{{ query('varnames', '^one_') | sort }}"
          - debug: msg="{{ hostvars[inventory_hostname]['one_a'] | default('not of the play') }}"
          - debug:
              msg: "{{ q('items', [1, 2], 3) }} {{ lookup('dict', {'k': 1}) }} {{ lookup('env', 'NO_SUCH_ENV') }}|"
- name: facts that are injected and kept apart
  live: prints the family of the operating system
  files:
    site.yml: |
      - hosts: h1
        gather_facts: true
        gather_subset: [min]
        tasks:
          - debug: msg="{{ ansible_facts.distribution == ansible_distribution }} {{ ansible_facts['os_family'] }} {{ ansible_os_family }} {{ ansible_system }}"
          - debug: msg="{{ ansible_facts.nodename == ansible_nodename }} {{ ansible_hostname is defined }} {{ ansible_python_interpreter | default('none') }}"
- name: vars of plays, vars_files and roles see each other
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars:
          base: /opt
          full: "{{ base }}/{{ name_of_role_var }}/{{ of_file }}"
        vars_files: [more.yml]
        roles:
          - r
        tasks:
          - debug: msg="{{ full }}"
          - debug: msg="{{ full }}"
            vars: { base: /srv }
    more.yml: "of_file: \"{{ base | basename }}\"\n"
    roles/r/defaults/main.yml: "name_of_role_var: \"{{ role_word }}\"\n"
    roles/r/vars/main.yml: "role_word: word\n"
    roles/r/tasks/main.yml: "- debug: msg=\"{{ full }}\"\n"
- name: lists and dictionaries of variables, read by index, attribute and computed key
  files:
    group_vars/all/one.yml: |
      servers:
        - { name: a, ports: [80, 443], tags: { env: prod } }
        - { name: b, ports: [], tags: {} }
      by_name: "{{ dict(servers | map(attribute='name') | zip(servers)) }}"
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { key: name, index: -1 }
        tasks:
          - debug:
              msg:
                - "{{ servers[0].ports[1] }} {{ servers.0.name }} {{ servers[index].name }} {{ servers[0][key] }}"
                - "{{ by_name.a.ports | sum }} {{ by_name['b'].tags.env | default('none') }}"
                - "{{ servers | map(attribute='ports') | flatten | map('string') | join('-') }}"
                - "{{ servers | selectattr('ports', 'ne', []) | map(attribute='name') | first }}"
                - "{{ (servers | groupby('name')) | map('first') | list }}"
                - "{{ servers | sum(attribute='ports', start=[]) }}"
                - "{{ servers | items2dict(key_name='name', value_name='ports') }}"
                - "{{ {'a': 1} | combine({'b': {'c': 2}}, {'b': {'d': 3}}, recursive=true) }}"
                - "{{ 'a,b' | split(',') | map('upper') | list }} {{ 'x' * 3 }} {{ [1, 2] + [3] }}"
                - "{{ ('a' in 'abc') | ternary('yes', 'no') }} {{ none | default('d', true) }} {{ '' | default('e', true) }}"
- name: words of Python are names
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        vars: { class: a, import: b, from: c, lambda: d, async: e, for: f, with: g, pass: h, del: i, global: j, def: k }
        tasks:
          - debug: { msg: "{{ class }} {{ import }} {{ from }} {{ lambda }} {{ async }} {{ for }} {{ with ~ pass }} {{ del | upper }} {{ vars.global }} {{ lookup('vars', 'def') }}" }
          - set_fact: { yield: "{{ class ~ 1 }}" }
          - command: echo {{ yield }}
            register: return
          - debug: { msg: "{{ return.stdout }} {{ class if class == 'a' else from }}" }
            loop: [1]
            loop_control: { loop_var: try }
            when: return.rc == 0 and try == 1
- name: merge_variables reads the hosts of groups, and changed_when reads what set_fact sets
  inventory: |
    [one]
    h1 own_ports="[1]"
    [two]
    h2 own_ports="[2]" more_ports="[3]"
    h3 own_ports="[4]"
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: { msg: "{{ lookup('community.general.merge_variables', '_ports$') }}" }
          - debug: { msg: "{{ lookup('community.general.merge_variables', '_ports$', groups=['two']) }}" }
          - set_fact: { is_due: true }
            changed_when: is_due
