import { z } from 'zod';
import type { NeedTable } from '../contract/need.ts';

const content = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('bytes'), bytes: z.instanceof(Uint8Array), sha256: z.string() }),
  z.strictObject({ kind: z.literal('handle'), localPath: z.string(), size: z.int(), sha256: z.string() }),
]);
const file = z.strictObject({
  path: z.string(),
  mode: z.int(),
  content,
  sha1: z.string(),
  md5: z.string(),
});

const origin = z.strictObject({ mtime: z.int(), uid: z.int(), gid: z.int(), owner: z.string(), group: z.string() });

/** Schemas of the inputs in a case. */
export const inputSchemas: { readonly [K in keyof NeedTable]: z.ZodType<NeedTable[K]> } = {
  file,
  template: file,
  tree: z.strictObject({
    path: z.string(),
    mode: z.int(),
    origin,
    isDirectory: z.boolean(),
    directories: z.array(z.strictObject({ path: z.string(), mode: z.int(), origin })),
    files: z.array(file.extend({ relative: z.string(), origin })),
    links: z.array(z.strictObject({ relative: z.string(), target: z.string(), origin })),
  }),
  vars: z.strictObject({
    path: z.string(),
    files: z.array(z.string()).exactOptional(),
    vars: z.record(z.string(), z.json()),
  }),
};
