import { isIP } from 'node:net';
import { plainAddress } from '../../core/address.ts';
import { contains, familyOf, type Firewalld, type Zone } from '../model/machine/state.ts';
import type { MachineCluster, MachineNode } from '../model/machine/inputs.ts';
import { type NeededPort, neededPorts } from './ports.ts';
import { commaSeparated } from '../model/settings/types.ts';

/** What hlb adds to firewalld. It removes nothing of the operator's, and leaves the zones of other interfaces closed. */

export const firewalldService = 'hlb';
const fileOf = (service: string): string => `/etc/firewalld/services/${service}.xml`;
export const serviceFile = fileOf(firewalldService);
export const policyFile = '/etc/firewalld/policies/hlb-to-pods.xml';

/** The programs whose ports are open only to the cluster. Each has a service, which rich rules open to single addresses. */
const innerPrograms = ['etcd', 'kubelet'];
const serviceOf = (program: string): string => `${firewalldService}-${program}`;
export const ownFirewalldFiles = [serviceFile, policyFile, ...innerPrograms.map(serviceOf).map(fileOf)];

/** Reads from the text of `serviceFile` to whom the ports of etcd and kubelet are open. */
export const scopeIn = (service: string): 'zone' | 'cluster' => (service.includes('port="10250"') ? 'zone' : 'cluster');

/** Without the setting, a host keeps what it has, because a monitoring outside the cluster may use these ports. */
function innerPorts(cluster: MachineCluster, node: MachineNode, { files }: Firewalld): readonly NeededPort[] {
  const isClusterOnly = cluster.firewalld_cluster_only ?? scopeIn(files[serviceFile] ?? '') === 'cluster';
  return neededPorts(cluster, node).filter(({ of }) => isClusterOnly && innerPrograms.includes(of));
}

export interface FirewalldWork {
  readonly files: readonly { readonly path: string; readonly text: string }[];
  /** Arguments of firewall-offline-cmd, which changes the permanent configuration. */
  readonly commands: readonly (readonly string[])[];
  readonly reloads: boolean;
}

/** Returns the zones through which other nodes arrive. A zone of their source comes before that of the interface. */
function zonesOfNodes(cluster: MachineCluster, node: MachineNode, state: Firewalld): readonly string[] {
  // NetworkManager gives its interfaces their zones only at run time.
  const zones = [...state.runtime, ...state.permanent];
  const addresses = [node.node_address, ...cluster.control_planes.map(({ address }) => address)];
  const ofInterface = zones.find(({ interfaces }) => interfaces.includes(state.interface))?.name ?? state.default_zone;
  const ofSources = state.permanent.filter(({ sources }) =>
    sources.some((source) => addresses.some((address) => contains(source, address))),
  );
  return [...new Set([ofInterface, ...ofSources.map(({ name }) => name)])];
}

const xml = (start: string, lines: readonly string[], end: string): string =>
  [
    '<?xml version="1.0" encoding="utf-8"?>',
    '<!-- Written by hlb. -->',
    start,
    ...lines.map((line) => `  ${line}`),
    end,
    '',
  ].join('\n');

/**
 * firewalld forwards what comes from a trusted subnet, or through a Service. Without this policy it would reject what another
 * node sends to a pod, such as the requests of an API server to a webhook.
 * https://firewalld.org/documentation/man-pages/firewalld.policies.html
 */
const policyText = (zones: readonly string[], subnets: readonly string[]): string =>
  xml(
    '<policy target="CONTINUE">',
    [
      ...zones.map((zone) => `<ingress-zone name="${zone}"/>`),
      '<egress-zone name="ANY"/>',
      ...subnets.map((one) => `<rule family="${familyOf(one)}"><destination address="${one}"/><accept/></rule>`),
    ],
    '</policy>',
  );

const serviceText = (ports: readonly NeededPort[]): string =>
  xml(
    '<service>',
    ports.map(({ port, protocol }) => `<port port="${port}" protocol="${protocol}"/>`),
    '</service>',
  );

