import type { CodeTable } from '../core/diagnostic.ts';

/** The diagnostic codes for the settings of a cluster. */
export const clusterCodes = {
  'cluster/bad-value': {
    title: 'A setting has a value that it cannot have',
    explanation:
      'The value has the wrong type, or its template cannot be evaluated. Settings are read before any host is asked, so a template may use the inventory, -e and lookups, but no facts and no variables of plays. "hlb doc settings" lists the settings and their types.',
  },
  'cluster/owned-field': {
    title: "A field of Kubernetes' configuration belongs to another setting",
    explanation:
      'hlb writes some fields and flags itself, since balancers, guards or other nodes depend on them. Use the setting that the message names. A few fields have no such setting, because hlb cannot manage a cluster that changes them.',
  },
  'cluster/hosts-differ': {
    title: 'A setting of the whole cluster differs between hosts',
    explanation:
      'Most settings have one value in the whole cluster: that of the control planes, which must agree. Set it for the group "all" or "control_plane". Another value on a worker or a balancer would have no effect, so it is refused.',
  },
} as const satisfies CodeTable;

export type ClusterCode = keyof typeof clusterCodes;
