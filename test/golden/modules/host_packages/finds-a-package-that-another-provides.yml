why: mawk provides awk
params: { names: [socat, awk], cluster: {} }
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
    fact: {"stdout": "ii |socat|1.7.4.4-2|\nii |mawk|1.3.4-1|awk\n"}
