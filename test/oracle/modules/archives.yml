# The bytes of two archives of the same files differ, and so do their sizes; they are unpacked to be compared.
- name: archives of folders and patterns
  needs: [bzip2]
  files: { src/sub/b: B, src/c.log: C, src/l: { link: sub/b }, one: text, o/keep: k }
  # In the order of the file system.
  ignore: [size, archived]
  tasks:
    - archive: { path: "{{ d }}/src", dest: "{{ d }}/x.tgz", exclusion_patterns: ["*.log"] }
    - archive: { path: "{{ d }}/src", dest: "{{ d }}/x.tgz", exclusion_patterns: ["*.log"] }
    - archive: { path: "{{ d }}/src", dest: "{{ d }}/x.tgz", exclusion_patterns: ["*.log"], mode: "0600" }
    - shell: { cmd: tar -xzf x.tgz -C o && rm x.tgz, chdir: "{{ d }}" }
    - archive: { path: ["{{ d }}/src/sub", "{{ d }}/one"], exclude_path: "{{ d }}/on*", dest: "{{ d }}/y.tar.bz2", format: bz2 }
    - shell: { cmd: tar -xjf y.tar.bz2 -C o && rm y.tar.bz2, chdir: "{{ d }}" }
    - archive: { path: "{{ d }}/none*", dest: "{{ d }}/z.tgz" }
    - archive: { path: ["{{ d }}/one", "{{ d }}/src"] }
- name: archives of single files
  needs: [xz]
  files: { one: text, p/x/y: z, o/keep: k }
  ignore: [size]
  tasks:
    - archive: { path: "{{ d }}/one" }
    - archive: { path: "{{ d }}/one" }
    - shell: { cmd: gzip -dc one.gz > two && rm one.gz, chdir: "{{ d }}" }
    - archive: { path: "{{ d }}/one", dest: "{{ d }}/forced.tar.gz", force_archive: true }
    - shell: { cmd: tar -xzf forced.tar.gz -C o && rm forced.tar.gz, chdir: "{{ d }}" }
    - archive: { path: "{{ d }}/p/", dest: "{{ d }}/p.tar.xz", format: xz }
    - archive: { path: "{{ d }}/p/", dest: "{{ d }}/p.tar.xz", format: xz }
    - shell: { cmd: tar -xJf p.tar.xz -C o && rm p.tar.xz, chdir: "{{ d }}" }
- name: archives that replace their sources
  files: { p/x/y: z }
  ignore: [size]
  tasks:
    - archive: { path: "{{ d }}/p", dest: "{{ d }}/p/own.tgz", remove: true }
    - archive: { path: "{{ d }}/p", dest: "{{ d }}/p.tgz", remove: true }
    - archive: { path: "{{ d }}/p", dest: "{{ d }}/p.tgz", remove: true }
    - shell: { cmd: tar -xzf p.tgz && rm p.tgz, chdir: "{{ d }}" }
- name: archives of the format zip
  files: { p/x/y: z, o/keep: k }
  needs: [zip, unzip]
  # Ansible does not find the directories in its own zip, and leaves them out of the list.
  ignore: [size, archived]
  tasks:
    - archive: { path: "{{ d }}/p", dest: "{{ d }}/p.zip", format: zip }
    - archive: { path: "{{ d }}/p", dest: "{{ d }}/p.zip", format: zip }
    - shell: { cmd: unzip -q p.zip -d o && rm p.zip, chdir: "{{ d }}" }
- name: folders that are mirrored
  files: { m/old/x: x, m/kept.tmp: k, e/a: old, f/a/b: b }
  controller: { mirror/a: A, mirror/sub/b: B, mirror/sub/c.log: C, mirrored.txt: one }
  needs: [rsync]
  # What rsync prints.
  ignore: [stdout_lines]
  tasks:
    - synchronize: { src: mirror/, dest: "{{ d }}/m" }
    - synchronize: { src: mirror/, dest: "{{ d }}/m" }
    - synchronize: { src: mirror/, dest: "{{ d }}/m", delete: true, rsync_opts: ["--exclude=*.tmp", "--exclude=/sub/*.log"] }
    - synchronize: { src: mirror/, dest: "{{ d }}/m", delete: true, rsync_opts: ["--exclude=*.tmp", "--exclude=/sub/*.log"] }
    - synchronize: { src: mirror, dest: "{{ d }}/n", rsync_opts: ["--chmod=D750,F640 --exclude '*.log'"] }
    - synchronize: { src: mirror, dest: "{{ d }}/n", rsync_opts: ["--chmod=D750,F640 --exclude '*.log'"] }
    - synchronize: { src: mirror/, dest: "{{ d }}/e", existing_only: true }
    - synchronize: { src: mirror/, dest: "{{ d }}/r", recursive: false }
    - synchronize: { src: mirror/, dest: "{{ d }}/r", recursive: false, dirs: true }
    - synchronize: { src: mirror/, dest: "{{ d }}/f" }
    - synchronize: { src: mirror/, dest: "{{ d }}/f", delete: true }
    - synchronize: { src: mirrored.txt, dest: "{{ d }}/renamed" }
    - synchronize: { src: mirrored.txt, dest: "{{ d }}/new/" }
    - synchronize: { src: mirrored.txt, dest: "{{ d }}/no/such/place" }
    - synchronize: { src: mirror/, dest: "{{ d }}/plain", archive: false, recursive: true, checksum: true }
    - synchronize: { src: mirror/, dest: "{{ d }}/plain", archive: false, recursive: true, checksum: true }
