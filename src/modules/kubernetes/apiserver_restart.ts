import { z } from 'zod';
import { components } from '../../cluster/kubeadm-config/files.ts';
import { containers, file, unit } from '../../host/ask.ts';
import type { Change, Transaction } from '../../host/change.ts';
import { quote } from '../../host/quote.ts';
import { runShell } from '../../module/change.ts';
import { defineModule, type Plan, type Seen } from '../../module/define.ts';
import { choice, int, list, path, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import {
  componentDisrupts,
  healthy,
  manifestQueryOf,
  manifestText,
  stopped,
  stoppedQueryOf,
} from '../lib/control-plane.ts';

const params = z
  .strictObject({
    component: withDefault(choice(components), 'kube-apiserver', 'Which static pod of the control plane'),
    state: withDefault(
      choice(['restarted', 'stopped', 'started']),
      'restarted',
      "`stopped` moves the manifest out of kubelet's folder, and `started` moves it back",
    ),
    if_older_than: withDefault(
      list(path()),
      [],
      'Restart only if one of these files, such as a renewed certificate, changed after the container was started',
    ),
    timeout: withDefault(int({ min: 1 }), 300, 'Seconds that it may take to stop, and again to be healthy'),
  })
  .refine((p) => p.state === 'restarted' || p.if_older_than.length === 0, {
    error: 'Only a restart can depend on the age of files',
    path: ['if_older_than'],
  });
type Params = z.output<typeof params>;

const kubelet = unit('kubelet.service');
const manifest = (p: Params) => manifestQueryOf(p.component);
const away = (p: Params) => stoppedQueryOf(p.component);
const fileQuery = (one: string) => file(one, { follow: true, exact: true });

const runningOf = (p: Params, seen: Seen) =>
  seen(containers(p.component)).containers.find((one) => one.name === p.component && one.state === 'running');

/**
 * Stops the pod with one script on the host, which continues if the connection is lost. If the pod does not stop, its
 * manifest is restored. `isOut` is true if an earlier script was killed and has left the manifest outside the
 * directory.
 */
function stopping(p: Params, isOut: boolean): Transaction {
  const [from, to] = [manifest(p).path, away(p).path];
  return {
    kind: 'transaction',
    summary: `${p.state === 'stopped' ? 'stop' : 'restart'} ${p.component}`,
    do: [
      ...(isOut ? [] : [{ kind: 'rename', from, to } as const]),
      stopped(p.component, p.timeout),
      ...(p.state === 'stopped' ? [] : [{ kind: 'rename', from: to, to: from } as const]),
    ],
    verify: [],
    undo: [runShell(`[ ! -e ${quote(to)} ] || mv -f ${quote(to)} ${quote(from)}`)],
  };
}

/** Returns the files that have changed since the container was started; a string with the path if one is missing. */
function changedSince(p: Params, seen: Seen, startedAt: number): readonly string[] | string {
  const facts = p.if_older_than.map((one) => ({ one, fact: seen(fileQuery(one)) }));
  const missing = facts.find(({ fact }) => !fact.exists);
  if (missing !== undefined) return missing.one;
  return facts.filter(({ fact }) => fact.exists && fact.mtime * 1000 >= startedAt).map(({ one }) => one);
}

function restart(p: Params, seen: Seen, isOut: boolean): Plan {
  const running = runningOf(p, seen);
  const present = manifestText(p.component, seen) ?? '';
  if (p.if_older_than.length > 0 && running !== undefined && !isOut) {
    const changed = changedSince(p, seen, running.createdAt);
    if (typeof changed === 'string')
      return refuse(`There is no "${changed}" to compare the age of ${p.component} with`);
    if (changed.length === 0) return plan([], { why: `${p.component} was started after these files changed` });
  }
  return plan([stopping(p, isOut), healthy(p.component, present, p.timeout)]);
}

const putBack = (p: Params): Change => ({ kind: 'rename', from: away(p).path, to: manifest(p).path });

/** Restarts a static pod by removing its manifest and putting it back, because kubelet follows the manifest. */
export default defineModule({
  name: 'apiserver_restart',
  summary: "Restarts, stops or starts this host's API server, etcd, controller manager or scheduler",
  examples: [
    'apiserver_restart: {}',
    'apiserver_restart:\n  component: etcd\n  if_older_than: [/etc/kubernetes/pki/etcd/server.crt]',
    'apiserver_restart:\n  component: etcd\n  state: stopped',
  ],
  params,
  returns: z.object({
    id: z.string().meta({ description: 'Id of the container that runs afterwards; empty for a stopped one' }),
    previous_id: z.string().meta({ description: 'Id of the previous container; empty if there was none' }),
  }),
  convergence: (p) => (p.state === 'restarted' && p.if_older_than.length === 0 ? 'always' : 'converges'),
  observe: (p) => [manifest(p), away(p), kubelet, containers(p.component), ...p.if_older_than.map(fileQuery)],
  plan: (p, seen) => {
    const isThere = seen(manifest(p)).exists;
    // After an interrupted restart or a stop, the manifest is outside the directory.
    const isOut = !isThere && seen(away(p)).exists;
    if (!isThere && !isOut) {
      return refuse(`This host has no "${manifest(p).path}": kubeadm has made no ${p.component} here`, {
        help: 'Run this on a control plane',
      });
    }
    if (p.state === 'stopped' && isOut && runningOf(p, seen) === undefined)
      return plan([], { why: `${p.component} is stopped` });
    if (p.state === 'started' && isThere && runningOf(p, seen) !== undefined)
      return plan([], { why: `${p.component} runs` });
    if (seen(kubelet).activeState !== 'active') {
      return refuse(`kubelet is ${seen(kubelet).activeState}: nothing would stop or start ${p.component}`, {
        help: 'Start kubelet.service first, see "journalctl -u kubelet"',
      });
    }
    if (p.state === 'restarted') return restart(p, seen, isOut);
    if (p.state === 'started')
      return plan([
        ...(isOut ? [putBack(p)] : []),
        healthy(p.component, manifestText(p.component, seen) ?? '', p.timeout),
      ]);
    return plan([stopping(p, isOut)]);
  },
  result: (p, seen, _plan, done) => {
    const before = runningOf(p, seen)?.id ?? '';
    const reported = done.map((one) => ('stdout' in one ? one.stdout : '')).join('\n');
    const now = /container ([0-9a-f]+) has run/.exec(reported)?.[1];
    const id = now ?? (p.state === 'stopped' && done.length > 0 ? '' : before);
    return { id, previous_id: before };
  },
  interim: ({ component, state, timeout }) => ({
    state: `${component} stopped`,
    ...(state === 'started' ? {} : { end: { component, state: 'started', timeout } }),
    isOver: state !== 'stopped',
  }),
  disrupts: (p, made) =>
    made.kind === 'plan' && made.changes.length > 0 && p.state !== 'started'
      ? componentDisrupts(p.component)
      : ['nothing'],
  mayDisrupt: (p) => (p === undefined ? ['etcd', 'api_server'] : componentDisrupts(p.component)),
});
