# systemd remembers that a unit is enabled until its next reload, also after the link is gone.
- hosts: cp1
  gather_facts: false
  tasks:
    - shell: |
        set -e
        printf '%s\n' '[Service]' 'ExecStart=/bin/sleep infinity' '[Install]' 'WantedBy=multi-user.target' >/etc/systemd/system/unlinked.service
        systemctl enable --now unlinked
        systemctl show --property UnitFileState unlinked
        rm /etc/systemd/system/multi-user.target.wants/unlinked.service
    - service: { name: unlinked, enabled: true }
    - command: test -L /etc/systemd/system/multi-user.target.wants/unlinked.service
