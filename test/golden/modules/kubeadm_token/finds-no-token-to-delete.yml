why: the cluster has no token of hlb
params: { state: absent }
host:
  - { ask: { kind: file }, fact: { exists: true } }
  - { ask: { kind: command }, fact: { stdout: "names:  " } }
