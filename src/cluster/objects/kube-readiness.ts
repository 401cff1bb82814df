import { z } from 'zod';
import { quote } from '../../host/quote.ts';
import { bool, int, optional, text, withDefault } from '../../modules/contract/params.ts';

/** The parameters `wait*` of kubernetes.core. The host waits, so kubectl judges the objects with a Go template. */

export const waitParams = {
  wait: withDefault(
    bool(),
    false,
    'Wait until a Pod, Deployment, DaemonSet or StatefulSet is ready, or until `wait_condition` holds',
  ),
  wait_sleep: withDefault(int({ min: 0 }), 5, 'Seconds between two checks'),
  wait_timeout: withDefault(int({ min: 0 }), 120, 'Seconds to wait for each object'),
  wait_condition: optional(
    z.strictObject({
      type: text().nullish(),
      status: z.union([z.literal('Unknown'), bool()], { error: 'Expected true, false or "Unknown"' }).default(true),
      reason: text().nullish(),
    }),
    'The `type`, `status` (by default true) and `reason` of a condition in the status of the object',
  ),
};
export type Waiting = z.output<z.ZodObject<typeof waitParams>>;

/** The API leaves out a count of 0, and a template cannot compare a missing field. */
const same = (one: string, other: string): string => `(eq (print (or ${one} 0)) (print (or ${other} 0)))`;
const isObserved = same('.status.observedGeneration', '.metadata.generation');
const allAre = (wanted: string, ...counts: readonly string[]): string =>
  counts.map((count) => same(`.status.${count}`, wanted)).join(' ');
const readyIf = (...conditions: readonly string[]): string => `{{if and ${conditions.join(' ')}}}{{$ok = true}}{{end}}`;

const readiness: Readonly<Record<string, string>> = {
  Deployment: readyIf(isObserved, allAre('.spec.replicas', 'replicas', 'updatedReplicas', 'availableReplicas')),
  DaemonSet: readyIf(isObserved, allAre('.status.desiredNumberScheduled', 'updatedNumberScheduled', 'numberReady')),
  StatefulSet: readyIf(
    isObserved,
    allAre('.spec.replicas', 'replicas'),
    `(or (eq (print .spec.updateStrategy.type) "OnDelete") (and ${allAre('.spec.replicas', 'updatedReplicas', 'readyReplicas')} ${same('.status.updateRevision', '.status.currentRevision')}))`,
  ),
  Pod: '{{if .status.containerStatuses}}{{$ok = true}}{{end}}{{range .status.containerStatuses}}{{if not .ready}}{{$ok = false}}{{end}}{{end}}',
};

/** Returns the part of a template that sets `$ok`; undefined if an object of this kind is ready as soon as it exists. */
export function readinessOf({ wait_condition: condition }: Waiting, kind: string): string | undefined {
  if (!condition?.type) return readiness[kind];
  const status = condition.status === 'Unknown' ? 'Unknown' : condition.status ? 'True' : 'False';
  const fields = Object.entries({ type: condition.type, status, reason: condition.reason });
  const tests = fields.flatMap(([name, value]) => (value ? `(eq (print .${name}) ${JSON.stringify(value)})` : []));
  return `{{range .status.conditions}}${readyIf(...tests)}{{end}}`;
}

export const timedOut = 3;

/**
 * Returns a script that waits until `get`, a call of kubectl, finds objects that are all ready, or finds none. It sets `$late`
 * to `timedOut` or 0. A request that fails is repeated, since an API server may be restarting.
 */
export function waitScript(p: Waiting, get: string, until: { readonly kind: string } | 'gone'): string {
  const ready = (until === 'gone' ? undefined : readinessOf(p, until.kind)) ?? '{{$ok = true}}';
  const template = `{{define "one"}}{{$ok := false}}${ready}{{if $ok}}ready {{else}}waiting {{end}}{{end}}{{range .items}}{{template "one" .}}{{end}}{{if .metadata.name}}{{template "one" .}}{{end}}`;
  return `end=$(($(date +%s) + ${p.wait_timeout})) late=0
while :; do
if found=$(${get} ${quote(`--output=go-template=${template}`)} 2>/dev/null); then
case $found in ${until === 'gone' ? "'') break;;" : '*waiting*) ;; *ready*) break;;'} esac
fi
[ "$(date +%s)" -lt $end ] || { late=${timedOut}; break; }
sleep ${p.wait_sleep}
done`;
}

export const waitLimitMs = (p: Waiting): number => (p.wait_timeout + p.wait_sleep + 180) * 1000;
