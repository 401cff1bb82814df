import { z } from 'zod';
import { interfaceFor, ownAddress } from '../../model/machine/state.ts';
import { command, directory, file } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { filledText, list, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { addressQueries, hostAddresses, resolvedAddresses } from '../host/host-addresses.ts';
import { cniDirectory, type NodeNetwork, nodeNetwork } from '../host/node-network.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  node_name: required(filledText(), 'Name of the Node'),
  node_address: required(filledText(), 'Address or name at which the other nodes reach the host'),
  node_ips: withDefault(list(z.string()), [], 'Addresses of the Node, if they are not just `node_address`'),
  vip_address: withDefault(text(), '', 'The address that the control planes share, for `vip_interface`'),
});
type Params = z.output<typeof params>;

const routes4 = command(['ip', '-json', '-4', 'route', 'show']);
const routes6 = command(['ip', '-json', '-6', 'route', 'show']);
const joined = file(kubeletKubeconfig);
const plugins = directory(cniDirectory, { depth: 1 });

const routeList = z.array(
  z.object({
    dst: z.string(),
    dev: z.string().optional(),
    type: z.string().default('unicast'),
    gateway: z.string().optional(),
  }),
);

/** Returns undefined if `ip` printed something else than its lists. */
function networkOf(p: Params, seen: Seen): NodeNetwork | undefined {
  const own = hostAddresses(seen);
  const [four, six] = [routes4, routes6].map((one) => routeList.safeParse(parseGoJson(seen(one).stdout)).data);
  if (own === undefined || four === undefined || six === undefined) return undefined;
  const routes = [...four, ...six].filter((one) => one.type === 'unicast' && one.dev !== undefined);
  // kubelet rejects an address that the host does not have, such as a public one that a router translates.
  const ofSetting = ownAddress(own, resolvedAddresses(p.node_address, seen));
  const given = p.node_ips.filter((one) => one !== '');
  const chosen = given.length > 0 ? given : ofSetting === undefined ? [] : [ofSetting.address];
  const outward = routes.find((one) => one.dst === 'default')?.dev;
  const ofDefaultRoute = own.filter((one) => one.interface === outward).map((one) => one.address);
  const addresses = chosen.length > 0 ? [...chosen] : ofDefaultRoute.slice(0, 1);
  const ofNode = ownAddress(own, addresses);
  return {
    node_name: p.node_name,
    joined: seen(joined).exists,
    node_ips: chosen.join(','),
    addresses,
    vip_interface: interfaceFor(own, p.vip_address, ofNode),
    networks: routes.filter((one) => one.gateway === undefined && one.dst !== 'default').map((one) => one.dst),
    cni_files: seen(plugins)
      .entries.map((one) => one.path)
      .filter((name) => /\.(conf|conflist|json)$/.test(name)),
  };
}

export default defineStep({
  name: 'node_network',
  summary: 'Reports the addresses that a host has as a Node, the networks that it is on, and its network plugins',
  params,
  returns: nodeNetwork,
  observe: (p) => [...addressQueries(p.node_address), routes4, routes6, joined, plugins],
  plan: (p, seen) =>
    networkOf(p, seen) === undefined
      ? refuse('"ip -json" did not print the addresses and routes of the host', { help: 'Install iproute2' })
      : plan([], { why: 'asking changes nothing' }),
  result: (p, seen) => ({ ...networkOf(p, seen) }),
});
