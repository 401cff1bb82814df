# The balancers of the nodes are left as they are: those on hosts of their own take their place.
- name: Run a balancer on hosts of their own
  hosts: balancers
  gather_facts: false
  tasks:
    - name: End the one that listened on the loopback alone
      systemd:
        name: haproxy-apiserver-lb
        state: stopped

    - name: Run the balancer
      import_role:
        name: balancer
        tasks_from: service
