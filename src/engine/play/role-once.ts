import type { Entry, Role } from '../../project/playbook/tree.ts';
import type { PlayContext } from '../context.ts';
import type { HostState } from '../host-state.ts';

/** Records the roles of entries before any of them runs. */
export function noteRoles(uses: PlayContext['roleUses'], entries: readonly Entry[]): void {
  for (const entry of entries) {
    if (entry.kind === 'block') {
      noteRoles(uses, [...entry.entries, ...entry.rescue, ...entry.always]);
      continue;
    }
    const { role } = entry;
    if (role === undefined || role.allowDuplicates) continue;
    const known = uses.get(role.key) ?? new Set();
    uses.set(role.key, known.add(role));
  }
}

/** Returns whether a role is used more than once, so that hosts skip the later uses. */
export function isRepeated(uses: PlayContext['roleUses'], role: Role | undefined): boolean {
  return role !== undefined && !role.allowDuplicates && (uses.get(role.key)?.size ?? 0) > 1;
}

/**
 * Returns whether a host skips a role. As in Ansible, it does if `meta: end_role` has ended the role there, or if
 * another use of the role has run a task.
 */
export function passesOver(host: HostState, role: Role | undefined): boolean {
  if (role === undefined) return false;
  if (host.rolesEnded.has(role)) return true;
  if (role.allowDuplicates) return false;
  const ran = host.rolesRun.get(role.key);
  return ran !== undefined && ran !== role;
}
