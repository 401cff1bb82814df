/** The shipped playbooks that can be due, in the order in which `hlb apply` runs them. */
export const playbookOrder: readonly string[] = [
  // Most other playbooks refuse to run until a rotation has ended.
  'rotate-ca.yml',
  'migrate-balancers.yml',
  // New nodes join through the endpoint of the inventory.
  'move-endpoint.yml',
  'add-control-plane.yml',
  'add-worker.yml',
  // Creates a cluster, when none of those above can be due, or restores the prerequisites of nodes.
  'bootstrap.yml',
  // The guards of the playbooks below count the API servers that are in service in every balancer.
  'update-backends.yml',
  'return-to-service.yml',
  // Its guards need every control plane of the inventory. A renewal and an upgrade use the settings that it stores.
  'configure.yml',
  'renew-certificates.yml',
  'restart-control-plane.yml',
  'defragment-etcd.yml',
  'upgrade.yml',
  'rotate-encryption-key.yml',
  // Its backup has the results of those above.
  'schedule-backups.yml',
  // Last, so that an add-on that fails keeps nothing else from running.
  'addons.yml',
];

/** Sorts the due work of shipped playbooks. All other work, such as that of an operator's own checks, keeps its place. */
export function inOrderOfWork<T extends { readonly kind: string; readonly playbook?: string }>(
  work: readonly T[],
): readonly T[] {
  const rank = ({ kind, playbook = '' }: T): number => (kind === 'due' ? playbookOrder.indexOf(playbook) : -1);
  const sorted = work.filter((one) => rank(one) >= 0).sort((one, other) => rank(one) - rank(other));
  return work.map((one) => (rank(one) < 0 ? one : (sorted.shift() ?? one)));
}

/** Reports whether the guards of later playbooks need the result of this one, so that a preview of them would mislead. */
export const changesWhatGuardsCount = (playbook: string | undefined): boolean => playbook === 'move-endpoint.yml';
