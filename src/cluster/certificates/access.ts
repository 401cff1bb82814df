import { z } from 'zod';
import { quoteAll } from '../../host/quote.ts';
import { hlbDirectory } from '../kubeadm-config/files.ts';

// Kubernetes cannot revoke a certificate, but a binding can be deleted. So `hlb kubeconfig` gives each person a binding of
// their own, with a random group that no later binding gets.

export const roleNames = ['admin', 'view'] as const;
export type Role = (typeof roleNames)[number];

export const bindingName = (role: Role, user: string): string => `hlb:${role}:${user}`;

/** Lists the groups that were revoked, one a line. Every node has it, so it outlasts a restore and the loss of all control planes. */
export const revokedGroupsFile = `${hlbDirectory}/revoked-groups`;

/** A ClusterRoleBinding, or a RoleBinding if it has a namespace. */
export const Binding = z.object({
  metadata: z.object({ name: z.string(), namespace: z.string().optional() }),
  roleRef: z.object({ name: z.string() }),
  subjects: z.array(z.object({ kind: z.string(), name: z.string() })).default([]),
});
export type Binding = z.output<typeof Binding>;
export const Bindings = z.object({ items: z.array(Binding) }).transform(({ items }) => items);

/** The binding that gives one person one role. */
export interface Grant {
  readonly binding: string;
  readonly user: string;
  readonly role: Role;
  /** The name of the binding, with a random part unless an earlier hlb has created it. */
  readonly group: string;
}

/** Selects the bindings of `hlb kubeconfig`. */
export function grantsIn(bindings: readonly Binding[]): readonly Grant[] {
  return bindings.flatMap(({ metadata: { name: binding, namespace }, subjects }) => {
    const user = binding.split(':')[2] ?? '';
    const role = roleNames.find((one) => binding === bindingName(one, user));
    const group = subjects.find(({ kind, name }) => kind === 'Group' && `${name}:`.startsWith(`${binding}:`))?.name;
    return role === undefined || group === undefined || namespace !== undefined ? [] : { binding, user, role, group };
  });
}

export const deletionWords = (grants: readonly Grant[]): readonly string[] => [
  'delete',
  'clusterrolebindings',
  '--ignore-not-found',
  ...grants.map(({ binding }) => binding),
];

/** Returns the commands that add groups to `revokedGroupsFile`. It must outlast the power cut that makes a restore necessary. */
export const notingRevoked = (groups: readonly string[]): readonly string[] => [
  `mkdir -p ${hlbDirectory}`,
  `printf '%s\\n' ${quoteAll(groups)} >>${revokedGroupsFile}`,
  `sync ${revokedGroupsFile} ${hlbDirectory}`,
];
