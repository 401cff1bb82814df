params: { state: opened, path: /b, file: /saved/x.age, identity: /key.txt, cluster: { cluster_name: prod } }
inputs:
  - { need: {kind: file, src: /saved/x.age, identity: /key.txt}, input: {content: archive} }
host:
  - { ask: {kind: file}, fact: {exists: false} }
changes:
  - kind: remove
    path: /b
    quiet: true
  - kind: make-directory
    path: /b
    parents: true
    mode: "0700"
    quiet: true
  - kind: write-file
    path: /b/backup.tar.gz
    content: archive
    mode: "0600"
  - kind: run
    shell: |-
      umask 077; export LC_ALL=C
      cd -- '/b' || exit
      tar -xpzf backup.tar.gz || exit
      rm -f backup.tar.gz
      cat manifest.json files/etc/kubernetes/pki/ca.crt
      grep -m 1 ' server: ' files/etc/kubernetes/admin.conf
      sha256sum SHA256SUMS
      sha256sum -c SHA256SUMS
      exit 0
    detach: true
    timeoutMs: 600000
    summary: unpack and verify x.age
done: [{}, {}, {}, {}]
result: { failed: true, msg: '"/saved/x.age" is no backup of hlb: it has no readable manifest.json' }
