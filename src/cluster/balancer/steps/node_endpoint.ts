import { isIP } from 'node:net';
import { z } from 'zod';
import { answersAt } from '../../../host/condition.ts';
import { fileText } from '../../../host/content.ts';
import {
  endpointOfServer,
  MoveCluster,
  moveFile,
  MoveNode,
  moveObstacles,
  MoveState,
  type MovingHost,
  NodeMove,
  nodeMove,
} from '../endpoint/node.ts';
import { hostOfEndpoint } from '../../../core/address.ts';
import { ofThisCluster } from '../../model/certificate.ts';
import { configName, podLayout, serviceLayout } from '../../model/balancer-layout.ts';
import { command, file, port, silence, wait } from '../../../host/ask.ts';
import type { FileQuery } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { bool, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, computed, nodeParam } from '../../model/params.ts';
import { isWrittenByHlb } from '../haproxy/config.ts';
import { kubeVipManifest } from '../host/start-files.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(computed(MoveState), 'Result of `node_info` on the host'),
  announced: withDefault(bool(), false, 'Whether any control plane has kube-vip'),
  cluster: clusterParam(MoveCluster),
  node: nodeParam(MoveNode),
});
type Params = z.output<typeof params>;

const withText = (path: string): FileQuery => file(path, { contentLimit: 64 * 1024 });
const [note, kubeVip] = [withText(moveFile), withText(kubeVipManifest.path)];
const balancerConfigs = [podLayout, serviceLayout].map(({ directory }) => withText(`${directory}/${configName}`));

/** The kubeconfigs hold private keys, so only this line of each leaves the host. */
const servers = command(
  [
    'grep',
    '-sHE',
    '^ *server: ',
    ...['admin', 'super-admin', 'controller-manager', 'scheduler', 'kubelet'].map(
      (name) => `/etc/kubernetes/${name}.conf`,
    ),
  ],
  // grep exits with 1 if no line matches, and with 2 if a file is missing.
  {
    answers: [
      { code: 1, says: silence },
      ...[0, 2].map((code) => ({ code, lines: String.raw`^/etc/kubernetes/[a-z-]+\.conf: *server: ` })),
    ],
  },
);

function resolveQueries({ cluster }: Params) {
  const host = hostOfEndpoint(cluster.endpoint);
  const answers = [
    { code: 0, lines: String.raw`^[\da-f.:]+\s` },
    { code: 2, says: silence },
  ];
  return isIP(host) === 0 ? [command(['getent', 'ahosts', host], { answers })] : [];
}

/** An endpoint that hlb does not run must work before the move. The certificates may lack its name so far. */
function endpointQueries({ cluster, state }: Params) {
  const url = `https://${cluster.endpoint}/readyz`;
  const answers = answersAt(url, { statuses: [200, 401], ...ofThisCluster });
  return cluster.lb_placement === 'none' && state.joined ? [wait(answers, { timeoutMs: 10_000 })] : [];
}

const portsOf = ({ cluster, node }: Params): readonly number[] => [cluster.lb_port, node.lb_health_port];

function hostOf(p: Params, seen: Seen): MovingHost {
  const [resolve] = resolveQueries(p);
  const lines = [...seen(servers).stdout.matchAll(/([a-z-]+)\.conf: *server: ["']?([^\s"']+)/g)];
  return {
    ...p,
    kubeconfigs: new Map(lines.map(([, name = '', server = '']) => [name, endpointOfServer(server)])),
    noted: fileText(seen(note))?.match(/\S+/g) ?? [],
    resolved:
      resolve === undefined
        ? [hostOfEndpoint(p.cluster.endpoint)]
        : [...new Set(seen(resolve).stdout.match(/^\S+/gm) ?? [])],
    listening: portsOf(p).filter((one) => seen(port(one)).listeners.length > 0),
    hasOwnBalancer: balancerConfigs.some((one) => isWrittenByHlb(fileText(seen(one)) ?? '')),
    kubeVip: fileText(seen(kubeVip)),
    isAnnounced: p.announced,
    endpointProblem: endpointQueries(p)
      .map((one) => (seen(one).met ? '' : seen(one).last || 'no answer'))
      .join(''),
  };
}

export default defineStep({
  name: 'node_endpoint',
  summary: 'Compares the endpoint that a host uses with the inventory, and reports the steps that move it',
  params,
  returns: NodeMove,
  observe: (p) => [
    servers,
    note,
    kubeVip,
    ...balancerConfigs,
    ...portsOf(p).map(port),
    ...resolveQueries(p),
    ...endpointQueries(p),
  ],
  plan: (p, seen) => {
    const obstacles = moveObstacles(hostOf(p, seen));
    return obstacles.length > 0 ? refuse(obstacles.join('\n')) : plan([], { why: 'comparing changes nothing' });
  },
  result: (p, seen) => nodeMove(hostOf(p, seen)),
});
