params: { url: "https://x/f", dest: /d/f }
check: true
host:
  - { ask: { kind: file, path: /d/f }, fact: { exists: true, content: new } }
changes:
  - { kind: fill-file, path: /d/f, follow: true, summary: "save https://x/f as /d/f" }
unknown: whether the file differs
