# The placement of the balancer to configure. During a migration, it differs from that of the inventory.
balancer_placement: "{{ hlb_cluster.lb_placement }}"
# Whether to keep the API servers and ports that the balancer has loaded, in addition to those of the inventory.
balancer_keep_loaded: false
# More ports to listen on, for clients that still use them.
balancer_other_ports: []
# How many API servers must be up after a new configuration is loaded. Otherwise the old one is restored.
balancer_min_up: 1
# The CA of the cluster, for a host that does not have /etc/kubernetes/pki/ca.crt.
balancer_ca: ""
# Whether a running pod may be replaced.
balancer_replace: false
# Whether to write the configuration even if the running pod cannot load it, because its successor will.
balancer_migrates: false
# Whether to write the configuration. A migration may have loaded it already.
balancer_configures: true
# Whether a new configuration may erase hand edits without "--allow drift/balancer".
balancer_erases_edits: false
# For config.yml: "compared" only reports whether a change is due.
balancer_state: loaded
# For clean.yml: the files of a balancer that has stopped.
balancer_leftovers: []
# For stop.yml: the service of the balancer.
balancer_service: haproxy-apiserver-lb
