restart_all: { type: bool, description: Whether all components of the control plane restart }
