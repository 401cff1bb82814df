import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { unit } from '../../host/ask.ts';
import type { Change, Systemctl } from '../../host/change.ts';
import type { UnitFact, UnitQuery } from '../../host/observation.ts';
import type { Context, Disrupts, Listing, Plan, Seen } from '../contract/define.ts';
import { plan, refuse, staged } from '../contract/plan.ts';

/** The request of `systemd` or `service` for a unit. */
export interface UnitSpec {
  readonly name: string | undefined;
  readonly state: 'reloaded' | 'restarted' | 'started' | 'stopped' | undefined;
  readonly enabled: boolean | undefined;
  readonly masked: boolean | undefined;
  readonly daemon_reload: boolean;
  readonly daemon_reexec: boolean;
  readonly scope: 'system' | 'user' | 'global';
  readonly no_block: boolean;
  readonly force: boolean;
}

/** The result for a unit, for `returns`. */
export const unitReturns = {
  name: z.string().nullable().optional().meta({ description: 'Name of the unit, as it was given' }),
  state: z.string().optional().meta({ description: '"started" or "stopped"' }),
  enabled: z.boolean().optional().meta({ description: 'Whether it is started at boot' }),
  status: z.looseObject({}).optional().meta({ description: 'Properties of the unit before the task' }),
};

export function unitQueries(spec: UnitSpec): readonly UnitQuery[] {
  return spec.name === undefined ? [] : [queryOf(spec, spec.name)];
}

function queryOf(spec: UnitSpec, name: string): UnitQuery {
  return unit(name, { scope: spec.scope });
}

function act(spec: UnitSpec, verb: Systemctl['verb']): Change {
  const forDaemon = verb === 'daemon-reload' || verb === 'daemon-reexec';
  return {
    kind: 'systemctl',
    verb,
    scope: spec.scope,
    ...(spec.name === undefined || forDaemon ? {} : { unit: queryOf(spec, spec.name).name }),
    ...(spec.no_block && !forDaemon ? { noBlock: true } : {}),
    ...(spec.force && !forDaemon ? { force: true } : {}),
    ...(forDaemon ? { quiet: true } : {}),
  };
}

export function planUnit(spec: UnitSpec, seen: Seen, context: Context): Plan {
  const first: Change[] = [
    ...(spec.daemon_reload ? [act(spec, 'daemon-reload')] : []),
    ...(spec.daemon_reexec ? [act(spec, 'daemon-reexec')] : []),
  ];
  const { name } = spec;
  if (name === undefined) return plan(first, { why: 'reading unit files again does not count as a change' });
  const query = queryOf(spec, name);
  const fact = seen(query);
  const onlyMask = spec.enabled === undefined && spec.state === undefined;
  // The unit file may be new, and systemd sees it only after the reload.
  if (fact.loadState === 'not-found' && !onlyMask && first.length > 0 && !context.check) {
    return staged(first, { observe: () => [query], plan: (now) => planKnown(spec, now(query), [], context) });
  }
  return planKnown(spec, fact, first, context);
}

function missing(name: string, context: Context): Plan {
  const reason = `Could not find the requested service ${name}: host`;
  if (context.check) return plan([], { unknown: `${reason}; a task before this one may bring it` });
  return refuse(reason, { help: 'Install what brings the unit, or write it with systemd_unit, before this task' });
}

function planKnown(spec: UnitSpec, fact: UnitFact, first: readonly Change[], context: Context): Plan {
  if (fact.loadState === 'not-found' && (spec.enabled !== undefined || spec.state !== undefined)) {
    return missing(spec.name ?? '', context);
  }
  if (fact.loadState === 'error' || fact.loadState === 'bad-setting') {
    const detail = fact.properties['LoadError'] ?? fact.loadState;
    return refuse(`Error loading unit file '${spec.name ?? ''}': ${detail}`);
  }
  const boot = bootActs(spec, fact);
  if (typeof boot === 'string') return refuse(boot);
  const verb = verbFor(spec.state, fact.activeState);
  const acts = [...maskActs(spec, fact), ...boot, ...(verb === undefined ? [] : [{ verb }])];
  const changes = [...first, ...acts.map((one) => ({ ...act(spec, one.verb), ...one }))];
  const isUnsure = acts.some((one) => one.mayBeDone === true);
  return plan(changes, {
    ...(acts.length === 0 ? { why: `the unit is ${fact.activeState} and ${fact.unitFileState}` } : {}),
    ...(isUnsure && context.check ? { unknown: 'the unit has nothing to enable but others that it names' } : {}),
  });
}

type Act = Pick<Systemctl, 'verb' | 'runtime' | 'mayBeDone'> & { readonly unit?: string };

function maskActs({ masked }: UnitSpec, fact: UnitFact): readonly Act[] {
  const isMasked = fact.loadState === 'masked' || fact.unitFileState.startsWith('masked');
  const isForNow = fact.unitFileState === 'masked-runtime';
  if (masked === true) return isMasked && !isForNow ? [] : [{ verb: 'mask' }];
  if (masked === undefined || !isMasked) return [];
  return [{ verb: 'unmask', ...(isForNow ? { runtime: true } : {}) }];
}

/**
 * Returns the changes that enable or disable a unit, based on the output of `systemctl is-enabled`; a string with the
 * reason if it is impossible.
 * https://www.freedesktop.org/software/systemd/man/latest/systemctl.html#is-enabled%20UNIT%E2%80%A6
 */
