import { z } from 'zod';
import { someOf } from '../../../core/some-of.ts';
import { command, file } from '../../../host/ask.ts';
import { fileText } from '../../../host/content.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { powerOffSummary } from '../../../host/history.ts';
import { dropRootLock } from '../../../host/lock.ts';
import { run } from '../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { choice, filledText, int, list, optional, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, planOr, refuse } from '../../../modules/contract/plan.ts';
import { nodeParam } from '../../model/params.ts';
import { NodeModel } from '../../model/settings/model.ts';
import { flag, OpenOperation, openOperationFile, text } from '../../model/snapshot.ts';
import { defineStep } from '../../model/step.ts';
import { type Container, containersQuery, runningContainers, stopContainers } from '../host/containers.ts';
import { mountsQuery, unmount, unusedMounts } from '../host/mounts.ts';

const params = z.strictObject({
  state: required(
    choice(['inspected', 'listed', 'stopped', 'powering_off', 'off']),
    '`inspected` reports whether a shutdown is open, and `listed` the pods that run. `stopped` stops pods and unmounts their volumes. `powering_off` powers the machine off, and `off` waits until it no longer answers',
  ),
  pods: optional(list(filledText()), 'With `stopped`: the uids of the pods. Default: all except static pods'),
  sidecars: withDefault(
    list(filledText()),
    [],
    'With `stopped`: the containers that stop after the others, as "uid/name"',
  ),
  node: nodeParam(NodeModel.pick({ node_name: true })),
  timeout: withDefault(int({ min: 1 }), 600, 'With `off`: seconds that the machine has'),
});
type Params = z.output<typeof params>;

const openQuery = file(openOperationFile, { contentLimit: 64 * 1024 });
const bootQuery = command(['cat', '/proc/sys/kernel/random/boot_id']);

function stopping({ pods, sidecars }: Params, running: readonly Container[], seen: Seen): Plan {
  const mountinfo = seen(mountsQuery).stdout;
  if (!/^\d+ \d+ \d+:\d+ /.test(mountinfo))
    return refuse('Expected a list of mounts in /proc/self/mountinfo, found other text');
  const named = pods && new Set(pods);
  const ending = running.filter(({ uid }) => named?.has(uid) ?? true);
  const staying = new Set(running.flatMap((one) => (ending.includes(one) ? [] : one.uid)));
  const mounts = unusedMounts(mountinfo, (uid) => staying.has(uid));
  const isSidecar = ({ uid, name }: Container): boolean => sidecars.includes(`${uid}/${name}`);
  const stop = (some: readonly Container[], verb: string) =>
    some.length === 0 ? [] : [stopContainers(some, `${verb} ${someOf([...new Set(some.map(({ pod }) => pod))])}`)];
  const changes = [
    ...stop(
      ending.filter((one) => !isSidecar(one)),
      'stop',
    ),
    ...stop(ending.filter(isSidecar), 'stop the sidecars of'),
    ...(ending.length + mounts.length > 0 ? [unmount(mounts)] : []),
  ];
  return planOr(changes, 'none of these pods runs');
}

/** The delay lets the answer leave first. The run has no further change, and its lock would delay a start after the boot. */
const powerOff = run(
  [
    'systemd-run',
    '--quiet',
    '--collect',
    '--on-active=3s',
    '--timer-property=AccuracySec=100ms',
    'sh',
    '-c',
    `${dropRootLock}; systemctl poweroff`,
  ],
  { summary: powerOffSummary },
);

function planFor(p: Params, seen: Seen): Plan {
  const running = p.state === 'stopped' || p.state === 'listed' ? runningContainers(seen) : [];
  if (running === undefined)
    return refuse('Expected a list of containers from "crictl ps --output json", found other text', {
      help: 'Run that command on the node, and see "systemctl status containerd"',
    });
  if (p.state === 'stopped') return stopping(p, running, seen);
  if (p.state === 'powering_off') return plan([powerOff]);
  const effects = p.state === 'off' ? [{ kind: 'await-silence', timeoutMs: p.timeout * 1000 } as const] : [];
  return plan([], { effects, why: 'it changes nothing' });
}

const queries = {
  inspected: [openQuery],
  listed: [containersQuery, bootQuery],
  stopped: [containersQuery, mountsQuery],
  powering_off: [],
  off: [],
};

export default defineStep({
  name: 'node_shutdown',
  summary: 'Stops the pods of a node without deleting them, and powers the machine off',
  params,
  returns: z.object({
    is_open: flag('With `inspected`: whether this control plane has the record of a shutdown').optional(),
    node_name: text('With `listed`: the name of the Node').optional(),
    boot_id: text('With `listed`: it changes with each boot').optional(),
    running: z.array(z.string()).optional().meta({ description: 'With `listed`: the uids of the pods that run' }),
  }),
  convergence: (p) => (p.state === 'stopped' ? 'converges' : p.state === 'powering_off' ? 'always' : 'reads'),
  observe: (p) => queries[p.state],
  plan: planFor,
  result: (p, seen) => {
    if (p.state === 'inspected')
      return {
        is_open: OpenOperation.safeParse(parseGoJson(fileText(seen(openQuery)) ?? '')).data?.kind === 'shutdown',
      };
    if (p.state !== 'listed') return {};
    const running = [...new Set(runningContainers(seen)?.map(({ uid }) => uid))];
    return { node_name: p.node.node_name, boot_id: seen(bootQuery).stdout.trim(), running };
  },
});
