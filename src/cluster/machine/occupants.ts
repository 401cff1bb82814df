import { z } from 'zod';

/** What is already there in the places that a node uses. It is read only for playbooks that prepare nodes. */
export const Occupants = z
  .object({
    /** Whether a playbook or kubeadm has begun to make the host a node. */
    begun: z.boolean(),
    /** Whether the host has a balancer's configuration that hlb wrote. */
    own_balancer: z.boolean(),
    /** Files that hlb would write, and that someone else has written. */
    foreign_files: z.array(z.string()),
    /** The entries of /var/lib/etcd. */
    etcd_data: z.array(z.string()),
    /** The lines of /etc/hosts with the name of the shared address, each as its words. */
    hosts_lines: z.array(z.array(z.string())),
  })
  .meta({ description: 'Files and data of others in the places that a node uses' });
export type Occupants = z.output<typeof Occupants>;
