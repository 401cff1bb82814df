- name: crontab files
  needs: [crontab]
  files: { tab: "MAILTO=root\n#Ansible: old\n5 * * * * root /bin/old\n# by hand\n7 7 * * * root /bin/hand\n" }
  tasks:
    - cron: { name: new, minute: "0", hour: "6", user: root, cron_file: "{{ d }}/tab", job: /bin/new }
    - cron: { name: new, minute: "0", hour: "6", user: root, cron_file: "{{ d }}/tab", job: /bin/new }
    - cron: { name: new, minute: "5", user: root, cron_file: "{{ d }}/tab", job: /bin/new --more }
    - cron: { name: hand, minute: "7", hour: "7", user: root, cron_file: "{{ d }}/tab", job: /bin/hand }
    - cron: { name: daily, special_time: daily, user: root, cron_file: "{{ d }}/tab", job: /bin/daily }
    - cron: { name: off, special_time: daily, user: root, cron_file: "{{ d }}/tab", job: /bin/off, disabled: true }
    - cron: { name: old, user: root, cron_file: "{{ d }}/tab", state: absent }
    - cron: { name: old, user: root, cron_file: "{{ d }}/tab", state: absent }
    - cron: { name: PATH, env: true, user: root, cron_file: "{{ d }}/tab", job: /bin }
    - cron: { name: PATH, env: true, user: root, cron_file: "{{ d }}/tab", job: /usr/bin }
    - cron: { name: LANG, env: true, user: root, cron_file: "{{ d }}/tab", job: C, insertafter: PATH }
    - cron: { name: TZ, env: true, user: root, cron_file: "{{ d }}/tab", job: UTC, insertbefore: nothing }
    - cron: { name: MAILTO, env: true, user: root, cron_file: "{{ d }}/tab", state: absent }
    - cron: { name: made, user: root, cron_file: "{{ d }}/made", job: /bin/made }
- name: authorized keys
  live: only root can give a file to root
  files:
    keys: "# mine\nssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA one@x\nfrom=\"10.0.0.1\" ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQDtwo two@x\n"
  tasks:
    - authorized_key: { user: root, path: "{{ d }}/keys", manage_dir: false, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA one@x" }
    - authorized_key: { user: root, path: "{{ d }}/keys", manage_dir: false, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB three@x" }
    - authorized_key: { user: root, path: "{{ d }}/keys", manage_dir: false, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB three@x", key_options: 'no-pty,command="echo hi"' }
    - authorized_key: { user: root, path: "{{ d }}/keys", manage_dir: false, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", comment: other }
    - authorized_key: { user: root, path: "{{ d }}/keys", manage_dir: false, state: absent, key: "ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQDtwo" }
    - authorized_key: { user: root, path: "{{ d }}/new", manage_dir: false, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAC a" }
    - authorized_key: { user: nobody-at-all, path: "{{ d }}/new", manage_dir: false, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIG7Yv5Zf8PzqAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAC a" }
- name: known hosts
  files: { known: "old.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJpVkNQl0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA\nother ssh-rsa AAAAB3NzaC1yc2E=\n" }
  tasks:
    - known_hosts: { path: "{{ d }}/known", name: new.example, key: "new.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJpVkNQl0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB" }
    - known_hosts: { path: "{{ d }}/known", name: new.example, key: "new.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJpVkNQl0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB" }
    - known_hosts: { path: "{{ d }}/known", name: old.example, key: "old.example ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJpVkNQl0AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAC" }
    - known_hosts: { path: "{{ d }}/known", name: old.example, state: absent }
    - known_hosts: { path: "{{ d }}/known", name: old.example, state: absent }
- name: mounts at boot
  files: { fstab: "# table\n/dev/sda1 / ext4 defaults 0 1\n/dev/sdb1 /data ext4 defaults 0 2\n" }
  tasks:
    - mount: { path: /mnt/hlb-none, src: LABEL=x, fstype: ext4, state: present, fstab: "{{ d }}/fstab" }
    - mount: { path: /mnt/hlb-none, src: LABEL=x, fstype: ext4, state: present, fstab: "{{ d }}/fstab" }
    - mount: { path: /data, src: /dev/sdb2, fstype: xfs, opts: noatime, passno: "2", state: present, fstab: "{{ d }}/fstab" }
    - mount: { path: "/mnt/with blank", src: /dev/x, fstype: ext4, state: present, fstab: "{{ d }}/fstab" }
    - mount: { path: /mnt/nas, src: //nas/share, fstype: cifs, opts: 'ro,password=a b\c', state: present, fstab: "{{ d }}/fstab" }
    - mount: { path: /mnt/nas, src: //nas/share, fstype: cifs, opts: 'ro,password=a b\c', state: present, fstab: "{{ d }}/fstab" }
    - mount: { path: /mnt/hlb-none, state: absent, fstab: "{{ d }}/fstab" }
    - mount: { path: /mnt/hlb-none, state: absent, fstab: "{{ d }}/fstab" }
    - mount: { path: /mnt/hlb-none, state: unmounted, fstab: "{{ d }}/fstab" }
    - mount: { path: "{{ d }}/at", src: /dev/hlb-no-such, fstype: ext4, state: mounted, fstab: "{{ d }}/fstab" }
    - mount: { path: "{{ d }}/at", src: /dev/hlb-no-such, fstype: ext4, state: mounted, fstab: "{{ d }}/new" }
- name: working copies
  needs: [git]
  files: { f: x }
  tasks:
    - shell: { cmd: "git init -q -b main up && cd up && git config user.email a@b && git config user.name a && echo 1 > f && git add f && GIT_AUTHOR_DATE='2024-01-01T00:00:00Z' GIT_COMMITTER_DATE='2024-01-01T00:00:00Z' git commit -qm one && git tag v1 && git checkout -qb side && echo 2 > f && GIT_AUTHOR_DATE='2024-01-02T00:00:00Z' GIT_COMMITTER_DATE='2024-01-02T00:00:00Z' git commit -qam two && git checkout -q main", chdir: "{{ d }}" }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy" }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy" }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy", version: side }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy", version: v1 }
    - shell: { cmd: "echo changed > f", chdir: "{{ d }}/copy" }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy", version: side }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy", version: side, force: true }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy", version: nowhere }
    - git: { repo: "{{ d }}/up", dest: "{{ d }}/copy", update: false }
    - git: { repo: "{{ d }}/none", dest: "{{ d }}/other" }
- name: argument specifications
  tasks:
    - validate_argument_spec: { argument_spec: { port: { type: int, required: true } }, provided_arguments: { port: "16443" } }
    - validate_argument_spec: { argument_spec: { port: { type: int, required: true } }, provided_arguments: {} }
    - validate_argument_spec: { argument_spec: { mode: { type: str, choices: [a, b] } }, provided_arguments: { mode: c } }
    - validate_argument_spec: { argument_spec: { l: { type: list, elements: int } }, provided_arguments: { l: [1, x] } }
    - validate_argument_spec: { argument_spec: { o: { type: dict, options: { x: { required: true } } } }, provided_arguments: { o: { y: 1 } } }
