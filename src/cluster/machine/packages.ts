import { z } from 'zod';

export const Packages = z.object({
  /** Those of kubelet, kubeadm and kubectl that are installed as packages. */
  kubernetes: z.array(z.object({ name: z.string(), version: z.string(), held: z.boolean() })),
  /** Whether hlb has configured their repository. */
  own_repository: z.boolean(),
  /** The days until hlb's copy of the signing key expires; null without one, or if it never does. */
  key_days: z.int().nullable(),
  /** Whether the host has needrestart or unattended-upgrades, without hlb's exceptions. */
  restarts_services: z.boolean(),
});
export type Packages = z.output<typeof Packages>;
