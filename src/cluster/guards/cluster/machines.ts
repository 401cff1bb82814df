import { isLoopback, plainAddress, sameAddress } from '../../../core/address.ts';
import { addTo } from '../../../core/lists-by-key.ts';
import { perObject } from '../../../core/memo.ts';
import type { Disrupts } from '../../../modules/contract/define.ts';
import {
  type Cluster,
  type ClusterHost,
  combineDisruptions,
  type Disruption,
  type GuardVerdict,
  type Situation,
} from '../../../modules/contract/guard.ts';
import { refusal } from './refusal.ts';

/** The variables that identify the machine of a host. */
export const machineVariables = ['node_address', 'ansible_host', 'ansible_port'] as const;

/** The work, keyed by the hosts of the inventory, regardless of the names or addresses it was delegated to. */
export interface Settled {
  readonly situation: Situation;
  /** Work on names that match no host of the inventory and no address of one. */
  readonly unknownHosts: ReadonlyMap<string, Disruption>;
}

export function settledWork(given: Situation): Settled {
  const { hosts } = given.cluster;
  const parts: (readonly [host: string, Disruption])[] = [];
  const unknownHosts = new Map<string, Disruption>();
  const machines = machinesOf(hosts);
  for (const [name, work] of given.disruptions) {
    const own = machines.named.get(name);
    const near = (own === undefined ? [name].filter((one) => !isLoopback(one)) : placesOf(own)).flatMap(
      (one) => machines.at.get(plainAddress(one)) ?? [],
    );
    const others = own === undefined ? near : near.filter((host) => host !== own && isSame(host, own));
    const same = new Set([...(own === undefined ? [] : [own]), ...others]);
    if (same.size === 0 && !isLoopback(name)) unknownHosts.set(name, work);
    for (const host of same) parts.push([host.name, work]);
  }
  return { situation: { ...given, disruptions: combineDisruptions(parts) }, unknownHosts };
}

/** Refuses work on an unknown host. `what` lists the disruptions that the guard counts. */
export function unknownHostRefusal({ unknownHosts }: Settled, what: readonly Disrupts[]): GuardVerdict | undefined {
  for (const [name, { disrupts, lists }] of unknownHosts) {
    const counted = what.filter((one) => disrupts.has(one));
    if (counted.length === 0 && lists.length === 0) continue;
    const takes = counted.length === 0 ? 'loads a list of servers' : `may disrupt the ${counted.join(' and the ')}`;
    return refusal(
      `A task that ${takes} is delegated to "${name}", which is neither the name nor the address of a host of the inventory`,
      'Put that host into the inventory, or say "disrupts: nothing" on the task where it disrupts nothing',
    );
  }
  return undefined;
}

export function hostNamed({ hosts }: Cluster, name: string): ClusterHost | undefined {
  return machinesOf(hosts).named.get(name);
}

export function addressesOf(host: ClusterHost): readonly string[] {
  return [host.get('node_address'), host.get('ansible_host')].filter((one) => typeof one === 'string');
}

interface Machines {
  readonly named: ReadonlyMap<string, ClusterHost>;
  /**
   * The hosts by each of their addresses. A loopback address counts only with an `ansible_port`: without one, hosts
   * that share it are not the same machine.
   */
  readonly at: ReadonlyMap<string, readonly ClusterHost[]>;
}

/** Caches the machines of an inventory, because guards check it for each size of each batch. */
const machinesOf = perObject((hosts: readonly ClusterHost[]): Machines => {
  const at = new Map<string, ClusterHost[]>();
  for (const host of hosts) for (const place of new Set(placesOf(host).map(plainAddress))) addTo(at, place, host);
  return { named: new Map(hosts.map((host) => [host.name, host])), at };
});

function placesOf(host: ClusterHost): readonly string[] {
  const isBound = host.get('ansible_port') !== undefined;
  return [host.name, ...addressesOf(host)].filter((one) => isBound || !isLoopback(one));
}

function isAt(host: ClusterHost, address: string): boolean {
  return !isLoopback(address) && addressesOf(host).some((one) => sameAddress(one, address));
}

/** Reports whether two hosts are the same machine. Several machines may share an address and differ in the port. */
function isSame(one: ClusterHost, other: ClusterHost): boolean {
  if (one.name === other.name) return true;
  const [reached, otherwise] = [one.get('ansible_host') ?? one.name, other.get('ansible_host') ?? other.name];
  if (typeof reached !== 'string' || typeof otherwise !== 'string') return false;
  const [port, otherPort] = [one.get('ansible_port'), other.get('ansible_port')];
  if (isLoopback(reached) && (port === undefined || otherPort === undefined)) return false;
  if (sameAddress(reached, otherwise)) return Number(port ?? 22) === Number(otherPort ?? 22);
  return isAt(one, otherwise) || isAt(other, reached);
}
