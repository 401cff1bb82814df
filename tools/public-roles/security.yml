- name: A stricter sshd, with github.com/geerlingguy/ansible-role-security at 36640d3
  hosts: all
  become: true
  roles:
    - role: geerlingguy.security
      # The second run must still be able to log in.
      security_ssh_permit_root_login: prohibit-password
