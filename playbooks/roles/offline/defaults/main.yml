# The part of the offline folder that this host needs. The role "preflight" or a planner chooses it.
offline_selection: "{{ preflight_machine.offline }}"
