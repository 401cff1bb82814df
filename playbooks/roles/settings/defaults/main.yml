# Whether to erase hand edits of what the inventory describes.
overwrite_edits: false
# For check.yml: the playbook that is to begin, "configure" or "upgrade".
settings_before: configure
