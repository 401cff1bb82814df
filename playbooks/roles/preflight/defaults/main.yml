# What follows: join or maintenance. With doctor or plan, the role only collects the findings.
preflight_before: join
# The hosts that the playbook changes. The others are asked only so that rules can compare with them.
preflight_only: "{{ ansible_play_hosts }}"
# Whether maintenance may install something, and so needs the offline folder.
preflight_installs: false
# Whether an obstacle stops the play. Otherwise the caller lists "preflight_found.obstacles" with its own.
preflight_stops: true
