import type { Rule } from './rule.ts';

export const expiredCertificates: Rule = ({ node, state: { api_ready: isReady, certificates } }) => {
  if (!node.is_control_plane || !certificates.answered) return undefined;
  // Nothing that runs uses super-admin.conf.
  const names = certificates.value.leaves.flatMap(({ name, days }) =>
    days < 0 && name !== 'super-admin.conf' ? name : [],
  );
  if (names.length === 0) return undefined;
  const reason = isReady
    ? `its certificates have expired: ${names.join(', ')}`
    : 'its API server is not ready, and its certificates have expired';
  return { kind: 'broken', playbook: 'renew-certificates.yml', reason };
};

export const apiServerDown: Rule = ({ node, state }) => {
  if (!node.is_control_plane || state.api_ready) return undefined;
  const crashed = ['etcd', 'kube-apiserver'].find((name) => state.health?.crashes[name] !== undefined);
  const problem = state.health?.etcd_problem ? `its etcd does not serve: ${state.health.etcd_problem}` : state.problem;
  const cause = crashed === undefined ? problem : `${crashed} has ended with: ${state.health?.crashes[crashed]}`;
  return { kind: 'broken', playbook: 'restart-control-plane.yml', reason: `its API server is not ready: ${cause}` };
};
