import { z } from 'zod';
import type { ClusterNode } from '../../../objects/kube-nodes.ts';

/** Every cluster has this namespace, and it admits pods that tolerate every taint. */
export const namespace = 'kube-system';
export const label = 'hlb-network-proof';
export const port = 8080;
const mostPods = 4;

/** Returns the node of each pod: the oldest and the newest, which have just joined. A single node gets two pods. */
export function chosenNodes(nodes: readonly ClusterNode[]): readonly string[] {
  const [oldest, ...others] = nodes
    .filter((one) => one.ready)
    .toSorted((one, other) => one.created.localeCompare(other.created))
    .map((one) => one.name);
  if (oldest === undefined) return [];
  return [oldest, ...(others.length === 0 ? [oldest] : others.slice(1 - mostPods))];
}

/** The pods meet the Pod Security Standard "restricted", and end after `seconds` even if hlb is killed. */
export function manifestOf(nodes: readonly string[], image: string, seconds: number): string {
  const items = nodes.map((nodeName, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `${label}-${index + 1}`, namespace, labels: { app: label } },
    spec: {
      nodeName,
      tolerations: [{ operator: 'Exists' }],
      restartPolicy: 'Never',
      activeDeadlineSeconds: seconds,
      terminationGracePeriodSeconds: 0,
      automountServiceAccountToken: false,
      securityContext: { runAsNonRoot: true, runAsUser: 65534, seccompProfile: { type: 'RuntimeDefault' } },
      containers: [
        {
          name: 'proof',
          image,
          imagePullPolicy: 'IfNotPresent',
          command: ['httpd', '-f', '-p', String(port), '-h', '/etc'],
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
        },
      ],
    },
  }));
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
}

export const podList = z.object({
  items: z.array(
    z
      .object({
        metadata: z.object({ name: z.string(), uid: z.string() }),
        spec: z.object({ nodeName: z.string() }),
        status: z.object({
          phase: z.string(),
          message: z.string().optional(),
          podIPs: z.array(z.object({ ip: z.string() })).default([]),
        }),
      })
      .transform(({ metadata, spec, status }) => ({
        ...metadata,
        node: spec.nodeName,
        phase: status.phase,
        message: status.message,
        addresses: status.podIPs.map((one) => one.ip),
      })),
  ),
});
export type Pod = z.output<typeof podList>['items'][number];
