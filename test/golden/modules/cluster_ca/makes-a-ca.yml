params: { state: generated, cluster: { api_port: 6443 }, node: { node_address: 192.0.2.11 } }
host:
  - { ask: { kind: directory }, fact: { entries: [] } }
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - kind: run
    shell: |-
      set -e; umask 077; mkdir -p /etc/kubernetes/pki/hlb-rotation; cd /etc/kubernetes/pki/hlb-rotation
      cp /etc/kubernetes/pki/ca.crt old.crt
      about=$(openssl x509 -in old.crt -noout -text)
      curve=$(printf '%s\n' "$about" | sed -n 's/^ *NIST CURVE: //p')
      bits=$(printf '%s\n' "$about" | sed -n 's/.*Public-Key: (\([0-9]*\) bit)/\1/p')
      if [ -n "$curve" ]; then set -- ec -pkeyopt "ec_paramgen_curve:$curve"; else set -- "rsa:$bits"; fi
      printf '%s\n' '[req]' distinguished_name=req '[ca]' basicConstraints=critical,CA:TRUE keyUsage=critical,digitalSignature,keyEncipherment,keyCertSign subjectKeyIdentifier=hash >openssl.cnf
      openssl req -x509 -config openssl.cnf -extensions ca -newkey "$@" -nodes -keyout new.key -days 3650 -subj "/CN=kubernetes-$(date -u +%Y%m%d%H%M%S)" -out made.crt
      sync old.crt new.key made.crt; mv made.crt new.crt
    detach: true
    summary: make a new CA
    timeoutMs: 300000
    touches:
      - file:/etc/kubernetes
