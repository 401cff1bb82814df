why: playbooks take the last entry for the newest, and repoquery puts 1.10 before 1.9
params: { list: demo }
host:
  - ask: { kind: command, argv: [dnf, -q, repoquery, --qf, "package %{name} %{epoch} %{version} %{release} %{arch} %{repoid}\n", --installed, demo] }
    fact: { stdout: "package demo 0 1.9 1 noarch @System\n\n" }
  - ask: { kind: command }
    fact: { stdout: "Not registered.\npackage demo 0 1.10 1 noarch extra\n\npackage demo 0 1.9 1 noarch extra\n\n" }
result:
  results:
    - { name: demo, epoch: "0", version: "1.9", release: "1", arch: noarch, repo: "@System", envra: "0:demo-1.9-1.noarch", nevra: "0:demo-1.9-1.noarch", yumstate: installed }
    - { name: demo, epoch: "0", version: "1.9", release: "1", arch: noarch, repo: extra, envra: "0:demo-1.9-1.noarch", nevra: "0:demo-1.9-1.noarch", yumstate: available }
    - { name: demo, epoch: "0", version: "1.10", release: "1", arch: noarch, repo: extra, envra: "0:demo-1.10-1.noarch", nevra: "0:demo-1.10-1.noarch", yumstate: available }
