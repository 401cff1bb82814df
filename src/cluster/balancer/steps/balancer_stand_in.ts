import { z } from 'zod';
import { defaultPlace } from '../../model/balancer-place.ts';
import { configName, layoutOf, podLayout, socketName } from '../../model/balancer-layout.ts';
import { standIn, standInBeside, standInConfig } from '../haproxy/stand-in.ts';
import { command, file, http, port, silence, unit, wait } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { answersAt, type Condition } from '../../../host/condition.ts';
import { contentOf } from '../../../host/content.ts';
import { run, writeFile } from '../../../modules/contract/change.ts';
import type { Context, Plan, Seen } from '../../../modules/contract/define.ts';
import { choice, filledText, int, optional, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, planOr, refuse } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';

const params = z
  .strictObject({
    state: required(
      choice(['started', 'stopped']),
      '`started`: before the balancer is replaced; `stopped`: afterwards, as soon as the new balancer has a live API server',
    ),
    image: optional(
      filledText(),
      'With `started`: the image of haproxy, which must be on the host. Without one, the haproxy of the host stands in for a service',
    ),
    health_port: withDefault(int({ min: 1, max: 65535 }), defaultPlace.healthPort, 'Health port of the balancer'),
    placement: withDefault(choice(['static_pod', 'service']), 'static_pod', 'How the balancer runs now'),
  })
  .refine((p) => p.state === 'stopped' || p.placement === 'service' || p.image !== undefined, {
    error: '"state: started" needs the image of haproxy',
    path: ['image'],
  });
type Params = z.output<typeof params>;

const { socketDirectory } = podLayout;
const balancerSocket = `${socketDirectory}/${socketName}`;
const healthUrl = `http://127.0.0.1:${standIn.healthPort}/healthz`;

const standInHealth = http(healthUrl);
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
/** A balancer that hlb did not write may answer /healthz on the same port. */
const successorServes = (p: Params): Condition =>
  answersAt(`http://127.0.0.1:${p.health_port}/hlb-servers`, { search: '^[1-9][0-9]* ' });
/** In check mode, looks only once, because the task that starts the new balancer has not run. */
const successorQuery = (p: Params, { check }: Pick<Context, 'check'>) =>
  wait(successorServes(p), { timeoutMs: check ? 0 : successorSeconds * 1000 });

/** systemctl exits with 5 if the unit is not loaded, and a transient unit is unloaded as soon as it ends. */
const stopUnit = (...flags: readonly string[]): Change =>
  run(['systemctl', 'stop', ...flags, standIn.name], { allowed: [0, 5] });

/** The rule ends with the unit: before its connections are drained, or after it has crashed. */
function commandsAround(rule: string): readonly string[] {
  // When a host loses its last NAT rule, the kernel resets the translated connections. This rule has no other effect.
  const keeper = rule.replace(/--dport \d+/, `--dport ${standIn.port}`);
  return [
    `ExecStartPre=iptables -w -I ${keeper}`,
    `ExecStop=-iptables -w -D ${rule}`,
    `ExecStop=-systemctl kill --kill-who=main --signal=USR1 ${standIn.name}`,
    `ExecStop=-sh /run/hlb-drain ${standIn.port}`,
    ...[rule, keeper].map((one) => `ExecStopPost=-iptables -w -D ${one}`),
  ];
}

/** With `rule`, the stand-in has a port of its own. */
function startUnit({ placement, image }: Params, rule: readonly string[] | undefined): Change {
  const { directory, inside } = layoutOf(placement);
  const systemdRun = ['systemd-run', '--quiet', '--collect', `--unit=${standIn.name}`];
  const softStop = ['--property=KillSignal=SIGUSR1', `--property=TimeoutStopSec=${standIn.drainSeconds + 10}`];
  const ctr = ['ctr', '--namespace', 'k8s.io', 'run', '--rm', '--net-host'];
  const mounts = [
    `type=bind,src=${directory},dst=${inside},options=rbind:ro`,
    `type=bind,src=${socketDirectory},dst=${socketDirectory},options=rbind:rw`,
  ].flatMap((mount) => ['--mount', mount]);
  const handOver = rule === undefined ? ['-x', balancerSocket] : [];
  const ending = rule === undefined ? [] : commandsAround(rule.join(' ')).map((one) => `--property=${one}`);
  const program = image === undefined ? ['/usr/sbin/haproxy'] : [...ctr, ...mounts, image, standIn.name, 'haproxy'];
  // Without "-W", since a master process would stay root.
  const haproxy = [...program, '-db', ...handOver, '-f', `${inside}/${standIn.configName}`];
  return run([...systemdRun, ...softStop, ...ending, ...haproxy], {
    summary: `start a stand-in, which ${rule === undefined ? 'takes over the listener of' : 'listens beside'} the balancer`,
  });
}

