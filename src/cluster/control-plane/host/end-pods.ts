import type { Change } from '../../../host/change.ts';
import { crictl } from '../../../host/crictl.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Component } from '../../model/components.ts';
import { defaultGraceSeconds } from '../../kubeadm-config/graceful-shutdown.ts';

/**
 * An empty folder that looks like the remains of a pod. kubelet removes it within two seconds, under the same condition under
 * which it ends pods: it must have reached an API server since its start. After hlb has ended pods itself, it backdates
 * the folder, which spares the next stop the wait.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.0/pkg/kubelet/kubelet.go (deletePod, syncLoopIteration)
 */
const probe = '/var/lib/kubelet/pods/hlb-probe';
const probeSeconds = 8;
/** What kubelet gets beyond the grace period of a pod. */
const slackSeconds = 15;
const removalTries = 45;

/** The manifest of a component in kubelet's directory, and its place while the component is stopped. */
export interface Places {
  readonly component: Component;
  readonly running: string;
  readonly away: string;
}

/**
 * Sets `idle` if the API server is not ready. It then has no requests to finish, and its kubelet has probably never reached it,
 * so waiting for either would only prolong the outage.
 */
const checkIdle = (manifest: string): string => String.raw`flag() { sed -n "s/^ *- --$1=//p" ${manifest} 2>/dev/null; }
address=$(flag advertise-address | sed 's/.*:.*/[&]/') port=$(flag secure-port)
unready() { curl -q -g -sk --noproxy '*' -m 3 -o /dev/null -w '%{http_code}' "https://$address:$port/readyz" | grep -q '^[05]'; }
[ -z "$address" ] || [ -z "$port" ] || ! unready || ! unready || idle=1
`;

/**
 * Moves manifests out of kubelet's directory, and ends their pods. A working kubelet does that itself, with the usual
 * graceful shutdown. If it is dead, ignores the removal or overruns the grace period, the script stops it, ends the pods with
 * the rest of their grace period, and starts it again if it ran. kubelet then has forgotten the pods and their back-off.
 * Other containers keep running, and containerd sends no second SIGTERM to one that is shutting down.
 */
export function endPods(some: readonly Places[], seconds: number): Change {
  const names = some.map(({ component }) => component);
  const apiServer = some.find(({ component }) => component === 'kube-apiserver');
  const script = `idle=
${apiServer === undefined ? '' : checkIdle(apiServer.running)}pods() { ${crictl} pods -q --namespace '^kube-system$' --label tier=control-plane --name '^(${names.join('|')})-' "$@"; }
before=$(pods --state ready) || exit
${some.map(({ running, away }) => `[ ! -e ${running} ] || mv -f ${running} ${away} || exit`).join('\n')}
grace=$(sed -n 's/^ *terminationGracePeriodSeconds: *\\([0-9][0-9]*\\).*/\\1/p' ${some.map(({ away }) => away).join(' ')} 2>/dev/null | sort -n | tail -n 1)
grace=\${grace:-${defaultGraceSeconds}} began=$(date +%s)
[ -z "$idle" ] || grace=1
mkdir ${probe} 2>/dev/null
while [ -z "$idle" ] && systemctl is-active -q kubelet; do
left=$(pods --state ready) || exit
asked=$(stat -c %Y ${probe} 2>/dev/null) now=$(date +%s)
[ -n "$left" ] || { [ -n "$asked" ] && [ "$(echo $before | wc -w)" -lt ${some.length} ]; } || exit 0
[ -z "$asked" ] || [ $((now - asked)) -lt ${probeSeconds} ] || break
[ $((now - began)) -lt $((grace + ${slackSeconds})) ] || { grace=1; break; }
sleep 0.2
done
state=$(systemctl is-active kubelet)
trap 'case $state in active|activating) systemctl start kubelet ;; esac' EXIT
trap 'exit 1' HUP INT TERM
systemctl stop kubelet || exit
touch -c -t 200001010000 ${probe}
# containerd refuses to remove a container that kubelet has just asked it to start.
for _ in $(seq ${removalTries}); do
left=$(pods) || exit
[ -n "$left" ] || exit 0
for pod in $left; do
for id in $(${crictl} ps -q --pod "$pod"); do ${crictl} stop --timeout "$grace" "$id" & done
done
wait
said=$(${crictl} rmp --force $left 2>&1) || sleep 1
done
echo "Expected containerd to remove the pods of ${names.join(', ')}. Restart containerd, and run this again: $said" >&2; exit 1`;
  return runShell(script, { summary: `stop ${names.join(', ')}`, timeoutMs: (seconds + 60) * 1000 });
}
