params: {name: shop, namespace: shop, chart_ref: 'oci://example.org/shop', chart_version: 1.0.0, atomic: true, force: true}
check: true
host:
- ask: {kind: command, about: 'helm:version'}
  fact: {stdout: v4.2.0}
- ask: {kind: command}
  fact: {stdout: '[]'}
changes:
  - kind: run
    shell: |-
      PATH=$PATH:/usr/local/bin
      k=${K8S_AUTH_KUBECONFIG:-$KUBECONFIG} ca=$K8S_AUTH_SSL_CA_CERT insecure=
      case $k in [~]/*) k=$HOME/${k#??};; esac
      case $ca in [~]/*) ca=$HOME/${ca#??};; esac
      case $K8S_AUTH_VERIFY_SSL in [fFnN0]*|[oO][fF]*) insecure=true;; esac
      if [ -n "$HLB_KUBECONFIG$K8S_AUTH_API_KEY" ]; then d=$(mktemp -d) || exit; trap 'rm -rf -- "$d"' EXIT; trap 'exit 1' HUP INT TERM; fi
      if [ -n "$HLB_KUBECONFIG" ]; then k=$d/config; printf %s "$HLB_KUBECONFIG" >"$k"; chmod 600 "$k"; fi
      case $k in
      '') k=$HOME/.kube/config; [ -e "$k" ] || [ -n "$K8S_AUTH_HOST" ] || [ ! -r /etc/kubernetes/admin.conf ] || k=/etc/kubernetes/admin.conf;;
      *:*) ;;
      *) [ -r "$k" ] || unreadable=$k;;
      esac
      export KUBECONFIG="$k"
      [ -z "$unreadable" ] || { echo "cannot read the kubeconfig $unreadable" >&2; exit 1; }
      export KUBECONFIG ${K8S_AUTH_CONTEXT:+"HELM_KUBECONTEXT=$K8S_AUTH_CONTEXT"} ${K8S_AUTH_HOST:+"HELM_KUBEAPISERVER=$K8S_AUTH_HOST"} ${K8S_AUTH_API_KEY:+"HELM_KUBETOKEN=$K8S_AUTH_API_KEY"} ${ca:+"HELM_KUBECAFILE=$ca"} ${insecure:+HELM_KUBEINSECURE_SKIP_TLS_VERIFY=true}
      [ "$k" != /etc/kubernetes/admin.conf ] || { NO_PROXY="${NO_PROXY:-$no_proxy},$(sed -n 's|^ *server: *https://||p' "$k")"; export NO_PROXY; }
      helm() { command 'helm' "$@"; }
      helm 'upgrade' '--install' 'shop' '--namespace=shop' 'oci://example.org/shop' '--version=1.0.0' '--values' '-' '--reset-values' '--rollback-on-failure' '--force-replace' '--server-side=false'
    summary: helm upgrade shop oci://example.org/shop 1.0.0
    touches:
      - helm:shop/shop
    stdin: "{}"
