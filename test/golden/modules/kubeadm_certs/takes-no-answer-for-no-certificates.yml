params: { renew_within: 30 }
now: 1795309349
host:
  - { ask: { kind: command }, fact: {"stdout": "", "code": 1, "stderr": "unknown shorthand flag: 'o' in -o\nTo see the stack trace of this error execute with --v=5 or higher\n"} }
refuse: 'kubeadm did not report when the certificates expire: unknown shorthand flag'
