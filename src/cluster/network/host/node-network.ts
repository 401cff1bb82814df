import { z } from 'zod';

/** Where container runtimes look for the configuration of network plugins. */
export const cniDirectory = '/etc/cni/net.d';

/** What `node_network` reports and `pod_network` reads. */
export const nodeNetwork = z.object({
  node_name: z.string().meta({ description: 'Name of the Node' }),
  joined: z.boolean().meta({ description: 'Whether the kubelet of the host has joined a cluster' }),
  node_ips: z.string().meta({ description: 'For `--node-ip` of kubelet; empty if kubelet must choose' }),
  addresses: z.array(z.string()).meta({ description: 'Addresses that the Node gets if the host joins now' }),
  vip_interface: z
    .string()
    .default('')
    .meta({ description: 'Interface on the network of `vip_address`, or else that of the Node' }),
  networks: z.array(z.string()).meta({ description: 'Ranges that the host reaches without a router' }),
  cni_files: z.array(z.string()).meta({ description: `Configurations of network plugins in ${cniDirectory}` }),
});
export type NodeNetwork = z.output<typeof nodeNetwork>;
