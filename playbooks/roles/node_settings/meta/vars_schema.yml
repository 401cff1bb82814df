overwrite_edits: { type: bool, description: Whether to erase hand edits of labels and taints that hlb manages }
