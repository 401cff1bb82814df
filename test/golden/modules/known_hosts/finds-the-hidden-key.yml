why: the hashed entry has the same name
params: { name: a, key: a ssh-ed25519 AAAAC3Nz, path: /k, hash_host: true }
host:
  - { ask: { kind: file, path: /k }, fact: { exists: true, content: "|1|VjhIhb78kyfZj4zKCFCuN2uzewA=|zQCIZTmOQhmrHwO7OFR/I0rG1dA= ssh-ed25519 AAAAC3Nz\n" } }
