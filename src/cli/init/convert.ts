import type { JsonObject } from '../../core/value.ts';
import type { Inventory } from '../../inventory/model.ts';
import { limitHosts } from '../../inventory/patterns.ts';
import { hostJson } from '../../inventory/print.ts';
import type { NewHost, NewProject } from '../../inventory/new-inventory.ts';

/** Names of these groups in Kubespray and other collections of playbooks, the newest first. */
const controlPlaneGroups = ['kube_control_plane', 'kube-master', 'kube_master', 'masters', 'master'];
const workerGroups = ['kube_node', 'kube-node', 'workers', 'nodes', 'node'];

/** Connection variables that the new inventory keeps. */
const connectionNames = ['ansible_user', 'ansible_port', 'ansible_ssh_private_key_file', 'ansible_become'];

/**
 * Converts an inventory with the groups of Kubespray. Returns undefined if it needs no conversion, because hlb reads
 * other Ansible inventories as they are.
 * https://github.com/kubernetes-sigs/kubespray/blob/master/docs/ansible/inventory.md
 */
export function convertInventory(inventory: Inventory): NewProject | undefined {
  const hostsOf = (names: readonly string[]): readonly string[] => {
    const group = names.find((name) => inventory.groups.has(name));
    return group === undefined ? [] : limitHosts(group, inventory).hosts;
  };
  const controlPlanes = hostsOf(controlPlaneGroups);
  const [first] = controlPlanes;
  if (inventory.groups.has('control_plane') || first === undefined) return undefined;
  const workers = hostsOf(workerGroups).filter((name) => !controlPlanes.includes(name));
  const variables = hostJson(inventory, first);
  const connection = connectionNames.flatMap((name) => {
    const value = variables[name];
    return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? [[name, value]] : [];
  });
  const hostOf = (name: string): NewHost => newHost(name, hostJson(inventory, name));
  return {
    controlPlanes: controlPlanes.map(hostOf),
    workers: workers.map(hostOf),
    connection: Object.fromEntries(connection),
  };
}

/** Kubespray's `ip` is the address that the other nodes use. */
function newHost(name: string, { ansible_host: address, ip }: JsonObject): NewHost {
  return {
    name,
    ...(typeof address === 'string' ? { address } : {}),
    ...(typeof ip === 'string' && ip !== address ? { nodeAddress: ip } : {}),
  };
}
