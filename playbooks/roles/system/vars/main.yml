# The addresses of the hosts that the role "network" has read. Those that join have no Node yet.
system_hosts: "{{ groups['all'] | map('extract', hostvars, 'network_host') | select('defined') | list }}"
