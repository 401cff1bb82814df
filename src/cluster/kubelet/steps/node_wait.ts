import { z } from 'zod';
import { endpointText } from '../../../core/address.ts';
import { clusterCa } from '../../model/certificate.ts';
import { etcdctlFunction } from '../../control-plane/host/etcdctl.ts';
import { wait } from '../../../host/ask.ts';
import type { Condition } from '../../../host/condition.ts';
import type { WaitQuery } from '../../../host/observation.ts';
import type { Context, Seen } from '../../../modules/contract/define.ts';
import { bool, filledText, int, required, withDefault } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { kubeletFile, kubeletHealthUrl } from '../host/health.ts';
import { textOf } from '../../../modules/lib/probe.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  node: required(
    z.looseObject({
      is_control_plane: bool(),
      runs_etcd: bool().optional(),
      api_server: z.looseObject({ address: filledText(), port: int({ min: 1, max: 65_535 }) }).nullable(),
    }),
    'The node: `hlb_node`',
  ),
  timeout: withDefault(int({ min: 0 }), 300, 'Seconds that kubelet, the API server and etcd each have'),
});
type Params = z.output<typeof params>;

interface Part {
  readonly query: WaitQuery;
  /** The message if the time is over. */
  readonly failure: string;
}

const answers = (url: string) => ({ kind: 'http', url, statuses: [200], verifyTls: true, timeoutMs: 5000 }) as const;

/** The check is a linearizable read, which a learner refuses, and which a member without a quorum cannot answer. */
const votes: Condition = { kind: 'command', argv: ['sh', '-c', `${etcdctlFunction()}\ne endpoint health`], code: 0 };

/** In check mode, checks only once, because the task that starts the part may not have run. */
function partsOf({ node, timeout }: Params, seen: Seen, { check }: Context): readonly Part[] {
  const part = (until: Condition, failure: string): Part => ({
    query: wait(until, { timeoutMs: check ? 0 : timeout * 1000, intervalMs: 1000 }),
    failure,
  });
  const server = node.api_server;
  const kubelet = answers(kubeletHealthUrl(textOf(seen, kubeletFile)));
  const parts = [part(kubelet, `kubelet is not healthy after ${timeout} s. See "journalctl -u kubelet" on the node.`)];
  if (server !== null) {
    const ready = { ...answers(`https://${endpointText(server.address, server.port)}/readyz`), caFile: clusterCa };
    parts.push(
      part(ready, `The API server is not ready after ${timeout} s. See "crictl ps -a" and "crictl logs" on the node.`),
    );
  }
  if (node.runs_etcd ?? node.is_control_plane)
    parts.push(part(votes, `The member of etcd does not vote after ${timeout} s. See "hlb status".`));
  return parts;
}

/** Returns the parts up to the first one that is not known to be healthy, so that the time runs out only once. */
function reached(parts: readonly Part[], seen: Seen): readonly Part[] {
  const first = parts.findIndex(({ query }) => seen.maybe(query)?.met !== true);
  return first === -1 ? parts : parts.slice(0, first + 1);
}

const unhealthy = (parts: readonly Part[], seen: Seen): Part | undefined => parts.find(({ query }) => !seen(query).met);

/** Asks each part itself, never a balancer, which would answer from another control plane. */
export default defineStep({
  name: 'node_wait',
  summary: 'Waits until kubelet is healthy, and on a control plane until its API server is ready and its etcd votes',
  params,
  observe: (p, seen, _inputs, context) => [
    kubeletFile,
    ...(seen.maybe(kubeletFile) === undefined ? [] : reached(partsOf(p, seen, context), seen)).map(
      ({ query }) => query,
    ),
  ],
  plan: (p, seen, _inputs, context) =>
    context.check && unhealthy(partsOf(p, seen, context), seen) !== undefined
      ? plan([], { unknown: 'what starts the node may be a task that check mode does not run' })
      : plan([], { why: 'waiting changes nothing' }),
  result: (p, seen, _plan, _done, _inputs, context) => {
    const failed = unhealthy(partsOf(p, seen, context), seen);
    if (failed === undefined) return {};
    return { failed: true, msg: `${failed.failure} The last check found: ${seen(failed.query).last}` };
  },
});
