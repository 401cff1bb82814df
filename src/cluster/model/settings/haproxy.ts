import { z } from 'zod';
import { startsSection } from '../haproxy-sections.ts';
import { setting } from './setting.ts';
import { address, integer, text } from './types.ts';

// These settings have no default in their schema, because a balancer that an earlier version of hlb has written keeps its
// configuration until the inventory sets one of them.

const unitSeconds: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

function secondsOf(time: string): number {
  const [, number, unit = ''] = /^(\d+)([smhd])$/.exec(time) ?? [];
  return Number(number) * (unitSeconds[unit] ?? Number.NaN);
}

/** haproxy would read a number without a unit as milliseconds, and accepts at most 24 days. */
const duration = (least: string, most: string) =>
  text.refine(
    (time) => secondsOf(time) >= secondsOf(least) && secondsOf(time) <= secondsOf(most),
    `a time from ${least} to ${most} with the unit s, m, h or d`,
  );

const line = text.refine((one) => !/\p{Cc}/u.test(one.replaceAll('\t', ' ')), 'a single line');

/** A list of lines, or a text with several. */
const linesLike = (item: typeof line) =>
  z.preprocess(
    (value) => (typeof value === 'string' ? value.split(/\r?\n/) : value),
    z
      .array(item)
      .overwrite((lines) => lines.map((one) => one.trim().replaceAll('\t', ' ')).filter((one) => one !== '')),
  );

/** The guards must know which API servers a balancer uses, and a rotation of the CA must reach its health checks. */
const ownedLine =
  /^(server|server-template|use-server|use_backend|default_backend|disabled)(\s|$)|^default-server\b.*\s(ca-file|verify|no-check|disabled)\b/;

const linesOfSection = linesLike(
  line
    .refine((one) => !startsSection(one.trim()), 'a line that starts no section (those belong under "sections")')
    .refine((one) => !ownedLine.test(one.trim()), 'a line that leaves the API servers and their verification to hlb'),
);

const ExtraLines = z.strictObject({
  global: linesOfSection.exactOptional(),
  defaults: linesOfSection.exactOptional(),
  frontend: linesOfSection.exactOptional(),
  backend: linesOfSection.exactOptional(),
  sections: linesLike(line)
    .refine(([first]) => first === undefined || startsSection(first), 'a first line such as "listen stats"')
    .exactOptional(),
});

const Log = z.enum(['connections', 'errors', 'none']);

export interface Tuning {
  readonly lb_idle_timeout: string;
  readonly lb_connect_timeout: string;
  readonly lb_check_timeout: string;
  readonly lb_hard_stop_after: string;
  readonly lb_max_connections: number;
  readonly lb_log: z.output<typeof Log>;
  readonly lb_metrics_port: number;
  readonly lb_metrics_address: string;
  readonly lb_extra_lines: z.output<typeof ExtraLines>;
}

export const haproxyDefaults: Tuning = {
  lb_idle_timeout: '24h',
  lb_connect_timeout: '2s',
  lb_check_timeout: '2s',
  lb_hard_stop_after: '10m',
  lb_max_connections: 2100,
  lb_log: 'connections',
  lb_metrics_port: 0,
  lb_metrics_address: '127.0.0.1',
  lb_extra_lines: {},
};

const change = 'update-backends.yml tests it, and reloads haproxy in batches without closing its port.';

export const HaproxySettings = z.object({
  lb_idle_timeout: setting(duration('1m', '24d').exactOptional(), {
    description:
      'The time after which haproxy closes a silent connection, such as that of "kubectl exec" or "kubectl logs -f". TCP keepalives close those of dead peers after a minute.',
    computedDefault: `${haproxyDefaults.lb_idle_timeout}; a balancer that has 15m from an earlier hlb keeps that until one of haproxy's settings is set`,
    change,
  }),
  lb_connect_timeout: setting(duration('1s', '1m').exactOptional(), {
    description: 'The time that haproxy waits for a connection to an API server, before it tries another one.',
    computedDefault: haproxyDefaults.lb_connect_timeout,
    change,
  }),
  lb_check_timeout: setting(duration('1s', '1m').exactOptional(), {
    description:
      "The time that an API server has to answer haproxy's health check. Two failed checks take it out of use.",
    computedDefault: haproxyDefaults.lb_check_timeout,
    change,
  }),
  lb_hard_stop_after: setting(duration('10s', '24d').exactOptional(), {
    description:
      'The time for which open connections stay with the old process after a reload of haproxy. That process does not notice a failed or drained API server.',
    computedDefault: haproxyDefaults.lb_hard_stop_after,
    change,
  }),
  lb_max_connections: setting(integer(100, 1_000_000).exactOptional(), {
    description: 'The connection limit of haproxy for the API. haproxy must be allowed four times as many open files.',
    computedDefault: String(haproxyDefaults.lb_max_connections),
    change,
  }),
  lb_log: setting(Log.exactOptional(), {
    description:
      'What haproxy logs besides the API servers that go up or down: each connection to the API when it ends, or only those with errors. With none, it prints only its own warnings.',
    computedDefault: haproxyDefaults.lb_log,
    change,
  }),
  lb_metrics_port: setting(integer(0, 65_535).exactOptional(), {
    description: 'The port on which haproxy serves /metrics for Prometheus, without authentication, such as 8405.',
    computedDefault: '0, which serves no metrics',
    change,
  }),
  lb_metrics_address: setting(address.exactOptional(), {
    description: 'The address on which haproxy serves its metrics; 0.0.0.0 for all.',
    computedDefault: '"node_address"',
    change,
  }),
  lb_extra_lines: setting(ExtraLines.exactOptional(), {
    description:
      'More lines for haproxy.cfg: lists under "global", "defaults", and the API\'s "frontend" and "backend", and whole sections under "sections". Every user of the host can read them.',
    computedDefault: 'none',
    change,
  }),
});
export type HaproxySettings = z.output<typeof HaproxySettings>;

const stated = (node: HaproxySettings): HaproxySettings => HaproxySettings.parse(node);

export const setsHaproxy = (node: HaproxySettings): boolean => Object.keys(stated(node)).length > 0;

export const tuningOf = (node: HaproxySettings & { readonly node_address?: string }): Tuning => ({
  ...haproxyDefaults,
  ...(node.node_address !== undefined && { lb_metrics_address: node.node_address }),
  ...stated(node),
});
