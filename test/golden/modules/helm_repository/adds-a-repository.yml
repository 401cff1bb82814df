params: {name: shop, url: 'https://charts.example.org/', username: me, password: secret}
host:
- ask: {kind: command}
  fact: {stdout: '[]'}
done:
- {}
changes:
  - kind: run
    shell: |-
      PATH=$PATH:/usr/local/bin
      helm() { command 'helm' "$@"; }
      helm 'repo' 'add' 'shop' 'https://charts.example.org' '--username=me' '--password-stdin'
    summary: helm repo add shop
    touches:
      - helm:repositories
    timeoutMs: 300000
    stdin: secret
