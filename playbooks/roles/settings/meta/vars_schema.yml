overwrite_edits: { type: bool, description: Whether to erase hand edits of settings that the inventory manages }
