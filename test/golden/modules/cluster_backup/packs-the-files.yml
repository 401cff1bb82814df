params: { state: packed, path: /b, cluster: { cluster_name: prod, inventory_dir: /project } }
host:
  - { ask: {kind: file}, fact: {exists: false} }
changes:
  - kind: run
    shell: |-
      umask 077
      w='/b'
      rm -rf -- "$w/files"
      [ "$(head -c -32 "$w/etcd.db" | sha256sum | cut -c 1-64)" = "$(tail -c 32 "$w/etcd.db" | od -An -v -tx1 | tr -d ' \n')" ] ||
      { echo 'The snapshot is damaged or cut off: it does not end with its sha256 checksum' >&2; exit 1; }
      grep -qaF /configmaps/kube-system/kubeadm-config "$w/etcd.db" ||
      { echo 'Expected the ConfigMap kubeadm-config in the snapshot: this etcd has lost the data of the cluster. See "hlb plan"' >&2; exit 1; }
      for f in /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/etcd/ca.crt /etc/kubernetes/pki/etcd/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub; do
      [ -s "$f" ] || { echo "A backup needs $f, which this host lacks" >&2; exit 1; }
      done
      version="$(cat /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/.hlb-stopped-kube-apiserver.yaml 2>/dev/null | sed -n 's/^ *image: [^@]*:\(v[0-9.]*[0-9]\).*/\1/p' | head -n 1)"
      image="$(cat /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/.hlb-stopped-etcd.yaml 2>/dev/null | sed -n 's/^ *image: \([^ "]*\).*/\1/p' | head -n 1)"
      keys="$(cat /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/.hlb-stopped-kube-apiserver.yaml 2>/dev/null | sed -n 's/^ *- --encryption-provider-config=\(.*\)/\1/p' | head -n 1)"

      [ -z "$keys" ] || [ -s "$keys" ] || { echo "A backup needs the encryption keys in $keys, which this host lacks" >&2; exit 1; }
      for f in '/etc/kubernetes' "$keys"; do
      [ ! -e "$f" ] || find -L "$f" -path /etc/kubernetes/tmp -prune -o -type f -print || exit
      done >"$w/list"
      while IFS= read -r f; do mkdir -p -- "$w/files$(dirname -- "$f")" && cp -pL -- "$f" "$w/files$f" || exit; done <"$w/list"
      printf '{"format": 1, "cluster_name": %s, "host": "%s", "created": "%s", "kubernetes_version": "%s", "etcd_image": "%s", "encryption_file": "%s"}\n' \
      '"prod"' "$(uname -n)" "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$version" "$image" "$keys" >"$w/manifest.json" || exit
      (cd "$w" && find ./manifest.json ./etcd.db ./files -type f -exec sha256sum {} + >SHA256SUMS &&
      tar -czf backup.tar.gz manifest.json SHA256SUMS etcd.db files) || exit
    detach: true
    timeoutMs: 600000
    summary: pack the snapshot, the keys and the files of the control plane
