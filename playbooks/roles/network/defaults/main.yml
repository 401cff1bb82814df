# "install" if the playbook installs or updates the plugin; "join" if it only adds nodes.
network_before: join
# A new cluster gets its plugin before the other nodes join, unless the plugin's pods need what node.yml prepares.
network_is_early: "{{ not (hlb_survey.has_api or network_choice.annotations or hlb_cluster.network_plugin_images) }}"
