import { z } from 'zod';
import {
  bool,
  choice,
  filledText,
  float,
  int,
  optional,
  path,
  required,
  withDefault,
} from '../../../../modules/contract/params.ts';
import { computed } from '../../../model/params.ts';
import { HaproxySettings } from '../../../model/settings/haproxy.ts';
import { NodeModel } from '../../../model/settings/model.ts';

const Node = HaproxySettings.extend(
  NodeModel.pick({ allow: true, node_address: true, is_node: true, is_control_plane: true }).shape,
);

const server = z.strictObject({
  name: filledText().refine((name) => /^[A-Za-z0-9_.-]+$/.test(name), {
    error: 'Expected letters, digits, "_", "." and "-"',
  }),
  address: filledText(),
  port: int({ min: 1, max: 65535 }).default(6443),
});

/** The parameters of `haproxy_config`. */
export const params = z
  .strictObject({
    state: withDefault(
      choice(['loaded', 'compared', 'unedited']),
      'loaded',
      '`compared` only reports whether a change is `due`. `unedited` only fails if a later change would erase hand edits',
    ),
    placement: withDefault(
      choice(['static_pod', 'service', 'external']),
      'static_pod',
      'How the balancer runs on this host',
    ),
    servers: required(
      z
        .array(server)
        .min(1, { error: 'A balancer without a server leaves its node without an API: name at least one' }),
      'Every API server of the cluster: name, address, port',
      { variable: 'hlb_cluster.api_servers' },
    ),
    keep_loaded: withDefault(
      bool(),
      false,
      'Only add servers and ports, and keep those that the balancer has now; a change does this on every node before it removes any',
    ),
    bind: withDefault(filledText(), '127.0.0.1', 'Address that clients connect to'),
    port: withDefault(int({ min: 1, max: 65535 }), 16443, 'Port that clients connect to'),
    other_ports: withDefault(
      z.array(int({ min: 1, max: 65535 })),
      [],
      'Further ports to listen on, for clients that still use them',
    ),
    health_port: withDefault(int({ min: 1, max: 65535 }), 16444, 'Port of /healthz and /hlb-config on the loopback'),
    max_connections: optional(
      int({ min: 10 }),
      'Maximum number of simultaneous connections, instead of `lb_max_connections`',
    ),
    node: optional(
      computed(Node),
      'The host as the inventory describes it, with settings such as `lb_idle_timeout`; a task with its own `servers` has none by default',
      {
        variable: 'hlb_node',
        unless: 'servers',
      },
    ),
    overwrite_edits: withDefault(
      bool(),
      false,
      'Erase hand edits of the configuration, as `--allow drift/balancer` does',
    ),
    alive_statuses: withDefault(
      z.array(int()).refine((codes) => !codes.includes(403), {
        error: '403 is what an API server answers that has joined by half: it must not count as alive',
      }),
      [200],
      'Status codes of /readyz that count as live; add 401 only if anonymous requests are disabled',
    ),
    validate_certs: withDefault(
      bool(),
      true,
      "Count an API server as live only if the cluster's CA has signed its certificate. Nothing is verified before there is a CA",
    ),
    ca: optional(
      filledText(),
      'That CA as PEM text; when left out, /etc/kubernetes/pki/ca.crt of the host, or else the one that the balancer uses now',
    ),
    ca_file: optional(
      path(),
      'Path of that CA as haproxy sees it, instead of `ca`. Certificates must name kubernetes, as those of kubeadm do',
    ),
    min_up: withDefault(int({ min: 0 }), 1, 'Servers that must be up afterwards; 0 before the first API server runs'),
    pod: withDefault(filledText(), 'haproxy-apiserver-lb', 'Name of the static pod'),
    container: withDefault(filledText(), 'haproxy', 'Name of its container'),
    unit: withDefault(filledText(), 'haproxy-apiserver-lb.service', 'Name of the service'),
    migrate: withDefault(
      bool(),
      false,
      'Write the configuration even if the static pod mounts it as a single file, and so cannot see the change before its manifest is replaced',
    ),
    timeout: withDefault(
      float(),
      30,
      'Time limit in seconds for the checks after the reload, after which the old configuration is restored',
    ),
  })
  .superRefine((p, context) => {
    const names = p.servers.map((one) => one.name);
    const twice = names.find((name, index) => names.indexOf(name) !== index);
    if (twice !== undefined)
      context.addIssue({ code: 'custom', message: `Server "${twice}" is named twice`, path: ['servers'] });
    if (p.min_up > p.servers.length)
      context.addIssue({
        code: 'custom',
        message: `"min_up" is ${p.min_up} and there are ${p.servers.length} servers`,
        path: ['min_up'],
      });
  });
export type Params = z.output<typeof params> & {
  /** The addresses of `other_ports`, and those that `keep_loaded` keeps. */
  readonly formerBinds?: readonly string[];
  /** Set if an earlier version of hlb wrote the configuration, and the inventory has no setting of haproxy. */
  readonly hasEarlierDefaults?: boolean;
};
