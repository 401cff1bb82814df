import type { Change, Transaction } from '../../../host/change.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../../module/change.ts';
import { adminKubeconfig } from '../../../module/kubernetes.ts';
import { reported } from '../../lib/kubeadm-render.ts';
import { kubectlRun, kubectlWords } from '../../lib/kubectl.ts';

export const inSystem = ['--namespace=kube-system'];
const kubectl = quoteAll(kubectlWords(adminKubeconfig, [...inSystem, '--request-timeout=30s']));

/** Prints the last line that a failed pod with this label has logged, or else why it waits. */
const report = (selector: string): string => `said=$(${kubectl} get pods -l ${selector} ${quote(
  `--output=jsonpath={range .items[*]}{.metadata.name} {.status.containerStatuses[0].ready} {.status.containerStatuses[0].state.waiting.message}{"\\n"}{end}`,
)} | while read -r pod ready waiting; do
[ "$ready" = true ] || { printf '%s\\n' "$waiting"; ${kubectl} logs --tail=1 "$pod" 2>/dev/null; }
done | grep . | tail -n 1)
printf '%s %s\\n' ${quote(reported)} "$said" >&2`;

/**
 * Replaces the pods of kube-proxy on some nodes, and waits until the new ones have run for five seconds. The DaemonSet's own
 * rollout would not do: without a readiness probe, it takes a pod that fails after a second for a good one, and it stops
 * at a node that is switched off.
 */
function replaced(nodes: readonly string[], seconds: number): Change {
  const row =
    '{.spec.nodeName} {.metadata.name} {.status.containerStatuses[0].restartCount} {.status.containerStatuses[0].ready}';
  const script = `rows() { ${kubectl} get pods -l k8s-app=kube-proxy ${quote(`--output=jsonpath={range .items[*]}${row}{"\\n"}{end}`)} | grep -E ${quote(`^(${nodes.join('|')}) `)}; }
old=$(rows | cut -d ' ' -f 2)
[ -z "$old" ] || ${kubectl} delete pod --ignore-not-found $old >/dev/null || exit
end=$(($(date +%s) + ${seconds})) good=0
while [ $good -lt 5 ]; do
now=$(rows)
if printf '%s\\n' "$now" | grep -qE ' [1-9][0-9]* [a-z]+$' || [ $(date +%s) -ge $end ]; then
${report('k8s-app=kube-proxy')}
exit 1
fi
if [ $(printf '%s\\n' "$now" | grep -c ' true$') -ge ${nodes.length} ]; then good=$((good + 1)); else good=0; fi
sleep 1
done`;
  return runShell(script, { summary: `restart kube-proxy on ${nodes.join(', ')}`, touches: ['kubernetes'] });
}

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

/**
 * Gives kube-proxy other settings: on one node first, then on a tenth at a time. Services keep working on a node whose
 * kube-proxy is away, since its rules stay in the kernel.
 */
export function kubeProxyReconfigured(of: {
  readonly former: ProxySettings;
  readonly next: ProxySettings;
  readonly nodes: readonly string[];
  readonly seconds: number;
}): Transaction {
  const size = Math.ceil(of.nodes.length / 10);
  const batches = of.nodes.flatMap((node, at) =>
    at === 0 ? [[node]] : (at - 1) % size === 0 ? [of.nodes.slice(at, at + size)] : [],
  );
  return {
    kind: 'transaction',
    summary: 'restart kube-proxy with the new settings',
    do: [...stored(of.next), ...batches.map((nodes) => replaced(nodes, of.seconds))],
    verify: [],
    undo: [...stored(of.former), ...batches.map((nodes) => replaced(nodes, of.seconds))],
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
