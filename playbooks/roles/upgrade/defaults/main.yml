# "upgrade", "reversible", "undo" or "finish".
upgrade_direction: upgrade
