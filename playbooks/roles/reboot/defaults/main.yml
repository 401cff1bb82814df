# Reboots every node, not only those whose packages ask for it.
reboot_all: false
