import type { AddOn } from '../../stored.ts';
import type { Change, Transaction } from '../../../../host/change.ts';
import { runShell } from '../../../../module/change.ts';
import { adminKubeconfig } from '../../../../module/kubernetes.ts';
import { inSystem, kubectl, kubeProxyRestarted, report } from '../../../network/host/kube-proxy.ts';
import { kubectlRun } from '../../../../modules/lib/kubectl.ts';

type ProxySettings = AddOn & { readonly configuration: string };

/** kubeadm has no patches for kube-proxy or the Corefile, so hlb sets these fields after it. */
export function overridden(
  addOn: 'coredns' | 'kube-proxy',
  { Corefile, ...pods }: AddOn['overridable'],
): readonly Change[] {
  const patch = (object: string, type: string, value: unknown): Change =>
    kubectlRun(adminKubeconfig, [...inSystem, 'patch', object, `--type=${type}`, '--patch-file=/dev/stdin'], {
      stdin: JSON.stringify(value),
      summary: `patch ${object}`,
    });
  const fields = Object.entries(pods).map(([key, value]) => ({
    op: 'add',
    path: `/spec/template/spec/${key === 'resources' ? 'containers/0/' : ''}${key}`,
    value,
  }));
  const workload = `${addOn === 'coredns' ? 'deployment' : 'daemonset'}/${addOn}`;
  // A running CoreDNS ignores an invalid Corefile. Only a new pod shows that it works.
  const restart = kubectlRun(adminKubeconfig, [...inSystem, 'rollout', 'restart', workload]);
  return [
    ...(Corefile === undefined ? [] : [patch('configmap/coredns', 'merge', { data: { Corefile } }), restart]),
    ...(fields.length === 0 ? [] : [patch(workload, 'json', fields)]),
  ];
}

export function storedProxy({ configuration, image, overridable }: ProxySettings): readonly Change[] {
  const patch = JSON.stringify({ data: { 'config.conf': configuration } });
  return [
    kubectlRun(adminKubeconfig, [...inSystem, 'patch', 'configmap', 'kube-proxy', '--type=merge', `--patch=${patch}`], {
      summary: 'write the ConfigMap kube-proxy',
    }),
    kubectlRun(adminKubeconfig, [...inSystem, 'set', 'image', 'daemonset/kube-proxy', `kube-proxy=${image}`]),
    ...overridden('kube-proxy', overridable),
  ];
}

/** `store` writes the new ConfigMap and DaemonSet. */
export function kubeProxyReconfigured(of: {
  readonly store: readonly Change[];
  readonly former: ProxySettings;
  readonly nodes: readonly string[];
  readonly seconds: number;
}): Transaction {
  return {
    kind: 'transaction',
    summary: 'restart kube-proxy with the new settings',
    do: [...of.store, ...kubeProxyRestarted(of.nodes, of.seconds)],
    verify: [],
    undo: [...storedProxy(of.former), ...kubeProxyRestarted(of.nodes, of.seconds)],
  };
}

/** `install` runs kubeadm's phase of the add-on. The Deployment keeps old pods until new ones are ready. */
export function coreDnsReconfigured(install: readonly Change[], former: AddOn, seconds: number): Transaction {
  const rolledOut = `${kubectl} rollout status deployment/coredns --request-timeout=0 --timeout=${seconds}s >/dev/null`;
  const template = '/run/hlb-coredns.json';
  return {
    kind: 'transaction',
    summary: 'restart CoreDNS with the new settings',
    do: [
      runShell(`umask 077; ${kubectl} get deployment coredns --output=jsonpath={.spec} >${template}`),
      ...install,
      runShell(`${rolledOut} && exec rm ${template}\n${report('k8s-app=kube-dns')}\nexit 1`),
    ],
    verify: [],
    undo: [
      ...overridden('coredns', { Corefile: former.overridable['Corefile'] ?? '' }),
      runShell(
        `${kubectl} patch deployment coredns --type=json --patch='[{"op":"replace","path":"/spec","value":'"$(cat ${template})"'}]' >/dev/null && rm ${template} && ${rolledOut}`,
      ),
    ],
  };
}
