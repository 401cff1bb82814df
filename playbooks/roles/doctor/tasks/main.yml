- name: Connect and read the name of the user
  command: id -un
  register: login
  changed_when: false
  check_mode: false
  ignore_errors: true
  ignore_unreachable: true

- name: Report a host without a connection
  due:
    kind: broken
    reason: "no connection: {{ login.msg }}"
    command: "hlb ping {{ inventory_hostname }}"
  when: login is unreachable

- name: Report a host whose commands cannot run
  due:
    kind: broken
    reason: "commands do not run: {{ login.msg }}"
  when: login is reachable and login is failed

- name: Report a user without root privileges
  due:
    kind: broken
    reason: "every playbook needs root, and commands run as {{ login.stdout }}"
    command: "set ansible_become: true in the inventory, or log in as root"
  when: login is reachable and login is success and login.stdout != 'root'

- name: Skip the other checks if commands do not run as root
  meta: end_host
  when: login is unreachable or login is failed or login.stdout != 'root'

- name: Gather facts
  setup:
    gather_subset: [hardware, network]

- name: Read the clock
  import_role:
    name: cluster
    tasks_from: clock

- name: Read the free space and the ports in use
  shell: |
    timedatectl show --property=CanNTP --value 2>/dev/null | grep . || echo unknown
    df -Pk / /etc/kubernetes /var /var/log /var/lib /var/lib/etcd /var/lib/containerd /var/lib/kubelet /var/lib/hlb 2>/dev/null |
      awk 'NR > 1 { free = 100 - $5; if (least == "" || free < least) { least = free; at = $6 } } END { print least, at }'
    cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk '$4 == "0A" { sub(".*:", "", $2); printf "%s ", $2 }'; echo
    [ -e /etc/kubernetes/kubelet.conf ] && echo member || echo new
    registry={{ doctor_registry | quote }} name={{ doctor_registry | regex_replace(':[0-9]+$', '') | quote }}
    [ "$name" != docker.io ] || name=registry-1.docker.io # containerd pulls from there.
    if [ -z "$registry" ] || getent hosts "$name" >/dev/null || crictl inspecti {{ doctor_image | quote }} >/dev/null 2>&1 ||
      ls "/etc/containerd/certs.d/$registry/hosts.toml" /etc/containerd/certs.d/_default/hosts.toml 2>/dev/null | grep -q . ||
      grep -qsE "registry\.mirrors.*[\"'](\*|$registry)[\"']" /etc/containerd/config.toml ||
      systemctl show --property=Environment containerd 2>/dev/null | grep -qi https_proxy=; then
      echo found
    else echo "$name"; fi
  register: seen
  changed_when: false
  check_mode: false

- name: Report a clock that is off
  due:
    reason: "its clock is {{ clock_difference }}, and certificates and etcd depend on it"
    command: "{{ 'timedatectl set-ntp true' if seen.stdout_lines[0] == 'yes' else 'apt-get install --yes systemd-timesyncd' }}"
  when: clock.stdout | int | abs > doctor_clock_seconds | int

- name: Report a disk that is almost full
  due:
    reason: "{{ disk[1] }} has {{ disk[0] }} % free, and kubelet removes pods below {{ doctor_free_percent }} %"
    command: du -xhd1 {{ disk[1] }} | sort -h
  when: disk[0] | int < doctor_free_percent | int
  vars:
    disk: "{{ seen.stdout_lines[1].split() }}"

- name: Report a registry that the host does not resolve
  due:
    reason: "it does not resolve {{ seen.stdout_lines[4] }}, and needs {{ doctor_image }} from there. Without that registry, import the image into containerd, or set lb_image to one that the host can pull"
    command: resolvectl status
  when: seen.stdout_lines[4] != 'found'

- name: Report ports that another program holds
  due:
    reason: "port {{ item }} is in use, and bootstrap.yml needs it"
    command: "ss -ltnp 'sport = :{{ item }}'"
  loop: "{{ doctor_ports }}"
  when: seen.stdout_lines[3] == 'new' and '%04X' | format(item) in seen.stdout_lines[2].split()

- name: Report a host without systemd
  due:
    reason: "it runs {{ ansible_service_mgr }}, and the cluster's playbooks need systemd"
  when: ansible_service_mgr != 'systemd'

- name: Report a package manager that bootstrap.yml does not know
  due:
    reason: "bootstrap.yml installs packages with apt, and the host has {{ ansible_pkg_mgr }}"
    command: "install containerd, kubelet, kubeadm and kubectl yourself, and set kubernetes_packages: false and node_packages: []"
  when: ansible_pkg_mgr != 'apt' and seen.stdout_lines[3] == 'new' and (kubernetes_packages | bool)

- name: Report a control plane that is too small
  due:
    reason: "it has {{ ansible_processor_vcpus }} processors and {{ ansible_memtotal_mb }} MB, and kubeadm asks for {{ doctor_processors }} and {{ doctor_memory_mb }}"
  when: inventory_hostname in groups['control_plane'] | default([]) and (ansible_processor_vcpus < doctor_processors | int or ansible_memtotal_mb < doctor_memory_mb | int)

- name: Report a host name that differs from the inventory
  due:
    reason: "its own name is {{ ansible_nodename | lower }}, and kubeadm names its node after it"
    command: "set node_name: {{ ansible_nodename | lower }} in the inventory"
  when: seen.stdout_lines[3] == 'new' and ansible_nodename | lower != node_name

- name: Report a host name that another host has
  due:
    reason: "its own name is {{ ansible_hostname }}, as that of another host, and kubeadm names nodes after it"
    command: "hostnamectl set-hostname {{ inventory_hostname }}"
  when: "ansible_play_hosts | map('extract', hostvars, 'ansible_hostname') | select('equalto', ansible_hostname) | length > 1"
