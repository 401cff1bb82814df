params: { url: "https://x/f", dest: /d/f, mode: "0600" }
host:
  - { ask: { kind: file, path: /d/f }, fact: { exists: false } }
changes:
  - { kind: fill-file, path: /d/f, mode: "0600", follow: true, summary: "save https://x/f as /d/f" }
later:
  - host:
      - { ask: { kind: file, path: /d/f }, fact: { exists: true, content: new } }
    why: it is only looked at
done: [{ stdout: "HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n" }]
result: { path: /d/f, mode: "0600", size: 3, status: 200 }
