why: another file has the source
params: { repo: "deb http://deb.debian.org/debian bookworm main", filename: x }
host:
  - { ask: { kind: command }, fact: { stdout: "/etc/apt/sources.list:deb   http://deb.debian.org/debian bookworm main # comment\n" } }
  - { ask: { kind: file, path: /etc/apt/sources.list.d/x.list }, fact: { exists: false } }
