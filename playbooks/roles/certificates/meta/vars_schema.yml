restart_all: { type: bool, description: Whether all parts of the control plane restart }
