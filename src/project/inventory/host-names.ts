import type { Location } from '../../core/source.ts';
import { parseAddress } from './address.ts';
import { expandRanges } from './ranges.ts';
import { problem, type Reading } from './reading.ts';
import { isPastLimit } from './size.ts';

export interface HostNames {
  readonly names: readonly string[];
  readonly port: number | undefined;
}

/**
 * Returns the hosts for a name with ranges and a port. As in Ansible, a text that is not a valid address is used as a
 * name unchanged.
 */
export function hostNames(reading: Reading, text: string, at: Location): HostNames {
  if (isPastLimit(reading)) return { names: [], port: undefined };
  const address = parseAddress(text);
  const pattern = address?.host ?? text;
  const names = expandRanges(pattern);
  if (names.ok) return { names: names.value, port: address?.port };
  problem(reading, 'inventory/range', names.error, at);
  return { names: [], port: undefined };
}
