import { contains, familyOf, type Firewalld, type Zone } from '../machine/state.ts';
import type { MachineCluster, MachineNode } from '../machine/inputs.ts';
import { neededPorts } from './ports.ts';
import { commaSeparated } from '../settings/types.ts';

/** What hlb adds to firewalld. It removes nothing, and leaves the zones of other interfaces closed. */

export const firewalldService = 'hlb';
export const serviceFile = `/etc/firewalld/services/${firewalldService}.xml`;
export const policyFile = '/etc/firewalld/policies/hlb-to-pods.xml';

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

/** Compares firewalld with what the host needs. */
export function firewalldWork(cluster: MachineCluster, node: MachineNode, state: Firewalld): FirewalldWork {
  const zones = zonesOfNodes(cluster, node, state);
  const ports = neededPorts(cluster, node);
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
  const service = ports.map(({ port, protocol }) => `<port port="${port}" protocol="${protocol}"/>`);
  const files = [
    { path: serviceFile, text: xml('<service>', service, '</service>') },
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
    ports.every(({ port, protocol }) => state.open_ports.includes(`${port}/${protocol}`));
  return { files, commands, reloads: state.running && (files.length + commands.length > 0 || !isLoaded) };
}

/** Returns what a reload would drop, since it is not in the permanent configuration. */
export const runtimeOnly = ({ runtime, permanent }: Firewalld): readonly string[] =>
  runtime.flatMap(({ name, openings }) => {
    const kept = permanent.find((zone) => zone.name === name)?.openings ?? [];
    return openings.filter((one) => !kept.includes(one)).map((one) => `${one} in the zone ${name}`);
  });
