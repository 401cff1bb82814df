import type { Change, Transaction } from '../../../host/change.ts';
import { runShell } from '../../../module/change.ts';
import { adminKubeconfig } from '../../../module/kubernetes.ts';
import { inSystem, kubectl, kubeProxyRestarted, report } from '../../lib/kube-proxy.ts';
import { kubectlRun } from '../../lib/kubectl.ts';

interface ProxySettings {
  readonly configuration: string;
  readonly image: string;
}

function stored({ configuration, image }: ProxySettings): readonly Change[] {
  const patch = JSON.stringify({ data: { 'config.conf': configuration } });
  return [
    kubectlRun(adminKubeconfig, [...inSystem, 'patch', 'configmap', 'kube-proxy', '--type=merge', `--patch=${patch}`], {
      summary: 'write the ConfigMap kube-proxy',
    }),
    kubectlRun(adminKubeconfig, [...inSystem, 'set', 'image', 'daemonset/kube-proxy', `kube-proxy=${image}`]),
  ];
}

export function kubeProxyReconfigured(of: {
  readonly former: ProxySettings;
  readonly next: ProxySettings;
  readonly nodes: readonly string[];
  readonly seconds: number;
}): Transaction {
  return {
    kind: 'transaction',
    summary: 'restart kube-proxy with the new settings',
    do: [...stored(of.next), ...kubeProxyRestarted(of.nodes, of.seconds)],
    verify: [],
    undo: [...stored(of.former), ...kubeProxyRestarted(of.nodes, of.seconds)],
  };
}

/** `install` runs kubeadm's phase of the add-on. The Deployment keeps old pods until new ones are ready. */
export function coreDnsReconfigured(install: Change, seconds: number): Transaction {
  const rolledOut = `${kubectl} rollout status deployment/coredns --request-timeout=0 --timeout=${seconds}s >/dev/null`;
  const template = '/run/hlb-coredns.json';
  return {
    kind: 'transaction',
    summary: 'restart CoreDNS with the new settings',
    do: [
      runShell(`umask 077; ${kubectl} get deployment coredns --output=jsonpath={.spec} >${template}`),
      install,
      runShell(`${rolledOut} && exec rm ${template}\n${report('k8s-app=kube-dns')}\nexit 1`),
    ],
    verify: [],
    undo: [
      runShell(
        `${kubectl} patch deployment coredns --type=json --patch='[{"op":"replace","path":"/spec","value":'"$(cat ${template})"'}]' >/dev/null && rm ${template} && ${rolledOut}`,
      ),
    ],
  };
}
