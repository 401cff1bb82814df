- name: Detect the interface of the shared address
  import_tasks: interface.yml

- name: Read the addresses of this host
  import_tasks: find_address.yml

- name: Delay new connections until the shared address has moved
  when: kube_vip_address.stdout != ''
  block:
    - name: Write the script for the handover
      template:
        src: handover.sh.j2
        dest: /run/hlb-handover.sh
        mode: "0600"

    - name: End the handover of an interrupted run, if there is one
      command: systemctl stop hlb-handover
      failed_when: false
      disrupts: nothing

    # A unit ends by itself after an interrupted run.
    - name: Start the handover
      command: >-
        systemd-run --unit=hlb-handover --collect
        --property='ExecStartPre=/bin/sh /run/hlb-handover.sh start' --property='ExecStopPost=/bin/sh /run/hlb-handover.sh stop'
        /bin/sh /run/hlb-handover.sh expire
      disrupts: nothing

# kube-vip keeps the shared address for as long as it runs, even while the API server on its host is down.
- name: Stop kube-vip, so that another control plane announces the shared address
  static_pod:
    name: kube-vip
    state: absent
    if_interrupted: "{{ kube_vip_lasting_manifest if kube_vip_returns else omit }}"
  vars:
    kube_vip_lasting_manifest: "{{ lookup('template', kube_vip_template) }}"

# The answer has the address of the server that gives it.
- name: Wait until another API server answers at the shared address
  shell: |
    deadline=$(($(date +%s) + {{ kube_vip_move_seconds }}))
    while [ "$(date +%s)" -lt $deadline ]; do
      answer=$(kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=3s get --raw=/api) &&
        ! echo "$answer" | grep -qF '"{{ hlb_node.node_address | ansible.utils.ipwrap }}:' && exit
      sleep 0.5
    done
    exit 1
  environment: {NO_PROXY: "*", KUBERC: "off"}
  delegate_to: "{{ kube_vip_witness }}"
  register: kube_vip_answer
  failed_when: false
  changed_when: false
  disrupts: nothing
  when: not ansible_check_mode

- name: Check that the shared address has moved
  fail:
    msg: >-
      Expected another kube-vip to take over {{ kube_vip_shared }} within {{ kube_vip_move_seconds }} s, found none.
      See "crictl logs" of the container kube-vip on the other control planes
  when: kube_vip_answer.rc | default(0) != 0

- name: Remove the shared address from this host
  import_tasks: remove_address.yml

# An idle watch would notice the move only at its next ping. Until then, kube-proxy would not learn that this API server has
# left the Service "kubernetes". The task prints the connections that remain after a slow move, or without INET_DIAG_DESTROY.
- name: Reset the connections that the move has broken, and end the handover
  shell: >-
    ss -Htn state established src {{ kube_vip_socket }};
    ss -Kt src {{ kube_vip_socket }} >/dev/null; systemctl stop hlb-handover; rm -f /run/hlb-handover.sh
  vars:
    kube_vip_socket: "'{{ kube_vip_shared | ansible.utils.ipwrap }}:{{ hlb_cluster.api_port }}'"
  register: kube_vip_remaining
  disrupts: nothing

# A ping follows after 30 s, and times out after 15 s: https://github.com/kubernetes/apimachinery/blob/v0.34.0/pkg/util/net/http.go
- name: Wait until the watches of all nodes have reconnected
  wait_for:
    timeout: "{{ 50 if kube_vip_remaining.stdout | default('') else 5 }}"
