- name: requests
  needs: [curl]
  files: { f: old }
  tasks:
    - uri: { url: "{{ server }}/text" }
    - uri: { url: "{{ server }}/text", return_content: true }
    - uri: { url: "{{ server }}/echo", headers: { X-Test: "1" }, return_content: true }
    - uri: { url: "{{ server }}/status/404" }
    - uri: { url: "{{ server }}/status/404", status_code: [404, 200] }
    - uri: { url: "{{ server }}/status/204", status_code: 204 }
    - uri: { url: "{{ server }}/latin", return_content: true }
    - uri: { url: "{{ server }}/latin", method: POST, return_content: true }
    - uri: { url: "{{ server }}/latin", dest: "{{ d }}/latin" }
    - uri: { url: "{{ server }}/moved", return_content: true }
    - uri: { url: "{{ server }}/moved", follow_redirects: none, status_code: 302 }
    - uri: { url: "{{ server }}/echo", method: POST, body_format: json, body: { a: [1, "é"] } }
    - uri: { url: "{{ server }}/echo", method: POST, body_format: form-urlencoded, body: { a: "1 2", b: [x, y] } }
    - uri: { url: "{{ server }}/echo", method: PUT, body: "raw text" }
    - uri: { url: "{{ server }}/status/202", method: DELETE, status_code: 202 }
    - uri: { url: "{{ server }}/text", dest: "{{ d }}/saved" }
    - uri: { url: "{{ server }}/text", dest: "{{ d }}/saved", mode: "0600" }
    - uri: { url: "{{ server }}/text", creates: "{{ d }}/f" }
    - uri: { url: "http://127.0.0.1:1/", timeout: 2 }
- name: downloads
  needs: [curl]
  files: { f: old, d/x: y }
  tasks:
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/new", mode: "0600" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/new", mode: "0600" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/f" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/f", force: true }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/f", force: true }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/d" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/d" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/sum", checksum: "sha256:{{ server }}/sums" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/sum", checksum: "sha256:{{ server }}/sums" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/bad", checksum: "sha256:0000000000000000000000000000000000000000000000000000000000000000" }
    - get_url: { url: "{{ server }}/status/404", dest: "{{ d }}/missing" }
    - get_url: { url: "{{ server }}/text", dest: "{{ d }}/none/x" }
- name: waits
  files: { log: "one\nready: 7\n", to-log: { link: log } }
  tasks:
    - wait_for: { path: "{{ d }}/log" }
    - wait_for: { path: "{{ d }}/log", search_regex: 'ready:\s+(\d)' }
    - wait_for: { path: "{{ d }}/to-log" }
    - wait_for: { path: "{{ d }}", state: present }
    - wait_for: { path: "{{ d }}/none", timeout: 1 }
    - wait_for: { path: "{{ d }}/none", state: absent }
    - wait_for: { port: 1, timeout: 1 }
    - wait_for: { port: 1, state: stopped }
    - wait_for: { path: "{{ d }}/none", timeout: 1, msg: it never came }
