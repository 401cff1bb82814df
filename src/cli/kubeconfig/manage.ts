import pLimit from 'p-limit';
import { bindingName, grantsIn } from '../../cluster/certificates/access.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import type { System } from '../../system/system.ts';
import { problem } from '../problem.ts';
import { deleteBindings, noteRevoked, readAccess } from './access-store.ts';
import { accessLines, rightsText, untilText } from './access-text.ts';
import { accessIn, type AccessState, isGroupOfHlb, otherBindings } from './access.ts';
import type { Contact, Nodes } from './control-planes.ts';
import type { KubeconfigOptions } from './options.ts';

export interface Setting {
  readonly user: string;
  readonly options: KubeconfigOptions;
  readonly system: System;
  /** Writes a line to stderr, since stdout is for the kubeconfig. */
  readonly say: (line: string) => void;
  /** Aborted when the command ends, or is asked to. */
  readonly signal: AbortSignal;
}

export function listed(title: string, reasons: readonly string[]): string {
  return [`${title}:`, ...reasons].join('\n  ');
}

const unreadable = (why: string): Diagnostic =>
  problem('cli/no-api-server', listed('Cannot read who has access', [why]), '"hlb status" shows the cluster');

/** Runs `hlb kubeconfig --list`. Returns why it failed. */
export async function listAccess(contact: Contact, { options, system }: Setting): Promise<Diagnostic | undefined> {
  const state = await readAccess(contact, system.clock.now());
  if (!state.ok) return unreadable(state.error);
  const all = accessIn(state.value);
  system.out.write(`${options.json === true ? JSON.stringify(all, undefined, 2) : accessLines(all).join('\n')}\n`);
  return undefined;
}

const hostsAtOnce = 50;

/** Runs `hlb kubeconfig --revoke`. Returns why it failed, or what access remains. */
export async function revokeAccess(
  contact: Contact,
  { controlPlanes, workers }: Nodes,
  { user, system, say }: Setting,
): Promise<Diagnostic | undefined> {
  const before = await readAccess(contact, system.clock.now());
  if (!before.ok) return unreadable(before.error);
  const grants = grantsIn(before.value.bindings).filter((one) => one.user === user);
  const issued = [...before.value.issued.values()].filter((one) => one.user === user);
  if (grants.length === 0 && issued.length === 0) {
    const message = `Expected a name that has got a kubeconfig, found "${user}"`;
    return problem('cli/user-name', message, '"hlb kubeconfig --list" shows the names');
  }
  if (grants.length > 0) {
    const deleted = await deleteBindings(contact, grants);
    if (!deleted.ok)
      return problem('cli/access-remains', listed(`Cannot revoke "${user}"`, [deleted.error]), 'Run the command again');
    say(
      `Revoked the role ${grants.map(({ role }) => role).join(' and ')} of "${user}". A new kubeconfig of that name does not undo this.`,
    );
  } else say(`"${user}" has no role to revoke.`);

  // A backup may also have bindings that somebody has deleted with kubectl, among them that of an earlier hlb.
  const recorded = issued.flatMap(({ groups }) => groups.filter(isGroupOfHlb));
  const groups = new Set([bindingName('admin', user), ...grants.map(({ group }) => group), ...recorded]);
  const notes = await pLimit(hostsAtOnce).map([...controlPlanes, ...workers], (host) => noteRevoked(host, [...groups]));
  const unnoted = notes.flatMap((one) => (one.ok ? [] : one.error));
  const after = await readAccess(contact, system.clock.now());
  if (!after.ok) return unreadable(after.error);
  const remaining = remainingAccess(user, before.value, after.value);
  if (remaining !== undefined) return remaining;
  if (!notes.slice(0, controlPlanes.length).some((one) => one.ok)) {
    const message = listed('A restore would undo the revocation, because no control plane has stored it', unnoted);
    return problem('cli/access-remains', message, 'Correct that, and run the command again');
  }
  if (unnoted.length > 0) say(`warning: ${listed('only the other nodes have stored it for a restore', unnoted)}`);
  return undefined;
}

function remainingAccess(user: string, before: AccessState, after: AccessState): Diagnostic | undefined {
  // The certificates of an earlier hlb have no record, so only their deleted binding has shown them.
  const unrecorded = accessIn(before)
    .filter(({ name, expires }) => name === user && expires === null)
    .map((one) => ({ ...one, role: null, other_bindings: otherBindings({ user, groups: one.groups }, after.bindings) }))
    .filter(({ other_bindings }) => other_bindings.length > 0);
  const remaining = [...unrecorded, ...accessIn(after).filter(({ name, expired }) => name === user && !expired)];
  if (remaining.length === 0) return undefined;
  const lines = remaining.map((one) => `${rightsText(one)}; valid until: ${untilText(one)}`);
  return problem(
    'cli/access-remains',
    listed(`"${user}" still has kubeconfigs whose rights come from your own bindings`, lines),
    'Remove the user or the group from these bindings. "hlb rotate ca" ends all kubeconfigs of the cluster',
  );
}
