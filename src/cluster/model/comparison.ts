import { z } from 'zod';

/** The answer of a task that has compared a file or a service of a host with the inventory. */
export const Comparison = z.strictObject({ differs: z.boolean() });
export type Comparison = z.output<typeof Comparison>;
