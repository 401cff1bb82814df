- hosts: cp1
  gather_facts: false
  module_defaults:
    group/kubernetes.core.k8s: {namespace: shop}
  tasks:
    - kubernetes.core.k8s: {kind: Namespace, name: shop}
    - k8s: {template: widgets.yaml.j2}
      loop: [1, 1, 2]
      register: widgets
    - k8s_info: {kind: Widget, label_selectors: ["app in (shop)"]}
      register: found
    - assert:
        that:
          - widgets.results | map(attribute='changed') | list == [true, false, true]
          - "found.resources[0].spec == {'size': 2, 'mode': 420} and found.resources[0].metadata.namespace == 'shop'"

    - k8s:
        apply: true
        definition: {kind: Secret, metadata: {name: login}, stringData: {password: "{{ item }}"}}
      loop: "{{ ['one', 'one', 'two'] | map('hash', 'md5') | map('upper') | list }}"
      loop_control: {label: secret}
      register: secrets
    - k8s: {kind: ConfigMap, name: map, definition: {data: "{{ item.data }}"}, force: "{{ item.force }}"}
      loop: [{data: {a: x}, force: false}, {data: {b: x}, force: false}, {data: {c: x}, force: true}]
      register: maps
    - k8s: {kind: ConfigMap, name: map, definition: {data: {d: x}}, apply: true, server_side_apply: {field_manager: test}}
      check_mode: true
      register: checked
    - k8s_info: {kind: cm, name: map}
      register: map
    - assert:
        that:
          - secrets.results | map(attribute='changed') | list == [true, false, true]
          - maps.results | map(attribute='method') | list == ['create', 'update', 'replace']
          - maps.results[1].result.data | list == ['a', 'b']
          - checked is changed and map.resources[0].data | list == ['c']

    - k8s:
        wait: true
        wait_sleep: 1
        definition: |
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: web}
          spec:
            selector: {matchLabels: {app: web}}
            template:
              metadata: {labels: {app: web}}
              spec:
                tolerations: [{operator: Exists}]
                terminationGracePeriodSeconds: 0
                containers: [{name: web, image: "docker.io/library/busybox:1.37", command: [sleep, "1000"]}]
      register: web
    - k8s_info: {kind: Pod, field_selectors: [status.phase=Running], wait: true, wait_condition: {type: Ready}}
      register: pods
    - k8s_info: {kind: Deployment, name: web, wait: true, wait_timeout: 1, wait_sleep: 1, wait_condition: {type: Available, status: false}}
      register: late
      ignore_errors: true
    - k8s_info: {kind: Pod, api_key: no-such-token}
      register: denied
      ignore_errors: true
    - k8s: {kind: Widget, state: absent, label_selectors: [app=shop], wait: true, wait_sleep: 1}
      loop: [1, 2]
      register: deleted
    - assert:
        that:
          - web.result.status.availableReplicas == 1 and pods.resources | length == 1
          - late is failed and 'Deployment shop/web' in late.msg
          - denied is failed
          - deleted.results | map(attribute='changed') | list == [true, false]