/** Compares firewalld with what the host needs. */
export function firewalldWork(cluster: MachineCluster, node: MachineNode, state: Firewalld): FirewalldWork {
  const zones = zonesOfNodes(cluster, node, state);
  const inner = innerPorts(cluster, node, state);
  const ports = neededPorts(cluster, node).filter(({ of }) => !inner.some((one) => one.of === of));
  const pods = node.is_node ? commaSeparated(cluster.pod_subnet) : [];
  const trusted = node.is_node ? [...pods, ...commaSeparated(cluster.service_subnet)] : [];
  const lacking = (known: readonly Zone[]): FirewalldWork['commands'] => [
    ...zones
      .filter((zone) => !known.some(({ name, services }) => name === zone && services.includes(firewalldService)))
      .map((zone) => [`--zone=${zone}`, `--add-service=${firewalldService}`]),
    // A source belongs to one zone, so one that the operator has assigned stays there.
    ...trusted
      .filter((subnet) => !known.some(({ sources }) => sources.includes(subnet)))
      .map((subnet) => ['--zone=trusted', `--add-source=${subnet}`]),
  ];
  const files = [
    ...[...new Set(inner.map(({ of }) => of))].map((program) => ({
      path: fileOf(serviceOf(program)),
      text: serviceText(inner.filter(({ of }) => of === program)),
    })),
    { path: serviceFile, text: serviceText(ports) },
    ...(pods.length === 0 ? [] : [{ path: policyFile, text: policyText(zones, pods) }]),
  ].filter(({ path, text }) => state.files[path] !== text);
  // An interface without a zone has the rules of the default zone, but firewalld applies no policy to it.
  const isBound = (known: readonly Zone[]): boolean =>
    known.some(({ interfaces }) => interfaces.includes(state.interface));
  const needsZone = pods.length > 0 && state.interface !== '' && !isBound(state.runtime);
  const binding =
    needsZone && !isBound(state.permanent)
      ? [[`--zone=${state.default_zone}`, `--add-interface=${state.interface}`]]
      : [];
  const commands = [...lacking(state.permanent), ...binding];
  const isLoaded =
    !needsZone &&
    lacking(state.runtime).length === 0 &&
    ports.length === state.open_ports.length &&
    ports.every(({ port, protocol }) => state.open_ports.includes(`${port}/${protocol}`));
  return { files, commands, reloads: state.running && (files.length + commands.length > 0 || !isLoaded) };
}

/** The addresses of the cluster by the name of the Node. */
export interface Peers {
  readonly addresses: readonly (readonly [node: string, address: string])[];
  /** Whether the API has listed its Nodes. Otherwise an address that is missing here may still be in use. */
  readonly isComplete: boolean;
}

const ownRule = /^rule family="ipv[46]" source address="[^"]+" service name="hlb-(etcd|kubelet)" accept$/;

/**
 * Returns the arguments that give `known` the rich rules for the addresses of the cluster. They need no reload. All nodes
 * reach kubelet, because a pod such as metrics-server arrives with the address of its node.
 */
export function peerCommands(
  { cluster, node }: { readonly cluster: MachineCluster; readonly node: MachineNode },
  state: Firewalld,
  known: readonly Zone[],
  { addresses, isComplete }: Peers,
): FirewalldWork['commands'] {
  const ofInventory = cluster.control_planes.map(({ node_name: name, address }) => [name, address] as const);
  const all = [...ofInventory, ...addresses].filter(([, address]) => isIP(address) !== 0 && !address.includes('%'));
  const rules = innerPorts(cluster, node, state).flatMap(({ of }) =>
    all
      .filter(([name]) => of === 'kubelet' || ofInventory.some(([one]) => one === name))
      .map(([, address]) => plainAddress(address))
      .map((one) => `rule family="${familyOf(one)}" source address="${one}" service name="${serviceOf(of)}" accept`),
  );
  const wanted = new Set(rules);
  return zonesOfNodes(cluster, node, state).flatMap((zone) => {
    const present = new Set(known.find(({ name }) => name === zone)?.openings.filter((one) => ownRule.test(one)));
    const added = [...wanted].filter((rule) => !present.has(rule)).map((rule) => `--add-rich-rule=${rule}`);
    const removed = [...present]
      .filter((rule) => isComplete && !wanted.has(rule))
      .map((rule) => `--remove-rich-rule=${rule}`);
    return [added, removed].filter(({ length }) => length > 0).map((words) => [`--zone=${zone}`, ...words]);
  });
}

/** Returns what a reload would drop, since it is not in the permanent configuration. */
export const runtimeOnly = ({ runtime, permanent }: Firewalld): readonly string[] =>
  runtime.flatMap(({ name, openings }) => {
    const kept = permanent.find((zone) => zone.name === name)?.openings ?? [];
    return openings.filter((one) => !kept.includes(one)).map((one) => `${one} in the zone ${name}`);
  });
