import { endpointText, hostOfEndpoint, isLoopback, sameAddress } from '../../core/address.ts';
import type { JsonObject } from '../../core/value.ts';
import { defaultPlace } from '../model/balancer-place.ts';
import { outdatedTag } from '../balancer/haproxy/config.ts';
import { fullImageName } from '../model/image-name.ts';
import type { Pod } from '../kubeadm-config/fields.ts';
import {
  addressesOf,
  addressOf,
  apiPortOf,
  type FoundCluster,
  type FoundNode,
  has,
  type Installation,
  isControlPlane,
  podsOn,
  type ReachedNode,
  reachedOf,
} from './found.ts';

// How the nodes of a cluster reach its API, from what each of them reports.

const portOf = (endpoint: string): number => Number(/:(\d+)$/.exec(endpoint)?.[1] ?? 443);
const includes = (addresses: readonly string[], one: string): boolean => addresses.some((own) => sameAddress(own, one));

function addressesAt(host: Installation, endpoint: string): readonly string[] {
  const name = hostOfEndpoint(endpoint);
  return host.resolved[name] ?? [name];
}

export const kubeVipFile = 'kube-vip.yaml';
const balancerFile = `${defaultPlace.pod}.yaml`;

/** Returns the address that a static pod of kube-vip announces: https://kube-vip.io/docs/installation/flags/ */
function vipOf(pod: Pod | undefined): string | undefined {
  const env = pod?.spec.containers[0].env ?? [];
  return env
    .filter(({ name }) => ['address', 'vip_address'].includes(name))
    .map(({ value }) => value)
    .find((value) => typeof value === 'string');
}

/** Where the requests of a node go. `servers` are the control planes that can answer them. */
export interface Route {
  /** `unknown` is a balancer whose servers hlb has not found. */
  readonly through: 'address' | 'balancer' | 'shared address' | 'outer balancer' | 'unknown';
  readonly servers: readonly string[];
}

/** Follows an endpoint from one node. `answering` has the control planes that answered requests to an endpoint. */
export function routeOf(
  found: FoundCluster,
  from: ReachedNode,
  endpoint: string,
  answering: ReadonlyMap<string, readonly string[]>,
): Route {
  const controlPlanes = found.nodes.filter(isControlPlane);
  const names = (some: readonly FoundNode[]): readonly string[] => some.map(({ name }) => name);
  const addresses = addressesAt(from.host, endpoint);
  const ownOf = (node: FoundNode): readonly string[] => [
    ...[addressOf(node) ?? []].flat(),
    ...addressesOf(node.api, 'InternalIP'),
    ...addressesOf(node.api, 'ExternalIP'),
    ...(node.host?.addresses ?? []),
  ];
  const behind = ({ backends }: Installation): readonly FoundNode[] =>
    controlPlanes.filter((node) =>
      backends.some((one) => includes([...ownOf(node), node.name, node.name.replace(/\..*/, '')], hostOfEndpoint(one))),
    );
  const isApiPort = portOf(endpoint) === apiPortOf(found);
  if (addresses.some(isLoopback)) {
    if (isApiPort && isControlPlane(from)) return { through: 'address', servers: [from.name] };
    const servers = names(behind(from.host));
    return { through: servers.length === 0 ? 'unknown' : 'balancer', servers };
  }
  const sharing = reachedOf(controlPlanes).filter(({ host }) =>
    [...host.sharedAddresses, ...[...podsOn(host).values()].flatMap((one) => vipOf(one) ?? [])].some((one) =>
      includes(addresses, one),
    ),
  );
  if (sharing.length > 0) return { through: 'shared address', servers: names(sharing) };
  // A balancer on one control plane fails with it, whatever servers it lists.
  const owners = controlPlanes.filter((node) => addresses.some((one) => includes(ownOf(node), one)));
  if (owners.length > 0) return { through: 'address', servers: names(owners) };
  const servers = answering.get(endpoint) ?? [];
  return { through: servers.length === 0 ? 'unknown' : 'outer balancer', servers };
}

/** The kubelet of a control plane may use its own API server, so admin.conf has the endpoint there. */
const endpointOn = ({ endpoints }: Installation): string => endpoints.admin || endpoints.kubelet;

/** Returns the endpoint that most nodes use. */
export function endpointOf({ nodes }: FoundCluster): string {
  const counts = new Map<string, number>();
  for (const { host } of reachedOf(nodes)) counts.set(endpointOn(host), (counts.get(endpointOn(host)) ?? 0) + 1);
  return [...counts].toSorted(([, one], [, other]) => other - one)[0]?.[0] ?? '';
}

function ownBalancers(found: FoundCluster, endpoint: string): JsonObject | undefined {
  const hosts = reachedOf(found.nodes).map(({ host }) => host);
  if (!hosts.every((host) => addressesAt(host, endpoint).some(isLoopback))) return undefined;
  const image = hosts[0] && podsOn(hosts[0]).get(balancerFile)?.spec.containers[0].image;
  const ports = {
    lb_port: portOf(endpoint),
    ...(hostOfEndpoint(endpoint) === '127.0.0.1' ? {} : { control_plane_endpoint: endpoint }),
  };
  if (image !== undefined && hosts.every(({ manifests }) => balancerFile in manifests))
    return { lb_placement: 'static_pod', ...(outdatedTag(fullImageName(image)) ? {} : { lb_image: image }), ...ports };
  return hosts.every((host) => has(host, 'balancerUnit') || host.hasPackagedBalancer)
    ? { lb_placement: 'service', ...ports }
    : undefined;
}

function kubeVip(found: FoundCluster, endpoint: string): JsonObject | undefined {
  const nodes = reachedOf(found.nodes);
  const manifests = nodes.filter(isControlPlane).map(({ host }) => podsOn(host).get(kubeVipFile));
  const address = vipOf(manifests[0]);
  if (address === undefined || manifests.some((one) => vipOf(one) !== address)) return undefined;
  // The name may still point at the first control plane, as it had to during "kubeadm init".
  if (!nodes.some(({ host }) => includes(addressesAt(host, endpoint), address))) return undefined;
  const name = hostOfEndpoint(endpoint);
  const isInHosts = nodes.some(({ host }) =>
    host.hostsFile.split('\n').some((line) => line.replace(/#.*/, '').split(/\s+/).slice(1).includes(name)),
  );
  return {
    lb_placement: 'kube_vip',
    vip_address: address,
    ...(isInHosts ? { vip_name: name } : {}),
    kube_vip_image: manifests[0]?.spec.containers[0].image ?? '',
    ...(endpointText(isInHosts ? name : address, apiPortOf(found)) === endpoint
      ? {}
      : { control_plane_endpoint: endpoint }),
  };
}

/** Returns the settings that describe the endpoint as it is. */
export function endpointSettings(found: FoundCluster): JsonObject {
  const endpoint = endpointOf(found);
  const [only, second] = found.nodes.filter(isControlPlane);
  const isOfOnly = only !== undefined && endpoint === endpointText(addressOf(only) ?? '', apiPortOf(found));
  if (found.stored.controlPlaneEndpoint === '' && second === undefined && isOfOnly) return { lb_placement: 'none' };
  return (
    ownBalancers(found, endpoint) ??
    kubeVip(found, endpoint) ?? { lb_placement: 'none', control_plane_endpoint: endpoint }
  );
}
