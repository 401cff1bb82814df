import { validName } from '../../../cluster/membership/node-names.ts';
import type { ClusterCode } from '../../../cluster/model/settings/codes.ts';
import type { NodeModel } from '../../../cluster/model/settings/model.ts';
import { expectedAddress, expectedNodeName, isAddress } from '../../../cluster/model/settings/types.ts';
import { isLoopback, plainAddress } from '../../../core/address.ts';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import { parseAddress } from '../address.ts';
import { evaluator, type Origin } from './evaluator.ts';

/** Checks the names and addresses of the cluster's hosts, which come from several variables and from their names. */
export function hostProblems(origin: Origin, models: readonly NodeModel[]): readonly Diagnostic[] {
  const hosts = [...new Map(models.map((node) => [node.name, node])).values()].map((node) => hostOf(origin, node));
  const nodes = hosts.filter(({ node }) => node.is_node);
  return [...hosts.flatMap(badAddress), ...nodes.flatMap(badNodeName), ...sharedAddresses(nodes)];
}

function hostOf(origin: Origin, node: NodeModel) {
  const { text, termOf } = evaluator(origin, node.name);
  const variable = ['ansible_host', 'ansible_ssh_host'].find((name) => termOf(name) !== undefined);
  return {
    node,
    variable,
    /** Undefined if only a run knows it. */
    address: variable === undefined ? node.name : text(variable),
    nodeName: termOf('node_name') === undefined ? node.node_name : text('node_name'),
    /** Hosts behind a gateway share an address, and differ in these. */
    route: [text('ansible_port') ?? text('ansible_ssh_port') ?? '22', text('ansible_ssh_common_args')],
    error: (code: ClusterCode, name: string | undefined, message: string, help: string): Diagnostic => {
      // `inventory_file` has the place of the host's name.
      const at = (termOf(name ?? '') ?? termOf('inventory_file'))?.at;
      return { code, severity: 'error', message, ...(at === undefined ? {} : { at }), help };
    },
  };
}
type Host = ReturnType<typeof hostOf>;

function badAddress({ node, variable, address, error }: Host): readonly Diagnostic[] {
  if (address === undefined || isAddress(address)) return [];
  const { host, port } = parseAddress(address) ?? {};
  const help =
    port === undefined
      ? 'Set "ansible_host" to the address alone, such as 192.0.2.11'
      : `Set "ansible_host" to ${host} and "ansible_port" to ${port}`;
  const message = `Expected ${expectedAddress} for the host "${node.name}", found ${JSON.stringify(address)}`;
  return [error('cluster/bad-value', variable, message, help)];
}

function badNodeName({ nodeName, error }: Host): readonly Diagnostic[] {
  if (nodeName === undefined || validName.test(nodeName)) return [];
  const help = 'Rename the host, or give it a valid "node_name"';
  return [error('cluster/bad-value', 'node_name', `Expected ${expectedNodeName}, found "${nodeName}"`, help)];
}

function sharedAddresses(nodes: readonly Host[]): readonly Diagnostic[] {
  const owners = new Map<string, string>();
  return nodes.flatMap(({ node, variable, address, route, error }) => {
    const uses = [
      { name: variable, address, route },
      // The nodes reach each other directly.
      ...(node.stated.includes('node_address')
        ? [{ name: 'node_address', address: node.node_address, route: ['22', undefined] }]
        : []),
    ];
    for (const use of uses) {
      if (use.address === undefined || isLoopback(use.address)) continue;
      const key = JSON.stringify([plainAddress(use.address), ...use.route]);
      const owner = owners.get(key) ?? node.name;
      owners.set(key, owner);
      if (owner === node.name) continue;
      const message = `"${owner}" and "${node.name}" have the same address ${use.address}`;
      return error('cluster/conflict', use.name, message, 'Give each node its own address');
    }
    return [];
  });
}
