params: {kind: Namespace, name: shop}
rounds: 2
host:
- ask: {kind: command, about: 'kubernetes:kinds'}
  fact: {stdout: 'apps/v1

      v1

      configmaps cm v1 true ConfigMap

      namespaces ns v1 false Namespace

      deployments deploy apps/v1 true Deployment

      '}
- ask: {kind: command, about: 'kubernetes:Namespace shop'}
  fact: {stdout: ''}
done:
- {stdout: '{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "resourceVersion": "7"}}'}
result:
  changed: true
  method: create
  result:
    apiVersion: v1
    kind: Namespace
    metadata: {name: shop, resourceVersion: '7'}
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
      if [ -n "$K8S_AUTH_API_KEY" ]; then printf '{"apiVersion": "v1", "kind": "Config", "users": [{"name": "hlb-token", "user": {"token": "%s"}}]}' "$K8S_AUTH_API_KEY" >"$d/token"; KUBECONFIG=$k:$d/token; fi
      kubectl() { command kubectl --request-timeout=60s ${K8S_AUTH_CONTEXT:+"--context=$K8S_AUTH_CONTEXT"} ${K8S_AUTH_HOST:+"--server=$K8S_AUTH_HOST"} ${K8S_AUTH_API_KEY:+--user=hlb-token} ${ca:+"--certificate-authority=$ca"} ${insecure:+--insecure-skip-tls-verify}  "$@"; }
      kubectl create --validate=warn --filename=- --output=json
    env:
      "*_proxy": ""
      KUBERC: "off"
      CONTAINERD_ADDRESS: /run/containerd/containerd.sock
    touches:
      - kubernetes:Namespace shop
    timeoutMs: 300000
    stdin: '{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}'
    summary: create Namespace shop
