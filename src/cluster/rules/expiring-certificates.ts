import type { Certificates } from '../state.ts';
import type { Rule, RuleCluster } from './rule.ts';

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
