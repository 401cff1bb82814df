import { once } from '../../core/memo.ts';
import type { SystemFact, SystemPart, SystemQuery } from '../observation.ts';
import { distributionFacts } from '../system/distribution.ts';
import { gatheredFrom } from '../system/gathered.ts';
import { hardwareFacts, loadFacts } from '../system/hardware.ts';
import { dnsFacts, networkFacts } from '../system/network.ts';
import { platformFacts } from '../system/platform.ts';
import { systemScript } from '../system/script.ts';
import { virtualizationFacts } from '../system/virtual.ts';
import { type Part, asking, single } from './part.ts';

/** Looking up the host's fully qualified name may wait for a name server. */
const limitMs = 30_000;

export function observeSystem(query: SystemQuery): Part {
  return single(query, asking(systemScript(query.parts), { timeoutMs: limitMs }), (done) => ({
    observation: query,
    fact: systemFacts(done.stdout, query.parts),
  }));
}

/** The output of a host that has everything on which the existence of a fact depends, and no interface. */
const richestOutput = [
  [
    '/etc/os-release:ID=rhel',
    '/etc/redhat-release:Red Hat release 9.0',
    ...['dsa', 'ecdsa', 'ed25519', 'rsa'].map((kind) => `/etc/ssh/ssh_host_${kind}_key.pub:type key`),
  ].join('\n'),
  'machine\nx86_64',
  'python\n3 0 0 final 0 cpython 1 python3',
  'systemd\nsystemd 1\n',
].join('\0');

/** Returns the names of the facts that a host can have, besides those of its interfaces. */
export const systemFactNames = once(() =>
  Object.keys(systemFacts(Buffer.from(richestOutput), ['hardware', 'network'])),
);

/** Returns the facts under their `ansible_facts` names. */
function systemFacts(output: Uint8Array, parts: readonly SystemPart[]): SystemFact {
  const from = gatheredFrom(output);
  const machine = from.section('machine').trim();
  return {
    ...platformFacts(from, machine),
    ...distributionFacts(from),
    loadavg: loadFacts(from),
    dns: dnsFacts(from),
    ...(parts.includes('hardware') ? hardwareFacts(from, machine) : {}),
    ...virtualizationFacts(from),
    ...(parts.includes('network') ? networkFacts(from) : {}),
  };
}
