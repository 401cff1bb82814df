import type { Network } from '../../../cluster/machine/network.ts';
import { addressQueries, hostAddresses, resolvedAddresses } from '../../lib/host-addresses.ts';
import { probe, succeeds } from '../../lib/probe.ts';
import type { Part } from './part.ts';

/** The URL of a proxy may contain a password, so only the exit code leaves the host. */
const proxyOnlyForCommands = probe(
  '/bin/sh',
  '-c',
  `grep -qsiE '^(export +)?https?_proxy=.*[a-z0-9]' /etc/environment && ! { systemctl show-environment; systemctl show --property=Environment containerd; } | grep -qi '_proxy='`,
);

export const network: Part<Network> = {
  observe: ({ node }) => [...addressQueries(node.node_address), proxyOnlyForCommands],
  read: ({ node }, seen) => ({
    addresses: hostAddresses(seen) ?? null,
    resolved: resolvedAddresses(node.node_address, seen),
    proxy_only_for_commands: succeeds(seen, proxyOnlyForCommands),
  }),
};
