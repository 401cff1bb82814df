# Whether to erase hand edits of settings that the inventory manages.
overwrite_edits: false
