reboot_all: { type: bool, description: "Whether all nodes reboot, also those that do not ask for it" }
