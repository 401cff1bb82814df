import type { GuardVerdict } from '../../../modules/contract/guard.ts';

/** Returns a refusal without numbers. */
export function refusal(message: string, help?: string): GuardVerdict {
  return { verdict: 'refuse', message, ...(help === undefined ? {} : { help }), numbers: {} };
}

/** The remedy for work that a cluster with fewer than three control planes cannot do while it serves. */
export const downtimeHelp =
  'Running pods are not affected while the API is down. Accept that with "accept_downtime", which hlb\'s playbooks take as "--allow api/downtime", or grow to three control planes with "hlb play add-control-plane.yml"';
