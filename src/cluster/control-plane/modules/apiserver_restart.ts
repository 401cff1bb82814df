import { z } from 'zod';
import { type Component, components } from '../../model/components.ts';
import { containers, unit } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { defineModule, type Disrupts, type Seen } from '../../../modules/contract/define.ts';
import { choice, int, list, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import {
  componentDisrupts,
  manifestQueryOf,
  manifestText,
  puttingBack,
  starting,
  stoppedQueryOf,
  stopping,
} from '../host/control-plane.ts';

const params = z.strictObject({
  component: withDefault(
    list(choice(components)),
    ['kube-apiserver'],
    'The static pods of the control plane. etcd stops last and starts first, and its restart includes the API server',
  ),
  state: withDefault(
    choice(['restarted', 'stopped', 'started']),
    'restarted',
    "`stopped` moves the manifests out of kubelet's folder, and `started` moves them back",
  ),
  if_interrupted: withDefault(
    choice(['started', 'stopped']),
    'started',
    'The state in which hlb leaves stopped components if the run is interrupted. `stopped` is for an etcd that cannot start until its data is replaced',
  ),
  timeout: withDefault(int({ min: 1 }), 300, 'Seconds that each may take to stop, and again to be healthy'),
});
type Params = z.output<typeof params>;

const kubelet = unit('kubelet.service');

const includesApiServer = (p: Params): boolean => p.state === 'restarted' && p.component.includes('etcd');
const named = (p: Params): readonly Component[] =>
  components.filter((one) => p.component.includes(one) || (one === 'kube-apiserver' && includesApiServer(p)));

const disruptedBy = (p: Params): readonly Disrupts[] =>
  p.state === 'started' ? ['nothing'] : [...new Set(named(p).flatMap(componentDisrupts))];

const hasKubelet = (seen: Seen): boolean => seen(kubelet).activeState === 'active';
const isListed = (component: Component, seen: Seen): boolean => seen(manifestQueryOf(component)).exists;
const isRunning = (component: Component, seen: Seen): boolean =>
  seen(containers(component)).containers.some(({ name, state }) => name === component && state === 'running');

/** Returns the components that are not in the wanted state. */
function dueOf(p: Params, seen: Seen): readonly Component[] {
  return named(p).filter((one) => {
    if (p.state === 'stopped') return isListed(one, seen) || isRunning(one, seen);
    if (p.state === 'started') return !isListed(one, seen) || !hasKubelet(seen);
    // An API server that was stopped before a restart of etcd stays stopped.
    return p.component.includes(one) || isListed(one, seen);
  });
}

/** Only kubelet can start a component, so a restart stops nothing until kubelet has stayed up for some seconds. */
const startKubelet: readonly Change[] = [
  { kind: 'systemctl', verb: 'start', unit: kubelet.name, scope: 'system' },
  {
    kind: 'wait-until',
    until: { kind: 'successive', times: 6, of: { kind: 'unit', name: kubelet.name, activeState: 'active' } },
    timeoutMs: 30_000,
    intervalMs: 500,
    summary: 'wait until kubelet runs',
    onTimeout: ['journalctl', '--unit=kubelet', '--lines=5', '--no-pager', '--output=cat'],
  },
];

/** A transaction is one script on the host, which continues if the connection is lost. */
function changesOf({ state, timeout }: Params, due: readonly Component[], seen: Seen): readonly Change[] {
  const start = starting(new Map(due.map((one) => [one, manifestText(one, seen) ?? ''])), timeout);
  if (state === 'started') return start;
  return [
    ...(state === 'restarted' && !hasKubelet(seen) ? startKubelet : []),
    {
      kind: 'transaction',
      summary: `${state === 'stopped' ? 'stop' : 'restart'} ${due.join(', ')}`,
      do: [...stopping(due, timeout), ...(state === 'stopped' ? [] : start)],
      verify: [],
      undo: [puttingBack(due)],
    },
  ];
}

/** Restarts static pods by removing their manifests and putting them back. kubelet need not run, nor reach an API server. */
export default defineModule({
  name: 'apiserver_restart',
  summary: "Restarts, stops or starts this host's API server, etcd, controller manager or scheduler",
  examples: [
    'apiserver_restart: {}',
    'apiserver_restart:\n  component: [kube-controller-manager, kube-scheduler]',
    'apiserver_restart:\n  component: [kube-apiserver, etcd]\n  state: stopped',
  ],
  params,
  returns: z.object({
    components: z.array(z.string()).meta({ description: 'The components that were restarted, stopped or started' }),
  }),
  convergence: (p) => (p.state === 'restarted' ? 'always' : 'converges'),
  observe: (p) => [
    ...named(p).flatMap((one) => [manifestQueryOf(one), stoppedQueryOf(one)]),
    kubelet,
    ...(p.state === 'stopped' ? named(p).map((one) => containers(one)) : []),
  ],
  plan: (p, seen) => {
    const missing = named(p).find((one) => manifestText(one, seen) === undefined);
    if (missing !== undefined) {
      return refuse(`This host has no "${manifestQueryOf(missing).path}": kubeadm has made no ${missing} here`, {
        help: 'Run this on a control plane',
      });
    }
    const due = dueOf(p, seen);
    if (due.length === 0) return plan([], { why: `there is nothing to be ${p.state}` });
    return plan(changesOf(p, due, seen));
  },
  result: (p, seen) => ({ components: [...dueOf(p, seen)] }),
  interim: (p) => ({
    // The other components stop and start with the API server, and not always in the same groups.
    state: `${named(p).includes('kube-apiserver') ? 'kube-apiserver' : named(p).join(', ')} stopped`,
    ...(p.state === 'started' || p.if_interrupted === 'stopped'
      ? {}
      : { end: { component: [...named(p)], state: 'started', timeout: p.timeout } }),
    isOver: p.state !== 'stopped' || p.if_interrupted === 'stopped',
  }),
  disrupts: (p, made) => (made.kind === 'plan' && made.changes.length > 0 ? disruptedBy(p) : ['nothing']),
  mayDisrupt: (p) => (p === undefined ? ['etcd', 'api_server'] : disruptedBy(p)),
});
