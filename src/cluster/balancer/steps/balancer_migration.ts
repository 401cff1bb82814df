import { z } from 'zod';
import {
  type Balancer,
  BalancerMigration,
  balancerMigration,
  leftoversFor,
  type NodePlacement,
  nodePlacements,
} from '../migration.ts';
import { haproxyBuild } from '../host/haproxy-build.ts';
import { buildProblem, parseVersion, versionProblem } from '../haproxy/config.ts';
import { defaultPlace } from '../../model/balancer-place.ts';
import { standIn } from '../haproxy/stand-in.ts';
import { file, unit } from '../../../host/ask.ts';
import { contentOf } from '../../../host/content.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { manifestsDirectory } from '../../../modules/contract/kubernetes.ts';
import { bool, filledText, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { manifestTemplate, withoutPin } from '../../objects/manifest-template.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  placement: required(filledText(), 'How the balancer is to run: static_pod, service or external'),
  endpoint: required(filledText(), 'The endpoint that the node is to use, such as 127.0.0.1:16443'),
  template: required(filledText(), "Template of the pod's manifest"),
  installs: withDefault(bool(), false, 'Whether the migration follows, so that an unusable haproxy fails the task'),
  state: required(
    z.looseObject({
      joined: z.boolean(),
      balancer: z.enum([...nodePlacements, '']),
      endpoint: z.string(),
      foreign_balancer: z.boolean().optional(),
    }),
    'Result of `node_info` on the node',
  ),
});
type Params = z.output<typeof params>;

const manifest = file(`${manifestsDirectory}/${defaultPlace.pod}.yaml`, { contentLimit: 64 * 1024 });

const placementOf = (p: Params): NodePlacement | undefined =>
  p.placement === 'external' && p.state.balancer === '' ? 'service' : nodePlacements.find((one) => one === p.placement);

const service = unit(defaultPlace.unit);
/** The unit's file may be newer than its process, whose directory belongs to the user that it runs as. */
function processQueries(p: Params, seen: Seen) {
  const pid = placementOf(p) === 'service' ? (seen.maybe(service)?.mainPid ?? 0) : 0;
  return pid === 0 ? [] : [file(`/proc/${pid}`)];
}

const buildQueries = (p: Params) => (p.installs && placementOf(p) === 'service' ? [haproxyBuild] : []);

const standInUnit = unit(standIn.name);
const leftovers = (p: Params) =>
  [standIn.socket, ...leftoversFor[placementOf(p) ?? 'static_pod']].map((path) => file(path));

/** Returns whether an interrupted run has left a stand-in, or files of the old balancer. */
const isUnfinished = (p: Params, seen: Seen): boolean =>
  seen(standInUnit).activeState !== 'inactive' || leftovers(p).some((query) => seen(query).exists);

export default defineStep({
  name: 'balancer_migration',
  summary: "Compares a node's balancer with the inventory, and reports the steps that replace it",
  params,
  returns: BalancerMigration,
  needs: (p) => [manifestTemplate(p.template)],
  observe: (p, seen) => [
    manifest,
    standInUnit,
    service,
    ...leftovers(p),
    ...processQueries(p, seen),
    ...buildQueries(p),
  ],
  plan: (p, seen) => {
    if (placementOf(p) === undefined) {
      return refuse(
        `"lb_placement" is ${p.placement}, but this playbook replaces only balancers that run as static_pod or service`,
        {
          help: 'move-endpoint.yml moves a cluster to the other placements',
        },
      );
    }
    if (p.state.joined && p.state.endpoint === '') {
      return refuse('The node has joined, but its kubeconfigs name no server, so the port in use is unknown', {
        help: 'Repair /etc/kubernetes/kubelet.conf, then run this again',
      });
    }
    const [build = ''] = buildQueries(p).map((query) => seen(query).stdout);
    const version = parseVersion(build);
    const unusable =
      build !== '' && version === undefined
        ? '"haproxy -vv" prints no version'
        : (versionProblem(version) ?? buildProblem(build));
    if (unusable !== undefined)
      return refuse(`The balancer cannot run as a service on this host: ${unusable}`, {
        help: 'Replace /usr/sbin/haproxy with the package of a supported system, then run this again',
      });
    const moves = p.state.joined && p.state.endpoint !== p.endpoint;
    const uses = `The node reaches the API at ${p.state.endpoint}, and the inventory says ${p.endpoint}`;
    if (p.state.foreign_balancer && p.state.balancer === 'service' && (moves || p.placement !== 'service'))
      return refuse(`hlb can take over the service haproxy only as it is, at ${p.state.endpoint}`, {
        help: 'Run this with "lb_placement: service" and that port in "lb_port", and change them afterwards',
      });
    if (moves && p.state.balancer === '')
      return refuse(`${uses}. It has no balancer to replace`, { help: 'Run "hlb play move-endpoint.yml"' });
    return plan([], {
      why: 'comparing changes nothing',
      warnings: moves ? [`${uses}. Run "hlb play move-endpoint.yml" next`] : [],
    });
  },
  result: (p, seen, _plan, _done, inputs) => {
    const placement = placementOf(p);
    if (placement === undefined) return {};
    const current = seen(manifest);
    const running: Balancer = {
      placement: p.state.balancer || placement,
      endpoint: p.state.joined ? p.state.endpoint : p.endpoint,
      manifest: current.exists ? contentOf(withoutPin(new TextDecoder().decode(current.content))).sha256 : undefined,
      isForeign: p.state.foreign_balancer === true,
      isRoot: processQueries(p, seen)
        .map((query) => seen(query))
        .some((one) => one.exists && one.uid === 0),
    };
    const next = placement === 'static_pod' ? inputs(manifestTemplate(p.template)).content.sha256 : undefined;
    const steps = balancerMigration(
      running,
      { placement, endpoint: p.endpoint, manifest: next },
      isUnfinished(p, seen),
    );
    // A new host gets its balancer when it joins, and may have no container runtime so far.
    const isInstalled =
      p.placement === 'external' ? seen(service).loadState === 'loaded' : p.state.joined || current.exists;
    return isInstalled ? steps : { ...steps, due: false };
  },
});
