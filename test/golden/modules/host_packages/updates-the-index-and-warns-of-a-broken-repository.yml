params: { names: [socat, "haproxy=2.6.*"], cluster: { proxy_environment: { https_proxy: "http://proxy:3128" } } }
rounds: 2
host:
  - { ask: { kind: file, path: /usr/bin/apt-get }, fact: { exists: true } }
  - { ask: { kind: file }, fact: { exists: false } }
  - ask: { kind: command, argv: ["dpkg-query", "-W", "-f", "${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n"] }
    fact: {"stdout": "rc |socat|1.7.4.4-2|\nii |haproxy|2.4.1-1|\n"}
disrupts: [balancer]
done: [{ code: 100, stderr: "E: Failed to fetch https://gone.example/InRelease\n" }, {}]
result:
  warnings: ["hlb goes on without the repositories that failed: E: Failed to fetch https://gone.example/InRelease"]
changes:
  - kind: run
    argv:
      - apt-get
      - -q
      - -o
      - APT::Update::Error-Mode=any
      - update
    env:
      DEBIAN_FRONTEND: noninteractive
      DEBIAN_PRIORITY: critical
      APT_LISTCHANGES_FRONTEND: none
      NEEDRESTART_SUSPEND: "1"
      https_proxy: http://proxy:3128
    detach: true
    lockSeconds: 1200
    summary: apt-get update
    touches:
      - packages
      - file:/var/lib/apt
    allowed: any
    quiet: true
  - kind: run
    argv:
      - apt-get
      - -q
      - -y
      - --no-remove
      - -o
      - Dpkg::Options::=--force-confdef
      - -o
      - Dpkg::Options::=--force-confold
      - install
      - socat
      - haproxy=2.6.*
    env:
      DEBIAN_FRONTEND: noninteractive
      DEBIAN_PRIORITY: critical
      APT_LISTCHANGES_FRONTEND: none
      NEEDRESTART_SUSPEND: "1"
      https_proxy: http://proxy:3128
    detach: true
    lockSeconds: 1200
    summary: apt-get install socat haproxy=2.6.*
