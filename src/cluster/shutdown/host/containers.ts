import { z } from 'zod';
import { command } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { crictl, crictlWords } from '../../../host/crictl.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';

const texts = z.record(z.string(), z.string()).default({});
const PreStop = z.object({ exec: z.object({ command: z.array(z.string()) }) });

/** kubelet notes on each container how to stop it, so that it can do so without the API. */
const Container = z.object({ id: z.string(), labels: texts, annotations: texts }).transform((one) => ({
  id: one.id,
  name: one.labels['io.kubernetes.container.name'] ?? '',
  uid: one.labels['io.kubernetes.pod.uid'] ?? '',
  pod: `${one.labels['io.kubernetes.pod.namespace']}/${one.labels['io.kubernetes.pod.name']}`,
  graceSeconds: Math.max(2, Math.round(Number(one.annotations['io.kubernetes.pod.terminationGracePeriod'])) || 30),
  preStop: PreStop.safeParse(parseGoJson(one.annotations['io.kubernetes.container.preStopHandler'] ?? '')).data?.exec
    .command,
}));
export type Container = z.output<typeof Container>;

export const containersQuery = command(crictlWords('ps', '--output', 'json'));

/**
 * Returns the running containers, without those of static pods, whose uid is a hash without hyphens. The result is undefined
 * if crictl has printed something else.
 */
export const runningContainers = (seen: Seen): readonly Container[] | undefined =>
  z
    .object({ containers: z.array(Container) })
    .safeParse(parseGoJson(seen(containersQuery).stdout))
    .data?.containers.filter(({ uid }) => uid.includes('-'));

/** As with kubelet, the preStop command and SIGTERM share the grace period, and a failed command does not prevent the stop. */
function stopLine({ id, graceSeconds, preStop }: Container): string {
  const hook = preStop && `${crictl} exec --sync --timeout ${graceSeconds} ${quoteAll([id, ...preStop])}`;
  return `{ end=$(($(date +%s) + ${graceSeconds})); ${hook ?? ':'} >/dev/null 2>&1; stop ${quote(id)} $((end - $(date +%s))); } & pids="$pids $!"`;
}

/** Stops the containers at the same time. kubelet must not run, or it would start them again. */
export function stopContainers(all: readonly Container[], summary: string): Change {
  const script = `pids='' code=0
stop() { ${crictl} stop --timeout $(($2 > 2 ? $2 : 2)) "$1" >/dev/null; }
${all.map(stopLine).join('\n')}
for pid in $pids; do wait $pid || code=1; done
exit $code`;
  const seconds = Math.max(...all.map(({ graceSeconds }) => graceSeconds)) + 120;
  return runShell(script, { summary, detach: true, timeoutMs: seconds * 1000 });
}
