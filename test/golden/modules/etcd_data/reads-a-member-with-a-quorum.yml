why: it only reads
params: {}
rounds: 2
host:
  - { ask: {kind: file, path: /etc/kubernetes/manifests/etcd.yaml}, fact: {exists: true, content: "spec:\n  volumes: []\n  containers:\n  - command:\n    - --data-dir=/srv/etcd\n    - --initial-advertise-peer-urls=https://192.0.2.11:2380\n    - --name=cp1\n    image: registry.k8s.io/etcd:3.6.5-0\n"} }
  - { ask: {kind: file, path: /srv/etcd/member}, fact: {exists: true, type: directory} }
  - { ask: {kind: file}, fact: {exists: false} }
  - { ask: {kind: command}, fact: {stdout: "8e9e05c52164694d, started, cp1, https://192.0.2.11:2380, https://192.0.2.11:2379, false\n[{\"Endpoint\":\"https://127.0.0.1:2379\",\"Status\":{\"header\":{\"cluster_id\":14841639068965178418,\"member_id\":10276657743932975437,\"revision\":4721,\"raft_term\":2},\"leader\":10276657743932975437,\"raftIndex\":5000}}]\n\n"} }
result: { quorum: true, members: [192.0.2.11], written_at: "" }
