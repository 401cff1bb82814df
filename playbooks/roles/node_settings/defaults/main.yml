# Whether to erase hand edits of labels and taints that hlb manages.
overwrite_edits: false
