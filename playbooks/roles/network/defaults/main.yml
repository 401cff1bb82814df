# "install" if the playbook installs or updates the plugin; "join" if it only adds nodes.
network_before: join
# The plugin waits for all nodes if its pods need what node.yml prepares, or if no worker could run the hooks of its chart.
network_is_early: "{{ hlb_cluster.workers | length > 0 and not (hlb_survey.has_api or network_choice.annotations or hlb_cluster.network_plugin_images) }}"
