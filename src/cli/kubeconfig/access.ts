import { z } from 'zod';
import { type Binding, type Grant, grantsIn, type Role } from '../../cluster/certificates/access.ts';

// Who has which access until when, according to the bindings of the cluster and hlb's record of certificates.

/** A certificate that hlb has issued. Kubernetes itself forgets it after an hour. */
export const Issued = z.object({
  user: z.string(),
  groups: z.array(z.string()).readonly(),
  expires: z.iso.datetime(),
  /** The fingerprints of the cluster's CAs at that time. */
  cas: z.array(z.string()).readonly(),
});
export type Issued = z.output<typeof Issued>;
type Identity = Pick<Issued, 'user' | 'groups'>;

export interface AccessState {
  readonly bindings: readonly Binding[];
  /** By their keys in the record. */
  readonly issued: ReadonlyMap<string, Issued>;
  /** The fingerprints of the present CAs. */
  readonly cas: readonly string[];
  readonly now: number;
}

/** What all kubeconfigs with one user and the same groups may do. */
export interface Access {
  readonly name: string;
  /** Null for kubeconfigs with --group. */
  readonly role: Role | null;
  readonly groups: readonly string[];
  /** The bindings other than hlb's that name the user or one of the groups. */
  readonly other_bindings: readonly {
    readonly name: string;
    readonly namespace: string | null;
    readonly role: string;
  }[];
  /** When the last one expires; null if that is not recorded. */
  readonly expires: string | null;
  /** True after that time, or after a rotation of the CA. */
  readonly expired: boolean;
}

export const identityOf = ({ user, groups }: Identity): string => JSON.stringify([user, ...groups.toSorted()]);
const holderOf = ({ user, group }: Grant): Identity => ({ user, groups: [group] });

/** --group rejects the groups that begin with "hlb:". */
export const isGroupOfHlb = (group: string): boolean => group.startsWith('hlb:');

const isValid = ({ expires, cas }: Issued, state: AccessState): boolean =>
  Date.parse(expires) > state.now && cas.some((ca) => state.cas.includes(ca));

/** Returns the certificate of each identity that works longest. */
function longestOfEach(state: AccessState): ReadonlyMap<string, Issued> {
  const inOrder = [...state.issued.values()].toSorted(
    (one, other) =>
      Number(isValid(one, state)) - Number(isValid(other, state)) || one.expires.localeCompare(other.expires),
  );
  return new Map(inOrder.map((one) => [identityOf(one), one]));
}

/** Returns the keys that the record no longer needs. It keeps one for each identity that has a valid certificate or a binding. */
export function needlessKeys(state: AccessState): readonly string[] {
  const longest = longestOfEach(state);
  const bound = new Set(grantsIn(state.bindings).map((grant) => identityOf(holderOf(grant))));
  const isNeeded = (one: Issued): boolean =>
    longest.get(identityOf(one)) === one && (isValid(one, state) || bound.has(identityOf(one)));
  return [...state.issued].flatMap(([key, one]) => (isNeeded(one) ? [] : key));
}

export function otherBindings({ user, groups }: Identity, bindings: readonly Binding[]): Access['other_bindings'] {
  const namesIdentity = ({ kind, name }: Binding['subjects'][number]): boolean =>
    kind === 'User' ? name === user : kind === 'Group' && groups.includes(name);
  return bindings
    .filter((one) => one.subjects.some(namesIdentity) && !grantsIn([one]).some(({ group }) => groups.includes(group)))
    .map(({ metadata, roleRef }) => ({
      name: metadata.name,
      namespace: metadata.namespace ?? null,
      role: roleRef.name,
    }));
}

/** Lists the access by name. A revoked kubeconfig is left out, unless another binding still gives it rights. */
export function accessIn(state: AccessState): readonly Access[] {
  const longest = longestOfEach(state);
  const accessOf = (identity: Identity, role: Role | null, issued: Issued | undefined): Access => ({
    name: identity.user,
    role,
    groups: identity.groups,
    other_bindings: otherBindings(identity, state.bindings),
    expires: issued?.expires ?? null,
    expired: issued !== undefined && !isValid(issued, state),
  });
  const grants = grantsIn(state.bindings);
  const bound = new Set(grants.map((grant) => identityOf(holderOf(grant))));
  const withRole = grants.map((grant) => {
    // An earlier hlb has recorded nothing, so one of its certificates may outlast all recorded ones.
    const issued = grant.group === grant.binding ? undefined : longest.get(identityOf(holderOf(grant)));
    return accessOf(holderOf(grant), grant.role, issued);
  });
  const withoutRole = [...longest]
    .filter(([identity, one]) => !bound.has(identity) && isValid(one, state))
    .map(([, one]) => accessOf(one, null, one))
    .filter((one) => !one.groups.some(isGroupOfHlb) || one.other_bindings.length > 0);
  return [...withRole, ...withoutRole].toSorted((one, other) => one.name.localeCompare(other.name, 'en'));
}
