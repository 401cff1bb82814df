params: { state: noted, groups: ["hlb:admin:a:1", "hlb:view:b:2"] }
host:
  - { ask: { kind: file }, fact: { exists: true, content: "hlb:admin:a:1\n" } }
changes:
  - kind: run
    shell: mkdir -p /etc/kubernetes/hlb && printf '%s\n' 'hlb:view:b:2' >>/etc/kubernetes/hlb/revoked-groups && sync /etc/kubernetes/hlb/revoked-groups /etc/kubernetes/hlb
    summary: note the revoked kubeconfigs
