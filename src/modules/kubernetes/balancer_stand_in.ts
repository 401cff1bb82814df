import { z } from 'zod';
import { defaultPlace } from '../../ha/balancer-place.ts';
import { configName, layoutOf, podLayout, socketName } from '../../ha/layout.ts';
import { standIn, standInConfig } from '../../ha/stand-in.ts';
import { command, file, http, silence, unit, wait } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import type { Condition } from '../../host/condition.ts';
import { contentOf } from '../../host/content.ts';
import { run, writeFile } from '../../module/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../../module/define.ts';
import { bool, choice, filledText, optional, required, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';

const params = z
  .strictObject({
    state: required(
      choice(['started', 'stopped']),
      '`started`: before the balancer is replaced; `stopped`: afterwards, as soon as the new balancer has a live API server',
    ),
    image: optional(filledText(), 'With `started`: the image of haproxy, which must be on the host'),
    placement: withDefault(choice(['static_pod', 'service']), 'static_pod', 'How the balancer runs now'),
    allow_gap: withDefault(
      bool(),
      false,
      'Continue without a stand-in if the balancer has no socket through which it can hand over its listener',
    ),
  })
  .refine((p) => p.state === 'stopped' || p.image !== undefined, {
    error: '"state: started" needs the image of haproxy',
    path: ['image'],
  });
type Params = z.output<typeof params>;

const { socketDirectory } = podLayout;
const balancerSocket = `${socketDirectory}/${socketName}`;
const healthUrl = (port: number): string => `http://127.0.0.1:${port}/healthz`;
const hasLiveServer = (port: number): Condition => ({
  kind: 'http',
  url: healthUrl(port),
  statuses: [200],
  verifyTls: false,
  timeoutMs: 3000,
});

const standInHealth = http(healthUrl(standIn.healthPort));
const standInUnit = unit(standIn.name);
const standInSocket = file(standIn.socket);
/** Looks for a listening socket (flag 00010000). Its file alone may be left over from an earlier pod. */
const listening = command(['grep', ` 00010000 .* ${balancerSocket}`, '/proc/net/unix'], {
  answers: [
    { code: 0, lines: ' 00010000 ', least: 1 },
    { code: 1, says: silence },
  ],
});
const configQuery = (p: Params) =>
  file(`${layoutOf(p.placement).directory}/${configName}`, { contentLimit: 256 * 1024 });

const successorSeconds = 120;
/** In check mode, looks only once, because the task that starts the new balancer has not run. */
const successorQuery = ({ check }: Pick<Context, 'check'>) =>
  wait(hasLiveServer(defaultPlace.healthPort), { timeoutMs: check ? 0 : successorSeconds * 1000 });

/** systemctl exits with 5 if the unit is not loaded, and a transient unit is unloaded as soon as it ends. */
const stopUnit = (...flags: readonly string[]): Change =>
  run(['systemctl', 'stop', ...flags, standIn.name], { allowed: [0, 5] });

function startUnit({ placement, image = '' }: Params): Change {
  const { directory, inside } = layoutOf(placement);
  const systemdRun = ['systemd-run', '--quiet', '--collect', `--unit=${standIn.name}`];
  const softStop = ['--property=KillSignal=SIGUSR1', '--property=TimeoutStopSec=40'];
  const ctr = ['ctr', '--namespace', 'k8s.io', 'run', '--rm', '--net-host'];
  const mounts = [
    `type=bind,src=${directory},dst=${inside},options=rbind:ro`,
    `type=bind,src=${socketDirectory},dst=${socketDirectory},options=rbind:rw`,
  ].flatMap((mount) => ['--mount', mount]);
  const haproxy = ['haproxy', '-W', '-db', '-x', balancerSocket, '-f', `${inside}/${standIn.configName}`];
  return run([...systemdRun, ...softStop, ...ctr, ...mounts, image, standIn.name, ...haproxy], {
    summary: 'start a stand-in, which takes over the listener of the balancer',
  });
}

function start(p: Params, seen: Seen): Plan {
  if (seen(standInHealth).status === 200) return plan([], { why: 'the stand-in of an earlier run still serves' });
  if (seen(listening).code !== 0) {
    if (p.allow_gap) return plan([], { why: 'the balancer cannot hand over its listener' });
    return refuse(`The balancer does not listen on ${balancerSocket}, so it cannot hand over its listener`, {
      help: 'Check with "hlb status" that it runs. migrate-balancers.yml replaces a balancer that has no such socket',
    });
  }
  const config = seen(configQuery(p));
  if (!config.exists || config.content === undefined) {
    return refuse(`A stand-in needs the configuration of the balancer, but "${configQuery(p).path}" is missing`, {
      help: 'Run update-backends.yml, which writes it',
    });
  }
  const text = standInConfig(new TextDecoder().decode(config.content));
  return plan([
    writeFile(`${layoutOf(p.placement).directory}/${standIn.configName}`, contentOf(text), { mode: 0o644 }),
    stopUnit(),
    // The stand-in runs as the user of the image (99). The socket of a service belongs to root.
    run(['chown', '99', socketDirectory, balancerSocket]),
    startUnit(p),
    {
      kind: 'wait-until',
      until: hasLiveServer(standIn.healthPort),
      summary: 'wait until the stand-in has a live API server',
      timeoutMs: 60_000,
      intervalMs: 500,
      onTimeout: ['journalctl', '--unit', standIn.name, '--lines', '10', '--no-pager'],
    },
  ]);
}

function stop(seen: Seen, context: Context): Plan {
  const { met, last } = seen(successorQuery(context));
  if (!met && context.check) return plan([], { unknown: 'check mode does not start the new balancer' });
  if (!met) {
    return refuse(`The balancer has no live API server after ${successorSeconds} s: ${last}`, {
      help: 'A stand-in that runs keeps serving the node. See "hlb status", repair the balancer, then run this again',
    });
  }
  const changes: readonly Change[] = [
    // It ends when its sessions have ended, which nothing has to wait for.
    ...(seen(standInUnit).activeState === 'active' ? [stopUnit('--no-block')] : []),
    ...(seen(standInSocket).exists ? [{ kind: 'remove', path: standIn.socket, recursive: false } as const] : []),
  ];
  return plan(changes, changes.length === 0 ? { why: 'no stand-in runs' } : {});
}

/** Has no interim state: after an interrupted run, the stand-in may be the only balancer of the node. */
export default defineModule({
  name: 'balancer_stand_in',
  summary: "Starts or stops a second haproxy that keeps a node's port open while its balancer is replaced",
  examples: [
    'balancer_stand_in:\n  state: started\n  image: docker.io/library/haproxy:lts',
    'balancer_stand_in:\n  state: stopped',
  ],
  params,
  returns: z.object({}),
  convergence: () => 'converges',
  observe: (p, _seen, _inputs, context) =>
    p.state === 'started'
      ? [standInHealth, listening, configQuery(p)]
      : [successorQuery(context), standInUnit, standInSocket],
  plan: (p, seen, _inputs, context) => (p.state === 'started' ? start(p, seen) : stop(seen, context)),
  result: () => ({}),
  disrupts: () => ['nothing'],
  mayDisrupt: () => ['nothing'],
});
