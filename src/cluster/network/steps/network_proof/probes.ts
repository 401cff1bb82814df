import { endpointText } from '../../../../core/address.ts';
import { quote, quoteAll } from '../../../../host/quote.ts';
import { kubectlWords } from '../../../objects/kubectl.ts';
import { namespace, type Pod, port } from './pods.ts';
import type { Refusal } from '../../../membership/create-or-join.ts';
import { adminKubeconfig } from '../../../../modules/contract/kubernetes.ts';

/** In this order, since each step needs those before it: DNS is a Service, and its pods may be on another node. */
const steps = ['exec', 'pod', 'service', 'name'] as const;
type Step = (typeof steps)[number];

/** Repeats each step until the time is over, since CoreDNS and kube-proxy may still be starting. Prints one line. */
function podScript(others: readonly Pod[], seconds: number): string {
  const peers = others.flatMap(({ name, addresses }) =>
    addresses.map((address) => {
      const url = `http://${endpointText(address, port)}/hostname`;
      return `step pod ${quoteAll([address, name])} wget -q -O - ${quote(url)}`;
    }),
  );
  return `end=$(($(date +%s) + ${seconds}))
step() {
  kind=$1 target=$2 expected=$3
  shift 3
  until said=$(timeout 3 "$@" 2>&1); echo "$said" | grep -qwF "$expected"; do
    [ "$(date +%s)" -lt $end ] || { echo "failed $kind $target" $said; exit; }
    sleep 1
  done
}
set -f
${peers.join('\n')}
api=$KUBERNETES_SERVICE_HOST
case $api in *:*) host=[$api] ;; *) host=$api ;; esac
# The API server answers plain HTTP with 400, so the image needs no TLS.
step service "$api" 400 wget -q -O - "http://$host:$KUBERNETES_SERVICE_PORT/"
name=kubernetes.default.$(awk '$1 == "search" { print $3 }' /etc/resolv.conf)
step name "$name" "$api" nslookup "$name."
echo passed`;
}

/** Returns the script for a control plane. All pods probe at the same time, and each line begins with its pod. */
export function probeScript(pods: readonly Pod[], seconds: number): string {
  const lines = pods.map((pod) => {
    const others = pods.filter((one) => one !== pod);
    const exec = ['exec', `--namespace=${namespace}`, pod.name, '--', 'sh', '-c', podScript(others, seconds)];
    // A busy API server sometimes drops the connection to a kubelet before the command has begun.
    return `for try in 1 2 3; do said=$(${quoteAll(kubectlWords(adminKubeconfig, exec))} 2>&1)
printf '%s\\n' "$said" | sed ${quote(`s/^/${pod.name} /`)}
! printf '%s\\n' "$said" | grep -qE '^(passed$|failed )' || break; done &`;
  });
  return `${lines.join('\n')}\nwait`;
}

interface Failure {
  readonly pod: Pod;
  readonly step: Step;
  readonly target: string;
  readonly said: string;
}

function failureOf(pod: Pod, output: string): readonly Failure[] {
  const lines = output.split('\n').filter((line) => line.startsWith(`${pod.name} `));
  const said = lines.map((line) => line.slice(pod.name.length + 1));
  if (said.includes('passed')) return [];
  const [, word, target = '', ...rest] = said.find((line) => line.startsWith('failed '))?.split(' ') ?? [];
  const step = steps.find((one) => one === word);
  return [step ? { pod, step, target, said: rest.join(' ') } : { pod, step: 'exec', target, said: said.at(-1) ?? '' }];
}

/** Returns the earliest step that failed in any pod, since it causes the later ones to fail; undefined if none did. */
export function probeProblem(pods: readonly Pod[], output: string): Refusal | undefined {
  const [first] = pods
    .flatMap((pod) => failureOf(pod, output))
    .toSorted((one, other) => steps.indexOf(one.step) - steps.indexOf(other.step));
  if (first === undefined) return undefined;
  const { pod, step, target } = first;
  const said = first.said || 'no answer';
  const peer = pods.find((one) => one.addresses.includes(target))?.node;
  const problems: Record<Step, Refusal> = {
    exec: {
      message: `The API server could not run a command in a pod on ${pod.node}: ${said}`,
      help: 'Check the address of the node in "kubectl get nodes -o wide", and that control planes reach its port 10250',
    },
    pod: {
      message: `A pod on ${pod.node} did not reach a pod on ${peer} (${target}): ${said}`,
      help: 'On both nodes, look at "ip route" and the log of the network plugin ("journalctl -u hlb-pod-network" for bridge). Firewalls and the address filters of clouds must let the addresses of pods pass',
    },
    service: {
      message: `A pod on ${pod.node} did not reach the Service "kubernetes" (${target}): ${said}`,
      help: 'Look at "kubectl -n kube-system logs -l k8s-app=kube-proxy", or at the plugin that replaces kube-proxy',
    },
    name: {
      message: `A pod on ${pod.node} did not resolve ${target}: ${said}`,
      help: 'Look at "kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide" and at the logs of these pods',
    },
  };
  return problems[step];
}
