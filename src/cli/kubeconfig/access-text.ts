import type { Role } from '../../cluster/certificates/access.ts';
import { someOf } from '../../core/some-of.ts';
import { tableLines } from '../../core/table-lines.ts';
import { type Access, isGroupOfHlb } from './access.ts';

const roleTexts: Readonly<Record<Role, string>> = {
  admin: 'admin (cluster-admin, may do everything)',
  view: 'view (reads nodes and workloads, but no Secrets)',
};

export const timeText = (iso: string): string => `${iso.slice(0, 16).replace('T', ' ')} UTC`;

export function untilText({ expires, expired }: Access): string {
  if (expires === null) return 'unknown';
  return expired ? 'expired' : timeText(expires);
}

export function rightsText({
  role,
  groups,
  other_bindings,
}: Pick<Access, 'role' | 'groups' | 'other_bindings'>): string {
  const others = someOf(
    other_bindings.map(
      (one) => `${one.role}${one.namespace === null ? '' : ` in ${one.namespace}`} (binding ${one.name})`,
    ),
  );
  if (role !== null) return other_bindings.length === 0 ? roleTexts[role] : `${roleTexts[role]}, and ${others}`;
  if (groups.some(isGroupOfHlb)) return `revoked, but as a user: ${others}`;
  return `group ${groups.join(', ')}: ${other_bindings.length === 0 ? 'none, since no binding names it' : others}`;
}

export function accessLines(all: readonly Access[]): readonly string[] {
  if (all.length === 0) return ['Nobody has access through "hlb kubeconfig".'];
  const unknown =
    'unknown: an earlier hlb did not record its certificates. To end them, revoke the name and issue a new kubeconfig.';
  return [
    ...tableLines([
      ['NAME', 'VALID UNTIL', 'RIGHTS'],
      ...all.map((one) => [one.name, untilText(one), rightsText(one)]),
    ]),
    ...(all.some(({ expires }) => expires === null) ? ['', unknown] : []),
  ];
}
