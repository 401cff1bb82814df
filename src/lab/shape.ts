import { z } from 'zod';

/** The number of hosts of each kind in a lab. */
export const LabShape = z.strictObject({ controlPlanes: z.int(), workers: z.int(), balancers: z.int() }).readonly();
export type LabShape = z.infer<typeof LabShape>;

export const defaultShape: LabShape = { controlPlanes: 3, workers: 2, balancers: 0 };

/** The largest shape that fits the address plan. */
export const largestShape: LabShape = { controlPlanes: 89, workers: 99, balancers: 49 };

const LabGroup = z.enum(['control_plane', 'workers', 'balancers']);
export type LabGroup = z.infer<typeof LabGroup>;

export const LabHost = z.strictObject({ name: z.string(), group: LabGroup, address: z.string() }).readonly();
export type LabHost = z.infer<typeof LabHost>;

const kinds: readonly { group: LabGroup; prefix: string; first: number; count: (shape: LabShape) => number }[] = [
  { group: 'control_plane', prefix: 'cp', first: 11, count: (shape) => shape.controlPlanes },
  { group: 'workers', prefix: 'w', first: 101, count: (shape) => shape.workers },
  { group: 'balancers', prefix: 'lb', first: 201, count: (shape) => shape.balancers },
];

/**
 * Returns the addresses of lab number `index` (0 to 249), from the test network 198.18.0.0/15
 * (https://www.rfc-editor.org/rfc/rfc2544).
 */
export function labNetwork(index: number): { readonly gateway: string; readonly mirror: string; readonly vip: string } {
  const base = `198.18.${index + 1}`;
  return { gateway: `${base}.1`, mirror: `${base}.2`, vip: `${base}.250` };
}

/** The ranges of pods and services. All labs have the same, since only their hosts have routes to them. */
export const labSubnets = { pods: '198.19.128.0/18', services: '198.19.192.0/20' } as const;

/** The second interface. As behind Vagrant's NAT, every host has the same address there, and reaches no other host. */
export const natNetwork = { address: '198.19.0.15/24', gateway: '198.19.0.2' } as const;

/** Returns the hosts of a shape: cp1 …, w1 …, lb1 …. A host keeps its address when the shape grows. */
export function labHosts(shape: LabShape, index: number): readonly LabHost[] {
  return kinds.flatMap(({ group, prefix, first, count }) =>
    Array.from({ length: count(shape) }, (_, at) => ({
      name: `${prefix}${at + 1}`,
      group,
      address: `198.18.${index + 1}.${first + at}`,
    })),
  );
}

/** Returns the larger number of each kind, so that a running lab keeps its hosts if fewer are requested. */
export function unionShape(left: LabShape, right: LabShape): LabShape {
  return {
    controlPlanes: Math.max(left.controlPlanes, right.controlPlanes),
    workers: Math.max(left.workers, right.workers),
    balancers: Math.max(left.balancers, right.balancers),
  };
}
