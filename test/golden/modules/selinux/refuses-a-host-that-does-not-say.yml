params: { state: permissive, policy: targeted }
host:
  - { ask: { kind: command }, fact: { code: 127 } }
  - { ask: { kind: file }, fact: { exists: true, content: "SELINUX=enforcing\n" } }
refuse: "`getenforce` does not report"
