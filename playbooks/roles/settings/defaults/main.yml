# Whether to erase hand edits of settings that the inventory manages.
overwrite_edits: false
# For check.yml: the playbook that runs after the check, "configure" or "upgrade".
settings_before: configure
