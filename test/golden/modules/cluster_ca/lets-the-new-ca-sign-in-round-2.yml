params: { state: control_plane, round: 2, cluster: { api_port: 6443 }, node: { node_address: 192.0.2.11 } }
host:
  - { ask: { kind: directory }, fact: { entries: [] } }
  - { ask: { kind: file }, fact: { exists: false } }
changes:
  - kind: run
    shell: |-
      set -e; umask 077
      put() { f=$(readlink -f "$1"); t=${f%/*}/.hlb-new; cp -p "$f" "$t"; cat >"$t"; [ -s "$t" ]; sync "$t"; mv "$t" "$f"; }
      embed() { for k; do [ ! -e "$k" ] || sed -E "s#(certificate-authority-data:).*#\\1 $(base64 -w0 /etc/kubernetes/pki/ca.crt)#" "$k" | put "$k"; done; }
      sed -E 's#(--cluster-signing-[a-z-]*file=)(/etc/kubernetes/pki/ca|/etc/kubernetes/pki/hlb-rotation/old|/etc/kubernetes/pki/hlb-rotation/new)\.#\1/etc/kubernetes/pki/hlb-rotation/new.#' /etc/kubernetes/manifests/kube-controller-manager.yaml | put /etc/kubernetes/manifests/kube-controller-manager.yaml
      awk 1 /etc/kubernetes/pki/hlb-rotation/new.crt /etc/kubernetes/pki/hlb-rotation/old.crt | put /etc/kubernetes/pki/ca.crt
      put /etc/kubernetes/pki/ca.key </etc/kubernetes/pki/hlb-rotation/new.key
      for name in apiserver apiserver-kubelet-client; do kubeadm certs renew $name; done
      for name in controller-manager scheduler super-admin admin; do
      if [ -e /etc/kubernetes/$name.conf ]; then kubeadm certs renew $name.conf; embed /etc/kubernetes/$name.conf; fi
      done
      for name in controller-manager scheduler super-admin admin; do embed /etc/kubernetes/$name.conf; done
      for id in $(crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s ps -q --name '^kube-vip$'); do crictl --config=/dev/null --runtime-endpoint=unix:///run/containerd/containerd.sock --timeout=10s stop --timeout=30 "$id"; done
    detach: true
    summary: write the files of the control plane for round 2
    timeoutMs: 300000
    touches:
      - file:/etc/kubernetes
