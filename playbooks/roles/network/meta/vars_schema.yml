overwrite_edits: { type: bool, description: Whether to erase values of the network plugin that were set by hand }
