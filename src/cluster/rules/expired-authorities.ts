import type { Certificates } from '../state.ts';
import type { Work } from './finding.ts';
import type { Rule } from './rule.ts';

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
      reason: `${found}. Extend it as root on each of these hosts, then run restart-control-plane.yml with "-e restart_all=true"`,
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
