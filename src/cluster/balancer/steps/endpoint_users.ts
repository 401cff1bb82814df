import { z } from 'zod';
import { isOwnApiServer } from '../endpoint/node.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { hostOfEndpoint, isLoopback } from '../../../core/address.ts';
import { someOf } from '../../../core/some-of.ts';
import { command } from '../../../host/ask.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { bool, filledText, list, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  endpoints: required(list(filledText()), 'The endpoints, such as 192.0.2.10:6443'),
  closing: withDefault(
    bool(),
    false,
    'Whether they are about to close: a connection then fails the task, and is otherwise a warning',
  ),
  cluster: clusterParam(z.object({ api_port: ClusterModel.shape.api_port })),
  node: nodeParam(NodeModel.pick({ is_control_plane: true, node_address: true })),
});
type Params = z.output<typeof params>;

/**
 * Prints the open connections to an endpoint (dst), and those that it has accepted here (src). Any node may have named the
 * endpoint, and "ss -DFILE" overwrites a file.
 */
const script = `command -v ss >/dev/null || { echo 'ss is not installed' >&2; exit 127; }
for side in dst src; do ss -Htnp -- state established $side "$1" 2>/dev/null | sed "s/^/$side /"; done`;

const connections = (endpoint: string) =>
  command(['sh', '-c', script, 'sh', endpoint], {
    answers: [{ code: 0, lines: String.raw`^(dst|src) \d+\s+\d+\s+\S+:\d+\s+\S+:\d+` }],
  });

/** The programs of a control plane that use their own API server, with the 15 characters that the kernel keeps of a name. */
const ofControlPlane = ['kubelet', 'kube-apiserver', 'kube-controller', 'kube-scheduler', 'kube-vip'];

function usersOf(p: Params, seen: Seen): readonly string[] {
  const users = p.endpoints.flatMap((endpoint) =>
    seen(connections(endpoint))
      .stdout.split('\n')
      .flatMap((line) => {
        // A listener on all addresses reports those of IPv4 as [::ffff:192.0.2.1].
        const [side, , , local = '', peer = ''] = line.replaceAll(/\[::ffff:([\d.]+)\]/g, '$1').split(/\s+/);
        if (side === 'src') {
          const isSeenElsewhere = isOwnApiServer(local, p) || isLoopback(hostOfEndpoint(local));
          return isSeenElsewhere ? [] : [`a client at ${hostOfEndpoint(peer)} uses ${endpoint}`];
        }
        const [, program = 'a program', pid = 'unknown'] = /\("([^"]+)",pid=(\d+)/.exec(line) ?? [];
        // A former endpoint may be an API server, which the balancers go on using.
        const isExpected = program === 'haproxy' || (ofControlPlane.includes(program) && isOwnApiServer(peer, p));
        return side === 'dst' && !isExpected ? [`${program} (process ${pid}) uses ${endpoint}`] : [];
      }),
  );
  return [...new Set(users)];
}

export default defineStep({
  name: 'endpoint_users',
  summary: 'Finds the programs that are still connected to a former endpoint of the API',
  params,
  observe: (p) => p.endpoints.map(connections),
  plan: (p, seen) => {
    const users = someOf(usersOf(p, seen), '; ');
    if (users === '') return plan([], { why: 'nothing is connected' });
    if (!p.closing)
      return plan([], {
        why: 'asking changes nothing',
        warnings: [`Keep the old endpoint until these have the new one: ${users}`],
      });
    return refuse(`The old endpoint stays open, because it is still in use: ${users}`, {
      help: 'Give them the new endpoint, then run "hlb play move-endpoint.yml" again. With "-e keep_old_endpoint=true", it ends the move and leaves the old endpoint open',
    });
  },
});
