import { z } from 'zod';

export const proxyPort = 3128;

/** What the program of the mirror reads from the file that its argument names. */
export const MirrorSettings = z.strictObject({
  address: z.string(),
  /** The names that it serves, such as "pkgs.k8s.io". */
  names: z.array(z.string()),
  /** Whether hosts reach it only through its HTTP proxy. */
  proxy: z.boolean(),
  /** The paths of its TLS key and certificate. */
  key: z.string(),
  certificate: z.string(),
  /** The files that it serves, by name and path of their URL, such as "pkgs.k8s.io/core:/stable:/v1.34/deb/InRelease". */
  files: z.record(z.string(), z.strictObject({ path: z.string(), headers: z.record(z.string(), z.string()) })),
});
export type MirrorSettings = z.infer<typeof MirrorSettings>;
export type ServedFiles = MirrorSettings['files'];
