# Stops the balancer that runs as "balancer_placement". Nothing may depend on it any more.
- name: Remove the balancer's pod
  static_pod:
    name: haproxy-apiserver-lb
    state: absent
  when: balancer_placement == 'static_pod'

- name: Make the service finish its requests when it stops
  systemd_dropin:
    unit: haproxy-apiserver-lb.service
    name: stop
    sections:
      Service: {KillSignal: SIGUSR1, TimeoutStopSec: 5}
  when: balancer_placement == 'service'

- name: Stop the balancer's service
  systemd:
    name: haproxy-apiserver-lb
    state: stopped
    enabled: false
  when: balancer_placement == 'service'
