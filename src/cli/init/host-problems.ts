import { validName } from '../../cluster/membership/node-names.ts';
import { expectedAddress, expectedNodeName, isAddress } from '../../cluster/model/settings/types.ts';
import { sameAddress } from '../../core/address.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import type { NewHost } from '../../project/inventory/new-inventory.ts';
import { problem } from '../problem.ts';

/** Finds what `hlb check` would refuse in the hosts of a new project, and hosts that its inventory would lose. */
export function hostProblems(hosts: readonly NewHost[]): readonly Diagnostic[] {
  const wrong = (message: string, help: string): Diagnostic => problem('cli/host-list', message, help);
  return hosts.flatMap(({ name, address = name }, index) => {
    const before = hosts.slice(0, index);
    if (!validName.test(name.toLowerCase()))
      return wrong(
        `Expected ${expectedNodeName}, found "${name}"`,
        'Write it as NAME=ADDRESS, such as cp-1=192.0.2.11',
      );
    if (!isAddress(address))
      return wrong(
        `Expected ${expectedAddress} for the host "${name}", found "${address}"`,
        'Give the address alone, such as cp1=192.0.2.11. A port goes into the inventory afterwards, as "ansible_port"',
      );
    if (before.some((other) => other.name.toLowerCase() === name.toLowerCase()))
      return wrong(`The host "${name}" is named twice`, 'Name each host once, as a control plane or as a worker');
    const twin = before.find((other) => sameAddress(other.address ?? other.name, address));
    return twin === undefined
      ? []
      : wrong(`"${twin.name}" and "${name}" have the same address ${address}`, 'Give each host its own address');
  });
}