const redirecting = (rule: readonly string[]): Change =>
  run(['iptables', '-w', '-I', ...rule], { summary: 'send new connections to the stand-in' });

/** Returns the rule for a stand-in that an earlier run has started beside a balancer that still has no socket. */
function earlierRule(p: Params, seen: Seen): readonly string[] | undefined {
  const config = seen.maybe(configQuery(p));
  if (seen.maybe(standInHealth)?.status !== 200 || seen.maybe(listening)?.code !== 1 || !config?.exists)
    return undefined;
  return standInBeside(new TextDecoder().decode(config.content)).rule;
}

const besideQuery = port(standIn.port);
/** Some versions of iptables print the rule that they have found. */
const ruleQuery = (rule: readonly string[]) =>
  command(['iptables', '-w', '-C', ...rule], {
    answers: [
      { code: 0, says: silence },
      { code: 0, says: 'DNAT' },
      { code: 1, says: 'Bad rule|No chain/target/match' },
    ],
  });

function start(p: Params, seen: Seen): Plan {
  const rule = earlierRule(p, seen);
  if (rule !== undefined && seen(besideQuery).listeners.length > 0 && seen(ruleQuery(rule)).code !== 0)
    return plan([redirecting(rule)]);
  if (seen(standInHealth).status === 200) return plan([], { why: 'the stand-in of an earlier run still serves' });
  const config = seen(configQuery(p));
  if (!config.exists || config.content === undefined) {
    return refuse(`A stand-in needs the configuration of the balancer, but "${configQuery(p).path}" is missing`, {
      help: 'Run "hlb play update-backends.yml", which writes it',
    });
  }
  const own = standInConfig(new TextDecoder().decode(config.content), p.image !== undefined);
  const beside = seen(listening).code === 0 ? undefined : standInBeside(own);
  const text = beside?.config ?? own;
  const owner = p.image === undefined ? 'haproxy' : '99';
  return plan([
    writeFile(`${layoutOf(p.placement).directory}/${standIn.configName}`, contentOf(text), { mode: 0o644 }),
    stopUnit(),
    // A container starts as the user of the image (99), and the socket of a service has a different owner.
    run(
      beside === undefined
        ? ['chown', '--no-dereference', owner, socketDirectory, balancerSocket]
        : ['install', '--directory', `--owner=${owner}`, socketDirectory],
    ),
    startUnit(p, beside?.rule),
    {
      kind: 'wait-until',
      until: answersAt(healthUrl),
      summary: 'wait until the stand-in has a live API server',
      timeoutMs: 60_000,
      intervalMs: 500,
      onTimeout: ['journalctl', '--unit', standIn.name, '--lines', '10', '--no-pager'],
    },
    ...(beside === undefined ? [] : [redirecting(beside.rule)]),
  ]);
}

function stop(p: Params, seen: Seen, context: Context): Plan {
  const { met, last } = seen(successorQuery(p, context));
  if (!met && context.check) return plan([], { unknown: 'check mode does not start the new balancer' });
  if (!met) {
    return refuse(`The balancer has no live API server after ${successorSeconds} s: ${last}`, {
      help: 'A stand-in that runs keeps serving the node. See "hlb status", repair the balancer, then run this again',
    });
  }
  const changes: readonly Change[] = [
    // It ends when its sessions have ended, which the next node need not wait for.
    ...(seen(standInUnit).activeState === 'active' ? [stopUnit('--no-block')] : []),
    ...(seen(standInSocket).exists ? [{ kind: 'remove', path: standIn.socket, recursive: false } as const] : []),
  ];
  return planOr(changes, 'no stand-in runs');
}

/** Has no interim state: after an interrupted run, the stand-in may be the only balancer of the node. */
export default defineStep({
  name: 'balancer_stand_in',
  summary: "Starts or stops a second haproxy that keeps a node's port open while its balancer is replaced",
  params,
  convergence: () => 'converges',
  observe: (p, seen, _inputs, context) => {
    if (p.state === 'stopped') return [successorQuery(p, context), standInUnit, standInSocket];
    const rule = earlierRule(p, seen);
    return [standInHealth, listening, configQuery(p), ...(rule === undefined ? [] : [besideQuery, ruleQuery(rule)])];
  },
  plan: (p, seen, _inputs, context) => (p.state === 'started' ? start(p, seen) : stop(p, seen, context)),
});
