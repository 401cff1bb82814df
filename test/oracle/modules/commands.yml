- name: commands
  files: { f: text }
  tasks:
    - command: echo "a b" 'c d' \e
    - command: { cmd: "false" }
    - command: { argv: [printf, 'a\nb\n\n'] }
    - command: { argv: [printf, 'a\nb\n\n'], strip_empty_ends: false }
    - command: { cmd: pwd, chdir: "{{ d }}" }
    - command: { cmd: touch g, chdir: "{{ d }}", creates: "{{ d }}/g" }
    - command: { cmd: touch g, chdir: "{{ d }}", creates: g }
    - command: { cmd: rm h, chdir: "{{ d }}", removes: h* }
    - command: { cmd: cat, stdin: hello }
    - command: { cmd: wc -c, stdin: hello, stdin_add_newline: false }
    - command: { cmd: wc -c, stdin: "" }
    - shell: { cmd: wc -c, stdin: "", stdin_add_newline: false }
    - command: echo $HLB_NOT_SET ${HLB_NOT_SET} $(id) ; true
    - shell: echo a; echo b >&2; exit 3
    - shell: { cmd: "echo $0 | cat", executable: /bin/bash }
    - shell: "set -e\nfor i in 1 2; do\n  echo $i\ndone"
- name: values that only the controller knows
  tasks:
    - debug: { msg: hello }
    - debug: { msg: [1, a] }
    - debug: { var: d }
    - set_fact: { one: 1, two: "{{ [1, 2] }}" }
    - debug: { var: two }
    - assert: { that: [one == 1, two | length == 2] }
    - assert: { that: one == 2, fail_msg: not two }
    - assert: { that: [one == 1], success_msg: fine }
    - fail: { msg: on purpose }
    - ping: {}
    - ping: { data: x }
- name: scripts and raw commands
  files: { f: text }
  controller: { files/show.sh: "#!/bin/sh\necho \"$#:$1:$2\"\nexit ${3:-0}\n", files/plain.txt: "echo plain $1\n" }
  tasks:
    - script: show.sh one "two words"
    - script: show.sh a b 3
    - script: { cmd: show.sh x, chdir: "{{ d }}" }
    - script: { cmd: plain.txt y, executable: /bin/sh }
    - script: { cmd: show.sh, creates: "{{ d }}/f" }
    - raw: echo a; echo b
    - raw: exit 4
- name: the name service
  tasks:
    - getent: { database: passwd, key: root }
    - getent: { database: group, key: no-such-group }
    - getent: { database: group, key: no-such-group, fail_key: false }
    - getent: { database: nothing }
- name: archives without their upper directories
  files: { c/bin/ctr: x, c/top: y, o/keep: k }
  tasks:
    - shell: { cmd: "tar --mtime=@0 --sort=name -cf - c | gzip -n > c.tgz", chdir: "{{ d }}" }
    - unarchive: { src: "{{ d }}/c.tgz", dest: "{{ d }}/o", remote_src: true, mode: "0755", extra_opts: [--strip-components=1] }
    - unarchive: { src: "{{ d }}/c.tgz", dest: "{{ d }}/o", remote_src: true, mode: "0755", extra_opts: [--strip-components=1] }
    - unarchive: { src: "{{ d }}/c.tgz", dest: "{{ d }}/o", remote_src: true, mode: "0755", extra_opts: [--strip-components=2] }
    - unarchive: { src: "{{ d }}/c.tgz", dest: "{{ d }}/o", remote_src: true, mode: "0755", extra_opts: [--strip-components=2] }
    # Its bytes hold the name of the user.
    - file: { path: "{{ d }}/c.tgz", state: absent }
- name: archives on the host
  files: { src/a: A, src/sub/b: B, out/keep: k }
  tasks:
    - shell: { cmd: "tar --mtime=@0 --sort=name -cf - -C src . | gzip -n > a.tgz", chdir: "{{ d }}" }
    - unarchive: { src: "{{ d }}/a.tgz", dest: "{{ d }}/out", remote_src: true }
    - unarchive: { src: "{{ d }}/a.tgz", dest: "{{ d }}/out", remote_src: true, list_files: true }
    - copy: { content: changed, dest: "{{ d }}/out/a" }
    - unarchive: { src: "{{ d }}/a.tgz", dest: "{{ d }}/out", remote_src: true }
    - unarchive: { src: "{{ d }}/a.tgz", dest: "{{ d }}/out", remote_src: true, mode: "0700" }
    - unarchive: { src: "{{ d }}/a.tgz", dest: "{{ d }}/none", remote_src: true }
    - unarchive: { src: "{{ d }}/b.tgz", dest: "{{ d }}/out", remote_src: true }
    - unarchive: { src: "{{ d }}/a.tgz", dest: "{{ d }}/out", remote_src: true, creates: "{{ d }}/out/keep" }
    # Its bytes hold the name of the user.
    - file: { path: "{{ d }}/a.tgz", state: absent }
