import type { AddOn } from '../../../kubeadm-config/stored.ts';
import type { Change, Transaction } from '../../../../host/change.ts';
import { runShell } from '../../../../modules/contract/change.ts';
import { adminKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import { inSystem, kubectl, report } from '../../../objects/system-namespace.ts';
import { kubeProxyRestarted } from '../../../objects/kube-proxy.ts';
import { kubectlRun } from '../../../objects/kubectl.ts';

type ProxySettings = AddOn & { readonly configuration: string };

/** kubeadm has no patches for the Corefile, nor before v1.37 for kube-proxy, so hlb sets these fields after it. */
export function overridden(
  addOn: 'coredns' | 'kube-proxy',
  { Corefile, replicas, ...pods }: AddOn['overridable'],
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
    ...(replicas === undefined ? [] : [patch(workload, 'merge', { spec: { replicas } })]),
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

/** Returns the scripts that save the spec of a workload in `file`, and that put it back. */
const savedSpec = (workload: string, file: string) => ({
  file,
  save: `umask 077; ${kubectl} get ${workload} --output=jsonpath={.spec} >${file}`,
  restore: `${kubectl} patch ${workload} --type=json --patch='[{"op":"replace","path":"/spec","value":'"$(cat ${file})"'}]' >/dev/null && rm ${file}`,
});

/** `store` writes the new ConfigMap and DaemonSet. A patch can change any field, so the whole spec is saved then. */
export function kubeProxyReconfigured(of: {
  readonly store: readonly Change[];
  readonly isPatched: boolean;
  readonly former: ProxySettings;
  readonly nodes: readonly string[];
  readonly seconds: number;
}): Transaction {
  const spec = savedSpec('daemonset kube-proxy', '/run/hlb-kube-proxy.json');
  const ifPatched = (script: string): readonly Change[] => (of.isPatched ? [runShell(script)] : []);
  const restart = kubeProxyRestarted(of.nodes, of.seconds);
  return {
    kind: 'transaction',
    summary: 'restart kube-proxy with the new settings',
    do: [...ifPatched(spec.save), ...of.store, ...restart, ...ifPatched(`rm ${spec.file}`)],
    verify: [],
    undo: [...ifPatched(spec.restore), ...storedProxy(of.former), ...restart],
  };
}

/** `install` runs kubeadm's phase of the add-on. The Deployment keeps old pods until new ones are ready. */
export function coreDnsReconfigured(install: readonly Change[], former: AddOn, seconds: number): Transaction {
  const rolledOut = `${kubectl} rollout status deployment/coredns --request-timeout=0 --timeout=${seconds}s >/dev/null`;
  const spec = savedSpec('deployment coredns', '/run/hlb-coredns.json');
  return {
    kind: 'transaction',
    summary: 'restart CoreDNS with the new settings',
    do: [
      runShell(spec.save),
      ...install,
      runShell(`${rolledOut} && exec rm ${spec.file}\n${report('k8s-app=kube-dns')}\nexit 1`),
    ],
    verify: [],
    undo: [
      ...overridden('coredns', { Corefile: former.overridable['Corefile'] ?? '' }),
      runShell(`${spec.restore} && ${rolledOut}`),
    ],
  };
}
