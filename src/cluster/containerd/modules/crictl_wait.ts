import { z } from 'zod';
import { attempt, containers, wait } from '../../../host/ask.ts';
import type { WaitQuery } from '../../../host/observation.ts';
import { type Context, defineModule } from '../../../modules/contract/define.ts';
import { filledText, float, required, withDefault } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';

const params = z.strictObject({
  pod: required(filledText(), 'Name of the static pod, without the suffix that names the node'),
  container: required(filledText(), 'Name of the container in it'),
  timeout: withDefault(float(), 120, 'Time limit in seconds'),
  interval: withDefault(float(), 0.5, 'Seconds between checks'),
  stable: withDefault(
    float(),
    3,
    'Seconds for which the container must run without a restart, since a crashing container also runs for a moment',
  ),
});

/** In check mode, checks only once, because the task that starts the container may not have run. */
function query(p: z.output<typeof params>, { check }: Pick<Context, 'check'>): WaitQuery {
  return wait(
    { kind: 'container', pod: p.pod, container: p.container, stableMs: check ? 0 : p.stable * 1000 },
    { timeoutMs: check ? 0 : p.timeout * 1000, intervalMs: p.interval * 1000 },
  );
}

/** Uses only the CRI on the node, so it works while kubelet is stopped and without an API server. */
export default defineModule({
  name: 'crictl_wait',
  summary: 'Waits until the container of a static pod runs and is not restarted',
  examples: ['crictl_wait:\n  pod: haproxy-apiserver-lb\n  container: haproxy\n  timeout: 60'],
  params,
  returns: z.object({
    elapsed: z.number().meta({ description: 'Seconds waited' }),
    msg: z.string().meta({ description: 'State in the last check' }),
    id: z.string().meta({ description: 'Id of the container; empty if none runs' }),
    attempt: z.int().meta({ description: 'Number of times that kubelet has restarted the container' }),
  }),
  convergence: () => 'reads',
  observe: (p, seen, _inputs, context) => {
    const asked = query(p, context);
    return seen.maybe(asked) === undefined ? [asked] : [asked, attempt(containers(p.pod))];
  },
  plan: (p, seen, _inputs, context) =>
    context.check && !seen(query(p, context)).met
      ? plan([], { unknown: 'what starts the container may be a task that check mode does not run' })
      : plan([], { why: 'waiting changes nothing' }),
  result: (p, seen, _plan, _outcomes, _inputs, context) => {
    const { met, elapsedMs, last } = seen(query(p, context));
    const listed = seen(attempt(containers(p.pod)));
    const found = listed.answered
      ? listed.fact.containers.find((one) => one.name === p.container && one.state === 'running')
      : undefined;
    const rest = { elapsed: elapsedMs / 1000, id: found?.id ?? '', attempt: found?.attempt ?? 0 };
    if (met) return { ...rest, msg: last };
    const msg = `Container "${p.container}" of pod "${p.pod}" was not running for ${p.stable} s within ${p.timeout} s; seen last: ${last}`;
    return { ...rest, failed: true, msg };
  },
});
