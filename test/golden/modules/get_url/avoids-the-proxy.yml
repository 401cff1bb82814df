check: true
params: { url: "https://e.org/x", dest: /x, use_proxy: false, tmp_dest: /tmp }
host:
  - { ask: { kind: file, path: /x }, fact: { exists: false } }
changes:
  - { kind: download, url: "https://e.org/x", path: /x, headers: { User-Agent: hlb }, verifyTls: true, direct: true, timeoutMs: 10000 }
