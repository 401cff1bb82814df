- name: with throttle, a host reads what the host before it has written on the controller
  files:
    file.txt: "0"
    template.txt: "0"
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - shell: printf %s {{ lookup('file', 'file.txt') | int + 1 }} > {{ playbook_dir }}/file.txt
            delegate_to: localhost
            throttle: 1
          - shell: printf %s {{ lookup('template', 'template.txt') | int + 1 }} > {{ playbook_dir }}/template.txt
            delegate_to: localhost
            throttle: 1
          - debug: msg="{{ lookup('file', 'file.txt') }} {{ lookup('file', 'template.txt') }}"
- name: with one fork, a host reads what the host before it has written on the controller
  args: [--forks, "1"]
  files:
    count.txt: "0"
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - shell: printf %s {{ lookup('file', 'count.txt') | int + 1 }} > {{ playbook_dir }}/count.txt
- name: until reads the files of the controller again after each attempt
  files:
    file.txt: x
    template.txt: x
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - shell: printf x >> {{ playbook_dir }}/{{ item }}.txt
            loop: [file, template]
            until: lookup(item, item ~ '.txt') == 'xxx'
            retries: 3
            delay: 0
- name: changed_when and failed_when read a file as the task has left it
  files:
    state.txt: old
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - shell: printf new > {{ playbook_dir }}/state.txt
            when: lookup('file', 'state.txt') == 'old' and lookup('template', 'state.txt') == 'old'
            changed_when: lookup('file', 'state.txt') == 'new'
            failed_when: lookup('template', 'state.txt') == 'old'
- name: an item reads the file that a lookup of the same item has written
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - debug: msg="{{ lookup('pipe', 'sleep 0.2; echo ' ~ item ~ ' > ' ~ path) }}{{ lookup('file', path) }}"
            vars: { path: "{{ playbook_dir }}/item.txt" }
            loop: [a, b]
- name: a task sees the files that the task before it has written on the controller
  files:
    vars/state.yml: "state: old"
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          - include_tasks: step.yml
            loop: [first, second]
    step.yml: |
      - shell: "echo 'state: {{ item }}' > {{ playbook_dir }}/vars/state.yml; touch {{ playbook_dir }}/{{ item }}.mark"
        run_once: true
      - include_vars: state.yml
      - debug:
          msg:
            - "{{ state }} {{ lookup('file', 'vars/state.yml') }} {{ lookup('template', 'vars/state.yml') }}"
            - "{{ query('fileglob', playbook_dir ~ '/*.mark') | length }} {{ (playbook_dir ~ '/second.mark') is exists }}"
- name: hosts that share a file of variables each evaluate its templates
  files:
    vars/played.yml: 'played: "{{ inventory_hostname }}"'
    vars/included.yml: 'included: "{{ inventory_hostname }}"'
    site.yml: |
      - hosts: all
        gather_facts: false
        vars_files: [vars/played.yml]
        tasks:
          - include_vars: included.yml
          - debug: msg="{{ played }} {{ included }} {{ hostvars.h2.included }}"
- name: the conditions of an item read a file as that item has left it
  files:
    site.yml: |
      - hosts: h1
        gather_facts: false
        tasks:
          - shell: printf {{ item }} > {{ playbook_dir }}/item.txt
            loop: [a, b, c]
            failed_when: lookup('file', playbook_dir ~ '/item.txt') != item
- name: a host that waits for a fork sees what a host before it has written on the controller
  args: [--forks, "2"]
  files:
    site.yml: |
      - hosts: all
        gather_facts: false
        tasks:
          # h2 keeps the second fork, and reads the same path as h3 without depending on it.
          - shell: "{{ 'sleep 3' if inventory_hostname == 'h2' else 'touch ' ~ made }}"
            when: made is not exists or inventory_hostname == 'h2'
            vars: { made: "{{ playbook_dir }}/made" }
