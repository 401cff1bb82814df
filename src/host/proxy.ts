import { socketPath } from './crictl.ts';

/**
 * Most hosts behind a proxy name it in /etc/environment, which sudo and sshd pass to every command. A company's proxy does
 * not reach the addresses of a cluster, and kubeadm copies each variable that ends in `_proxy` into the static pods and
 * into kube-proxy: https://github.com/kubernetes/kubernetes/blob/v1.34.0/cmd/kubeadm/app/util/env.go
 */

/** No variable has this name. In an environment, it stands for the removal of the host's variables of proxies. */
export const anyProxy = '*_proxy';

/**
 * The environment of the programs that work on a cluster. It lacks the host's proxy, the operator's defaults for the flags of
 * kubectl (~/.kube/kuberc), and their socket for ctr. Variables that are added to it still apply.
 */
export const clusterEnvironment: Readonly<Record<string, string>> = {
  [anyProxy]: '',
  KUBERC: 'off',
  CONTAINERD_ADDRESS: socketPath,
};

/** Starts awk only on a host that has such a variable. */
export const unsetProxies = `case $(export -p) in *_[Pp][Rr][Oo][Xx][Yy]=*) unset _proxy $(awk 'BEGIN { for (n in ENVIRON) if (tolower(n) ~ /^[a-z_][a-z0-9_]*_proxy$/) print n }');; esac\n`;
