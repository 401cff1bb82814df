import { z } from 'zod';
import { recordPrefix } from '../model/labels-and-taints.ts';

/** The label of the nodes that hlb has cordoned, so that it never uncordons others. */
export const cordonMark = `${recordPrefix}cordoned`;

export const NodeObject = z.looseObject({
  metadata: z.looseObject({
    name: z.string(),
    creationTimestamp: z.string().nullish(),
    finalizers: z.array(z.string()).optional(),
    labels: z.record(z.string(), z.string()).default({}),
    annotations: z.record(z.string(), z.string()).default({}),
  }),
  spec: z
    .looseObject({
      unschedulable: z.boolean().default(false),
      taints: z
        .array(z.looseObject({ key: z.string(), value: z.string().default(''), effect: z.string() }))
        .default([]),
    })
    .prefault({}),
  status: z.looseObject({
    capacity: z.record(z.string(), z.string()).optional(),
    allocatable: z.record(z.string(), z.string()).optional(),
    addresses: z.array(z.looseObject({ type: z.string(), address: z.string() })).default([]),
    conditions: z
      .array(z.looseObject({ type: z.string(), status: z.string(), message: z.string().default('') }))
      .default([]),
    nodeInfo: z
      .looseObject({ kubeletVersion: z.string().default(''), bootID: z.string().optional() })
      .default({ kubeletVersion: '' }),
  }),
});
export type NodeObject = z.output<typeof NodeObject>;

export const isReady = ({ status }: NodeObject): boolean =>
  status.conditions.some((one) => one.type === 'Ready' && one.status === 'True');

export const internalAddresses = ({ status }: NodeObject): string[] =>
  status.addresses.filter(({ type }) => type === 'InternalIP').map(({ address }) => address);
