params: { servers: [{ name: cp1, address: 192.0.2.11 }] }
host:
  - ask: { kind: file, path: /etc/kubernetes/manifests/haproxy-apiserver-lb.yaml }
    fact:
      exists: true
      content: |
        spec:
          containers:
          - volumeMounts:
            - {name: config, mountPath: /usr/local/etc/haproxy/haproxy.cfg, readOnly: true}
          volumes:
          - name: config
            hostPath:
              path: /etc/kubernetes/haproxy-apiserver-lb.cfg
              type: File
  - { ask: { kind: file }, fact: { exists: false } }
  - { ask: { kind: containers }, fact: { containers: [] } }
refuse: 'Pod "haproxy-apiserver-lb" is not hlb''s: it reads "/etc/kubernetes/haproxy-apiserver-lb.cfg", and cannot load hlb''s configuration'
