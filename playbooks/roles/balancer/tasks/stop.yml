# Stops the balancer that runs as "balancer_placement". Nothing may depend on it any more.
- name: Remove the balancer's pod
  static_pod:
    name: haproxy-apiserver-lb
    state: absent
  when: balancer_placement == 'static_pod'

- name: Stop the balancer's service
  when: balancer_placement == 'service'
  block:
    - name: Make the service finish its requests when it stops
      systemd_dropin:
        unit: "{{ balancer_service }}.service"
        name: hlb-stop
        sections:
          Service: {KillSignal: SIGUSR1, TimeoutStopSec: 5}

    - name: Stop and disable the service
      systemd:
        name: "{{ balancer_service }}"
        state: stopped
        enabled: false

    - name: Remove the settings with which it was stopped
      systemd_dropin:
        unit: "{{ balancer_service }}.service"
        name: hlb-stop
        state: absent

    # systemd kills a service whose connections outlast TimeoutStopSec, as watches do, and then reports the node as degraded.
    # Unlike a name, a pattern may match no unit.
    - name: Clear its failed state
      command:
        argv: [systemctl, reset-failed, "{{ balancer_service }}.service*"]
      changed_when: false
      disrupts: nothing
