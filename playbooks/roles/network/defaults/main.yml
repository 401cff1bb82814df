# "install" if the playbook installs or updates the plugin; "join" if it only adds nodes.
network_before: join
