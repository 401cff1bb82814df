overwrite_edits: { type: bool, description: Whether to erase hand edits of what the inventory describes }
