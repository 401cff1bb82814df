import { z } from 'zod';
import { Finding, type Work } from '../model/finding.ts';
import { allows, type Fault } from '../model/finding-codes.ts';
import { computed } from '../model/params.ts';

const findings = computed(z.array(Finding.pick({ host: true, kind: true })));

export const AskedKubelet = z.strictObject({
  /** Why the API server got no configuration from the kubelet; empty if it got one. */
  problem: z.string(),
  /** The codes that are allowed on the node. */
  allow: z.array(z.string()),
  /** What the survey has found on all hosts. */
  survey: findings,
  /** The pending requests for serving certificates, of all nodes. */
  requests: findings,
  /** The differences between the node's settings and the inventory. */
  settings: findings,
});

const code: Fault = 'kubelet/unreachable';

/** Reports a kubelet that does not answer the API server, unless a different finding may be the cause. */
export function unreachableKubelet(asked: z.output<typeof AskedKubelet>, host: string): Work | undefined {
  const { problem, survey, requests, settings } = asked;
  // A kubelet whose debug endpoints are disabled answers with MethodNotAllowed.
  const hasAnswered = problem === '' || problem.includes('MethodNotAllowed');
  const isAllowed = allows(asked, code) || allows(asked, 'api/unproven');
  const isClusterBroken = survey.some(({ kind }) => kind === 'broken');
  const awaitsCertificate = requests.some((request) => request.host === host);
  const hasPendingSettings = settings.some(({ kind }) => kind === 'due');
  if (hasAnswered || isAllowed || isClusterBroken || awaitsCertificate || hasPendingSettings) return undefined;
  const advice = problem.includes('tls: ')
    ? 'kubelet has no usable serving certificate. Look for its request with "kubectl get csr", and for serverTLSBootstrap in /var/lib/kubelet/config.yaml'
    : 'Check the port 10250 between the hosts, and the permissions of the API server';
  return {
    kind: 'broken',
    code,
    reason: `the API server cannot reach its kubelet, so "kubectl logs" and "kubectl exec" fail: ${problem}. ${advice}`,
  };
}
