reboot_all: { type: bool, description: "Whether all nodes reboot, even if their packages do not require it" }
