why: it only reads
params: {}
rounds: 2
host:
  - { ask: {kind: file, path: /etc/kubernetes/manifests/etcd.yaml}, fact: {exists: true, content: "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/srv/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {kind: file, path: /srv/etcd/member}, fact: {exists: true, type: directory} }
  - { ask: {kind: file}, fact: {exists: false} }
  - { ask: {kind: command}, fact: {stdout: "[{\"Endpoint\":\"https://127.0.0.1:2379\",\"Status\":{\"header\":{\"cluster_id\":14841639068965178418,\"member_id\":10276657743932975437,\"revision\":4721,\"raft_term\":2},\"raftIndex\":5000}}]\n\n{\"kvs\":[{\"value\":\"EA8aCAjAj8nKBhAAIggIpevcygYQACgB\"}]}\n"} }
result: { revision: {answered: true, value: 4721}, written_at: "2026-01-02T03:04:05Z", cluster_id: "14841639068965178418", quorum: false, members: [] }
