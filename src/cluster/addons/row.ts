import { z } from 'zod';

/** An add-on in `hlb status`. */
export const AddonRow = z.object({
  name: z.string(),
  /** Of its release; null for a manifest, and without a release. */
  version: z.string().nullable(),
  state: z.enum(['ready', 'not ready', 'pending', 'not installed', 'handed over', 'removed', 'unknown']),
  /** Why it is not ready or unknown, or which tool manages it. */
  detail: z.string(),
});
export type AddonRow = z.output<typeof AddonRow>;
