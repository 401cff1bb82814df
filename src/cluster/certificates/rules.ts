import { rotationDirectory } from './rotation.ts';
import type { Certificates, ComponentState } from '../model/snapshot.ts';
import type { Work } from '../model/finding.ts';
import type { NodeView, Rule, RuleCluster } from '../model/rule.ts';

const manualRotation = 'https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/';

/** Whatever an expired certificate authority signs is not valid, and a restarted component would not be trusted. */
export function authoritiesObstacle(host: string, { authorities }: Certificates): string | undefined {
  const names = authorities.filter(({ days }) => days < 0).map(({ name }) => name);
  return names.length === 0
    ? undefined
    : `A certificate authority of ${host} has expired: ${names.join(', ')}. Replace it first, see ${manualRotation}`;
}

/** No kubeconfig embeds these two, so a certificate with the same key and a later end replaces them in place. */
const extendable: Readonly<Record<string, string>> = { 'etcd-ca': 'etcd/ca', 'front-proxy-ca': 'front-proxy-ca' };

function authorityWork({ name, days }: Certificates['authorities'][number]): Work {
  const kind = days < 0 ? 'broken' : 'optional';
  const found = days < 0 ? `the CA "${name}" has expired` : `the CA "${name}" expires in ${days} days`;
  const file = extendable[name] && `/etc/kubernetes/pki/${extendable[name]}`;
  if (file !== undefined)
    return {
      kind,
      reason: `${found}. Extend it as root on each of these hosts, then run "hlb restart"`,
      command: `openssl x509 -in ${file}.crt -signkey ${file}.key -days 3650 -out ${file}.new && mv ${file}.new ${file}.crt`,
    };
  if (days >= 0) return { kind, playbook: 'rotate-ca.yml', reason: found };
  return {
    kind,
    reason: `${found}, and rotate-ca.yml requires a working API. Replace the CA by hand: ${manualRotation}`,
  };
}

const authoritiesWithin =
  (limit: number): Rule =>
  ({ state: { certificates } }) =>
    (certificates.answered ? certificates.value.authorities : []).filter(({ days }) => days < limit).map(authorityWork);

export const expiredAuthorities = authoritiesWithin(0);

/** kubeadm issues certificates for a year, so from then on they outlive their CA. */
export const expiringAuthorities = authoritiesWithin(365);

type Leaves = Certificates['leaves'];

const expiring = (cluster: RuleCluster, { leaves }: Certificates): Leaves =>
  leaves.filter(({ days }) => days <= cluster.renew_within);

const daysOf = (leaves: Leaves): number => Math.min(...leaves.map(({ days }) => days));

/** Returns the certificates that renew-certificates.yml renews. */
export const certificatesToRenew = (cluster: RuleCluster, certificates: Certificates): Leaves =>
  expiring(cluster, certificates).filter(({ renewable }) => renewable);

export const expiringCertificates: Rule = ({ cluster, state: { certificates } }) => {
  const soon = certificates.answered ? certificatesToRenew(cluster, certificates.value) : [];
  if (soon.length === 0) return undefined;
  return {
    code: 'certificates/expiring',
    playbook: 'renew-certificates.yml',
    reason: `certificates expire in ${daysOf(soon)} days`,
  };
};

/** renew-certificates.yml would leave these as they are, and stay due. */
export const expiringExternalCertificates: Rule = ({ cluster, state: { certificates } }) => {
  const soon = certificates.answered ? expiring(cluster, certificates.value).filter(({ renewable }) => !renewable) : [];
  if (soon.length === 0) return undefined;
  const names = soon.map(({ name }) => name).join(', ');
  return {
    kind: 'optional',
    reason: `certificates expire in ${daysOf(soon)} days, and the host has no key of their CA to renew them with: ${names}`,
  };
};

/** Returns the names of the components that do not run, or that started before one of their certificates changed. */
export function componentsToRestart(components: readonly ComponentState[]): readonly string[] {
  return components
    .filter(
      ({ manifest, started_at: started, files }) =>
        manifest !== 'present' ||
        started === null ||
        files.some(({ changed_at: changed }) => changed === null || changed >= started),
    )
    .map(({ name }) => name);
}

export const outdatedComponents: Rule = ({ cluster, state: { certificates, components, health } }) => {
  if (!certificates.answered || !components.answered) return undefined;
  const names = componentsToRestart(components.value);
  // renew-certificates.yml restarts them too.
  if (names.length === 0 || certificatesToRenew(cluster, certificates.value).length > 0) return undefined;
  const stopped = components.value.filter(({ started_at: started }) => started === null).map(({ name }) => name);
  const reasons =
    stopped.length === 0
      ? [`${names.join(', ')} not restarted since a certificate changed`]
      : stopped.map((name) => [`${name} does not run`, health?.crashes[name] ?? []].flat().join(': '));
  return reasons.map((reason) => ({ playbook: 'restart-control-plane.yml', reason }));
};

/**
 * Until the rotation ends, the manifest of the controller manager and the CA files differ from the inventory by design.
 * Control planes get the folder first and lose it last. If a worker's folder counted, "hlb apply" would begin a rotation.
 */
export function rotatingCa(views: readonly NodeView[]): Rule {
  const hasBegun = views.some(({ node, state }) => node.is_control_plane && state.rotates_ca === true);
  const stray = `it has ${rotationDirectory}, but no control plane rotates the CA. Remove that folder`;
  return ({ state }) => {
    if (state.rotates_ca !== true) return undefined;
    return hasBegun
      ? { playbook: 'rotate-ca.yml', reason: 'the rotation of its CA has not ended' }
      : { kind: 'warning', reason: stray };
  };
}
