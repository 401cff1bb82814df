# Reboots every node, not only those whose packages require it.
reboot_all: false
