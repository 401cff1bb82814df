- hosts: cp1
  gather_facts: false
  module_defaults:
    group/kubernetes.core.helm: {binary_path: "/opt/helm{{ major }}/helm", namespace: "helm{{ major }}", name: shop}
  tasks:
    - kubernetes.core.helm_repository: {repo_url: "http://{{ server }}/"}
      loop: [1, 2]
      register: added
    - kubernetes.core.helm:
        chart_ref: shop/shop
        chart_version: 1.0.0
        create_namespace: true
        values: {colour: "{{ item }}", password: "{{ item | hash('md5') | upper }}"}
      loop: [one, one, two]
      register: installed
    - helm: {chart_ref: shop, chart_repo_url: "http://{{ server }}", values: {broken: true}, atomic: true}
      register: broken
      ignore_errors: true
    - copy: {content: "colour: green", dest: /tmp/values.yaml, mode: "0644"}
    - helm:
        chart_ref: "oci://{{ server }}/charts/shop"
        chart_version: 1.0.0
        plain_http: true
        values_files: [/tmp/values.yaml]
        set_values: [{value: size=3}]
      loop: [1, 2]
      register: pulled
    - helm: {state: absent}
      loop: [1, 2]
      register: removed
    - assert:
        that:
          - added.results | map(attribute='changed') | list == [true, false]
          - installed.results | map(attribute='changed') | list == [true, false, true]
          - installed.results[2].status.revision == '2' and installed.results[2].status.release_values.colour == 'two'
          - broken is failed
          - pulled.results | map(attribute='changed') | list == [true, false]
          # 3 has failed, and 4 has undone it.
          - pulled.results[0].status.revision == '5'
          - "pulled.results[0].status.release_values == {'colour': 'green', 'size': 3}"
          - removed.results | map(attribute='changed') | list == [true, false]
