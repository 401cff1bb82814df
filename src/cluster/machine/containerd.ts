import { z } from 'zod';
import { Intrusion } from './intrusion.ts';

export const ContainerdState = z.object({
  containerd: z
    .object({
      installed: z.string(),
      wanted: z.string(),
      problem: z.string(),
      intrusions: z.array(Intrusion),
    })
    .meta({
      description:
        'The `installed` and the `wanted` version of containerd, each empty if there is none or it is unknown; the `problem` that keeps hlb from using it; and the `intrusions` that configuring it needs',
    }),
});
export type ContainerdState = z.output<typeof ContainerdState>;