function bootActs({ enabled, masked, name = '' }: UnitSpec, fact: UnitFact): readonly Act[] | string {
  if (enabled === undefined) return [];
  // systemctl refuses to enable an alias of a unit, so its real name is used.
  const id = fact.properties['Id'] ?? '';
  const unit = id === '' ? {} : { unit: id };
  const enable: readonly Act[] = [{ verb: 'enable', ...unit }];
  const disable: readonly Act[] = [{ verb: 'disable', ...unit }];
  switch (fact.unitFileState) {
    case 'enabled':
    case 'alias':
      return enabled ? [] : disable;
    // The links are in /run and do not survive a reboot.
    case 'enabled-runtime':
      return enabled ? enable : [{ verb: 'disable', ...unit, runtime: true }];
    // Units without an [Install] section can be neither enabled nor disabled.
    case 'static':
    case 'transient':
      return [];
    case 'generated':
      return enabled ? [] : `"${name}" cannot be disabled: systemd generates it from another file, such as /etc/fstab`;
    // Enabling the unit only enables the other units that it names.
    case 'indirect':
      return enabled ? [{ verb: 'enable', ...unit, mayBeDone: true }] : [];
    case 'masked':
    case 'masked-runtime':
      // The state of a masked unit is not visible.
      return enabled ? enable : masked === false ? disable : [];
    default:
      return enabled ? enable : [];
  }
}

function verbFor(state: UnitSpec['state'], activeState: string): Systemctl['verb'] | undefined {
  const running = ['active', 'activating', 'reloading'].includes(activeState);
  switch (state) {
    case undefined:
      return undefined;
    case 'started':
      return running ? undefined : 'start';
    case 'stopped':
      return running || activeState === 'deactivating' ? 'stop' : undefined;
    case 'restarted':
      return running ? 'restart' : 'start';
    case 'reloaded':
      return running ? 'reload' : 'start';
  }
}

export function unitFields(spec: UnitSpec, seen: Seen): JsonObject {
  const { name } = spec;
  if (name === undefined) return { name: null, status: {} };
  const fact = seen.maybe(queryOf(spec, name));
  return {
    name,
    ...(spec.state === undefined ? {} : { state: spec.state === 'stopped' ? 'stopped' : 'started' }),
    ...(spec.enabled === undefined ? {} : { enabled: spec.enabled }),
    status: { ...fact?.properties },
  };
}

const hasVerb = (planned: Plan, verbs: readonly Systemctl['verb'][]): boolean =>
  planned.kind === 'plan' && planned.changes.some((one) => one.kind === 'systemctl' && verbs.includes(one.verb));

/** Units that can be stopped without an effect on an API server or its balancer. */
const bystanders =
  /^(.*\.timer|apparmor|apt-daily.*|atd|auditd|chrony|chronyd|cron|crond|dnf-.*|fail2ban|filebeat|fluent-bit|fluentd|fstrim|irqbalance|logrotate|man-db|node[_-]exporter|ntp|ntpd|ntpsec|postfix|prometheus-.*|promtail|rsyslog|smartd|snapd|snmpd|ssh|sshd|sysstat|systemd-journald|systemd-timesyncd|unattended-upgrades|zabbix-agent.*)(\.service|\.socket)?$/;

/** Units through which the nodes reach the API. */
const balancers = /haproxy|^keepalived$/;

/**
 * Returns what the plan disrupts. Starting and enabling a unit or reloading unit files disrupts nothing. Running
 * containers survive a restart of the kubelet. An unknown unit counts as disrupting the node.
 */
export function unitDisrupts(spec: UnitSpec, planned: Plan): readonly Disrupts[] {
  return hasVerb(planned, ['stop', 'restart', 'reload']) ? stopDisrupts(spec) : ['nothing'];
}

/** Returns the most that a task with this request can disrupt. */
export function unitMayDisrupt(spec: UnitSpec | undefined): readonly Disrupts[] {
  if (spec === undefined) return ['node'];
  return spec.state === undefined || spec.state === 'started' ? ['nothing'] : stopDisrupts(spec);
}

function stopDisrupts(spec: UnitSpec): readonly Disrupts[] {
  const name = (spec.name ?? '').replace(/\.service$/, '');
  if (bystanders.test(name)) return ['nothing'];
  if (balancers.test(name)) return spec.state === 'reloaded' ? ['nothing'] : ['balancer'];
  if (name === 'kubelet' && spec.state !== 'stopped') return ['nothing'];
  if (name === 'etcd') return ['etcd'];
  return ['node'];
}

/** A balancer that starts or reloads uses the servers in its configuration file, whoever wrote it. */
export function unitLists(spec: UnitSpec, planned: Plan): Listing | undefined {
  return lists(spec) && hasVerb(planned, ['start', 'restart', 'reload']) ? 'file' : undefined;
}

export function unitMayList(spec: UnitSpec | undefined): Listing | undefined {
  if (spec === undefined) return 'changed-file';
  return lists(spec) && spec.state !== undefined && spec.state !== 'stopped' ? 'changed-file' : undefined;
}

/** Matches haproxy's own unit and additional ones, such as one per configuration. */
function lists({ name }: UnitSpec): boolean {
  return name !== undefined && /haproxy/.test(name);
}
