params: { ttl: 30m }
host:
  - { ask: { kind: file, path: /etc/kubernetes/admin.conf }, fact: { exists: true } }
changes:
  - kind: run
    summary: kubeadm token create
    timeoutMs: 60000
    shell: |-
      set -e
      export KUBECONFIG=/etc/kubernetes/admin.conf
      token=$(kubeadm token create --ttl '30m' --description 'Created by hlb for one run')
      hash=$(openssl x509 -pubkey -noout -in /etc/kubernetes/pki/ca.crt | openssl pkey -pubin -outform der | openssl dgst -sha256 -hex | sed 's/^.* //')
      key=$(kubeadm init phase upload-certs --upload-certs | tail -n 1)
      owner=$(kubectl -n kube-system get secret kubeadm-certs -o 'jsonpath={.metadata.ownerReferences[*].name}')
      for name in $owner kubeadm-certs; do kubectl -n kube-system label --overwrite secret "$name" hlb-join=true >&2; done
      printf "%s\n%s\n%s\n" "$token" "$hash" "$key"
done:
  - { code: 0, stdout: "abcdef.0123456789abcdef\n0000000000000000000000000000000000000000000000000000000000000000\nkey\n" }
result: { token: abcdef.0123456789abcdef, ca_cert_hash: "sha256:0000000000000000000000000000000000000000000000000000000000000000", certificate_key: key }
