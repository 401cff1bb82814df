params: { name: kubelet, selection: hold }
host:
  - { ask: { kind: command, argv: [dpkg, --get-selections, kubelet] }, fact: { stdout: "kubelet\t\t\tinstall\n" } }
changes:
  - { kind: run, argv: [dpkg, --set-selections], stdin: "kubelet hold\n", lockSeconds: 1200, touches: ["package:kubelet"], summary: set the selection of kubelet to hold }
result: { before: install, after: hold }
